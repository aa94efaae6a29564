/**
 * Shares the time for round trips among many pairs. Every pair is timed briefly, so that no path goes unseen. The slowest decide each
 * limit, and only they get all the round trips that were asked for.
 */
import {sortBy} from 'es-toolkit/array';
import {roundTripIntervalMs} from '../../interface/probe-pairs.ts';
import type {RttPair} from '../../interface/probe.types.ts';
import type {SlowMotionMeasurement} from './slow-motion-figures.ts';

/** So many pairs can be probed every 2 ms at once (`roundTripIntervalMs`), and so take no longer than one. */
const SLOWEST_COUNT = 4;

/** The round trips of each pair in the brief timing, and the time that it aims for. A 99th percentile needs 100 that came back. */
const BRIEF = {countMin: 120, countMax: 200, durationMs: 3000};

type Timing = {
	readonly pairCount: number;
	/** The round trips that were asked for. */
	readonly count: number;
	/** The time between two round trips of a pair, while all pairs are probed. */
	readonly intervalMs: number;
};

/** How many round trips every pair gets. */
export function countForAll({pairCount, count, intervalMs}: Timing): number {
	const affordable = Math.floor(BRIEF.durationMs / intervalMs);
	const brief = Math.max(BRIEF.countMin, Math.min(BRIEF.countMax, affordable));
	return pairCount <= SLOWEST_COUNT ? count : Math.min(count, brief);
}

/** The interval of the shipped probes, and about the time that the round at real speed takes. */
const USUAL_MS = {interval: 2, realSpeed: 2000};

/** About how long a lab takes to time one path. */
export function expectedTimingMs(pairCount: number, count: number): number {
	const intervalMs = roundTripIntervalMs(USUAL_MS.interval, pairCount);
	const forAll = countForAll({pairCount, count, intervalMs});
	return USUAL_MS.realSpeed + forAll * intervalMs + (count - forAll) * USUAL_MS.interval;
}

/** Returns the places of the slowest pairs in the list. A round trip that was lost is slower than any. */
export const findSlowest = (pairs: readonly RttPair[]): readonly number[] =>
	sortBy(
		[...pairs.entries()],
		[([, pair]) => pair.received - pair.sent, ([, pair]) => -(pair.p99Ms ?? 0)],
	)
		.slice(0, SLOWEST_COUNT)
		.map(([index]) => index);

/** Adds the rounds of the pairs at `places` to those of all pairs. Nothing that was measured is left out. */
export function withFurtherRounds(
	all: SlowMotionMeasurement,
	further: SlowMotionMeasurement,
	places: readonly number[],
): SlowMotionMeasurement {
	const rounds = further.rounds.map(({trips, lateUs}) => ({
		lateUs,
		trips: all.atRealSpeed.map(
			(real, index) => trips[places.indexOf(index)] ?? {...real.trips, sent: 0, rttsUs: []},
		),
	}));
	return {
		...all,
		jitterMs: Math.min(all.jitterMs, further.jitterMs),
		rounds: [...all.rounds, ...rounds],
	};
}
