/** How large the packets of a ring may be, and how large the design's paths let them be. */
import {unorderedPairs} from '../../../core/lists.ts';
import type {Ring} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {pathFigures} from './figures.ts';
import {portOf} from './lookup.ts';
import {ringPath, type RingEnd} from './reach.ts';
import {NOTHING_REMOVED} from './removal.ts';

export type RingMtu = {
	readonly from: RingEnd;
	readonly to: RingEnd;
	readonly ring: Ring;
	/** The largest IP packet that is sent. */
	readonly sentBytes: number;
	/** The largest IP packet that arrives whole. */
	readonly pathBytes: number;
};

/** Returns the MTU of every pair of members with a path between them, in one direction. */
export function ringMtus(network: Network, removal = NOTHING_REMOVED): readonly RingMtu[] {
	return (network.cluster?.rings ?? []).flatMap(ring =>
		unorderedPairs(ring.addresses).flatMap(([from, to]) => {
			const path = ringPath(network, {from, to}, removal);
			return path === null
				? []
				: [
						{
							from,
							to,
							ring,
							sentBytes: sentBytesMax(network, from),
							pathBytes: pathFigures(network, path).mtuBytes,
						},
					];
		}),
	);
}

/** corosync sends what the interface takes, unless its configuration says less. */
export function sentBytesMax(network: Network, end: RingEnd): number {
	const {transport, knetMtuBytes} = network.cluster ?? {};
	const configuredBytes = transport === 'knet' ? (knetMtuBytes ?? Infinity) : Infinity;
	return Math.min(portOf(network, end).mtuBytes, configuredBytes);
}
