/**
 * Puts back what slow motion divides away. A queue, a relay or a slow daemon holds a packet equally long at both speeds, just as
 * the lab's own work does. So whatever real speed shows beyond the cables and that work is added to the figures.
 */
import {maxOf} from '../../../core/lists.ts';
import {roundedToUs} from '../../../core/units.ts';
import type {RttPair} from '../../interface/probe.types.ts';
import {type LabWork, type LateUs, WAITING_PLACES} from './host-pace.ts';
import {nearestRank, type PairRoundTrips, rttPair} from './round-trips.ts';

export type RealSpeed = {
	readonly trips: PairRoundTrips;
	readonly work: LabWork;
	readonly lateUs: LateUs;
	/** Whether processes without real-time priority may have waited, which the lab's lateness does not show. */
	readonly isOverloaded: boolean;
};

/** So many of the slowest round trips at real speed prove nothing, because one unseen stall of the host makes them. */
const STRAY_COUNT = 2;

/** Two samples of the same jitter differ by chance, but hardly ever by so many standard errors. */
const CHANCE_ERRORS = 3;

/** A round trip that met one stall of the host may have met a second on its way back. */
const STALLS_IN_A_TRIP = 2;

/** `cablesUs` are the round trips in slow motion, divided by its factor. */
export function withRealSpeed(
	pair: RttPair,
	cablesUs: readonly number[],
	real: RealSpeed,
): RttPair {
	const {slowMotion} = pair;
	if (slowMotion === undefined) {
		return pair;
	}
	const added = addedMs(cablesUs, real);
	const raised = (ms: number | null, byMs: number): number => roundedToUs((ms ?? 0) + byMs);
	const figures = {
		p50Ms: raised(pair.p50Ms, added.p50),
		p95Ms: raised(pair.p95Ms, added.p95),
		p99Ms: raised(pair.p99Ms, added.p99),
		maxMs: raised(pair.maxMs, added.p99),
	};
	const certainMs = roundedToUs(certainUs(real) / 1000 + slowMotion.tunnelMs);
	const atLeast = (name: keyof typeof figures): number =>
		Math.min(figures[name], Math.max(slowMotion.atLeast[name] ?? 0, certainMs));
	const {from: _from, to: _to, ...realSpeed} = rttPair(real.trips);
	return {
		...pair,
		...figures,
		minMs: raised(pair.minMs, added.min),
		slowMotion: {
			...slowMotion,
			labMs: Math.min(slowMotion.labMs, roundedToUs(real.work.allowedUs / 1000)),
			atLeast: {
				p50Ms: atLeast('p50Ms'),
				p95Ms: atLeast('p95Ms'),
				p99Ms: atLeast('p99Ms'),
				maxMs: atLeast('maxMs'),
			},
			realSpeed,
			beyondCables: {
				p50Ms: added.p50,
				p99Ms: added.p99,
				isCertain: certainMs > (pair.p99Ms ?? 0),
			},
		},
	};
}

/**
 * What real speed shows beyond the cables and the lab's work. The median counts in full. The slower round trips count
 * beyond the waits for a processor that the lab saw.
 */
function addedMs(
	cablesUs: readonly number[],
	{trips, work, lateUs}: RealSpeed,
): Record<'min' | 'p50' | 'p95' | 'p99', number> {
	const [real, cables] = [sorted(trips.rttsUs), sorted(cablesUs)];
	const percentMax = Math.max(50, 100 * (1 - (STRAY_COUNT + 0.5) / real.length));
	const beyondUs = (wanted: number, stallUs: number): number => {
		const percent = Math.min(wanted, percentMax);
		const chance = CHANCE_ERRORS * Math.sqrt((percent * (100 - percent)) / real.length);
		const explainedUs =
			(nearestRank(cables, Math.min(100, percent + chance)) ?? 0) +
			work.allowedUs +
			STALLS_IN_A_TRIP * stallUs;
		return (nearestRank(real, percent) ?? 0) - explainedUs;
	};
	const upToP50 = [beyondUs(50, 0)];
	const upToP95 = [...upToP50, beyondUs(75, lateUs.p99), beyondUs(95, lateUs.max)];
	const most = (us: readonly number[]): number => roundedToUs(maxOf(us, 0) / 1000);
	return {
		min: Math.min(most(upToP50), most([beyondUs(0, 0)])),
		p50: most(upToP50),
		p95: most(upToP95),
		p99: most([...upToP95, beyondUs(99, lateUs.max)]),
	};
}

/** The time that half of the round trips take whatever the host did. */
function certainUs({trips, work, lateUs, isOverloaded}: RealSpeed): number {
	const real = sorted(trips.rttsUs);
	const medianUs = isOverloaded ? 0 : (nearestRank(real, 50) ?? 0) - WAITING_PLACES * lateUs.max;
	return Math.max(0, Math.max(real[0] ?? 0, medianUs) - work.mostUs);
}

const sorted = (samples: readonly number[]): readonly number[] => samples.toSorted((a, b) => a - b);
