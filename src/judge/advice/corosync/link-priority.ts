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
		workingLinks(network).filter(({addresses}) => !carriesStorage(network, addresses)),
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
