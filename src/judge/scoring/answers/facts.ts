/** Collects the figures of the answers from the network and its runs. */
import {maxOf, sum} from '../../../core/lists.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import {idleLimitsOf} from '../../../model/network/default-limit.ts';
import {budgetOf} from '../../../model/network/delays/budget.ts';
import type {DelayRange} from '../../../model/network/delays/delays.types.ts';
import {MEDIUM_DELAYS} from '../../../model/network/delays/table.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import {judgedLoadsOf, type Load, loadsOf} from '../../../model/workload/traffic/loads.ts';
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
import {makeshiftOf} from '../../checks/latency/_distance-advice.ts';
import {fallbackLinks, judgedRingDetours, linkUse} from '../../checks/latency/_fallback.ts';
import {hasHa, loadCause, slowestUnderLoad, unlessSkewed} from '../../checks/latency/_loaded.ts';
import {
	findUsualReply,
	highOf,
	largest,
	linkBudgets,
	ringBudgets,
	isOwnPing,
	isPinged,
	type PairBudget,
} from '../../checks/latency/_ranges.ts';
import type {Latency} from '../latency.schema.ts';
import type {AnswerFacts, LoadedRange, RoundTrips} from './answers.types.ts';
import type {LinkFigures, Range} from './schema.ts';
import {hasRttGate} from '../../../model/network/rtt-gate.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import {isBelowTarget} from '../../../model/network/two-ms.ts';
import {storedLoad} from './latency.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {exceedsForecast} from '../../checks/latency/_forecast.ts';

export function answerFacts(input: CheckInput, latency: Latency | undefined): AnswerFacts {
	return {
		trips: latency === undefined ? null : roundTripsOf(input, latency),
		guestsWithoutHa: input.network.workload.services.length - restartedGuests(input.network).length,
	};
}

function roundTripsOf(
	input: CheckInput,
	{lowMs, typicalMs, highMs, from, to, parts}: Latency,
): RoundTrips {
	const {network} = input;
	const excessMs = parts.find(({kind}) => kind === 'run')?.typicalMs;
	const idle = {lowMs, typicalMs, highMs, ...findUsualReply(ringBudgets(network), excessMs)};
	const afterFailure = afterFailureOf(network, idle);
	const loaded = loadedInUse(input, {idle, afterFailure});
	const budget = ringBudgets(network).find(one => one.from.device === from && one.to.device === to);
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
			...(isOnlyLinkInUse(ring) ? {idle, loaded: storedLoad(loaded)} : figuresOf(network, ring)),
		})),
		storage: storageName(network),
		slowReplies: isUsuallyFast ? budget.slowReplies : null,
		beyondPlatform: beyondPlatformText(network, Math.min(highMs ?? typicalMs, ...limitsMs)),
		...(budget && pingFacts(network, budget)),
	};
}

function pingFacts(network: Network, budget: PairBudget): Pick<RoundTrips, 'ping'> {
	if (!isPinged(budget)) {
		return {};
	}
	const ping = {
		minMs: sum(budget.pings.map(({minMs}) => minMs)),
		usualMs: sum(budget.pings.map(({usualMs}) => usualMs)),
		isOwn: isOwnPing(network, budget),
		coversAllPairs: ringBudgets(network).every(isPinged),
	};
	return {ping};
}

/** The range of the slowest of these paths. */
export function slowestOf(ranges: readonly (DelayRange | Range)[]): Range {
	const highMs = maxOf(ranges.map(highOf));
	return {
		lowMs: roundedMs(maxOf(ranges.map(({lowMs}) => lowMs))),
		typicalMs: roundedMs(maxOf(ranges.map(({typicalMs}) => typicalMs))),
		highMs: highMs === Infinity ? null : roundedMs(highMs),
	};
}

/** The paths that single failures leave on these links. */
function detoursOn(network: Network, links: readonly Ring[]) {
	const addresses = new Set(links.flatMap(ring => ring.addresses.map(({address}) => address)));
	return judgedRingDetours(network)
		.filter(({to}) => addresses.has(to.address))
		.map(({path, failure}) => ({...budgetOf(network, path), failure}));
}

/** A failure can take the active link and a part of a fallback link at once, so the detours of both count against a limit of the owner's. */
export function judgedDetours(network: Network) {
	const isSlowerThanItsLink = (ring: Ring) => {
		const usualMs = maxOf(linkBudgets(network)(ring).map(highOf));
		return detoursOn(network, [ring]).filter(detour => highOf(detour) > usualMs);
	};
	return [
		...detoursOn(network, linksInUse(network)),
		...fallbackLinks(network).flatMap(isSlowerThanItsLink),
	];
}

function afterFailureOf(network: Network, idle: Range): NonNullable<RoundTrips['afterFailure']> {
	const detours = judgedDetours(network);
	const range = {
		...slowestOf([idle, ...detours]),
		...findUsualReply([...ringBudgets(network), ...detours]),
	};
	const isSlower = highOf(range) > highOf(idle) || range.typicalMs > idle.typicalMs;
	const worst = largest(detours, one => Math.min(highOf(one), Number.MAX_VALUE) + one.typicalMs);
	return {...range, failure: isSlower ? (worst?.failure.title ?? null) : null};
}

function figuresOf(network: Network, ring: Ring): Pick<LinkFigures, 'idle' | 'loaded'> {
	const budgets = linkBudgets(network)(ring);
	if (budgets.length === 0) {
		return {idle: null, loaded: null};
	}
	const idle = {
		...withEnginesDelay(network, slowestOf(budgets), budgets),
		...findUsualReply(budgets),
	};
	const trips = {typical: typicalOn(network, ring), deepest: deepestOn(network, ring)};
	return {idle, loaded: storedLoad(loadedRange(network, {idle, afterFailure: idle}, trips))};
}

/** A ping through a tunnel also sets the delays of the link beneath it, which has no ping of its own. The typical figure follows those. */
function withEnginesDelay(network: Network, range: Range, budgets: readonly PairBudget[]): Range {
	if (network.delays.pings.length === 0) {
		return range;
	}
	const figures = budgets.map(({path}) => pathFigures(network, path));
	const ms = maxOf(figures.map(({oneWayDelayMs, jitterMs}) => 2 * (oneWayDelayMs + jitterMs)));
	return {...range, typicalMs: roundedMs(Math.min(highOf(range), Math.max(range.lowMs, ms)))};
}

const hasUndeclaredLoads = (network: Network): boolean =>
	judgedLoadsOf(network).length < loadsOf(network).length;

/** The worst round trip on a link while nothing has failed. Traffic that nobody declared counts too. */
const typicalOn = (network: Network, ring: Ring): LoadedRoundTrip | null =>
	hasUndeclaredLoads(network)
		? worstRoundTrip(network, {ring, loads: loadsOf(network), failure: null})
		: (healthyRoundTrips(network).get(ring) ?? null);

/** The same with the largest plausible buffers and the slowest plausible tunnels. */
function deepestOn(network: Network, ring: Ring): LoadedRoundTrip | null {
	const slow = withSlowestTunnels(network);
	if (slow === network && typicalOn(network, ring) === null) {
		return null;
	}
	const sizeOf = extremeSizes(slow).largest;
	return worstRoundTrip(slow, {ring, loads: loadsOf(slow), failure: null, sizeOf});
}

/** Declared traffic also counts after each failure that the links in use survive. */
function loadedInUse({network, runs}: CheckInput, idle: IdleRanges): LoadedRange | null {
	const judged = roundTripInUse(network);
	const slow = withSlowestTunnels(network);
	const mayQueue = judged !== null || slow !== network;
	const undeclared = hasUndeclaredLoads(network) ? linksInUse(network) : [];
	const worst = loadedRange(network, idle, {
		typical: slowest([judged, ...undeclared.map(ring => typicalOn(network, ring))]),
		deepest: slowest([
			mayQueue ? worstWithSizes(slow)(extremeSizes(slow).largest) : null,
			...undeclared.map(ring => deepestOn(network, ring)),
		]),
	});
	// The traffic that the verdict rests on is named, even where a what-if is slower.
	const named = hasRttGate(network) ? null : (unlimitedOnEveryLink(network) ?? judged);
	const range =
		worst === null || named === null
			? worst
			: {
					...worst,
					sender: senderOf(network, named.load.kind),
					isAfterFailure: named.failure !== null,
				};
	// A run may be lucky with a bond's hash and tries no failure, so it can only raise the forecast.
	const seenMs = seenUnderLoadMs({network, runs});
	const raised = range === null || seenMs <= range.typicalMs ? range : raisedTo(seenMs, range);
	return withHealthySender(network, raised);
}

/** The p99 of a run under load, or 0. A simulation that is no slower than when idle shows nothing beyond the forecast. */
function seenUnderLoadMs({network, runs}: CheckInput): number {
	const seen = unlessSkewed(network, slowestUnderLoad(runs, linksInUse(network)));
	const isCopy = seen?.run.evidence === 'simulated' && !exceedsForecast(network, seen.p99Ms);
	return isCopy ? 0 : (seen?.p99Ms ?? 0);
}

/** The slowest case may have a failure although the link is shared all the time. The same traffic is named before any other. */
function withHealthySender(network: Network, range: LoadedRange | null): LoadedRange | null {
	if (range?.isAfterFailure !== true) {
		return range;
	}
	const sharing = (loads: readonly Load[]) =>
		slowest(linksInUse(network).map(ring => worstRoundTrip(network, {ring, loads, failure: null})));
	const isSame = ({kind}: Load): boolean => senderOf(network, kind).name === range.sender.name;
	const trip = sharing(loadsOf(network).filter(isSame)) ?? sharing(loadsOf(network));
	return trip === null ? range : {...range, healthySender: senderOf(network, trip.load.kind)};
}

function raisedTo(seenMs: number, range: LoadedRange): LoadedRange {
	const typicalMs = range.cause === null && seenMs <= highOf(range) ? range.typicalMs : seenMs;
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

type Trips = Readonly<Record<'typical' | 'deepest', LoadedRoundTrip | null>>;

type IdleRanges = Readonly<Record<'idle' | 'afterFailure', Range>>;

const queuedMs = (trip: LoadedRoundTrip | null): number =>
	trip === null ? 0 : trip.rttMs - trip.idleMs;

/** Adds the time in queues to the idle range. Returns `null` if the design has no traffic. */
function loadedRange(
	network: Network,
	{idle, afterFailure}: IdleRanges,
	{typical, deepest}: Trips,
): LoadedRange | null {
	const trip = typical ?? deepest;
	if (trip === null) {
		const unnamed = {cause: null, sender: senderOf(network, 'limited'), place: null};
		const free = {...idle, ...unnamed, isAfterFailure: false, dependsOnBuffers: false};
		return loadsOf(network).length === 0 ? null : free;
	}
	const highEndOf = (one: LoadedRoundTrip | null): number =>
		highOf(one?.failure ? afterFailure : idle) + queuedMs(one);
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
		cause: loadCause(trip),
		...excuseOf(network, trip),
		sender: senderOf(network, trip.load.kind),
		isAfterFailure: trip.failure !== null,
		place: fullestPlace(network, trip),
		dependsOnBuffers: queuedMs(deepest) > queuedMs(typical),
	};
}

/** A mandatory limit is held against every load. */
function excuseOf(network: Network, trip: LoadedRoundTrip): Pick<LoadedRange, 'excuse'> {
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
function fullestPlace(network: Network, trip: LoadedRoundTrip): string {
	const cable = trip.queues[0]?.cable ?? null;
	const medium = cable === null ? undefined : makeshiftOf(network, cableOf(network, cable));
	return medium === undefined
		? fullestTitle(trip)
		: `the ${MEDIUM_DELAYS[medium].title} link ${cable ?? ''}`;
}
