/** Is latency below 2 ms in a cluster without corosync? There it is the round trip that the storage's writes wait for. */
import type {Network} from '../../../model/network/network.types.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {mayMissTarget, missesTarget} from '../../../model/network/two-ms.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {storageLimits} from '../../checks/_storage-limit.ts';
import {
	describeHowToMeasure,
	highEndMs,
	isFullyPinged,
	isStated,
} from '../../checks/latency/_ranges.ts';
import type {WithFindings} from '../findings/read.ts';
import type {Unworded} from './answers.types.ts';
import {toSentence} from './statements/statement.ts';
import {stateStorageLatency} from './statements/latency.ts';
import type {StorageLatency} from './schema.ts';
import {type AnswerState, decideStateAndMark} from './state-and-mark.ts';
import {type PairBudget, storageBudgets} from '../../checks/latency/_round-trips.ts';
import {combineSlowestRange} from './facts.ts';
import {maxBy} from 'es-toolkit/array';

export function decideStorageLatencyAnswer(network: Network, judged: WithFindings): StorageLatency {
	const answer = decideState(network, judged);
	return {...answer, text: toSentence(stateStorageLatency(answer))};
}

function decideState(network: Network, {findings}: WithFindings): Unworded<StorageLatency> {
	const budgets = storageBudgets(network);
	const slowest = maxBy(budgets.filter(missesTarget), highEndMs) ?? maxBy(budgets, highEndMs);
	const [limit] = storageLimits(network);
	if (slowest === undefined || limit === undefined) {
		const isCutOff = findings.some(({checks}) => hasCheck(checks, 'storage-reachable'));
		return {...decideStateAndMark(isCutOff ? 'unknown' : 'partly', []), idle: null};
	}
	const behind = findings.filter(({checks}) => hasCheck(checks, 'storage-latency'));
	const state = stateOf(slowest, limit.value);
	return {
		...decideStateAndMark(state, behind),
		idle: {
			...combineSlowestRange([slowest]),
			from: slowest.from.device,
			to: slowest.to.device,
			basis: basisOf(slowest),
			limitMs: limit.value,
			isOwnersLimit: isOwnersLimit(limit),
		},
		...(budgets.some(({pings}) => pings.length > 0) && {isPinged: true}),
		...(state === 'unknown' && {settling: describeHowToMeasure(network, slowest)}),
	};
}

/** The storage's round trips under load are not modelled, so the best answer is about the idle ones. */
function stateOf(budget: PairBudget, limitMs: number): AnswerState {
	if (missesTarget(budget)) {
		return 'no';
	}
	return mayMissTarget(budget) && highEndMs(budget) >= limitMs ? 'unknown' : 'partly';
}

function basisOf(budget: PairBudget) {
	if (isFullyPinged(budget)) {
		return 'pinged';
	}
	return isStated(budget) ? 'stated' : 'estimated';
}
