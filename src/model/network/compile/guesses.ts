/** Finds which figures of a design are defaults, or guesses of `init` that the owner has not confirmed. */
import {matchesAny} from '../../../core/patterns.ts';
import {PROVIDER_PRESETS, type ProviderPreset} from '../../design/presets/providers.ts';
import type {Guesses} from '../assumptions.ts';
import type {Cable, Device} from '../network.types.ts';
import {entryAt, type Compilation} from './compilation.ts';
import type {ImpairmentSpec} from './impairment.ts';

type Parts = {readonly cables: readonly Cable[]; readonly devices: readonly Device[]};

export function compileGuesses({spec}: Compilation, {cables, devices}: Parts): Guesses {
	const open = (spec.unconfirmed ?? []).filter(({confirmed}) => confirmed !== true);
	const isOpen = (id: string, cable: Cable): boolean =>
		open.some(
			({assumption, cables: named = ['*']}) => assumption === id && matchesAny(named, cable.id),
		);
	const providerOf = ({id}: Cable) => entryAt(spec.providers, entryAt(spec.uplinks, id)?.to ?? '');
	const states = (cable: Cable, key: keyof ImpairmentSpec): boolean =>
		[entryAt(spec.cables, cable.id), entryAt(spec.uplinks, cable.id), providerOf(cable)].some(
			(written?: ImpairmentSpec) => written?.[key] !== undefined,
		);
	// Whether a default has no source. Only a provider's preset has figures that do.
	const isUnverified = (cable: Cable, name: string): boolean => {
		const provider = providerOf(cable);
		const preset: ProviderPreset | undefined = provider && PROVIDER_PRESETS[provider.preset];
		return preset?.unverified.includes(name) ?? true;
	};
	const siteOf = new Map(devices.map(({id, site}) => [id, site]));
	const isLine = ({kind, a, b}: Cable): boolean => {
		const [here = null, there = null] = [siteOf.get(a.device), siteOf.get(b.device)];
		return kind === 'uplink' || (here !== null && there !== null && here !== there);
	};
	const cableIds = (isGuessed: (cable: Cable) => boolean) =>
		cables.filter(isGuessed).map(({id}) => id);
	const pairedWithout = (key: 'initDelay' | 'reloadTimer') =>
		namesWhere(spec.switches, written => written.mlag !== undefined && written[key] === undefined);
	return {
		stated: (spec.assumptions ?? []).filter(assumption => typeof assumption !== 'string'),
		'switch-buffer': cableIds(cable => !states(cable, 'queue')),
		'server-queue': cableIds(({id}) => entryAt(spec.cables, id)?.serverQueue === undefined),
		'line-delay': cableIds(
			cable => isLine(cable) && (isOpen('line-delay', cable) || !states(cable, 'oneWayDelay')),
		),
		'tunnel-delay': namesWhere(spec.overlays, ({addedRtt}) => addedRtt === undefined),
		'tunnel-rate': namesWhere(spec.overlays, ({rate}) => rate === undefined),
		'direct-path': namesWhere(spec.overlays, overlay => !('relayDelay' in overlay)),
		'mlag-init-delay': pairedWithout('initDelay'),
		'mlag-reload-timer': pairedWithout('reloadTimer'),
		'cable-rate': cableIds(
			cable =>
				isOpen('cable-rate', cable) || (!states(cable, 'rate') && isUnverified(cable, 'rateBps')),
		),
		takeover: namesWhere(
			spec.arrays,
			({takeover, mirror, controllers}) =>
				(takeover === undefined && Object.keys(controllers).length > 1) ||
				(mirror !== undefined && mirror.takeover === undefined),
		),
	};
}

const namesWhere = <Entry>(
	entries: Readonly<Record<string, Entry>> | undefined,
	holds: (entry: Entry) => boolean,
): readonly string[] =>
	Object.entries(entries ?? {}).flatMap(([name, entry]) => (holds(entry) ? name : []));
