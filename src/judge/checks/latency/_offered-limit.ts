/** The limit that accepts a design's round trips. It allows no more than they need, and no more than the platform does. */
import {DEFAULT_LIMIT} from '../../../model/network/default-limit.ts';
import type {EntriesToAccept} from '../_acceptance.schema.ts';
import {limitAboveMs} from '../_acceptance.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {detourBudgets, linkBudgets, ringBudgets} from './_round-trips.ts';
import {fallbackLinks} from './_fallback.ts';
import {highEndMs} from './_ranges.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {maxOf} from '../../../core/lists.ts';
import {requirementsFor} from '../_requirements.ts';
import {roundTripInUse} from '../../../model/workload/traffic/round-trips.ts';

export function entriesForRoundTrip(network: Network, rttMs: number): EntriesToAccept | undefined {
	const {metric, statistic, relation} = DEFAULT_LIMIT;
	const limitMs = findLimitToOffer(network, rttMs);
	return limitMs === undefined
		? undefined
		: {lines: [`${metric}: ${statistic} ${relation} ${limitMs}ms`]};
}

/** An owner's limit applies up to the high end of each range, on fallback links, after a failure and under load. So it has to allow all of those. */
export function findLimitToOffer(network: Network, rttMs: number): number | undefined {
	const fallbacks = fallbackLinks(network).flatMap(ring => linkBudgets(network)(ring));
	const neededMs = maxOf([...ringBudgets(network), ...fallbacks].map(highEndMs), rttMs);
	const isAllowed = (ms: number): boolean =>
		ms < Infinity && beyondPlatformText(network, limitAboveMs(ms)) === null;
	// What is beyond the platform's limit only under load or after a failure is a finding of its own.
	const othersMs = [...detourBudgets(network).map(highEndMs), roundTripInUse(network)?.rttMs ?? 0];
	return isAllowed(neededMs)
		? limitAboveMs(maxOf(othersMs.filter(isAllowed), neededMs))
		: undefined;
}

/** A limit of the owner's takes the place of the 2 ms. */
export const aimsAtTwoMs = (network: Network): boolean =>
	!requirementsFor(network, 'rtt').some(isOwnersLimit);
