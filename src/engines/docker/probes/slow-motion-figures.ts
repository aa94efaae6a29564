/** Derives the round trips without the lab's own work from measurements at two speeds, with bounds on what the host added. */
import {sum} from 'es-toolkit/math';
import {minOf} from '../../../core/lists.ts';
import type {RttPair} from '../../interface/probe.types.ts';
import {type RealSpeed, withRealSpeed} from './real-speed-figures.ts';
import {nearestRank, type PairRoundTrips, rttPair} from './round-trips.ts';

export type SlowMotionRound = {
	/** The round trips of each pair. The pairs have the same order in every round, and one that it left out has sent nothing. */
	readonly trips: readonly PairRoundTrips[];
	/** The longest time for which the patch panel or a prober was late in this round. */
	readonly lateUs: number;
};

export type SlowMotionMeasurement = {
	readonly atRealSpeed: readonly RealSpeed[];
	readonly rounds: readonly SlowMotionRound[];
	readonly factor: number;
	/** The most by which a lower bound may exceed the fastest round trip in slow motion (`certainJitterMs`). */
	readonly jitterMs: number;
	readonly tunnelMs: (pair: PairRoundTrips) => number;
};

/** The round trips below this percentile did not wait for a processor. */
const UNDISTURBED_PERCENT = 5;

export const calmest = (
	rounds: readonly SlowMotionRound[],
	count: number,
): readonly SlowMotionRound[] => rounds.toSorted((a, b) => a.lateUs - b.lateUs).slice(0, count);

/** Returns each pair's figures, with the lab's own work taken out. */
export function separated({
	atRealSpeed,
	rounds,
	factor,
	jitterMs,
	tunnelMs,
}: SlowMotionMeasurement): readonly RttPair[] {
	return atRealSpeed.map((real, index) => {
		const own = rounds.filter(({trips}) => trips[index]?.sent !== 0);
		const lateUs = minOf(own.map(round => round.lateUs));
		const slowed = own.flatMap(({trips}) => trips[index] ?? []);
		const pair = separatedPair(real.trips, slowed, {
			factor,
			lateUs,
			jitterMs,
			tunnelMs: tunnelMs(real.trips),
		});
		const cablesUs = slowed.flatMap(({rttsUs}) => rttsUs.map(us => us / factor));
		return withRealSpeed(pair, cablesUs, real);
	});
}

/** Medians of a few round trips with jitter differ by chance. */
const MEDIAN_SLACK = 1.05;

/**
 * Whether slow motion has changed the network: the cables cannot take longer than a whole round trip at real speed did. A tunnel
 * that has fallen back to TCP, for example, waits for its congestion window when the delay jumps.
 */
export const contradictsRealSpeed = (measurement: SlowMotionMeasurement): boolean =>
	separated({...measurement, jitterMs: Infinity}).some(({slowMotion}) => {
		const cablesMs = (slowMotion?.atLeast.p50Ms ?? 0) - (slowMotion?.tunnelMs ?? 0);
		return cablesMs > MEDIAN_SLACK * (slowMotion?.realSpeed?.p50Ms ?? 0);
	});

function separatedPair(
	real: PairRoundTrips,
	rounds: readonly PairRoundTrips[],
	{
		factor,
		lateUs,
		jitterMs,
		tunnelMs,
	}: Readonly<Record<'factor' | 'lateUs' | 'jitterMs' | 'tunnelMs', number>>,
): RttPair {
	const slowedUs = rounds.flatMap(({rttsUs}) => rttsUs);
	const labUs = unslowedUs(real.rttsUs, slowedUs, factor);
	// The lab's work is only an estimate. It stays in the upper bounds, where the division leaves some microseconds of it.
	const designUs = (us: number): number => Math.round(Math.max(0, us) / factor + 1000 * tunnelMs);
	const pair = rttPair({
		...real,
		sent: sum(rounds.map(({sent}) => sent)),
		rttsUs: slowedUs.map(designUs),
	});
	if (pair.minMs === null) {
		return pair;
	}
	const fastestMs = designUs(minOf(slowedUs) - labUs) / 1000;
	// Jitter shows in every round and grows with the factor. What only some rounds have, or what real speed has too, may be the host's.
	// So may anything beyond the cables' jitter: a switch or a tunnel's daemon can wait for a processor in every round, unseen by the lab.
	const atLeastMs = (percent: number, knownLateUs: number): number => {
		const lowestUs = minOf(
			rounds.filter(({rttsUs}) => rttsUs.length > 0).map(({rttsUs}) => percentile(rttsUs, percent)),
		);
		const waitedUs = percentile(real.rttsUs, percent) - percentile(real.rttsUs, 0);
		const inEveryRoundMs = designUs(lowestUs - labUs - Math.max(waitedUs, knownLateUs)) / 1000;
		return Math.min(inEveryRoundMs, fastestMs + jitterMs);
	};
	const p50Ms = Math.max(fastestMs, atLeastMs(50, 0));
	const p95Ms = Math.max(p50Ms, atLeastMs(95, lateUs));
	const p99Ms = Math.max(p95Ms, atLeastMs(99, lateUs));
	const maxMs = Math.max(p99Ms, atLeastMs(100, lateUs));
	return {
		...pair,
		slowMotion: {
			factor,
			labMs: Math.round(labUs) / 1000,
			tunnelMs,
			atLeast: {p50Ms, p95Ms, p99Ms, maxMs},
		},
	};
}

/** Returns the part of a round trip that slow motion does not stretch, from real = cables + part and slowed = factor × cables + part. */
function unslowedUs(
	realUs: readonly number[],
	slowedUs: readonly number[],
	factor: number,
): number {
	const real = percentile(realUs, UNDISTURBED_PERCENT);
	const solved = (factor * real - percentile(slowedUs, UNDISTURBED_PERCENT)) / (factor - 1);
	return Math.max(0, Math.min(solved, real));
}

const percentile = (samples: readonly number[], percent: number): number =>
	nearestRank(
		samples.toSorted((a, b) => a - b),
		percent,
	) ?? 0;
