/** Decides the second answer of a result: does quorum hold in every single failure, and is split brain possible? */
import {intersects} from '../../../core/lists.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {type Finding, isFatal, isOpenFinding} from '../findings/read.ts';
import type {CheckResult} from '../result.types.ts';
import type {AnswerInput, Unworded} from './answers.types.ts';
import type {QuorumAnswer} from './schema.ts';
import {
	type AnswerState,
	decideStateAndMark,
	findLeadingQuestion,
	isUnformed,
	qualifyYes,
} from './state-and-mark.ts';
import {losesQuorum, splitsQuorum} from '../../../outcome/quorum.ts';
import {silentlyTakesQuorum} from '../../../outcome/weights.ts';

type SplitBrain = QuorumAnswer['splitBrain'];

export function decideQuorumAnswer(judged: AnswerInput): Unworded<QuorumAnswer> {
	const {consequences} = judged;
	const lost = consequences.filter(losesQuorum);
	const splitBrain = lost.some(splitsQuorum) ? 'possible' : splitBrainOf(judged.checks);
	const unclear = consequences.flatMap(({id, status}) => (status === 'unclear' ? id : []));
	const isBehind = ({questions, checks, failures}: Finding): boolean =>
		questions.includes('quorum') ||
		intersects(failures, unclear) ||
		(splitBrain === 'not-tested' && hasCheck(checks, 'split-brain-never'));
	const behind = judged.findings.filter(isBehind);
	const state = withSplitBrain(judged, splitBrain, behind);
	return {
		...qualifyYes(
			decideStateAndMark(state, behind),
			judged.silentFailures.some(silentlyTakesQuorum),
		),
		exceptions: lost.map(({id}) => id),
		// No run has partitioned a cluster that never formed.
		splitBrain: splitBrain === 'ruled-out' && isUnformed(judged) ? 'not-tested' : splitBrain,
	};
}

/** The failed check about split brain, a mandatory one first. It may be about storage, guests or addresses, which can split while quorum does not. */
export const findFailedSplitBrainCheck = (
	checks: readonly CheckResult[],
): CheckResult | undefined =>
	checks
		.filter(({category, status}) => category === 'split-brain' && status === 'fail')
		.sort((a, b) => Number(b.gate) - Number(a.gate))[0];

function splitBrainOf(checks: readonly CheckResult[]): SplitBrain {
	if (findFailedSplitBrainCheck(checks) !== undefined) {
		return 'possible';
	}
	const isRuledOut = checks.some(({id, status}) => id === 'split-brain-never' && status === 'pass');
	return isRuledOut ? 'ruled-out' : 'not-tested';
}

/** A known flaw comes before an open question, and a split brain that nothing has tested is one. */
function withSplitBrain(
	judged: AnswerInput,
	splitBrain: SplitBrain,
	behind: readonly Finding[],
): AnswerState {
	const state = stateOfQuorumAlone(judged, behind);
	if (isUnformed(judged) || judged.consequences.length === 0) {
		return state;
	}
	if (findFailedSplitBrainCheck(judged.checks) !== undefined) {
		return state === 'no' ? state : 'partly';
	}
	return splitBrain === 'not-tested' && !behind.some(isOpenFinding) ? 'unknown' : state;
}

/** The state by the failures and the open questions alone. `decideStateAndMark` makes it worse if a finding blocks. */
export function stateOfQuorumAlone(judged: AnswerInput, behind: readonly Finding[]): AnswerState {
	const {consequences: rows} = judged;
	if (isUnformed(judged)) {
		return 'no';
	}
	if (
		rows.length === 0 ||
		(findLeadingQuestion(behind) !== undefined && !isDenied(judged, behind))
	) {
		return 'unknown';
	}
	if (rows.every(losesQuorum)) {
		return 'no';
	}
	return rows.some(losesQuorum) ? 'partly' : 'yes';
}

/** Whether a known flaw speaks against quorum beyond the failures that take it. */
const isDenied = ({consequences}: AnswerInput, behind: readonly Finding[]): boolean =>
	behind.some(isFatal) ||
	(!consequences.some(losesQuorum) &&
		behind.some(
			finding =>
				isOpenFinding(finding) &&
				finding.unanswered !== true &&
				finding.questions.includes('quorum'),
		));
