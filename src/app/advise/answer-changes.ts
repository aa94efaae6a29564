/** What advice tolerates of the changes that a repair makes. Both judgements are of one kind: two forecasts, or two proofs. */
import {
	type AnswerChange,
	answerChanges,
	type Question,
} from '../../judge/scoring/changes/of-answers.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {isUnformed} from '../../judge/scoring/answers/standing.ts';
import {listWorse} from '../compare/changes.ts';
import {isFastButForSpare} from '../../judge/scoring/answers/latency.ts';

/** What blocks now and did not before. A new part that fails for a cause that blocked already is no new finding. */
export const newlyFatal = (before: Judgement, after: Judgement): readonly Finding[] =>
	listWorse('finding', before, after).flatMap(({finding, isNewHarm}) =>
		isNewHarm && isFatal(finding) ? finding : [],
	);

/** Returns the questions whose answer is worse afterwards. A cluster that does not start or form has no answer to spoil. */
export function worsenedAnswers(before: Judgement, after: Judgement): readonly Question[] {
	return isUnformed(before) || before.consequences.length === 0
		? []
		: listWorse('answer', before, after).flatMap(change =>
				trendOf(change, before, after) < 0 ? change.question : [],
			);
}

/** Whether one of the answers that a finding stands behind is better. A finding behind no answer needs to improve none. */
export function improvesAnswer(finding: Finding, before: Judgement, after: Judgement): boolean {
	const changes = answerChanges(before, after).filter(change =>
		change.before.findings.includes(finding.id),
	);
	return (
		changes.length === 0 ||
		changes.some(
			change =>
				trendOf(change, before, after) > 0 ||
				isLessGrave(finding, change.question, after) ||
				(change.question === 'latency' && isFaster(before, after)),
		)
	);
}

/** Is positive if an answer is better afterwards, and negative if it is worse. The mark decides, and where it cannot, the failures do. */
const trendOf = (change: AnswerChange, before: Judgement, after: Judgement): number =>
	(isDoubtHarmless(change, before, after) ||
	(change.question === 'latency' && [before, after].every(isFastButForSpare))
		? 0
		: change.markTrend) || change.harmTrend;

/**
 * Whether an answer is unknown without the repair being to blame: the doubt was there before, behind a graver exception or until a
 * run settles it, or it is about the unmeasured lines of a link that relieves a loaded one.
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
function isLessGrave(
	{id, state, failures}: Finding,
	question: Question,
	after: Judgement,
): boolean {
	const behind = after.answers[question]?.findings ?? [];
	return !after.findings.some(
		other =>
			behind.includes(other.id) &&
			other.state === state &&
			(failures.length === 0
				? other.id === id
				: failures.every(one => other.failures.includes(one))),
	);
}

const loadedMs = ({answers}: Judgement): number => answers.latency?.loaded?.typicalMs ?? 0;

const isFaster = (before: Judgement, after: Judgement): boolean =>
	loadedMs(after) < loadedMs(before);
