/** A run's status in a few words, where something else than the verdict decided its exit code. */
import {counted} from '../core/text.ts';
import {type Pipeline, pipelineOf} from '../judge/scoring/pipeline.ts';
import type {Result} from '../judge/scoring/result.types.ts';
import {summariseTests} from './test/words.ts';

/** The result of a comparison with a baseline, by exit code. */
const BASELINE_WORDS = [
	'No worse than baseline',
	'Worse than baseline',
	'Inconclusive against baseline',
];

export function pipelineWords(result: Result): string | undefined {
	const {rule, exitCode} = pipelineOf(result);
	if (rule === 'test') {
		return `Test ${summariseTests(result).word.toLowerCase()}`;
	}
	const words = passesByAcceptance(result) ? 'Regressions accepted' : BASELINE_WORDS[exitCode];
	return rule === 'baseline' ? words : undefined;
}

/** Names the tests that a comparison misses since its baseline. It is `null` if there are none. */
export function removedTestsText(result: Result): string | null {
	const {removedTests = []} = pipelineOf(result);
	return removedTests.length === 0
		? null
		: `The baseline has ${counted(removedTests.length, 'test')} that this run lacks: ${removedTests.join(', ')}.`;
}

export const passesByAcceptance = ({pipeline}: Result): boolean =>
	pipeline?.exitCode === 0 && (pipeline.accepted ?? []).length > 0;

/** Says what each entry of `acceptRegressions` has done. */
export function describeAcceptances({pipeline}: Result) {
	const {accepted = [], unusedEntries = []} = pipeline ?? {};
	return [
		...accepted.map(({id, reason, because}) => ({
			id,
			text: `\`${id}\` is accepted (“${because}”): ${reason}`,
		})),
		...unusedEntries.map(({id, isInBaseline}) => {
			const why = isInBaseline
				? 'is in the baseline already, so it accepts nothing. Remove it, or give a new reason'
				: 'matches no regression';
			return {id, text: `\`${id}\` under \`acceptRegressions\` ${why}.`};
		}),
	];
}

/** Why something that failed does not fail a comparison. */
export const describeTolerated = ({accepted = []}: Pipeline): string =>
	`No worse than in the baseline${accepted.length > 0 ? ', or accepted' : ''}`;

export const formatLinesToAccept = (ids: readonly string[] = []): readonly string[] =>
	ids.length === 0
		? []
		: ['acceptRegressions:', ...ids.map(id => `  ${JSON.stringify(id)}: YOUR REASON`)];
