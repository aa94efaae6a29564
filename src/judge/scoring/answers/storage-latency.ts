/** Is latency below 2 ms in a cluster without corosync? There it is the round trip that the storage's writes wait for. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {mayMissTarget, missesTarget} from '../../../model/network/two-ms.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {storageLimits} from '../../checks/_storage-limit.ts';
import {
	highEndMs,
	isFullyPinged,
	isStated,
	largest,
	formatDelayRange,
	describeHowToMeasure,
} from '../../checks/latency/_ranges.ts';
import type {WithFindings} from '../findings/read.ts';
import {describeMargin, TARGET_TEXT} from './latency-case.ts';
import type {StorageLatency} from './schema.ts';
import {decideStateAndMark, addAnswerText} from './state-and-mark.ts';
import {type PairBudget, storageBudgets} from '../../checks/latency/_round-trips.ts';

const NOTHING_WAITS = 'No limit applies: there is no corosync, and no write waits for the network.';

export function decideStorageLatencyAnswer(
	network: Network,
	{findings}: WithFindings,
): StorageLatency {
	const budgets = storageBudgets(network);
	const slowest = largest(budgets.filter(missesTarget), highEndMs) ?? largest(budgets, highEndMs);
	const [limit] = storageLimits(network);
	if (slowest === undefined || limit === undefined) {
		const isCutOff = findings.some(({checks}) => hasCheck(checks, 'storage-reachable'));
		return isCutOff
			? addAnswerText(decideStateAndMark('unknown', []), ['Unknown: the storage is not reached.'])
			: addAnswerText(decideStateAndMark('partly', []), [NOTHING_WAITS]);
	}
	const behind = findings.filter(({checks}) => hasCheck(checks, 'storage-latency'));
	const {state, lead} = judgeIdleBudget(slowest);
	const {from, to} = slowest;
	const answer = addAnswerText(decideStateAndMark(state, behind), [
		`${lead}: ${formatDelayRange(slowest)} between ${from.device} and ${to.device} (${basisOf(slowest)}${describeMargin(slowest, limit.value)}).`,
		`${isOwnersLimit(limit) ? 'Your limit' : 'Without corosync, the storage’s limit'} is ${formatRoundTrips(limit.value)}.`,
	]);
	return {
		...answer,
		...(budgets.some(({pings}) => pings.length > 0) && {isPinged: true}),
		...(state === 'unknown' && {settling: describeHowToMeasure(network, slowest)}),
	};
}

/** The storage's round trips under load are not modelled, so the best answer is about the idle ones. */
function judgeIdleBudget(budget: PairBudget) {
	if (missesTarget(budget)) {
		return {state: 'no', lead: `Not below ${TARGET_TEXT}`} as const;
	}
	return mayMissTarget(budget)
		? ({state: 'unknown', lead: 'Unknown'} as const)
		: ({state: 'partly', lead: `Below ${TARGET_TEXT} when idle`} as const);
}

function basisOf(budget: PairBudget): string {
	if (isFullyPinged(budget)) {
		return 'pinged';
	}
	return isStated(budget) ? 'stated' : 'estimated';
}
