/** Lists what a design leaves for its owner to decide. */
import type {Choice} from '../../judge/scoring/choices.ts';
import {
	type WithFindings,
	listBlockers,
	isFatal,
	isBlocker,
	leavesAnswerOpen,
} from '../../judge/scoring/findings/read.ts';
import type {Finding} from '../../judge/scoring/findings/schema.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {describeRisk} from './risk-words.ts';
import {countedRisks} from './risks.ts';

type Judged = WithFindings & Pick<Result, 'users' | 'answers'>;

/** The findings that block only for lack of an answer, and the risks. */
export const listUndecidedFindings = (judged: Judged): readonly Finding[] => [
	...listBlockers(judged).filter(finding => !isFatal(finding)),
	...countedRisks(judged),
];

export function toChoice(finding: Finding, judged: Judged): Choice {
	const isQuestion = isBlocker(finding) || leavesAnswerOpen(finding, judged);
	const risk = finding.harm === 'data' && finding.unanswered !== true ? 'data-risk' : 'risk';
	return {
		kind: isQuestion ? 'question' : risk,
		findings: [finding.id],
		texts: [describeRisk(finding, judged)],
	};
}

/** A result that was made without advice has no fixes to offer. */
export const choicesOf = (result: Result): readonly Choice[] =>
	result.choices ?? listUndecidedFindings(result).map(finding => toChoice(finding, result));
