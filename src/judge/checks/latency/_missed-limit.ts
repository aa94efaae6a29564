/** Builds the outcome for idle round trips that miss a limit: whether it blocks, how to get faster, and how to accept the latency instead. */
import {maxOf} from '../../../core/lists.ts';
import {DEFAULT_LIMIT, isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {figures} from '../_figures.ts';
import {failed} from '../_outcome.ts';
import {isMet, lowestLimit} from '../_requirements.ts';
import {roundLimitMs} from '../_words.ts';
import type {CheckOutcome} from '../check.types.ts';
import {fallbackLinks} from './_fallback.ts';
import {hasTolerance, isBlockingMiss, type RttMiss, TOLERATED} from './_tolerance.ts';
import {slowPathAdvice} from './_speed-advice.ts';
import {linkBudgets, ringBudgets} from './_round-trips.ts';

export function judgeMissedLimit(
	network: Network,
	miss: RttMiss,
	{evidence, reason, values}: Pick<CheckOutcome, 'evidence' | 'reason' | 'values'>,
): CheckOutcome {
	const acceptance = withPlatformWarning(describeAcceptance(network, miss), network, miss.rttMs);
	const texts = {reason, remedy: slowPathAdvice(network), acceptance};
	const tolerance = hasTolerance(network, miss.limit) && figures({toleratedMs: TOLERATED.rttMs});
	return {
		...failed(texts, {...values, ...tolerance}, evidence),
		gate: isBlockingMiss(network, miss),
	};
}

/** Adds a warning to the advice on accepting a round trip, if that round trip is beyond the platform's own limit. */
export function withPlatformWarning(offer: string, network: Network, rttMs: number): string {
	const warning = beyondPlatformText(network, rttMs);
	return warning === null ? offer : `${offer} But ${warning}.`;
}

/** Says what to write to accept the latency. If the default limit is missed, that is the platform's profile, unless its limit would block too. */
function describeAcceptance(network: Network, {limit, rttMs}: RttMiss): string {
	const lineFor = (ms: number): string => `"${formatLine(limit, ms)}"`;
	if (!isDefaultLimit(limit)) {
		return `To accept this latency, set your own limit in \`requirements.lines\`, such as ${lineFor(rttMs)}.`;
	}
	const platform = lowestLimit(network, 'rtt');
	const isAllowed =
		platform !== undefined &&
		(isMet(platform, rttMs) || !isBlockingMiss(network, {limit: platform, rttMs}));
	const entry = isAllowed
		? `profile: ${network.requirements.profile}`
		: `lines: [${lineFor(Math.max(rttMs, slowestBoundMs(network)))}]`;
	return `To accept this latency instead, write \`${entry}\` under \`requirements\`.`;
}

/** A line for `requirements.lines` that allows this idle round trip. */
export const suggestRttLine = (network: Network, rttMs: number): string =>
	formatLine(DEFAULT_LIMIT, Math.max(rttMs, slowestBoundMs(network)));

const formatLine = ({metric, statistic, relation}: Requirement, rttMs: number): string =>
	`${metric}: ${statistic} ${relation} ${roundLimitMs(rttMs)}ms`;

/** The round trip that a suggested limit must allow. An owner's limit applies up to the high end of each range, and on fallback links too. */
function slowestBoundMs(network: Network): number {
	const fallbacks = fallbackLinks(network).flatMap(ring => linkBudgets(network)(ring));
	return maxOf(
		[...ringBudgets(network), ...fallbacks].map(({typicalMs, highMs}) => highMs ?? typicalMs),
		0,
	);
}
