/** Most delays are known only as ranges. This corrects an outcome that was judged at typical delays: a miss is certain only if the low ends miss too. */
import {certainMs} from '../../../model/network/delays/budget.ts';
import {isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {CheckOutcome} from '../check.types.ts';
import {isMet, formatRequirementLimit} from '../_requirements.ts';
import {isBlockingMiss} from './_tolerance.ts';
import {
	describeHowToMeasure,
	formatDelayRange,
	highEndMs,
	idleRttRange,
	isFullyPinged,
	isStated,
	type TypicalRtt,
	withoutTinyExcess,
} from './_ranges.ts';
import {ifNotBelowTwoMs, ifTooSlow} from './_speed-advice.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {askWithWayOut} from '../_request.ts';
import {type PairBudget, ringBudgets} from './_round-trips.ts';
import {maxBy} from 'es-toolkit/array';
import {nameEnds} from '../_sentences.ts';

const TEXT = {
	range: (budget: PairBudget, limit: Requirement) =>
		`Round trips between ${nameEnds(budget)} take ${formatDelayRange(budget)}; required: ${formatRequirementLimit(limit)}.`,
};

export type CertainMiss = {
	readonly limit: Requirement;
	readonly lowMs: number;
	readonly reason: string;
	readonly pair: string;
};

/** Returns the limit that a pair misses at the low end of every range, unless the design states that pair's delays. */
export function findCertainMiss(
	network: Network,
	limits: readonly Requirement[],
	figure: TypicalRtt,
): CertainMiss | null {
	const [miss] = limits.flatMap(limit => {
		const budget = maxBy(ringBudgets(network), pair => certainMs(pair, limit.statistic));
		const lowMs = budget === undefined ? 0 : certainMs(budget, limit.statistic);
		return budget === undefined || isMet(limit, lowMs) ? [] : [{limit, budget, lowMs}];
	});
	if (miss === undefined || isStated(miss.budget)) {
		return null;
	}
	const {limit, budget, lowMs} = miss;
	const {title = ''} = maxBy(budget.parts, part => part.lowMs) ?? {};
	const shown = idleRttRange(network, withoutTinyExcess(network, figure), [budget]);
	const highMs = budget.highMs === null ? null : Math.max(shown.highMs, lowMs);
	const range = {...budget, lowMs: shown.lowMs, highMs};
	const slowReplies = isOfSlowReplies(budget, limit) ? budget.slowReplies : null;
	const sentences = isFullyPinged(budget)
		? [
				`By ${title}, the ${limit.statistic} round trip is at least ${formatRoundTrips(lowMs)}; required: ${formatRequirementLimit(limit)}.`,
				slowReplies ?? [],
			]
		: [TEXT.range(range, limit), slowReplies ?? `Most of that comes from ${title}.`];
	return {
		limit,
		lowMs,
		reason: sentences.flat().join(' '),
		pair: `${budget.from.device} – ${budget.to.device}`,
	};
}

/** Whether a ping's usual reply meets the limit, so that only its slow ones can miss it. */
const isOfSlowReplies = ({slowReplies, pings}: PairBudget, limit: Requirement): boolean =>
	slowReplies !== null && pings.every(({usualMs}) => isMet(limit, usualMs));

/**
 * Turns an outcome into `unknown` if the ranges do not support it. That is so for a miss that the low ends would avoid, such as a typical 6 ms
 * in a range of 3 to 9 ms against a limit of 5 ms. It is also so for a pass, if what a run measured beyond the design lifts the high ends over the limit.
 *
 * If the high ends miss a limit by themselves, the pass stays, and the result lists the delay as an assumption that matters. Each assumption
 * names only one answer, though, so the default limit of 2 ms becomes `unknown` here, without blocking.
 */
export function unlessUncertain(
	network: Network,
	{limits, figureMs}: {readonly limits: readonly Requirement[]; readonly figureMs: number},
	outcome: CheckOutcome,
): CheckOutcome {
	const budget = maxBy(ringBudgets(network), highEndMs);
	if (budget === undefined || outcome.status === 'unknown') {
		return outcome;
	}
	const {lowMs, highMs} = idleRttRange(network, {
		figureMs,
		isInLab: outcome.evidence === 'measured',
	});
	const isFailed = outcome.status === 'fail';
	const isMetAtHighEnd = (limit: Requirement): boolean => isMet(limit, highEndMs(budget));
	const open = limits.find(limit =>
		isFailed
			? !isMet(limit, figureMs)
			: (isMetAtHighEnd(limit) || isDefaultLimit(limit)) && !isMet(limit, highMs),
	);
	if (open === undefined || lowMs === highMs || limits.some(limit => !isMet(limit, lowMs))) {
		return outcome;
	}
	const undecided = askForPing(network, {budget, range: {lowMs, highMs}, limit: open}, outcome);
	// An excess that would be tolerated even if it were certain is a risk, and holds up no verdict.
	const mayBlock = isMetAtHighEnd(open) && isBlockingMiss(network, {limit: open, rttMs: highMs});
	return isFailed || mayBlock ? undecided : {...undecided, gate: false};
}

type OpenLimit = {
	readonly budget: PairBudget;
	readonly range: ReturnType<typeof idleRttRange>;
	readonly limit: Requirement;
};

/** Returns an `unknown` outcome that asks for a ping. If the typical delays missed the limit, it also says what to do if the ping is too slow. */
function askForPing(
	network: Network,
	{budget, range, limit}: OpenLimit,
	{status, evidence, values, gate, acceptance, toAccept}: CheckOutcome,
): CheckOutcome {
	const isFailed = status === 'fail';
	const isDefault = isDefaultLimit(limit);
	const question = describeHowToMeasure(network, budget);
	const wayOut = isDefault ? ifNotBelowTwoMs : ifTooSlow;
	// Without an upper bound, no other limit would settle the question.
	const isAcceptable = isDefault && range.highMs < Infinity;
	return {
		status: 'unknown',
		evidence,
		reason: [TEXT.range({...budget, ...range}, limit), budget.slowReplies ?? []].flat().join(' '),
		...(isFailed ? askWithWayOut(question, wayOut(network)) : {remedy: question}),
		values,
		...(isFailed && {flaw: 'likely-too-slow'}),
		...(isAcceptable && acceptance !== undefined && {acceptance, toAccept}),
		...(gate !== undefined && {gate}),
	};
}
