/** Collects the figures for the answers from the network and its runs: round trips when idle, after a failure and under load. */
import {maxOf} from '../../../core/lists.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import {idleLimitsOf} from '../../../model/network/default-limit.ts';
import type {DelayRange} from '../../../model/network/delays/delays.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import {judgedLoadsOf, listTrafficLoads} from '../../../model/workload/traffic/loads.ts';
import {
	healthyRoundTrips,
	isBurst,
	linksInUse,
	type LoadedRoundTrip,
	resized,
	roundTripInUse,
	slowest,
	worstInUse,
	worstRoundTrip,
	worstWithSizes,
} from '../../../model/workload/traffic/round-trips.ts';
import {extremeSizes} from '../../assumptions/queues.ts';
import {withSlowestTunnels} from '../../assumptions/tunnel-rate.ts';
import {roundedMs} from '../../checks/_words.ts';
import type {CheckInput} from '../../checks/check.types.ts';
import {fallbackLinks, linkUse} from '../../checks/latency/_fallback.ts';
import {
	describeLoadCause,
	hasHa,
	listUndeclaredLoads,
	slowestUnderLoad,
	slowestWithoutFailure,
	unlessHostWasBusy,
} from '../../checks/latency/_loaded.ts';
import {
	findUsualReply,
	highEndMs,
	isFullyPinged,
	isOwnPing,
	nullIfUnbounded,
} from '../../checks/latency/_ranges.ts';
import type {Latency} from '../latency.schema.ts';
import {isStandIn} from '../unconfirmed.ts';
import type {AnswerFacts, AnswerRoundTrips} from './answers.types.ts';
import type {DecidingLoad, LinkFigures, Range} from './schema.ts';
import {hasRttGate} from '../../../model/network/rtt-gate.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import {isBelowTarget, mayMissTarget} from '../../../model/network/two-ms.ts';
import {exceedsForecast} from '../../checks/latency/_forecast.ts';
import {
	linkBudgets,
	ringBudgets,
	type PairBudget,
	detourBudgets,
	isOnLinks,
} from '../../checks/latency/_round-trips.ts';
import {CLOSE_SHARE} from './statements/slower-figures.ts';
import {corosyncLinks} from '../../checks/_network.ts';
import {maxBy} from 'es-toolkit/array';

export function collectAnswerFacts(input: CheckInput, latency: Latency | undefined): AnswerFacts {
	return {
		trips: latency === undefined ? null : roundTripsOf(input, latency),
		guestsWithoutHa: input.network.workload.services.length - restartedGuests(input.network).length,
	};
}

function roundTripsOf(
	input: CheckInput,
	{lowMs, typicalMs, highMs, from, to, parts}: Latency,
): AnswerRoundTrips {
	const {network} = input;
	const excessMs = parts.find(({kind}) => kind === 'run')?.typicalMs;
	const idle = {lowMs, typicalMs, highMs, ...findUsualReply(ringBudgets(network), excessMs)};
	const afterFailure = afterFailureOf(network, idle);
	const {loaded, ...namedLoads} = loadsInUse(input, {idle, afterFailure});
	const budget = ringBudgets(network).find(
		pair => pair.from.device === from && pair.to.device === to,
	);
	const limitsMs = idleLimitsOf(network.requirements).map(({value}) => value);
	const beyondPlatform = beyondPlatformText(network, Math.min(highMs ?? typicalMs, ...limitsMs));
	const isOnlyLinkInUse = (ring: Ring): boolean =>
		linksInUse(network).every(other => other === ring);
	return {
		idle,
		afterFailure,
		loaded,
		...namedLoads,
		links: corosyncLinks(network).map(ring => ({
			link: ring.linkNumber,
			over: ring.over,
			use: linkUse(network, ring),
			isFallback: fallbackLinks(network).includes(ring),
			...(isOnlyLinkInUse(ring) ? {idle, loaded} : figuresOf(network, ring)),
		})),
		...(beyondPlatform !== null && {beyondPlatform}),
		...(budget && isFullyPinged(budget) && {pinged: findWhosePing(network, budget)}),
	};
}

function findWhosePing(network: Network, budget: PairBudget): AnswerRoundTrips['pinged'] {
	if (!isOwnPing(network, budget)) {
		return 'similar-pair';
	}
	return ringBudgets(network).every(isFullyPinged) ? 'every-pair' : 'slowest-pair';
}

/** Combines the ranges of several paths into the worst one, by taking the largest low end, typical value and high end. */
export function combineSlowestRange(ranges: readonly (DelayRange | Range)[]): Range {
	const highMs = maxOf(ranges.map(highEndMs));
	return {
		lowMs: roundedMs(maxOf(ranges.map(({lowMs}) => lowMs))),
		typicalMs: roundedMs(maxOf(ranges.map(({typicalMs}) => typicalMs))),
		highMs: nullIfUnbounded(highMs),
	};
}

/**
 * Lists the detours, which are the paths that remain after a single failure, on the links in use and on the fallback links. One failure can take the
 * active link and a part of a fallback link at once. A fallback link's detour counts only if it is slower than that link usually is.
 */
export function listJudgedDetours(network: Network) {
	const detoursOn = (links: readonly Ring[]) => detourBudgets(network).filter(isOnLinks(links));
	const isSlowerThanItsLink = (ring: Ring) => {
		const usualMs = maxOf(linkBudgets(network)(ring).map(highEndMs));
		return detoursOn([ring]).filter(detour => highEndMs(detour) > usualMs);
	};
	return [
		...detoursOn(linksInUse(network)),
		...fallbackLinks(network).flatMap(isSlowerThanItsLink),
	];
}

function afterFailureOf(
	network: Network,
	idle: Range,
): NonNullable<AnswerRoundTrips['afterFailure']> {
	const detours = listJudgedDetours(network);
	const range = {
		...combineSlowestRange([idle, ...detours]),
		...findUsualReply([...ringBudgets(network), ...detours]),
	};
	const isSlower = highEndMs(range) > highEndMs(idle) || range.typicalMs > idle.typicalMs;
	const worst = maxBy(
		detours,
		detour => Math.min(highEndMs(detour), Number.MAX_VALUE) + detour.typicalMs,
	);
	return {...range, failure: isSlower ? (worst?.failure.title ?? null) : null};
}

function figuresOf(network: Network, ring: Ring): Pick<LinkFigures, 'idle' | 'loaded'> {
	const budgets = linkBudgets(network)(ring);
	if (budgets.length === 0) {
		return {idle: null, loaded: null};
	}
	const idle = {
		...withEnginesDelay(network, combineSlowestRange(budgets), budgets),
		...findUsualReply(budgets),
	};
	const trips = {typical: typicalTripOn(network, ring), deepest: worstCaseTripOn(network, ring)};
	return {
		idle,
		loaded: loadedRange(network, {idle, afterFailure: idle}, trips),
	};
}

/**
 * Replaces the typical figure with the delay that the engines apply, kept within the range. The two can differ, because a ping through a tunnel also
 * sets the delays of the link beneath it, which has no ping of its own.
 */
function withEnginesDelay(network: Network, range: Range, budgets: readonly PairBudget[]): Range {
	if (network.delays.pings.length === 0) {
		return range;
	}
	const ms = maxOf(budgets.map(({rttMsMax}) => rttMsMax));
	return {...range, typicalMs: roundedMs(Math.min(highEndMs(range), Math.max(range.lowMs, ms)))};
}

const hasUndeclaredLoads = (network: Network): boolean =>
	judgedLoadsOf(network).length < listTrafficLoads(network).length;

/** The worst round trip on a link while nothing has failed. Traffic that nobody declared counts too. */
const typicalTripOn = (network: Network, ring: Ring): LoadedRoundTrip | null =>
	hasUndeclaredLoads(network)
		? worstRoundTrip(network, {ring, loads: listTrafficLoads(network), failure: null})
		: (healthyRoundTrips(network).get(ring) ?? null);

/** The worst round trip on a link while nothing has failed, with the largest plausible buffers and the slowest plausible tunnels. */
function worstCaseTripOn(network: Network, ring: Ring): LoadedRoundTrip | null {
	const slow = withSlowestTunnels(network);
	if (slow === network && typicalTripOn(network, ring) === null) {
		return null;
	}
	const sizeOf = extremeSizes(slow).largest;
	return worstRoundTrip(slow, {ring, loads: listTrafficLoads(slow), failure: null, sizeOf});
}

/** The ranges under load on the links in use. Traffic that the design declares also counts after each failure that these links survive. */
function loadsInUse(
	{network, runs}: CheckInput,
	idle: IdleRanges,
): Pick<AnswerRoundTrips, 'loaded' | 'decidingLoad' | 'plannedLoad'> {
	const typical = roundTripInUse(network);
	const slow = withSlowestTunnels(network);
	// `slow` is the network itself unless bulk traffic crosses a tunnel with a guessed rate or queue.
	const mayQueue = typical !== null || slow !== network;
	const judged = {
		typical,
		deepest: mayQueue ? worstWithSizes(slow)(extremeSizes(slow).largest) : null,
	};
	const undeclared = hasUndeclaredLoads(network) ? linksInUse(network) : [];
	const beforeFailures = {
		typical: slowest([judged.typical, ...undeclared.map(ring => typicalTripOn(network, ring))]),
		deepest: slowest([judged.deepest, ...undeclared.map(ring => worstCaseTripOn(network, ring))]),
	};
	const worst = withUndeclaredAfterFailures(network, idle, beforeFailures);
	// A run can only raise the forecast. It tries no failure, and a bond's hash may happen to keep the load off corosync's cable.
	const seenMs = seenUnderLoadMs({network, runs});
	const rangeOf = (trips: LoadedTrips): LoadedRange | null => {
		const range = loadedRange(network, idle, trips);
		return range === null || seenMs <= range.typicalMs ? range : raisedTo(seenMs, range);
	};
	const chosen = chooseDecidingTrips(network, judged, worst);
	// The figure of a kind of traffic is its worst one, which may need a failure.
	const deciding = trafficIn(network, chosen) === trafficIn(network, worst) ? worst : chosen;
	const decidingLoad = nameLoad(network, deciding, rangeOf(deciding));
	const planned =
		decidingLoad?.excuse === 'undeclared' ? (findStorageTrips(network) ?? judged) : null;
	// What a run saw may come from the undeclared traffic, so it does not raise the planned load.
	const plannedLoad = planned && nameLoad(network, planned, loadedRange(network, idle, planned));
	return {
		loaded: rangeOf(worst),
		...(decidingLoad && {decidingLoad}),
		...(plannedLoad && {plannedLoad}),
	};
}

/** An answer that stays below the target says “at most”, so it also has to hold for undeclared traffic after a failure. */
function withUndeclaredAfterFailures(
	network: Network,
	idle: IdleRanges,
	known: LoadedTrips,
): LoadedTrips {
	const range = loadedRange(network, idle, known);
	if (range === null || mayMissTarget(range) || !hasUndeclaredLoads(network)) {
		return known;
	}
	const loads = listUndeclaredLoads(network);
	const trip = worstInUse(network, {loads});
	const undeclared = trip && withDeepest(network, trip);
	const isSlower =
		(undeclared?.deepest?.rttMs ?? 0) > (slowest([known.typical, known.deepest])?.rttMs ?? 0);
	return undeclared !== null && isSlower ? undeclared : known;
}

function nameLoad(
	network: Network,
	{typical, deepest}: LoadedTrips,
	range: LoadedRange | null,
): DecidingLoad | null {
	const trip = typical ?? deepest;
	return trip === null || range === null
		? null
		: {...range, traffic: trafficOf(network, trip), ...findRoleOfFailure(network, trip)};
}

/** The verdict rests on declared traffic, and first on any that fills every link. Other traffic decides only if none of that misses the target. */
function chooseDecidingTrips(
	network: Network,
	judged: LoadedTrips,
	worst: LoadedTrips,
): LoadedTrips {
	const unlimited = hasRttGate(network) ? null : unlimitedOnEveryLink(network);
	if (unlimited !== null) {
		return withDeepest(network, unlimited);
	}
	const missing = [judged, worst].find(({typical}) => !isBelowTarget(typical?.rttMs ?? 0));
	return missing ?? findStorageTrips(network) ?? worst;
}

const withDeepest = (network: Network, typical: LoadedRoundTrip): LoadedTrips => ({
	typical,
	deepest: resized(typical, extremeSizes(network).largest),
});

/** Storage on corosync's link keeps the answer from a yes, however fast that link is. */
function findStorageTrips(network: Network): LoadedTrips | null {
	const loads = judgedLoadsOf(network).filter(({kind}) => kind === 'disks' || kind === 'rebuild');
	const trip = slowestWithoutFailure(network, loads);
	return trip && withDeepest(network, trip);
}

/** Whether this traffic meets corosync only once something has failed, or delays it clearly less until then. */
function findRoleOfFailure(
	network: Network,
	trip: LoadedRoundTrip,
): Pick<DecidingLoad, 'isAfterFailure' | 'peaksAfterFailure'> {
	if (trip.failure === null) {
		return {isAfterFailure: false};
	}
	const traffic = trafficOf(network, trip);
	const loads = listTrafficLoads(network).filter(load => trafficOf(network, {load}) === traffic);
	const healthy = slowestWithoutFailure(network, loads);
	const isClearlyLess = healthy !== null && healthy.rttMs < CLOSE_SHARE * trip.rttMs;
	return {isAfterFailure: healthy === null, ...(isClearlyLess && {peaksAfterFailure: true})};
}

function trafficIn(network: Network, {typical, deepest}: LoadedTrips) {
	const trip = typical ?? deepest;
	return trip && trafficOf(network, trip);
}

function trafficOf(
	network: Network,
	{load: {kind}}: Pick<LoadedRoundTrip, 'load'>,
): DecidingLoad['traffic'] {
	if (kind === 'disks' || kind === 'rebuild') {
		const {ceph, sharedDisks} = network.workload;
		// No file says that a stand-in's traffic is on this link.
		const isGuess = sharedDisks.some(({target}) => isStandIn(network, target.device));
		const ofDisks = isGuess ? 'bulk' : 'storage';
		return ceph === null ? ofDisks : 'ceph';
	}
	return kind === 'limited' ? 'bulk' : kind;
}

/** The p99 of a run under load, or 0. A simulation that is no slower than when idle shows nothing beyond the forecast. */
function seenUnderLoadMs({network, runs}: CheckInput): number {
	const seen = unlessHostWasBusy(network, slowestUnderLoad(runs, linksInUse(network)));
	const repeatsForecast =
		seen?.run.evidence === 'simulated' && !exceedsForecast(network, seen.p99Ms);
	return repeatsForecast ? 0 : (seen?.p99Ms ?? 0);
}

/** Raises a range to what a run saw. The typical figure stays if no traffic delays corosync (`cause` is `null`) and the run is within the range. */
function raisedTo(seenMs: number, range: LoadedRange): LoadedRange {
	const typicalMs = range.cause === null && seenMs <= highEndMs(range) ? range.typicalMs : seenMs;
	return {
		...range,
		typicalMs,
		highMs: range.highMs === null ? null : Math.max(range.highMs, seenMs),
	};
}

type LoadedRange = NonNullable<AnswerRoundTrips['loaded']>;

/** The slowest round trip under load with typical queues, and with the largest plausible ones. Each is `null` if corosync waits in none. */
type LoadedTrips = Readonly<Record<'typical' | 'deepest', LoadedRoundTrip | null>>;

type IdleRanges = Readonly<Record<'idle' | 'afterFailure', Range>>;

const queuedMs = (trip: LoadedRoundTrip | null): number =>
	trip === null ? 0 : trip.rttMs - trip.idleMs;

/** Adds the time in queues to the idle range. Returns `null` if the design has no traffic. */
function loadedRange(
	network: Network,
	{idle, afterFailure}: IdleRanges,
	{typical, deepest}: LoadedTrips,
): LoadedRange | null {
	const trip = typical ?? deepest;
	if (trip === null) {
		return listTrafficLoads(network).length === 0 ? null : {...idle, cause: null};
	}
	const highEndOf = (loadedTrip: LoadedRoundTrip | null): number =>
		highEndMs(loadedTrip?.failure ? afterFailure : idle) + queuedMs(loadedTrip);
	const leastMs = queuedMs(typical && resized(typical, extremeSizes(network).smallest));
	const typicalMs = roundedMs(Math.max(idle.typicalMs, typical?.rttMs ?? 0));
	const highMs = Math.max(highEndOf(typical), highEndOf(deepest), typicalMs);
	return {
		lowMs: Math.min(typicalMs, roundedMs(idle.lowMs + leastMs)),
		typicalMs,
		highMs: nullIfUnbounded(highMs),
		...(idle.usualMs !== undefined && {
			usualMs: roundedMs(
				((trip.failure && afterFailure.usualMs) ?? idle.usualMs) + queuedMs(typical),
			),
		}),
		cause: describeLoadCause(trip),
		...findExemption(network, trip),
	};
}

/** Says why this load counts against no limit, if it does not. A mandatory round-trip limit, such as `--max-rtt`, applies to every load. */
function findExemption(network: Network, trip: LoadedRoundTrip): Pick<LoadedRange, 'excuse'> {
	if (hasRttGate(network)) {
		return {};
	}
	if (!judgedLoadsOf(network).some(({kind}) => kind === trip.load.kind)) {
		return {excuse: 'undeclared'};
	}
	if (isBurst(trip)) {
		return {excuse: 'bursts'};
	}
	return hasHa(network) ? {} : {excuse: 'no-ha'};
}
