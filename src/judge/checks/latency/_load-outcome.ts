/** Compares the round trips under load with the limits, and says whether a miss resets nodes. */
import {bug} from '../../../core/errors.ts';
import {maxOf} from '../../../core/lists.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {hasRttGate, isOwnersLimit, isRttGate} from '../../../model/network/rtt-gate.ts';
import {loadTitle} from '../../../model/workload/traffic/loads.ts';
import {
	isBurst,
	worstInUse,
	type LoadedRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {lastingLoadsOf} from '../../../model/workload/traffic/short-jobs.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import type {CheckInput, CheckOutcome} from '../check.types.ts';
import {evidenceOf, failed, notApplicable, passed, unknown, withOutcomeTitle} from '../_outcome.ts';
import {formatRequirementLimit, isMet, lowestLimit, requirementsFor} from '../_requirements.ts';
import {roundedMs} from '../_words.ts';
import {certainP99Ms, idlePairs} from './_latency.ts';
import {describeLoadCause, missesUnderLoad, resetsNodes, unlessHostWasBusy} from './_loaded.ts';
import {crossesSlowMedium} from './_slow-medium.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {capital} from '../../../core/text.ts';
import {asNote} from '../_vendor-rules.ts';
import {findFreeLink, adviseOnLoad, trafficRemedy, unlimitedRemedy} from './_load-advice.ts';
import {findSustainedTrip, type LoadFigures} from './_load-figures.ts';
import {exceedsForecast, forecastRttMs} from './_forecast.ts';
import {ringBudgets, designedRttMsMax} from './_round-trips.ts';
import {minBy} from 'es-toolkit/array';
import {nameLink} from '../_sentences.ts';

/** Formats the p99 that is forecast for typical switch buffers, or that of a run if it is higher. The result's answer on latency gives the range. */
const formatTypicalRtt = ({rttMs}: LoadedRoundTrip, seenMs = 0): string =>
	formatRoundTrips(Math.max(roundedMs(rttMs), seenMs));

/** Returns the p99 that a run measured under the judged load, or 0. A run applies the worst load, so its figure is unusable if that one is undeclared. */
const seenMsOf = ({observed, undeclared}: Pick<LoadFigures, 'observed' | 'undeclared'>): number =>
	undeclared === null ? (observed?.p99Ms ?? 0) : 0;

export const RESET_TEXT = {
	unlimited: (trip: LoadedRoundTrip) =>
		`When ${describeLoadCause(trip)}, corosync has no free link to use instead. If it then loses packets, watchdogs reset nodes.`,
	watchdog: ' No corosync link stays within the limit, and watchdogs reset nodes that lose quorum.',
};

const TEXT = {
	shared: (storage: string) => `${storage} shares corosync’s only link. `,
	forecast: (trip: LoadedRoundTrip, seenMs: number) =>
		`Round trips between ${trip.pair.join(' and ')} typically reach ${formatTypicalRtt(trip, seenMs)} when ${describeLoadCause(trip)}`,
	required: (limit: Requirement) => `; required: ${formatRequirementLimit(limit)}.`,
};

/** An outcome, with the round trips that its reason already mentions, so that a caller who adds to the reason does not repeat them. */
type LoadOutcome = CheckOutcome & {readonly reported?: NamedTrips};

export type NamedTrips = {
	/** The round trip whose load the reason names. */
	readonly trip: LoadedRoundTrip;
	/** The round trip under traffic without a bandwidth limit, if the reason warns of that. */
	readonly unlimited?: LoadedRoundTrip;
};

export function judgeLoadFigures(
	input: CheckInput,
	{trip, undeclared, observed, fallback}: LoadFigures,
): LoadOutcome {
	const {network} = input;
	const limits = requirementsFor(network, 'rtt');
	const missed = limits.filter(limit => missesUnderLoad(trip, limit));
	const unlimited = resetsNodes(network) ? unlimitedOnEveryLink(network) : null;
	if (trip !== null && missed.length > 0) {
		const seenMs = seenMsOf({observed: unlessHostWasBusy(network, observed), undeclared});
		const slow = describeMiss(network, {trip, seenMs}, missed);
		return unlimited !== null && isBurst(trip)
			? {
					...slow,
					reason: `${RESET_TEXT.unlimited(unlimited)} ${slow.reason}`,
					reported: {trip, unlimited},
				}
			: {...slow, reported: {trip}};
	}
	const idleMs = idleP99Ms(input);
	const missedInRun = limits.find(
		limit => isMet(limit, idleMs) && !isMet(limit, observed?.p99Ms ?? 0),
	);
	// A run applies the worst load, even an undeclared one. Its figure can fail the check only if that load is a declared one.
	if (observed !== null && missedInRun !== undefined && undeclared === null) {
		const reason = `Under load, one round trip in a hundred takes ${formatRoundTrips(observed.p99Ms)} or more${TEXT.required(missedInRun)}`;
		const remedy = adviseOnLoad(network, trip, missedInRun);
		return failed({reason, remedy, gate: isRttGate(missedInRun)}, {}, evidenceOf([observed.run]));
	}
	const spare = judgeFallback(network, fallback, unlimited === null);
	if (spare !== null) {
		return spare;
	}
	const missedWhenIdle = findIdleMiss(input, trip);
	if (unlimited !== null) {
		return describePossibleLoss(unlimited, missedWhenIdle !== undefined);
	}
	return missedWhenIdle === undefined
		? describePass({trip, observed: unlessHostWasBusy(network, observed), undeclared}, limits)
		: notApplicable(
				`Round trips are not ${formatRequirementLimit(missedWhenIdle)} even when idle, which the check ring-latency judges.`,
			);
}

/** Returns the strictest limit, if even idle round trips miss it. */
function findIdleMiss(input: CheckInput, trip: LoadFigures['trip']): Requirement | undefined {
	const idleMs = Math.max(idleRttMs(input), trip?.idleMs ?? 0);
	const limit = lowestLimit(input.network, 'rtt');
	return limit === undefined || isMet(limit, idleMs) ? undefined : limit;
}

/** Unlimited traffic may make corosync lose packets. If even idle round trips miss the limit, the title asks only about that loss, and not the limit. */
function describePossibleLoss(trip: LoadedRoundTrip, isSlowAtRest: boolean): CheckOutcome {
	return {
		...unknown(RESET_TEXT.unlimited(trip), unlimitedRemedy(trip)),
		...(isSlowAtRest && {
			title: 'Corosync’s packets get through under load',
			gist: `Corosync may lose packets when ${describeLoadCause(trip)}.`,
		}),
		flaw: 'unlimited-traffic',
	};
}

function describePass(
	{trip, observed, undeclared}: Omit<LoadFigures, 'fallback'>,
	limits: readonly Requirement[],
): CheckOutcome {
	const limit = minBy(limits, ({value}) => value);
	const free =
		undeclared === null
			? 'No bulk traffic fills a queue that corosync waits in.'
			: `No declared traffic delays corosync. ${capital(loadTitle(undeclared.load))} is judged only if the design declares it.`;
	const forecast =
		trip === null
			? free
			: `${TEXT.forecast(trip, seenMsOf({observed, undeclared}))}${limit === undefined ? '.' : TEXT.required(limit)}`;
	const outcome =
		observed === null
			? passed(forecast)
			: passed(
					`${forecast} In the run under load, 99 % took at most ${formatRoundTrips(observed.p99Ms)}.`,
					{},
					evidenceOf([observed.run]),
				);
	return undeclared === null
		? outcome
		: withOutcomeTitle('Declared traffic keeps round trips within the limit', outcome);
}

function describeMiss(
	network: Network,
	{trip, seenMs}: {readonly trip: LoadedRoundTrip; readonly seenMs: number},
	missed: readonly Requirement[],
): CheckOutcome {
	const mandatory = missed.find(isRttGate);
	const missedOnEveryLink = missed.find(limit => findFreeLink(network, limit) === undefined);
	const limit =
		mandatory ?? missedOnEveryLink ?? missed[0] ?? bug('A round trip is too slow for no limit.');
	const isFull =
		mandatory === undefined &&
		missedOnEveryLink !== undefined &&
		resetsNodes(network) &&
		missesUnderLoad(findSustainedTrip(network, trip), missedOnEveryLink);
	const resets = isFull && staysFull(network, trip, missedOnEveryLink);
	const reason = `${describeSharedLink(network, trip)}${TEXT.forecast(trip, seenMs)}${TEXT.required(limit)}${resets ? RESET_TEXT.watchdog : ''}`;
	return failed({
		reason,
		remedy: adviseOnLoad(network, trip, limit),
		gate: mandatory !== undefined || (resets && network.requirements.survival.purpose !== 'home'),
		...kindOfFullLink(isFull, resets),
	});
}

const kindOfFullLink = (isFull: boolean, resets: boolean): Pick<CheckOutcome, 'flaw'> =>
	isFull ? {flaw: resets ? 'link-stays-full' : 'short-job'} : {};

/**
 * Whether the link stays too slow for long enough to reset nodes. Short jobs and bursts do not count, except against a limit that the owner
 * has set, or on a medium such as Wi-Fi, where no bandwidth limit would help.
 */
function staysFull(network: Network, trip: LoadedRoundTrip, limit: Requirement): boolean {
	if (requirementsFor(network, 'rtt').some(isOwnersLimit) || crossesSlowMedium(network)) {
		return true;
	}
	const loads = lastingLoadsOf(network);
	return (
		(loads.includes(trip.load) && !isBurst(trip)) ||
		missesUnderLoad(worstInUse(network, {loads, withoutBursts: true}), limit)
	);
}

/** Says that storage shares the only corosync link. That is the real flaw, while the latency figure may rest on a guessed buffer size. */
function describeSharedLink(network: Network, {load}: LoadedRoundTrip): string {
	const isStorage = load.kind === 'disks' || load.kind === 'rebuild';
	return isStorage && workingLinks(network).length === 1
		? TEXT.shared(network.workload.ceph === null ? 'Storage traffic' : 'Ceph')
		: '';
}

/**
 * Returns a failure if the fallback link misses a limit only under load; spare-links reports one that is too slow even when idle. Without a
 * mandatory limit the failure is a note, and is returned only with `mayNote`.
 */
function judgeFallback(
	network: Network,
	fallback: LoadFigures['fallback'],
	mayNote: boolean,
): CheckOutcome | null {
	if (fallback === null || !(mayNote || hasRttGate(network))) {
		return null;
	}
	const {ring, trip} = fallback;
	const missed = requirementsFor(network, 'rtt').find(
		limit => isMet(limit, trip.idleMs) && missesUnderLoad(trip, limit),
	);
	if (missed === undefined) {
		return null;
	}
	const slow = failed({
		reason:
			`If corosync falls back to ${nameLink(ring)}, ` +
			`its round trips typically reach ${formatTypicalRtt(trip)} when ${describeLoadCause(trip)}; required: ${formatRequirementLimit(missed)}.`,
		remedy: trafficRemedy(network, trip),
	});
	return hasRttGate(network) ? slow : asNote(slow);
}

function idleRttMs(input: CheckInput): number {
	const {network} = input;
	const runMs = idleP99Ms(input);
	const isInLab = idlePairs(input).some(({run}) => run.evidence === 'measured');
	return maxOf(
		ringBudgets(network).map(({lowMs}) => lowMs),
		isInLab || exceedsForecast(network, runMs) ? runMs : forecastRttMs(network),
	);
}

/** Where the host may have slowed the round trips, only their lower bound and the design's own delay count. */
const idleP99Ms = (input: CheckInput): number =>
	maxOf(
		idlePairs(input).map(idle =>
			idle.isSkewed
				? Math.max(certainP99Ms(idle), designedRttMsMax(input.network) ?? 0)
				: (idle.pair.p99Ms ?? 0),
		),
		0,
	);
