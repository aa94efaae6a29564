import {maxOf} from '../../../core/lists.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import {healthyRoundTrips, linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {RepairKind} from '../_change.ts';
import {preferLink} from './_knet.ts';
import {defineRepair} from '../_repair.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {carriesStorage} from '../traffic/_loaded-link.ts';
import {linkBudgets} from '../../checks/latency/_round-trips.ts';

/** Gives the fastest link without storage the highest priority. Passive kronosnet stays on a saturated link even if another is free. */
export const linkPriority: RepairKind = {
	id: 'link-priority',
	propose({network}, {cause}) {
		const {transport, linkMode} = network.cluster ?? {};
		const [used] = linksInUse(network);
		const isWithoutLoad = cause === 'ring-latency';
		const rttMsOf = (ring: Ring): number =>
			isWithoutLoad
				? maxOf(
						linkBudgets(network)(ring).map(({typicalMs}) => typicalMs),
						0,
					)
				: (healthyRoundTrips(network).get(ring)?.rttMs ?? 0);
		const [best] = workingLinks(network)
			.filter(({addresses}) => !carriesStorage(network, addresses))
			.toSorted((a, b) => rttMsOf(a) - rttMsOf(b));
		if (transport !== 'knet' || linkMode !== 'passive' || !used || !best) {
			return [];
		}
		const isFaster = rttMsOf(best) < rttMsOf(used);
		const faster = isWithoutLoad ? 'is faster' : 'is faster under load';
		return !isFaster && (isWithoutLoad || !carriesStorage(network, used.addresses))
			? []
			: [
					defineRepair({
						id: 'link-priority',
						title: `Let corosync prefer link ${best.linkNumber} (${best.over}), which ${isFaster ? faster : 'carries no storage'}.`,
						change: draft => preferLink(draft, network, best.linkNumber),
					}),
				];
	},
};
