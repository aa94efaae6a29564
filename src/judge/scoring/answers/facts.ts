/** Collects the figures for the three answers from the network and its runs: round trips when idle, after a failure and under load. */
import {maxOf, sum} from '../../../core/lists.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import {idleLimitsOf} from '../../../model/network/default-limit.ts';
import type {DelayRange} from '../../../model/network/delays/delays.types.ts';
import {MEDIUM_DELAYS} from '../../../model/network/delays/table.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import {judgedLoadsOf, type Load, listTrafficLoads} from '../../../model/workload/traffic/loads.ts';
import {
	fullestTitle,
	healthyRoundTrips,
	isBurst,
	linksInUse,
	type LoadedRoundTrip,
	resized,
	roundTripInUse,
	slowest,
	worstRoundTrip,
	worstWithSizes,
} from '../../../model/workload/traffic/round-trips.ts';
import {extremeSizes} from '../../assumptions/queues.ts';
import {withSlowestTunnels} from '../../assumptions/tunnel-rate.ts';
import {roundedMs} from '../../checks/_words.ts';
import type {CheckInput} from '../../checks/check.types.ts';
import {slowMediumOf} from '../../checks/latency/_distance-advice.ts';
import {fallbackLinks, linkUse} from '../../checks/latency/_fallback.ts';
import {
	hasHa,
	describeLoadCause,
	slowestUnderLoad,
	unlessHostWasBusy,
} from '../../checks/latency/_loaded.ts';
import {
	findUsualReply,
	highEndMs,
	largest,
	isOwnPing,
	isFullyPinged,
} from '../../checks/latency/_ranges.ts';
import type {Latency} from '../latency.schema.ts';
import type {AnswerFacts, LoadedRange, AnswerRoundTrips} from './answers.types.ts';
import type {LinkFigures, Range} from './schema.ts';
import {hasRttGate} from '../../../model/network/rtt-gate.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import {isBelowTarget} from '../../../model/network/two-ms.ts';
import {toStoredLoadedRange} from './latency.ts';
import {exceedsForecast} from '../../checks/latency/_forecast.ts';
import {
	linkBudgets,
	ringBudgets,
	type PairBudget,
	detourBudgets,
	isOnLinks,
} from '../../checks/latency/_round-trips.ts';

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
	const loaded = loadedRangeInUse(input, {idle, afterFailure});
	const budget = ringBudgets(network).find(
		pair => pair.from.device === from && pair.to.device === to,
	);
	const isUsuallyFast = budget?.pings.every(({usualMs}) => isBelowTarget(usualMs)) === true;
	const limitsMs = idleLimitsOf(network.requirements).map(({value}) => value);
	const isOnlyLinkInUse = (ring: Ring): boolean =>
		linksInUse(network).every(other => other === ring);
	return {
		idle,
		afterFailure,
		loaded,
		links: (network.cluster?.rings ?? []).map(ring => ({
			link: ring.linkNumber,
			over: ring.over,
			use: linkUse(network, ring),
			isFallback: fallbackLinks(network).includes(ring),
			...(isOnlyLinkInUse(ring)
				? {idle, loaded: toStoredLoadedRange(loaded)}
				: figuresOf(network, ring)),
		})),
		storage: storageName(network),
		slowReplies: isUsuallyFast ? budget.slowReplies : null,
		beyondPlatform: beyondPlatformText(network, Math.min(highMs ?? typicalMs, ...limitsMs)),
		...(budget && pingFacts(network, budget)),
	};
}

function pingFacts(network: Network, budget: PairBudget): Pick<AnswerRoundTrips, 'ping'> {
	if (!isFullyPinged(budget)) {
		return {};
	}
	const ping = {
		minMs: sum(budget.pings.map(({minMs}) => minMs)),
		usualMs: sum(budget.pings.map(({usualMs}) => usualMs)),
		isOwn: isOwnPing(network, budget),
		coversAllPairs: ringBudgets(network).every(isFullyPinged),
	};
	return {ping};
}

/** Combines the ranges of several paths into the worst one, by taking the largest low end, typical value and high end. */
export function combineSlowestRange(ranges: readonly (DelayRange | Range)[]): Range {
	const highMs = maxOf(ranges.map(highEndMs));
	return {
		lowMs: roundedMs(maxOf(ranges.map(({lowMs}) => lowMs))),
		typicalMs: roundedMs(maxOf(ranges.map(({typicalMs}) => typicalMs))),
		highMs: highMs === Infinity ? null : roundedMs(highMs),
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
	const worst = largest(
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
		loaded: toStoredLoadedRange(loadedRange(network, {idle, afterFailure: idle}, trips)),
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

/** The range under load on the links in use. Traffic that the design declares also counts after each failure that these links survive. */
function loadedRangeInUse({network, runs}: CheckInput, idle: IdleRanges): LoadedRange | null {
	const judged = roundTripInUse(network);
	const slow = withSlowestTunnels(network);
	// `slow` is the network itself unless bulk traffic crosses a tunnel with a guessed rate or queue.
	const mayQueue = judged !== null || slow !== network;
	const undeclared = hasUndeclaredLoads(network) ? linksInUse(network) : [];
	const worst = loadedRange(network, idle, {
		typical: slowest([judged, ...undeclared.map(ring => typicalTripOn(network, ring))]),
		deepest: slowest([
			mayQueue ? worstWithSizes(slow)(extremeSizes(slow).largest) : null,
			...undeclared.map(ring => worstCaseTripOn(network, ring)),
		]),
	});
	// The answer names the traffic that the verdict rests on, even if undeclared traffic would be slower.
	const decidingTrip = hasRttGate(network) ? null : (unlimitedOnEveryLink(network) ?? judged);
	const range =
		worst === null || decidingTrip === null
			? worst
			: {
					...worst,
					sender: senderOf(network, decidingTrip.load.kind),
					isAfterFailure: decidingTrip.failure !== null,
				};
	// A run can only raise the forecast. It tries no failure, and a bond's hash may happen to keep the load off corosync's cable.
	const seenMs = seenUnderLoadMs({network, runs});
	const raised = range === null || seenMs <= range.typicalMs ? range : raisedTo(seenMs, range);
	return withHealthySender(network, raised);
}

/** The p99 of a run under load, or 0. A simulation that is no slower than when idle shows nothing beyond the forecast. */
function seenUnderLoadMs({network, runs}: CheckInput): number {
	const seen = unlessHostWasBusy(network, slowestUnderLoad(runs, linksInUse(network)));
	const repeatsForecast =
		seen?.run.evidence === 'simulated' && !exceedsForecast(network, seen.p99Ms);
	return repeatsForecast ? 0 : (seen?.p99Ms ?? 0);
}

/**
 * If the slowest case needs a failure, adds the traffic that shares the link even in the healthy network. For example, backups may be worst after a
 * cable fails, while Ceph is on the link all the time. The sender of the slowest case is preferred if it shares the healthy link too.
 */
function withHealthySender(network: Network, range: LoadedRange | null): LoadedRange | null {
	if (range?.isAfterFailure !== true) {
		return range;
	}
	const slowestTripUnder = (loads: readonly Load[]) =>
		slowest(linksInUse(network).map(ring => worstRoundTrip(network, {ring, loads, failure: null})));
	const isSame = ({kind}: Load): boolean => senderOf(network, kind).name === range.sender.name;
	const trip =
		slowestTripUnder(listTrafficLoads(network).filter(isSame)) ??
		slowestTripUnder(listTrafficLoads(network));
	return trip === null ? range : {...range, healthySender: senderOf(network, trip.load.kind)};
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

const storageName = ({workload}: Network): string => (workload.ceph === null ? 'Storage' : 'Ceph');

const SENDERS: Readonly<Partial<Record<Load['kind'], LoadedRange['sender']>>> = {
	migration: {name: 'Migration'},
	backup: {name: 'Backups', isPlural: true},
	replication: {name: 'Replication'},
	guests: {name: 'Guests', isPlural: true},
	limited: {name: 'Bulk traffic'},
};

const senderOf = (network: Network, kind: Load['kind']): LoadedRange['sender'] =>
	SENDERS[kind] ?? {name: storageName(network)};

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
		const unnamed = {cause: null, sender: senderOf(network, 'limited'), place: null};
		const unqueued = {...idle, ...unnamed, isAfterFailure: false, dependsOnBuffers: false};
		return listTrafficLoads(network).length === 0 ? null : unqueued;
	}
	const highEndOf = (loadedTrip: LoadedRoundTrip | null): number =>
		highEndMs(loadedTrip?.failure ? afterFailure : idle) + queuedMs(loadedTrip);
	const leastMs = queuedMs(typical && resized(typical, extremeSizes(network).smallest));
	const typicalMs = roundedMs(Math.max(idle.typicalMs, typical?.rttMs ?? 0));
	const highMs = Math.max(highEndOf(typical), highEndOf(deepest), typicalMs);
	return {
		lowMs: Math.min(typicalMs, roundedMs(idle.lowMs + leastMs)),
		typicalMs,
		highMs: highMs === Infinity ? null : roundedMs(highMs),
		...(idle.usualMs !== undefined && {
			usualMs: roundedMs(
				((trip.failure && afterFailure.usualMs) ?? idle.usualMs) + queuedMs(typical),
			),
		}),
		cause: describeLoadCause(trip),
		...findExemption(network, trip),
		sender: senderOf(network, trip.load.kind),
		isAfterFailure: trip.failure !== null,
		place: describeFullestQueue(network, trip),
		dependsOnBuffers: queuedMs(deepest) > queuedMs(typical),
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

/** Names the queue in which corosync waits longest. A radio or a power line is named as such, because it is the cause. */
function describeFullestQueue(network: Network, trip: LoadedRoundTrip): string {
	const cable = trip.queues[0]?.cable ?? null;
	const medium = cable === null ? undefined : slowMediumOf(network, cableOf(network, cable));
	return medium === undefined
		? fullestTitle(trip)
		: `the ${MEDIUM_DELAYS[medium].title} link ${cable ?? ''}`;
}
