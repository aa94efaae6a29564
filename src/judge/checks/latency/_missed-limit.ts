/** What follows from idle round trips that miss a limit: whether that blocks, the way out, and what to write to live with it. */
import {maxOf} from '../../../core/lists.ts';
import {isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {figures} from '../_figures.ts';
import {failed} from '../_outcome.ts';
import {isMet, lowestLimit} from '../_requirements.ts';
import {roundLimitMs} from '../_words.ts';
import type {CheckOutcome} from '../check.types.ts';
import {fallbackLinks} from './_fallback.ts';
import {linkBudgets, ringBudgets} from './_ranges.ts';
import {hasTolerance, isBinding, type Miss, TOLERATED} from './_tolerance.ts';
import {slowPathAdvice} from './_way-out.ts';

export function missedLimit(
	network: Network,
	miss: Miss,
	{evidence, reason, values}: Pick<CheckOutcome, 'evidence' | 'reason' | 'values'>,
): CheckOutcome {
	const acceptance = withPlatformWarning(acceptanceOf(network, miss), network, miss.rttMs);
	const texts = {reason, remedy: slowPathAdvice(network), acceptance};
	const tolerance = hasTolerance(network, miss.limit) && figures({toleratedMs: TOLERATED.rttMs});
	return {...failed(evidence, texts, {...values, ...tolerance}), gate: isBinding(network, miss)};
}

/** An offer to accept a round trip names the platform's own limit, if it is beyond that. */
export function withPlatformWarning(offer: string, network: Network, rttMs: number): string {
	const warning = beyondPlatformText(network, rttMs);
	return warning === null ? offer : `${offer} But ${warning}.`;
}

/** In place of the default, the design can state its platform's profile, unless that would block too. */
function acceptanceOf(network: Network, {limit, rttMs}: Miss): string {
	const lineFor = (ms: number): string =>
		`"${limit.metric}: ${limit.statistic} ${limit.relation} ${roundLimitMs(ms)}ms"`;
	if (!isDefaultLimit(limit)) {
		return `To accept this latency, set your own limit in \`requirements.lines\`, such as ${lineFor(rttMs)}.`;
	}
	const platform = lowestLimit(network, 'rtt');
	const isAllowed =
		platform !== undefined &&
		(isMet(platform, rttMs) || !isBinding(network, {limit: platform, rttMs}));
	const entry = isAllowed
		? `profile: ${network.requirements.profile}`
		: `lines: [${lineFor(Math.max(rttMs, slowestBoundMs(network)))}]`;
	return `To accept this latency instead, write \`${entry}\` under \`requirements\`.`;
}

/** An owner's limit has to hold up to the high end of each range, and on the fallback link too. */
function slowestBoundMs(network: Network): number {
	const fallbacks = fallbackLinks(network).flatMap(ring => linkBudgets(network)(ring));
	return maxOf(
		[...ringBudgets(network), ...fallbacks].map(({typicalMs, highMs}) => highMs ?? typicalMs),
		0,
	);
}
