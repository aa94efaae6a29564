import {type Design, openDesign} from '../../src/app/design/design.ts';
import {type Found, buildResult} from '../../src/app/prove/conclude.ts';
import {type Proof, type ProveOptions, proveWith} from '../../src/app/prove/prove.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import type {ReportInput} from '../../src/report/report.types.ts';

/**
 * The result of `check` without its search for repairs, which takes half of its time. For tests of a verdict, a status or a reason.
 * A test that reads a remedy or a next step needs `check`.
 */
export function withoutAdvice(source: string | Design): Result {
	const design = openDesign(source);
	const engine = {kind: 'static', evidence: 'static', versions: {}, notes: []} as const;
	const call = {seed: 1, startedAtMs: 0, durationMs: 0, command: 'ringproof check'};
	return concludeWithoutAdvice({design, runs: [], engine, ...call}).result;
}

/** `prove` without that search, which takes most of the time of a short chaos test. */
export const proveWithoutAdvice = (
	source: string | Design,
	options: ProveOptions = {},
): Promise<Proof> => proveWith(concludeWithoutAdvice, source, options);

function concludeWithoutAdvice(found: Found): ReportInput {
	const {runs} = found;
	const {network, text} = found.design;
	const result = buildResult(found, {...judge({network, runs}), nextSteps: []});
	return {result, network, runs, designText: text, exploration: null};
}
