/** What follows from idle round trips that miss a limit: whether that blocks, the way out, and what to write to live with it. */
import {maxOf} from '../../../core/lists.ts';
import {isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {figures} from '../_figures.ts';
import {failed} from '../_outcome.ts';
import {isMet, lowestLimit} from '../_requirements.ts';
import {roundLimitMs} from '../_words.ts';
import type {CheckOutcome} from '../check.types.ts';
import {fallbackLinks} from './_fallback.ts';
import {linkBudgets, ringBudgets} from './_ranges.ts';
import {slowPathAdvice} from './_way-out.ts';

type Miss = {readonly limit: Requirement; readonly rttMs: number};

/**
 * The latency that a small cluster may tolerate. Up to about 10 ms may work with few nodes, without a guarantee. Above that,
 * more than three nodes are unlikely to work (pve-docs, pvecm, Network Requirements).
 */
const TOLERATED = {rttMs: 10, members: 3};

/** The manual has said so since it raised its limit to 5 ms, during version 7. The limit of 2 ms had no exception. */
const BEFORE_TOLERANCE = new Set<string | undefined>(['proxmox-ve-5', 'proxmox-ve-6']);

export function missedLimit(
	network: Network,
	miss: Miss,
	{evidence, reason, values}: Pick<CheckOutcome, 'evidence' | 'reason' | 'values'>,
): CheckOutcome {
	const texts = {reason, remedy: slowPathAdvice(network), acceptance: acceptanceOf(network, miss)};
	const tolerance = hasTolerance(network, miss.limit) && figures({toleratedMs: TOLERATED.rttMs});
	return {...failed(evidence, texts, {...values, ...tolerance}), gate: isBinding(network, miss)};
}

/** Whether the limit is today's of Proxmox VE, and the cluster is small enough to miss it a little. */
const hasTolerance = ({cluster, requirements}: Network, limit: Requirement): boolean =>
	limit.origin === 'proxmox' &&
	!isDefaultLimit(limit) &&
	requirements.profile === 'pve-current' &&
	!BEFORE_TOLERANCE.has(cluster?.preset) &&
	(cluster?.members.length ?? 0) <= TOLERATED.members;

/** Whether a miss blocks the design. */
export const isBinding = (network: Network, {limit, rttMs}: Miss): boolean =>
	!hasTolerance(network, limit) || Math.round(rttMs) > TOLERATED.rttMs;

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
