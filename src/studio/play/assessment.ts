/** A result, with the texts that the reports derive from it. Workers build it, so that the page loads none of the checks. */
import {groupBy} from '../../core/group-by.ts';
import {latencyBars} from '../../report/drawing/latency-bars.ts';
import {stateHeading} from '../../report/sections/findings.ts';
import {stepBlocks} from '../../report/sections/steps.ts';
import type {QuestionAnswer} from '../../report/summary/answer.types.ts';
import {leadingAnswersOf} from '../../report/summary/answers.ts';
import {slowestPathDrawing} from '../../report/drawing/slowest-path.ts';
import {VERDICT_MEANINGS} from '../../report/words.ts';
import {
	type Finding,
	foundNoFlaw,
	listOpenFindings,
	UNTESTED,
} from '../../judge/scoring/findings/read.ts';
import {verdictText} from '../../report/summary/findings.ts';
import {blocksMarkup} from '../../report/document/html.ts';
import {purposeText, readyForText} from '../../report/summary/verdict-scope.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {explainOutsideMark} from '../../report/sheet/what-if.ts';
import {type ShortTable, shortTable} from '../../report/summary/short-table.ts';

export type ResultForPage = {
	readonly result: Result;
	readonly answers: readonly QuestionAnswer[];
	readonly table: ShortTable & {readonly outsideKey: string | null};
	/** The latency answer's bars and the slowest path, as HTML. It is empty if no two nodes have a path. */
	readonly latencyDrawings: string;
	/** The next steps, as HTML. */
	readonly steps: string;
	/** The findings under their headings, in the order of their harm. */
	readonly findings: readonly (readonly [heading: string, findings: readonly Finding[]])[];
	/** How many findings block or need a decision. */
	readonly toActOn: number;
	readonly verdict: string;
	/** What the verdict means, and for which purpose it holds. */
	readonly verdictMeaning: string;
};

export function prepareResultForPage(result: Result): ResultForPage {
	const meaning = foundNoFlaw(result)
		? 'The design alone shows no fatal flaw. Test runs its failures in the simulator.'
		: VERDICT_MEANINGS[result.verdict];
	const drawings = [
		latencyBars(result.answers.latency),
		result.latency && slowestPathDrawing(result.latency),
	];
	return {
		result,
		answers: leadingAnswersOf(result),
		table: {...shortTable(result), outsideKey: explainOutsideMark(result)},
		steps: blocksMarkup(stepBlocks(result)).markup,
		latencyDrawings: drawings.map(drawing => drawing?.markup ?? '').join(''),
		findings: [
			...groupBy(
				result.findings.filter(({id}) => id !== UNTESTED),
				stateHeading,
			),
		],
		toActOn: listOpenFindings(result).length,
		verdict: verdictText(result),
		verdictMeaning: [meaning, purposeText(result), readyForText(result)].join(' ').trim(),
	};
}
