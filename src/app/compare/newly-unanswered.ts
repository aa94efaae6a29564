/** Finds the tests that lost their answer to an update of Ringproof, and not to an edit. */
import {listRunExpectations} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {testsOf} from '../../judge/scoring/tests/outcome.ts';
import type {TestResult} from '../../judge/scoring/tests/schema.ts';
import type {EarlierDesign} from './by-seeds.ts';

type Sides = {readonly baseline: Result; readonly earlier?: EarlierDesign | undefined};

/**
 * Lists the unchanged tests that another build answered in the baseline, and that this build cannot answer in either design. Only simulated runs that
 * ended count, because a lab may lose an answer to a busy host.
 */
export function listNewlyUnansweredTests(
	result: Result,
	{baseline, earlier}: Sides,
): readonly TestResult[] {
	if (
		!earlier ||
		baseline.inputs?.build === result.inputs?.build ||
		result.engine.kind !== 'simulator'
	) {
		return [];
	}
	const brokenRuns = new Set(
		result.scenarios.flatMap(({id, status}) => (status === 'failed' ? id : [])),
	);
	return testsOf(result).filter(({name, outcome, runs}) => {
		const outcomeIn = (other: Result) => testsOf(other).find(test => test.name === name)?.outcome;
		return (
			earlier.sameTests?.has(name) === true &&
			(outcomeIn(baseline) === 'passed' || outcomeIn(baseline) === 'failed') &&
			outcomeIn(earlier.result) === 'could-not-tell' &&
			outcome === 'could-not-tell' &&
			!runs.some(id => brokenRuns.has(id))
		);
	});
}

/** The ids of those tests as blockers, and of their expectations that have no answer in the earlier design either. */
export function listNewlyUnansweredIds(result: Result, sides: Sides): ReadonlySet<string> {
	const tests = listNewlyUnansweredTests(result, sides);
	const runs = new Set(tests.flatMap(test => test.runs));
	const open = listRunExpectations(sides.earlier?.result ?? {scenarios: []}).filter(
		({run, status}) => runs.has(run) && status === 'unknown',
	);
	return new Set([...tests.map(({name}) => name), ...open.map(({id}) => id)]);
}
