/** Builds the outcome for idle round trips that miss a limit: whether it blocks, how to get faster, and how to accept the latency instead. */
import {isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {figures} from '../_figures.ts';
import {failed} from '../_outcome.ts';
import {isMet, lowestLimit} from '../_requirements.ts';
import type {CheckOutcome} from '../check.types.ts';
import {hasTolerance, isBlockingMiss, type RttMiss, TOLERATED} from './_tolerance.ts';
import {slowPathAdvice} from './_speed-advice.ts';
import {entriesForRoundTrip, findLimitToOffer} from './_offered-limit.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {offer} from '../_acceptance.ts';

export function judgeMissedLimit(
	network: Network,
	miss: RttMiss,
	{evidence, reason, values}: Pick<CheckOutcome, 'evidence' | 'reason' | 'values'>,
): CheckOutcome {
	const texts = {reason, remedy: slowPathAdvice(network), ...offerForMiss(network, miss)};
	const tolerance = hasTolerance(network, miss.limit) && figures({toleratedMs: TOLERATED.rttMs});
	return {
		...failed(texts, {...values, ...tolerance}, evidence),
		gate: isBlockingMiss(network, miss),
	};
}

/** A limit of the owner's is changed, and not waived. Beyond the platform's own limit, only its profile may still tolerate the round trip. */
function offerForMiss(network: Network, {limit, rttMs}: RttMiss) {
	const entries = entriesForRoundTrip(network, rttMs);
	if (isOwnersLimit(limit)) {
		const limitMs = findLimitToOffer(network, rttMs);
		return limitMs === undefined
			? undefined
			: {acceptance: `To accept this latency, raise your limit to ${limitMs}ms.`};
	}
	const platform = lowestLimit(network, 'rtt');
	const isTolerated =
		isDefaultLimit(limit) &&
		platform !== undefined &&
		(isMet(platform, rttMs) || !isBlockingMiss(network, {limit: platform, rttMs}));
	return offer(entries ?? (isTolerated ? {profile: network.requirements.profile} : undefined));
}
