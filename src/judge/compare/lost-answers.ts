/** Finds what the earlier design answered, and this one is no longer asked or cannot tell. */
import {difference, intersection} from 'es-toolkit/array';
import {cutsPower, dualSuppliedBy} from '../../model/network/queries/power.ts';
import type {Topic} from '../../outcome/outcome.types.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {severityIn} from '../../outcome/rows.ts';
import type {WithNetwork} from './change.types.ts';
import {listHits} from './outcomes.ts';
import {nameEarlierParts} from './part-names.ts';
import {findById} from '../../core/named-items.ts';
import {type WithTable, hasVmids, pairTables} from './pairing.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';

/**
 * Lists the earlier rows of sites, power feeds and shared risks that are no longer asked about, although their parts remain: the failure has vanished and
 * no new one of its kind holds them, or they have no site or feed any more. A stack or a chassis is hardware, and goes with its settings.
 */
export function findVanishedFailures(before: WithNetwork, after: WithNetwork): readonly Row[] {
	const earlierName = nameEarlierParts(before)(after);
	const remaining = new Set(
		[...after.network.devices, ...after.network.cables].map(({id}) => earlierName(id)),
	);
	const [earlier, later] = [listGroups(before), listGroups(after)];
	const nodes: readonly string[] = memberIds(before.network);
	const added = later.filter(({row}) => earlier.every(old => old.row.id !== row.id));
	return earlier.flatMap(({row, kind, risk, parts}) => {
		const isGone = later.every(now => now.row.id !== row.id);
		const asked = (isGone ? added : later).flatMap(now =>
			now.kind === kind && (isGone || now.row.part === row.part) ? now.parts.map(earlierName) : [],
		);
		const isHardware = risk === 'chassis' || risk === 'stack';
		// Taking a switch or a cable out of any other shared risk is its repair, but a node has to stand somewhere.
		const counts = isGone ? !isHardware : kind === 'site' || row.part === 'power feed';
		const left = counts ? parts : isHardware ? [] : intersection(parts, nodes);
		return left.some(part => remaining.has(part) && !asked.includes(part)) ? row : [];
	});
}

const listGroups = ({network, result}: WithNetwork) =>
	network.failureDomains.filter(cutsPower).flatMap(({id, kind, risk, devices, cables}) => {
		const row = findById(result.consequences, id);
		const parts: readonly string[] = [
			...devices,
			...(kind === 'site' ? [] : cables),
			...dualSuppliedBy(network, id),
		];
		return row ? {row, kind, risk, parts} : [];
	});

/**
 * Finds the HA guests that are gone while guests without HA have come. One of those may be the same guest with another name and size, unless their
 * `vmid` tells them apart.
 */
export function findVanishedProtection(before: WithTable, after: WithTable) {
	const pairs = [...pairTables(before, after).guests.values()];
	const added = pairs.flatMap(({old, now}) => (old || now.highlyAvailable !== false ? [] : now));
	const gone = difference(
		before.subjects.guests,
		pairs.flatMap(({old}) => old ?? []),
	).filter(old => old.highlyAvailable === true && added.some(now => !hasVmids(old, now)));
	return {gone: gone.map(({name}) => name), added: added.map(({name}) => name)};
}

/** Whether a row cannot determine a cost that the other row shows. */
export const hidesCost = (row: Row | undefined, other: Row | undefined): boolean =>
	row !== undefined &&
	other !== undefined &&
	listHits(other.outcome).some(({topic}) => isBlind(row, topic) && !isBlind(other, topic));

/** Whether not even a forecast can judge a topic, as without OSDs or a guest network. Users who lose stopped guests need no network to be judged. */
const isBlind = (row: Row, topic: Topic): boolean =>
	row.outcome.unseen.some(
		spot => spot.about === topic && spot.why !== 'not-run' && spot.why !== 'not-in-lab',
	) &&
	(topic !== 'users' || severityIn(row, topic) === 0);
