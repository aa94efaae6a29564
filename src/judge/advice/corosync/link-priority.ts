import type {Ring} from '../../../model/network/cluster.types.ts';
import {healthyRoundTrips, linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {Change} from '../_change.ts';
import {preferLink} from './_knet.ts';
import {repair} from '../_repair.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {carriesStorage} from '../traffic/_loaded-link.ts';

/** Gives the least loaded link without storage the highest priority. Passive kronosnet stays on a saturated link even if another is free. */
export const linkPriority: Change = {
	id: 'link-priority',
	propose({network}) {
		const {transport, linkMode} = network.cluster ?? {};
		const [used] = linksInUse(network);
		const loadedMs = (ring: Ring): number => healthyRoundTrips(network).get(ring)?.rttMs ?? 0;
		const [best] = workingLinks(network)
			.filter(({addresses}) => !carriesStorage(network, addresses))
			.toSorted((a, b) => loadedMs(a) - loadedMs(b));
		if (transport !== 'knet' || linkMode !== 'passive' || !used || !best) {
			return [];
		}
		const isQuieter = loadedMs(best) < loadedMs(used);
		return !isQuieter && !carriesStorage(network, used.addresses)
			? []
			: [
					repair({
						id: 'link-priority',
						title: `Let corosync prefer link ${best.linkNumber} (${best.over}), which ${isQuieter ? 'is faster under load' : 'carries no storage'}.`,
						change: draft => preferLink(draft, network, best.linkNumber),
					}),
				];
	},
};
