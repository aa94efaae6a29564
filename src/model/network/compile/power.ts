/** Power feeds and what is plugged into them. Each feed becomes a shared risk in `failure-domains.ts`. */
import {joined, oneOrMany} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {nameRanges} from '../../../core/name-ranges.ts';
import type {Network, PowerFeed} from '../network.types.ts';
import {feedsOf} from '../queries/power.ts';
import {type Compilation, entryAt, isKnown, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevice, DraftDevices} from './draft.types.ts';
import {listedNames} from './ends.ts';

export function compilePower(compilation: Compilation, drafts: DraftDevices): readonly PowerFeed[] {
	const devices = [...drafts.values()];
	const supplies = new Map(devices.map(device => [device, suppliesOf(compilation, device)]));
	return Object.entries(compilation.spec.power ?? {}).map(([name, feed]) => {
		if (entryAt(compilation.spec.sharedRisks, name) !== undefined) {
			reportKey(compilation, ['power', name], {
				code: 'duplicate-name',
				message: `\`${name}\` is already the name of a shared risk.`,
				remedy: 'A power feed is a shared risk by itself: remove the entry under `sharedRisks`.',
			});
		}
		const plugged = devices.filter(device => supplies.get(device)?.includes(name) === true);

		return {
			id: name,
			title: feed.title ?? name,
			kind: feed.kind ?? 'ups',

			domain: `shared-risk:${name}`,
			devices: plugged.map(({id}) => id),
		};
	});
}

function suppliesOf(compilation: Compilation, device: DraftDevice): readonly string[] {
	const {servers, switches, power = {}} = compilation.spec;
	const written = (entryAt(servers, device.id) ?? entryAt(switches, device.id))?.power ?? [];
	const path = [...device.path, 'power'];
	const names = [written].flat();
	const candidates = Object.keys(power);
	if (names.length > 0 && candidates.length === 0) {
		reportMistake(compilation, path, {
			code: 'unknown-name',
			message: 'The design has no power feeds.',
			remedy: `Name them at its top: \`power: {${names.map(name => `${name}: {}`).join(', ')}}\`.`,
		});
		return [];
	}
	return listedNames({names: written, path})
		.filter(feed => isKnown(compilation, {...feed, what: 'a power feed', candidates}))
		.map(({name}) => name);
}

/** A device that was forgotten would silently survive the loss of every feed. Sites without any feed are left out on purpose. */
export function powerAssumptions(network: Network): readonly string[] {
	const isFed = (id: DeviceId): boolean => feedsOf(network, id).length > 0;
	const virtual = new Set(network.workload.services.map(({machine}) => machine));
	const hardware = network.devices.filter(
		device =>
			(device.kind === 'server' && !virtual.has(device.id)) ||
			(device.kind === 'switch' && device.scope === 'private'),
	);
	const fedSites = new Set(hardware.filter(({id}) => isFed(id)).map(({site}) => site));
	const unfed = hardware.filter(({id, site}) => !isFed(id) && fedSites.has(site));
	const names = joined(nameRanges(unfed.map(({id}) => id)));
	return unfed.length === 0
		? []
		: [
				`No \`power\` is stated for ${names}, so no feed’s failure takes ${oneOrMany(unfed, 'it', 'them')} down.`,
			];
}
