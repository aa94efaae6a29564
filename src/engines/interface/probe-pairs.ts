/** Chooses the pairs of a probe. Both engines use this, so that their results have the same order. */
import {maxOf, unorderedPairs} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';

export function orderedPairs<End>(ends: readonly End[]): readonly (readonly [End, End])[] {
	return ends.flatMap(from => ends.filter(to => to !== from).map(to => [from, to] as const));
}

/** The jumbo frames of common switches. Thunderbolt and InfiniBand carry more. */
const JUMBO_BYTES = 9216;

/** The largest packet that a probe of the MTU tries. */
export const probedBytesMax = memoize(({devices}: Network): number => {
	const nics = devices.flatMap(({ports}) => ports.filter(({cable}) => cable !== null));
	return maxOf(
		nics.map(({mtuBytes}) => mtuBytes),
		JUMBO_BYTES,
	);
});

/** With more pairs than these, 2000 round trips each would take longer than half a minute. */
export const FEW_PAIRS_MAX = 30;

/**
 * The shortest gap between round trips. On a LAN each crosses the panel four times, and 2000 a second use a tenth of
 * its capacity.
 */
const BETWEEN_ROUND_TRIPS_MS = 0.5;

/** Returns each pair's interval when `atOnce` pairs are probed together. */
export function roundTripIntervalMs(intervalMs: number, atOnce: number): number {
	return Math.max(intervalMs, atOnce * BETWEEN_ROUND_TRIPS_MS);
}

type Round<End> = {
	readonly pairs: readonly (readonly [End, End])[];
	readonly intervalMs: number;
};

/** Groups the pairs into rounds. A few pairs are probed one node at a time, and many all at once. */
export function roundTripRounds<End>(
	ends: readonly End[],
	intervalMs: number,
): readonly Round<End>[] {
	const pairs = unorderedPairs(ends);
	const rounds =
		pairs.length > FEW_PAIRS_MAX
			? [pairs]
			: ends.map(end => pairs.filter(([from]) => from === end)).filter(({length}) => length > 0);
	return rounds.map(together => ({
		pairs: together,
		intervalMs: roundTripIntervalMs(intervalMs, together.length),
	}));
}
