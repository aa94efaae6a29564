/** Estimates the minutes per year without quorum, from the failure rates of the parts and the effects of their failures. */
import {isSubset} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {createPrng} from '../../../core/prng.ts';
import type {Exploration} from '../../scoring/exploration.schema.ts';
import {simulateLongRun} from './long-run.ts';
import {
	meanTimeToStop,
	computeStandstill,
	type RepairableSystem,
	type RatedPart,
} from './markov.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {MINUTES_A_YEAR} from '../../impact/yearly-downtime.ts';
import {sum} from 'es-toolkit/math';

type Availability = NonNullable<Exploration['availability']>;

export type AvailabilityRequest = {
	readonly elements: readonly Failure[];
	/** The sets of elements, by index, whose joint failure loses quorum. */
	readonly cutSets: readonly (readonly number[])[];
	/** For each element, the time without quorum while the cluster reacts to its failure and to its repair. */
	readonly outages: readonly {readonly failureMs: number; readonly repairMs: number}[];
	readonly depth: number;
	readonly seed: number;
};

const MINUTE_MS = 60_000;
const YEAR_MS = MINUTES_A_YEAR * MINUTE_MS;

/** The number of failures and repairs in the long simulated run. They take well under a second. */
const LONG_RUN_EVENTS = 400_000;

const ASSUMPTIONS = [
	'Failures and repairs are independent of each other and come at constant rates (exponential times).',
	'Every failure is repaired by itself, without waiting for a free technician.',
	'Elements without a rate (one direction of a cable, single daemons and tunnels, blocked multicast) do not fail.',
	'A site, a provider or a shared risk fails as a whole, on top of the failures of what stands in it.',
];

/** Estimates the availability. Returns `null` if no part has a failure rate. */
export function estimateAvailability(request: AvailabilityRequest): Availability | null {
	const {elements, seed} = request;
	const system = systemOf(request);
	if (system === null) {
		return null;
	}
	const {lowerRatio, upperRatio, lossRate} = computeStandstill(system);
	const transitionMinutes = failoverMinutesPerYear(system, request.outages);
	const bounds = {
		lower: lowerRatio * MINUTES_A_YEAR + transitionMinutes,
		upper: upperRatio * MINUTES_A_YEAR + transitionMinutes,
	};
	return {
		minutesPerYear: bounds,
		availability: {
			lower: 1 - bounds.upper / MINUTES_A_YEAR,
			upper: 1 - bounds.lower / MINUTES_A_YEAR,
		},
		standstillMinutesPerYear: lowerRatio * MINUTES_A_YEAR,
		transitionMinutesPerYear: transitionMinutes,
		lossesPerYear: lossRate,
		meanTimeToLossYears: meanTimeToStop(system),
		unratedElements: elements
			.filter((_, index) => !system.parts.some(({element}) => element === index))
			.map(({id}) => id),
		assumptions: ASSUMPTIONS,
		longRun: longRunOf(system, seed),
	};
}

/** Returns bounds on the minutes per year in which a cut set is down. */
export function standstillMinutes(system: RepairableSystem) {
	const {lowerRatio, upperRatio} = computeStandstill(system);
	return {lower: lowerRatio * MINUTES_A_YEAR, upper: upperRatio * MINUTES_A_YEAR};
}

/** Its times are in years. `element` is a part's index into the request's `elements`. */
type RatedSystem = Omit<RepairableSystem, 'parts'> & {
	readonly parts: readonly (RatedPart & {readonly element: number})[];
};

/** The parts that have a failure rate, and which sets of them contain a cut set. It is `null` if no part has a rate. */
export function systemOf({
	elements,
	cutSets,
	depth,
}: Omit<AvailabilityRequest, 'outages' | 'seed'>): RatedSystem | null {
	const parts = elements.flatMap(({reliability}, element) =>
		reliability !== null && reliability.mttrMs > 0
			? {element, mtbf: reliability.mtbfMs / YEAR_MS, mttr: reliability.mttrMs / YEAR_MS}
			: [],
	);
	const partOf = new Map(parts.map(({element}, part) => [element, part]));
	const cuts = cutSets
		.map(cut => cut.map(element => partOf.get(element) ?? -1))
		.filter(cut => !cut.includes(-1));
	// The cut sets are indexed by their first part, so that only those of failed parts are tested. An empty one has the key -1, and always stops.
	const byPart = groupBy(cuts, ([first = -1]) => first);
	const isStopped = (failed: readonly number[]): boolean =>
		byPart.has(-1) ||
		failed.some(part => byPart.get(part)?.some(cut => isSubset(failed, cut)) === true);
	return parts.length === 0 ? null : {parts, isStopped, depth};
}

/** Returns the share of time in which a part is down, or 0 without a failure rate. */
export function shareOfTimeFailed({reliability}: Failure): number {
	return reliability === null ? 0 : reliability.mttrMs / (reliability.mtbfMs + reliability.mttrMs);
}

/** Sums the yearly outages during failovers and repairs. A failure that stops the cluster is counted elsewhere, so only its repair is added. */
export function failoverMinutesPerYear(
	{parts, isStopped}: RatedSystem,
	outages: AvailabilityRequest['outages'],
): number {
	return sum(
		parts.map(({element, mtbf, mttr}, part) => {
			const {failureMs = 0, repairMs = 0} = outages[element] ?? {};
			return ((isStopped([part]) ? 0 : failureMs) + repairMs) / (mtbf + mttr) / MINUTE_MS;
		}),
	);
}

function longRunOf(system: RepairableSystem, seed: number): Availability['longRun'] {
	const eventsPerYear = sum(system.parts.map(({mtbf, mttr}) => 2 / (mtbf + mttr)));
	const years = Math.max(1, Math.round(LONG_RUN_EVENTS / eventsPerYear));
	const {ratio, standardError} = simulateLongRun(system, {
		time: years,
		prng: createPrng(seed, 'long run'),
	});
	return {
		years,
		minutesPerYear: ratio * MINUTES_A_YEAR,
		standardErrorMinutes: standardError * MINUTES_A_YEAR,
		seed,
	};
}
