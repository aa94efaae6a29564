/**
 * Reads the ranges in the table of round trips. A budget splits a path into parts, such as cables, switches and tunnels, each
 * with a low, a typical and a high delay. Where a limit lies inside the range, this file names the most uncertain part, and how to measure it.
 */
import {sum} from 'es-toolkit/math';
import {maxOf} from '../../../core/lists.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {capital, counted} from '../../../core/text.ts';
import {type DelayBudget, pingTailMs} from '../../../model/network/delays/budget.ts';
import type {DelayPart, DelayRange, Ping} from '../../../model/network/delays/delays.types.ts';
import {ADD_THE_LINK} from '../_words.ts';
import {MISSING_LINK} from '../../../model/network/delays/open-path.ts';
import {crossingsOn} from '../../../model/network/delays/crossings.ts';
import {type SettlingPing, settlingPingOf} from '../../../model/network/delays/settling-ping.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {roundedMs} from '../_words.ts';
import {spansTarget} from '../../../model/network/two-ms.ts';
import {type PairBudget, linkBudgets, ringBudgets, designedRttMsMax} from './_round-trips.ts';
import {isMet} from '../_requirements.ts';
import {corosyncLinks} from '../_network.ts';
import {maxBy} from 'es-toolkit/array';

/** The high end of a range. A `highMs` of `null` means that there is no upper bound. */
export const highEndMs = ({highMs}: Pick<DelayRange, 'highMs'>): number => highMs ?? Infinity;

const jitterOf = ({parts}: DelayBudget): number =>
	sum(parts.filter(({kind}) => kind === 'jitter').map(({typicalMs}) => typicalMs));

/** Whether the design states the delay of every part, so that none is estimated. */
export const isStated = ({parts}: DelayBudget): boolean =>
	parts.every(({basis}) => basis === 'stated');

/** Whether a ping measured the whole path. Other parts then only widen its range upwards. */
export const isFullyPinged = ({parts}: DelayBudget): boolean =>
	parts.some(({kind}) => kind === 'ping') &&
	parts.every(({kind, typicalMs}) => kind === 'ping' || typicalMs === 0);

/** A budget counts pings and jitter at their p99. If there are any, this returns the slowest path's usual round trip, which leaves that tail out. */
export function findUsualReply(
	budgets: readonly DelayBudget[],
	excessMs = 0,
): {readonly usualMs?: number} {
	const hasTail = budgets.some(budget => budget.pings.length > 0 || jitterOf(budget) > 0);
	const usualMs = maxOf(
		budgets.map(budget => budget.typicalMs - pingTailMs(budget) - jitterOf(budget)),
	);
	return hasTail ? {usualMs: roundedMs(usualMs + excessMs)} : {};
}

/** A round trip at the typical delays, by the forecast or by a run. */
export type TypicalRtt = {readonly figureMs: number; readonly isInLab: boolean};

/** The least by which a run must exceed the design's round trip to count as slower. A smaller excess is only the time to send the probe's bits. */
export const EXCESS_MS_MIN = 0.05;

/** The most that a simulated probe's bits take on slow lines, which is a guess. A larger excess has another cause, such as a detour. */
const WIRE_TIME_MS_MAX = 1;

/** Whether a simulated round trip exceeds the design's by no more than its time on the wires. */
const addsOnlyWireTime = (network: Network, figureMs: number): boolean =>
	figureMs - (designedRttMsMax(network) ?? figureMs) < WIRE_TIME_MS_MAX;

/** Returns the figure without an excess that is too small to count. */
export function withoutTinyExcess(network: Network, {figureMs, isInLab}: TypicalRtt): TypicalRtt {
	const designedMs = designedRttMsMax(network) ?? figureMs;
	const counts = roundedMs(figureMs - designedMs) >= EXCESS_MS_MIN;
	return {figureMs: counts ? figureMs : Math.min(figureMs, designedMs), isInLab};
}

/**
 * Returns the range in which the slowest of these pairs' round trips lies. If a run is slower than the design, both ends are raised by that excess.
 * On a pinged path, a simulated excess that is only the time to send the bits is not added, because the ping includes that time.
 */
export function idleRttRange(
	network: Network,
	{figureMs, isInLab}: TypicalRtt,
	budgets: readonly PairBudget[] = ringBudgets(network),
) {
	if (ringBudgets(network).every(isStated)) {
		return {lowMs: figureMs, highMs: figureMs};
	}
	const excessMs = figureMs - (designedRttMsMax(network) ?? figureMs);
	const isWireTime = !isInLab && addsOnlyWireTime(network, figureMs);
	const excessOf = (budget: DelayBudget): number =>
		isFullyPinged(budget) && isWireTime ? 0 : excessMs;
	return {
		lowMs: roundedMs(
			maxOf(budgets.map(budget => budget.lowMs + Math.max(0, jitterOf(budget) + excessOf(budget)))),
		),
		highMs: roundedMs(
			maxOf(budgets.map(budget => highEndMs(budget) + Math.max(0, excessOf(budget)))),
		),
	};
}

/** Whether a ping was taken between these two nodes or their sites. Otherwise the budget borrows the ping of another pair. */
export function isOwnPing(network: Network, {from, to, pings}: PairBudget): boolean {
	const isNamed = ({between}: Ping, {device}: PairBudget['from']): boolean =>
		between.includes(device) || between.includes(deviceOf(network, device).site ?? '');
	return pings.some(ping => isNamed(ping, from) && isNamed(ping, to));
}

const widestOf = (parts: readonly DelayPart[]) =>
	maxBy(parts, part => highEndMs(part) - part.lowMs);

/** Returns the most uncertain part. What the design states, such as jitter, has a range too, but no measurement would narrow it. */
export const findWidestPart = ({parts}: DelayBudget): DelayPart | undefined =>
	widestOf(parts.filter(({basis}) => basis !== 'stated')) ?? widestOf(parts);

/** Whether a path's range reaches beyond a limit because of an estimate. If stated jitter takes it there, the checks have judged that already. */
export const leavesOpen = (budget: PairBudget, limit: Requirement): boolean =>
	!isMet(limit, highEndMs(budget)) &&
	!isStated(budget) &&
	(isMet(limit, budget.rttMsMax) || widestOf(budget.parts)?.basis !== 'stated');

export const formatDelayRange = ({lowMs, highMs}: DelayRange): string =>
	formatRoundTrips(lowMs, highMs);

/** Says which part of the path makes its round trip uncertain. */
export function describeWidestPart(budget: DelayBudget): string {
	const part = findWidestPart(budget);
	if (part === undefined) {
		return '';
	}
	const ping = budget.parts.find(({kind}) => kind === 'ping');
	if (ping !== undefined && (part.kind === 'ping' || part.kind === 'short-ping')) {
		const isShort = budget.pings.some(({p99MsMax}) => p99MsMax === null);
		const flaw = isShort ? 'too few replies to settle that' : 'replies on both sides of that';
		return budget.slowReplies ?? `${capital(ping.title)} has ${flaw}.`;
	}
	return part.highMs === null
		? `That depends on ${part.title}, which the design does not state.`
		: `That depends on ${part.title}, which can add ${formatDelayRange(part)}.`;
}

/** Says how to make an uncertain round trip certain: which missing key to add to the design, or which ping to run. */
export function describeHowToMeasure(network: Network, budget: PairBudget): string {
	const {from, to} = budget;
	const found = pingFor(network, budget);
	const part = findWidestPart(budget);
	if (part === MISSING_LINK) {
		return ADD_THE_LINK;
	}
	const withoutSite = [from, to].filter(({device}) => deviceOf(network, device).site === null);
	const places = `${withoutSite.length > 0 ? 'each server a `site` and ' : ''}each site a \`place\``;
	const keys = part?.kind === 'route' ? places : `${places} or the cable between them a \`length\``;
	const lacksKey = part?.basis === 'unknown' && part.kind !== 'short-ping';
	if (found === null) {
		const stated =
			part?.kind === 'tunnel' ? 'the tunnel its `addedRtt`' : 'its cables their `oneWayDelay`';
		return `A ping cannot measure this path, so give ${lacksKey ? keys : stated}.`;
	}
	const ping = `\`${found.command}\` on ${found.on}, and give its output to \`${found.reader}\``;
	return lacksKey ? `Give ${keys}, or run ${ping}.` : pingText(network, budget, ping);
}

const pingFor = (network: Network, budget: PairBudget): SettlingPing | null =>
	settlingPingOf(network, budget) ?? pingOverSameLines(network, budget);

/** A detour cannot be pinged while nothing has failed. This finds a ping on another corosync link that crosses the same lines between the sites. */
function pingOverSameLines(network: Network, {from, to, path}: PairBudget): SettlingPing | null {
	const linesOf = (route: Path): string =>
		String(
			crossingsOn(network, route)
				.flatMap(({cables}) => cables.map(({id}) => id))
				.sort(),
		);
	const lines = linesOf(path);
	const [ping = null] = (lines === '' ? [] : corosyncLinks(network))
		.flatMap(ring => linkBudgets(network)(ring))
		.filter(other =>
			[from, to].every(({device}) => [other.from.device, other.to.device].includes(device)),
		)
		.filter(other => other.pings.length === 0 && linesOf(other.path) === lines)
		.flatMap(other => settlingPingOf(network, other) ?? []);
	return ping;
}

const pingText = (network: Network, budget: PairBudget, ping: string): string =>
	hasUnmeasuredFibre(network, budget)
		? `Give the fibre between the sites its \`length\`, or run ${ping}.`
		: `Run ${ping}.${otherPairsText(network, budget)}`;

/** Whether the length of a line is estimated from the places of its ends. Its provider knows it before any node is bought. */
const hasUnmeasuredFibre = (network: Network, {parts, path}: PairBudget): boolean =>
	parts.some(({kind, basis}) => kind === 'distance' && basis === 'published') &&
	crossingsOn(network, path).some(({carrier}) => carrier === 'cable');

/** Counts the other pairs that are still uncertain. Between nodes without a `site`, a ping applies only to the pair that it was taken on. */
function otherPairsText(network: Network, budget: PairBudget): string {
	const isOpen = (pair: PairBudget): boolean =>
		spansTarget(pair) &&
		[pair.from, pair.to].every(({device}) => deviceOf(network, device).site === null);
	const others = ringBudgets(network).filter(pair => pair !== budget && isOpen(pair)).length;
	return others === 0 || !ringBudgets(network).some(other => other === budget)
		? ''
		: ` That leaves ${counted(others, 'other pair')}. If the nodes have one \`site\`, a ping stands for all that are cabled the same way.`;
}

/** The reverse of `highEndMs`, rounded. */
export const nullIfUnbounded = (ms: number): number | null =>
	ms === Infinity ? null : roundedMs(ms);
