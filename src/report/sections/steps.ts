/** The next steps with their settings and commands, for the engineer. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, list, section, text} from '../document/blocks.ts';
import type {Blocks, List} from '../document/document.types.ts';
import {type ShownStep, shownSteps} from '../summary/steps.ts';

export function stepBlocks(result: Result): Blocks {
	const {needed, outcome, recommended, closing, limits} = shownSteps(result);
	return [
		section('Needed', listOf(needed), ...outcome.map(text)),
		section('Recommended', listOf(recommended)),
		...[...closing, ...limits].map(text),
	];
}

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
