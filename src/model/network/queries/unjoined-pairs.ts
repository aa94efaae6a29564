/** The pairs of nodes that a corosync link does not connect. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Ring} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {ringPath} from './reach.ts';
import {unorderedPairs} from '../../../core/lists.ts';

export type NodePair = readonly [DeviceId, DeviceId];

/** A link connects two nodes only if packets pass in both directions. */
export const unjoinedPairs = memoize((network: Network) =>
	memoize(({addresses}: Ring): readonly NodePair[] =>
		unorderedPairs(addresses)
			.filter(
				([from, to]) =>
					ringPath(network, {from, to}) === null ||
					ringPath(network, {from: to, to: from}) === null,
			)
			.map(([from, to]) => [from.device, to.device] as const),
	),
);

/** Returns the pairs that none of these links connects. */
export function unjoinedByAll(
	network: Network,
	[first, ...others]: readonly Ring[],
): readonly NodePair[] {
	const unjoined = unjoinedPairs(network);
	const misses = (ring: Ring, pair: NodePair): boolean =>
		unjoined(ring).some(([a, b]) => pair.includes(a) && pair.includes(b));
	return first === undefined
		? []
		: unjoined(first).filter(pair => others.every(ring => misses(ring, pair)));
}

/** The links that connect all nodes. If none does, all are returned, because they may do so together. */
export const workingLinks = memoize((network: Network): readonly Ring[] => {
	const rings = network.cluster?.rings ?? [];
	const complete = rings.filter(ring => unjoinedPairs(network)(ring).length === 0);
	return complete.length > 0 ? complete : rings;
});
