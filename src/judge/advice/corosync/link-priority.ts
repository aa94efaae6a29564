import {sharesSlowPing} from '../../../model/network/delays/budget.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {maxOf} from '../../../core/lists.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import {healthyRoundTrips, linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {RepairKind} from '../_change.ts';
import {preferLink} from './_knet.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {carriesStorage} from '../traffic/_loaded-link.ts';
import {linkBudgets} from '../../checks/latency/_round-trips.ts';
import {isPassiveKnet} from '../../checks/_network.ts';
import {minBy} from 'es-toolkit/array';
import {nameLink} from '../../checks/_sentences.ts';

/** Gives the fastest link without storage the highest priority. Passive kronosnet stays on a saturated link even if another is free. */
export const linkPriority: RepairKind = ({network}, {cause}) => {
	const [used] = linksInUse(network);
	const isWithoutLoad = cause === 'ring-latency';
	const rttMsOf = (ring: Ring): number =>
		isWithoutLoad
			? maxOf(
					linkBudgets(network)(ring).map(({typicalMs}) => typicalMs),
					0,
				)
			: (healthyRoundTrips(network).get(ring)?.rttMs ?? 0);
	const best = minBy(
		workingLinks(network).filter(
			ring => !carriesStorage(network, ring.addresses) && !mayBeSlower(network, ring, used),
		),
		rttMsOf,
	);
	if (!isPassiveKnet(network) || !used || !best) {
		return [];
	}
	const isFaster = rttMsOf(best) < rttMsOf(used);
	const faster = isWithoutLoad ? 'is faster' : 'is faster under load';
	return !isFaster && (isWithoutLoad || !carriesStorage(network, used.addresses))
		? []
		: [
				{
					id: 'link-priority',
					title: `Let corosync prefer ${nameLink(best)}, which ${isFaster ? faster : 'carries no storage'}.`,
					change: draft => preferLink(draft, network, best.linkNumber),
				},
			];
};

/**
 * Whether a link's low figure rests only on what nobody knows. Its delay then has no upper bound, unlike that of the link in use, or a slow ping
 * through a tunnel has crossed its cables.
 */
function mayBeSlower(network: Network, ring: Ring, used: Ring | undefined): boolean {
	const budgetsOf = linkBudgets(network);
	const isUsedKnown =
		used !== undefined &&
		budgetsOf(used).some(({pings, highMs}) => pings.length > 0 || highMs !== null);
	return budgetsOf(ring).some(
		budget =>
			sharesSlowPing(budget) ||
			(isUsedKnown && budget.highMs === null && budget.pings.length === 0),
	);
}
