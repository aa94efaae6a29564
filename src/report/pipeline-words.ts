/** A run's status in a few words, where something else than the verdict decided its exit code. */
import {counted} from '../core/text.ts';
import {pipelineOf} from '../judge/scoring/pipeline.ts';
import type {Result} from '../judge/scoring/result.types.ts';
import {headlineOf} from './test/words.ts';

/** The result of a comparison with a baseline, by exit code. */
const BASELINE_WORDS = [
	'No worse than baseline',
	'Worse than baseline',
	'Inconclusive against baseline',
];

export function pipelineWords(result: Result): string | undefined {
	const {rule, exitCode} = pipelineOf(result);
	if (rule === 'test') {
		return `Test ${headlineOf(result).word.toLowerCase()}`;
	}
	return rule === 'baseline' ? BASELINE_WORDS[exitCode] : undefined;
}

/** Names the tests that a comparison misses since its baseline. It is `null` if there are none. */
export function removedTestsText(result: Result): string | null {
	const {removedTests = []} = pipelineOf(result);
	return removedTests.length === 0
		? null
		: `The baseline has ${counted(removedTests.length, 'test')} that this run lacks: ${removedTests.join(', ')}.`;
}
