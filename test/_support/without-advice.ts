import {type Design, openDesign} from '../../src/app/design/design.ts';
import {resultOf} from '../../src/app/prove/conclude.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';

/**
 * The result of `check` without its search for repairs, which takes half of its time. For tests of a verdict, a status or a reason.
 * A test that reads a remedy or a next step needs `check`.
 */
export function withoutAdvice(source: string | Design): Result {
	const design = openDesign(source);
	const engine = {kind: 'static', evidence: 'static', versions: {}, notes: []} as const;
	return resultOf(
		{design, runs: [], engine, seed: 1, startedAtMs: 0, durationMs: 0, command: 'ringproof check'},
		{...judge({network: design.network, runs: []}), nextSteps: []},
	);
}
