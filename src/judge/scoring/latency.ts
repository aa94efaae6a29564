/** Builds a result's `latency`: the idle round trip of the slowest pair of nodes, as a range with its budget, which is the list of delays along the path. */
import {maxBy, uniq} from 'es-toolkit/array';
import {maxOf} from '../../core/lists.ts';
import {assumesDirectPath} from '../../model/network/delays/budget.ts';
import {hopsOf} from '../../model/network/delays/crossings.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isOwnersLimit} from '../../model/network/rtt-gate.ts';
import {requirementsFor} from '../checks/_requirements.ts';
import {roundedMs} from '../checks/_words.ts';
import {
	describeHowToMeasure,
	describeWidestPart,
	EXCESS_MS_MIN,
	findUsualReply,
	highEndMs,
	idleRttRange,
	isFullyPinged,
	isOwnPing,
	isStated,
	nullIfUnbounded,
	withoutTinyExcess,
} from '../checks/latency/_ranges.ts';
import type {Latency} from './latency.schema.ts';
import type {CheckResult} from './result.types.ts';
import {missesTarget} from '../../model/network/two-ms.ts';
import {readCheckFigures, findCheckFigures} from '../checks/_figures.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {fallbackLinks} from '../checks/latency/_fallback.ts';
import {exceedsForecast, forecastRttMs} from '../checks/latency/_forecast.ts';
import {
	linkBudgets,
	type PairBudget,
	ringBudgets,
	designedRttMsMax,
	detourBudgets,
} from '../checks/latency/_round-trips.ts';
import {findCheckWith} from './findings/read.ts';

/** Returns the range over all pairs, with the names and the parts of the slowest one, or `undefined` if no two nodes have a path to each other. */
export function latencyOf(network: Network, checks: readonly CheckResult[]): Latency | undefined {
	const budgets = ringBudgets(network);
	const budget = slowestOf(network, budgets);
	const designedMs = designedRttMsMax(network);
	if (budget === undefined || designedMs === null) {
		return undefined;
	}
	const {typicalMs, certainMs, isInLab, basis} = idleFigures(network, checks);
	const isExact = budgets.every(isStated);
	const figureMs = isExact ? typicalMs : certainMs;
	const excess = excessParts(roundedMs(figureMs - designedMs), basis);
	const figure = isExact ? {figureMs, isInLab} : withoutTinyExcess(network, {figureMs, isInLab});
	const {lowMs, highMs} = idleRttRange(network, figure);
	const pairOnly = idleRttRange(network, figure, [budget]);
	const hasSeparateRange =
		(isFullyPinged(budget) || isStated(budget)) &&
		formatRoundTrips(pairOnly.lowMs, pairOnly.highMs) !== formatRoundTrips(lowMs, highMs);
	const seenMs = isInLab ? typicalMs : 0;
	return {
		from: budget.from.device,
		to: budget.to.device,
		lowMs,
		typicalMs: Math.min(highMs, Math.max(lowMs, typicalMs)),
		highMs: nullIfUnbounded(Math.max(highMs, seenMs, unexplainedBoundMs(checks))),
		...(hasSeparateRange && {own: ownRangeOf(budget, pairOnly)}),
		parts: [
			...budget.parts.map(({id: _, ...part}) => part),
			...(isFullyPinged(budget) && !isInLab ? [] : excess),
		],
		...otherPingsOf(budget, budgets),
		isMeasuredOnHardware: budget.parts.every(({kind}) => kind === 'ping' || kind === 'short-ping'),
		assumesOneSite: assumesOneSite(network, budget),
		...(mayUseRelay(network) && {assumesDirectPath: true}),
		highMsAfterFailure: nullIfUnbounded(
			maxOf(findRemainingBudgets(network).map(highEndMs), highMs),
		),
		deciding: describeWidestPart(budget),
		settling: describeHowToMeasure(network, budget),
	};
}

const ownRangeOf = (budget: PairBudget, {lowMs, highMs}: ReturnType<typeof idleRttRange>) => ({
	lowMs,
	highMs: nullIfUnbounded(highMs),
	...(isFullyPinged(budget) && findUsualReply([budget], lowMs - budget.lowMs)),
});

/** A failure leaves corosync a detour, or brings it onto another link. */
const findRemainingBudgets = (network: Network): readonly PairBudget[] => [
	...detourBudgets(network),
	...fallbackLinks(network).flatMap(link => linkBudgets(network)(link)),
];

/** A slow spare link is tolerated anyway, unless the owner limits round trips. */
const mayUseRelay = (network: Network): boolean =>
	[
		...ringBudgets(network),
		...(requirementsFor(network, 'rtt').some(isOwnersLimit) ? findRemainingBudgets(network) : []),
	].some(({path}) => assumesDirectPath(network, path));

function otherPingsOf(
	slowest: PairBudget,
	all: readonly PairBudget[],
): Pick<Latency, 'otherPings'> {
	const used = slowest.pings.length > 0 ? [] : uniq(all.flatMap(({pings}) => pings));
	const otherPings = used.map(({between, usualMs}) => ({between, usualMs: roundedMs(usualMs)}));
	return otherPings.length === 0 ? {} : {otherPings};
}

/** The p99 of a lab, or else the forecast, unless the simulator has found more. `certainMs` leaves out what the lab's host may have added. */
function idleFigures(network: Network, checks: readonly CheckResult[]) {
	const isInLab = checks.some(
		({id, evidence}) => id === 'latency-effects' && evidence === 'measured',
	);
	const runMs = findCheckFigures(checks, 'latency-effects').p99Ms ?? null;
	const isOfRun =
		runMs !== null &&
		(isInLab || (!ringBudgets(network).every(isFullyPinged) && exceedsForecast(network, runMs)));
	const typicalMs = isOfRun ? runMs : forecastRttMs(network);
	const certainMs = Math.min(
		typicalMs,
		findCheckFigures(checks, 'ring-latency').p99MsMin ?? typicalMs,
	);
	const engine = isInLab ? 'lab' : 'simulated';
	return {typicalMs, certainMs, isInLab, basis: isOfRun ? engine : 'published'} as const;
}

/**
 * Returns the lab's p99 if it exceeded the cables' delays at real speed and a busy host may be the cause, and otherwise 0. That figure can be within
 * the design's own limit, and still above the target.
 */
function unexplainedBoundMs(checks: readonly CheckResult[]): number {
	const ring = findCheckWith({checks}, 'ring-latency', 'pass');
	const {hostWasBusy, beyondCablesMs = 0, p99Ms} = ring === undefined ? {} : readCheckFigures(ring);
	return hostWasBusy === true && beyondCablesMs > 0 ? (p99Ms ?? 0) : 0;
}

/** Returns the pair that is certainly above the target, or else the one that can be the slowest. Of pairs that share a ping, it is the pinged one. */
function slowestOf(network: Network, all: readonly PairBudget[]): PairBudget | undefined {
	const budgets = [...all.filter(budget => isOwnPing(network, budget)), ...all];
	const certain = maxBy(budgets, ({lowMs}) => lowMs);
	if (certain === undefined || missesTarget(certain)) {
		return certain;
	}
	// Short pings leave several pairs with the same high end. Their replies then say which is slower.
	const highestMs = maxOf(budgets.map(highEndMs));
	return maxBy(
		budgets.filter(budget => highEndMs(budget) === highestMs),
		({lowMs}) => roundedMs(lowMs),
	);
}

const EXCESS_TITLES = {
	lab: 'what the lab saw beyond the design’s delays',
	simulated: 'what the simulator saw beyond the design’s delays',
	published: 'the time on slow wires',
};

function excessParts(ms: number, basis: keyof typeof EXCESS_TITLES): Latency['parts'] {
	const title = EXCESS_TITLES[basis];
	return ms < EXCESS_MS_MIN
		? []
		: [{kind: 'run', title, basis, lowMs: ms, typicalMs: ms, highMs: ms}];
}

function assumesOneSite(network: Network, {path, parts, highMs}: PairBudget): boolean {
	const hops = hopsOf(network, path);
	return (
		highMs !== null &&
		parts.some(({kind}) => kind === 'line') &&
		hops.some(({cable}) => cable.kind === 'uplink') &&
		[hops[0]?.from.site, hops.at(-1)?.to.site].includes(null)
	);
}
