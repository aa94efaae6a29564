/** A finding in a buyer's words, for the verdict's reason and for comparisons. */
import {groupBy} from '../../core/group-by.ts';
import {effectText} from '../../judge/impact/words/index.ts';
import {type Finding, isOfCheck} from '../../judge/scoring/findings/read.ts';
import type {ReportInput} from '../report.types.ts';
import {plainPartText} from './part-names.ts';

/** Groups the findings that share one repair, the most severe first. */
export const groupFindingsByRepair = (
	findings: readonly Finding[],
): readonly (readonly [Finding, ...Finding[]])[] => [
	...groupBy(findings, ({id, repair}) => String(repair ?? id)).values(),
];

const asClause = (sentence: string): string => sentence.charAt(0).toLowerCase() + sentence.slice(1);

/** A finding in short: the title of its check, and the effect of its worst failure. */
export function findingText(finding: Finding, input: ReportInput): string {
	const {title, text, unanswered} = finding;
	const failure = worstFailureText(finding, input);
	if (failure === null) {
		// A reason of an older result is its own title, and already a sentence.
		return title === text ? title : `${title}.`;
	}
	return isOfCheck(finding) && unanswered !== true ? `${title}. ${failure}` : failure;
}

/** What a finding's worst failure does, or `null` if it has none. */
export function worstFailureText(finding: Finding, {result, network}: ReportInput): string | null {
	const worst = result.consequences.find(row => row.id === finding.failures[0]);
	if (worst === undefined) {
		return null;
	}
	const part = plainPartText(worst, {result, network});
	return finding.unanswered === true
		? `It is not confirmed that the cluster survives if ${part} fails.`
		: `If ${part} fails, ${asClause(effectText([worst], network.workload.services.length))}`;
}
