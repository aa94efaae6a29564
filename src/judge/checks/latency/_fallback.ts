/** The state of each corosync link, the links that corosync falls back to after one failure, and how bulk traffic delays them. */
import {unorderedPairs} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {distinctFailures} from '../../../model/network/queries/distinct-failures.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import {type Removal, removalOf} from '../../../model/network/queries/removal.ts';
import {unjoinedPairs} from '../../../model/network/queries/unjoined-pairs.ts';
import {
	healthyRoundTrips,
	linksByPriority,
	linksInUse,
	type LoadedRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {corosyncLinks} from '../_network.ts';
import {maxBy} from 'es-toolkit/array';

export type LoadedFallback = {readonly ring: Ring; readonly trip: LoadedRoundTrip};

/** Says how corosync uses a link. It is `dead` if at least one pair of nodes has no path on it, although other pairs may still use it. */
export function linkUse(network: Network, ring: Ring): 'active' | 'spare' | 'dead' {
	if (unjoinedPairs(network)(ring).length > 0) {
		return 'dead';
	}
	return linksInUse(network).includes(ring) ? 'active' : 'spare';
}

/** The spare links that may take over. A later link counts only if one failure takes all the links before it. */
export const fallbackLinks = memoize((network: Network): readonly Ring[] => {
	const spare = linksByPriority(corosyncLinks(network)).filter(
		ring => linkUse(network, ring) === 'spare',
	);
	return spare.filter(
		(ring, index) =>
			index === 0 || takesOver(network, ring, [...linksInUse(network), ...spare.slice(0, index)]),
	);
});

/** Returns the fallback link that bulk traffic delays the most. */
export function loadedFallback(network: Network): LoadedFallback | null {
	const loaded = fallbackLinks(network).flatMap(ring => {
		const trip = healthyRoundTrips(network).get(ring) ?? null;
		return trip === null ? [] : {ring, trip};
	});
	return maxBy(loaded, ({trip}) => trip.rttMs) ?? null;
}

/** Whether one failure leaves two nodes with this link and none of the earlier ones. kronosnet chooses a link for each pair of nodes. */
function takesOver(network: Network, ring: Ring, earlier: readonly Ring[]): boolean {
	const pairs = unorderedPairs(ring.addresses.map(({device}) => device));
	const joins = ({addresses}: Ring, pair: readonly string[], removal: Removal): boolean => {
		const [from, to] = pair.map(node => addresses.find(({device}) => device === node));
		return (
			from !== undefined && to !== undefined && ringPath(network, {from, to}, removal) !== null
		);
	};
	return [...distinctFailures(network).keys()].some(failure => {
		const removal = removalOf([failure]);
		return pairs.some(
			pair => earlier.every(link => !joins(link, pair, removal)) && joins(ring, pair, removal),
		);
	});
}
