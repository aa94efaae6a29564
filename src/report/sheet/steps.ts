/** The next steps on the report's first page, and in the terminal's details. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, list, section, text} from '../document/blocks.ts';
import type {Blocks, List} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {describeLatencyWayOut} from '../summary/latency-way-out.ts';
import {asksForRoundTrip, type ShownStep, shownSteps} from '../summary/steps.ts';

/** The steps as they are stored, with their commands and keys. */
export const stepBlocks = (result: Result): Blocks => blocksOf(result, step => step);

export const buyersStepBlocks = (input: ReportInput): Blocks =>
	blocksOf(
		input.result,
		step => inBuyersWords(step, input.result),
		describeLatencyWayOut(input.result, 'buyer'),
	);

function blocksOf(
	result: Result,
	worded: (step: ShownStep) => ShownStep,
	wayOut: string | null = null,
): Blocks {
	const {needed, outcome, recommended, closing, limits} = shownSteps(result);
	return [
		section('Needed', listOf(needed.map(worded)), ...[...outcome, wayOut].map(text)),
		section('Recommended', listOf(recommended.map(worded))),
		...[...closing, ...limits].map(text),
	];
}

/**
 * An open question is answered with a command or an edit of the design's file, and those are for the engineer. What to do
 * about round trips that are too slow is for the buyer, so it stays. So does the setting that makes an unknown timeout harmless.
 */
function inBuyersWords(step: ShownStep, result: Result): ShownStep {
	const stored = result.nextSteps[step.number - 1];
	if (stored?.kind !== 'question' || stored.reasonOf?.startsWith('time:') === true) {
		return step;
	}
	const withWayOut = (question: string): string =>
		[question, stored.request?.wayOut ?? []].flat().join(' ');
	return asksForRoundTrip(stored)
		? {...step, text: withWayOut(FIND_OUT)}
		: {...step, text: withWayOut(`Open point: ${stored.why}`), why: null};
}

const FIND_OUT = 'Find out the round trip between the nodes. The engineer’s pages say how.';

const listOf = (steps: readonly ShownStep[]): List => ({
	...list(
		steps.map(step => ({
			text: [step.text, step.purchase].filter(Boolean).join(' '),
			details: [
				{...aside(step.why), tone: step.tone},
				{...text(step.drawback), label: 'Drawback'},
			],
		})),
	),
	isNumbered: true,
	firstNumber: steps[0]?.number,
});
