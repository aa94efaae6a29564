/**
 * An uplink from a VLAN interface carries that VLAN's frames into a provider's network. The network has the tags that most of its
 * servers use. Frames with another tag reach none of them, so the provider's port is put into a VLAN of its own.
 */
import {groupBy} from '../../../core/group-by.ts';
import {PROVIDER_PRESETS, type ProviderPreset} from '../../design/presets/providers.ts';
import type {Cable} from '../network.types.ts';
import type {Compilation} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {draftPortAt} from './drafts.ts';

export function separateOddTags(
	{spec}: Compilation,
	devices: DraftDevices,
	cables: readonly Cable[],
): void {
	for (const [name, provider] of Object.entries(spec.providers ?? {})) {
		const preset: ProviderPreset = PROVIDER_PRESETS[provider.preset];
		if (devices.get(name)?.kind !== 'switch' || preset.hasTagPerServer === true) {
			continue;
		}
		const tagged = cables
			.filter(({b}) => b.device === name)
			.flatMap(({a, b}) => {
				const [over, port] = [draftPortAt(devices, a)?.over, draftPortAt(devices, b)];
				return over?.kind === 'vlan' && port ? {server: a.device, tag: over.tag, port} : [];
			});
		const usual = usualTags(tagged);
		for (const {tag, port} of tagged.filter(uplink => !usual.includes(uplink.tag))) {
			port.vlans = {untagged: tag, tagged: []};
		}
	}
}

/** Between equally common sets of tags, the first server's counts. */
function usualTags(uplinks: readonly {server: string; tag: number}[]): readonly number[] {
	const sets = [...groupBy(uplinks, ({server}) => server).values()].map(serverUplinks =>
		serverUplinks.map(({tag}) => tag).toSorted((a, b) => a - b),
	);
	const [commonest] = [...groupBy(sets, String).values()].toSorted((a, b) => b.length - a.length);
	return commonest?.[0] ?? [];
}
