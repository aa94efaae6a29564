/** The other networks between the nodes on which corosync would be faster. */
import {maxOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {isBelowTarget} from '../../../model/network/two-ms.ts';
import {listCommonNetworks} from '../../../model/workload/common-networks.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {pathToPort} from '../_network.ts';

/** Another network counts as faster only if its delay is below this share of the link's. With a smaller gain, it is taken to span the same distance. */
export const DELAY_SHARE_MAX = 0.5;

/** Finds the interfaces, such as `eth1` of every node, that join all nodes with a round trip below 2 ms, and are much faster than the link in use. */
export const fasterNetworks = memoize((network: Network) => {
	const usedMs = maxOf(
		linksInUse(network).map(({addresses}) => delayMsOf(network, addresses)),
		0,
	);
	return listCommonNetworks(network).filter(({ends}) => {
		const delayMs = delayMsOf(network, ends);
		return delayMs < DELAY_SHARE_MAX * usedMs && isBelowTarget(2 * delayMs);
	});
});

/**
 * The longest one-way delay between the first of these interfaces and the others, as the mean of both directions. It is `Infinity` if
 * one is out of reach.
 */
export function delayMsOf(network: Network, [first, ...others]: readonly PortRef[]): number {
	const oneWayMs = (from: PortRef, to: PortRef): number => {
		const path = pathToPort(network, from.device, to);
		return path === null ? Infinity : pathFigures(network, path).oneWayDelayMs;
	};
	return first === undefined
		? 0
		: maxOf(
				others.map(end => (oneWayMs(first, end) + oneWayMs(end, first)) / 2),
				0,
			);
}
