/**
 * Judges whether a repair makes a result's three answers (quorum, guests and latency) better or worse. `before` and `after` are always of the same kind:
 * two forecasts, or two proofs.
 */
import {isSubset} from 'es-toolkit/array';
import {type Finding, isFatal} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {isUnformed} from '../../../judge/scoring/answers/state-and-mark.ts';
import {isFastButForSpare} from '../../../judge/scoring/answers/latency.ts';
import {type AnswerChange, listAnswerChanges, type AnswerKey} from './answer-trends.ts';
import {listWorseChanges} from '../../../judge/compare/changes.ts';

/** Returns the findings that block now and did not before. A new part that fails for a cause that already blocked does not count as new. */
export const listNewBlockers = (before: Judgement, after: Judgement): readonly Finding[] =>
	listWorseChanges('finding', before, after).flatMap(({finding, isNewHarm}) =>
		isNewHarm && isFatal(finding) ? finding : [],
	);

/** Returns the questions whose answer is worse afterwards. A cluster that does not form, or does not start (no `consequences`), has no answer to spoil. */
export function listWorsenedAnswers(before: Judgement, after: Judgement): readonly AnswerKey[] {
	return isUnformed(before) || before.consequences.length === 0
		? []
		: listAnswerChanges(before, after).flatMap(change =>
				trendOf(change, before, after) < 0 ? change.question : [],
			);
}

/** Whether a failed answer is unknown afterwards, and what made it fail is now an open question. The repair has then only left the evidence behind. */
export function hidesFailure(before: Judgement, after: Judgement): boolean {
	const failed = new Set(before.findings.filter(isFatal).map(({id}) => id));
	const doubts = after.findings.filter(({id, unanswered}) => unanswered === true && failed.has(id));
	return listAnswerChanges(before, after).some(
		change =>
			change.before.mark === 'fail' &&
			change.after.mark === 'unknown' &&
			doubts.some(({id}) => change.after.findings.includes(id)),
	);
}

/** Whether the repair improves one of the answers that cite this finding. It is also true if no answer cites the finding. */
export function improvesAnswer(finding: Finding, before: Judgement, after: Judgement): boolean {
	const changes = listAnswerChanges(before, after).filter(change =>
		change.before.findings.includes(finding.id),
	);
	return (
		changes.length === 0 ||
		changes.some(
			change =>
				trendOf(change, before, after) > 0 ||
				isLessSevere(finding, change.question, after) ||
				(change.question === 'latency' && isFaster(before, after)),
		)
	);
}

/**
 * Is positive if an answer is better afterwards, and negative if it is worse. The answer's mark, such as `pass` or `fail`, decides. If that is unchanged
 * or does not count, the harm of the failures decides.
 */
const trendOf = (change: AnswerChange, before: Judgement, after: Judgement): number =>
	(isDoubtHarmless(change, before, after) ||
	(change.question === 'latency' && [before, after].every(isFastButForSpare))
		? 0
		: change.markTrend) || change.harmTrend;

/**
 * Whether an answer is `unknown` on one side without the repair being to blame. Either the open question existed before, for example hidden behind a
 * worse finding, or it is about the unmeasured latency of a new link that relieves a loaded one.
 */
function isDoubtHarmless(change: AnswerChange, before: Judgement, after: Judgement): boolean {
	const {question, before: earlier, after: later} = change;
	const marks = new Set([earlier.mark, later.mark]);
	const known = new Set(before.findings.map(({id}) => id));
	const isNewDoubt = after.findings.some(
		({id, unanswered}) => unanswered === true && later.findings.includes(id) && !known.has(id),
	);
	const isRelief = question === 'latency' && !marks.has('pass') && isFaster(before, after);
	return marks.has('unknown') && !marks.has('fail') && (!isNewDoubt || isRelief);
}

/** Whether the answer no longer rests on this finding, or only on a milder case of its failures. */
function isLessSevere(
	{id, state, failures}: Finding,
	question: AnswerKey,
	after: Judgement,
): boolean {
	const findingIdsOfAnswer = after.answers[question]?.findings ?? [];
	return !after.findings.some(
		other =>
			findingIdsOfAnswer.includes(other.id) &&
			other.state === state &&
			(failures.length === 0 ? other.id === id : isSubset(other.failures, failures)),
	);
}

const loadedMs = ({answers}: Judgement): number => answers.latency?.loaded?.typicalMs ?? 0;

const isFaster = (before: Judgement, after: Judgement): boolean =>
	loadedMs(after) < loadedMs(before);
