/** Corrects an answer at the typical delays by the ranges: a limit is missed only if even their low ends miss it. */
import {certainMs} from '../../../model/network/delays/budget.ts';
import {isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {CheckOutcome} from '../check.types.ts';
import {isMet, limitText} from '../_requirements.ts';
import {isBinding} from './_tolerance.ts';
import {
	countedFigure,
	type Figure,
	highOf,
	isStated,
	largest,
	type PairBudget,
	rangeText,
	restRange,
	ringBudgets,
	settlingText,
	isPinged,
} from './_ranges.ts';
import {ifNotBelowTwoMs, ifTooSlow} from './_way-out.ts';
import {switches} from '../_switches.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {askWithWayOut} from '../_request.ts';

const TEXT = {
	range: (budget: PairBudget, limit: Requirement) =>
		`Round trips between ${budget.from.device} and ${budget.to.device} take ${rangeText(budget)}; required: ${limitText(limit)}.`,
	pinged: (title: string, lowMs: number, limit: Requirement) =>
		`By ${title}, the ${limit.statistic} round trip is at least ${formatRoundTrips(lowMs)}; required: ${limitText(limit)}.`,
	mostly: (title: string) => `Most of that comes from ${title}.`,
};

export type CertainMiss = {
	readonly limit: Requirement;
	readonly lowMs: number;
	readonly reason: string;
	readonly pair: string;
};

/** Returns the limit that a pair misses at the low end of every range, unless the design states that pair's delays. */
export function certainMiss(
	network: Network,
	limits: readonly Requirement[],
	figure: Figure,
): CertainMiss | null {
	const [miss] = limits.flatMap(limit => {
		const budget = largest(ringBudgets(network), one => certainMs(one, limit.statistic));
		const lowMs = budget === undefined ? 0 : certainMs(budget, limit.statistic);
		return budget === undefined || isMet(limit, lowMs) ? [] : [{limit, budget, lowMs}];
	});
	if (miss === undefined || isStated(miss.budget)) {
		return null;
	}
	const {limit, budget, lowMs} = miss;
	const {title = ''} = largest(budget.parts, part => part.lowMs) ?? {};
	const shown = restRange(network, countedFigure(network, figure), [budget]);
	const highMs = budget.highMs === null ? null : Math.max(shown.highMs, lowMs);
	const range = {...budget, lowMs: shown.lowMs, highMs};
	const slowReplies = isOfSlowReplies(budget, limit) ? budget.slowReplies : null;
	const sentences = isPinged(budget)
		? [TEXT.pinged(title, lowMs, limit), slowReplies ?? []]
		: [TEXT.range(range, limit), slowReplies ?? TEXT.mostly(title)];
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
 * Leaves an answer open that the ranges do not bear out: a miss that their low ends would avoid, or a pass where a run's
 * excess lifts their high ends over the limit. High ends that miss a limit by themselves are an assumption that matters.
 * Only one answer is named for each assumption, so the default of 2 ms is left open here, as a risk.
 */
export function unlessOpen(
	network: Network,
	{limits, figureMs}: {readonly limits: readonly Requirement[]; readonly figureMs: number},
	outcome: CheckOutcome,
): CheckOutcome {
	const budget = largest(ringBudgets(network), highOf);
	if (budget === undefined || outcome.status === 'unknown') {
		return outcome;
	}
	const {lowMs, highMs} = restRange(network, {figureMs, isInLab: outcome.evidence === 'measured'});
	const isFailed = outcome.status === 'fail';
	const isMetAtHighEnd = (limit: Requirement): boolean => isMet(limit, highOf(budget));
	const open = limits.find(limit =>
		isFailed
			? !isMet(limit, figureMs)
			: (isMetAtHighEnd(limit) || isDefaultLimit(limit)) && !isMet(limit, highMs),
	);
	if (open === undefined || lowMs === highMs || limits.some(limit => !isMet(limit, lowMs))) {
		return outcome;
	}
	const opened = withoutAnswer(network, {budget, range: {lowMs, highMs}, limit: open}, outcome);
	// An excess that would be tolerated even if it were certain is a risk, and holds up no verdict.
	const mayBlock = isMetAtHighEnd(open) && isBinding(network, {limit: open, rttMs: highMs});
	return isFailed || mayBlock ? opened : {...opened, gate: false};
}

type OpenLimit = {
	readonly budget: PairBudget;
	readonly range: ReturnType<typeof restRange>;
	readonly limit: Requirement;
};

/** Asks for the ping. A likely miss keeps its way out. */
function withoutAnswer(
	network: Network,
	{budget, range, limit}: OpenLimit,
	{status, evidence, values, gate, acceptance}: CheckOutcome,
): CheckOutcome {
	const isFailed = status === 'fail';
	const isDefault = isDefaultLimit(limit);
	const question = settlingText(network, budget);
	const wayOut = isDefault ? ifNotBelowTwoMs : ifTooSlow;
	// Without an upper bound, no other limit would settle the question.
	const isAcceptable = isDefault && range.highMs < Infinity;
	return {
		status: 'unknown',
		evidence,
		reason: [TEXT.range({...budget, ...range}, limit), budget.slowReplies ?? []].flat().join(' '),
		...(isFailed ? askWithWayOut(question, wayOut(network)) : {remedy: question}),
		values: {...values, ...(isFailed && switches({isLikelyMissed: true}))},
		...(isAcceptable && acceptance !== undefined && {acceptance}),
		...(gate !== undefined && {gate}),
	};
}
