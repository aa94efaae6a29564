/** The outcome of a run's tests, also of results that were saved before they had one. */
import type {Result, ScenarioResult} from '../result.types.ts';
import type {Outcome, TestResult} from './schema.ts';

type Tested = Pick<Result, 'outcome' | 'tests' | 'scenarios'>;

const WORST_FIRST = ['failed', 'could-not-tell', 'passed'] as const;

export function worstOutcome(outcomes: readonly TestResult['outcome'][]): TestResult['outcome'] {
	return WORST_FIRST.find(outcome => outcomes.includes(outcome)) ?? 'skipped';
}

/** A run in which nothing ran does not pass. */
export function overallOutcome(tests: readonly TestResult[]): Outcome {
	const worst = worstOutcome(tests.map(({outcome}) => outcome));
	return worst === 'skipped' ? 'could-not-tell' : worst;
}

/** The overall outcome of a result's tests, or `null` if the run was to prove the design, so that its verdict counts. */
export function testOutcomeOf(result: Tested): Outcome | null {
	if (result.tests !== undefined) {
		return result.outcome ?? null;
	}
	const tried = result.scenarios.filter(({status}) => status !== 'not-applicable');
	return tried.length > 0 && tried.every(({expectations}) => expectations.length > 0)
		? overallOutcome(testsOf(result))
		: null;
}

export function testsOf({tests, scenarios}: Tested): readonly TestResult[] {
	return tests ?? scenarios.filter(({expectations}) => expectations.length > 0).map(olderTest);
}

const OUTCOMES = {pass: 'passed', fail: 'failed', unknown: 'could-not-tell'} as const;

/**
 * Builds a test from a scenario that an earlier release saved. That release stored neither which claims were written as one, nor any harm. `recheck`
 * finds both.
 */
function olderTest({id, title, reason, happened, expectations}: ScenarioResult): TestResult {
	return {
		name: id,
		title,
		outcome: worstOutcome(expectations.map(({status}) => OUTCOMES[status])),
		reason,
		claims: expectations.map(expectation => ({
			...expectation,
			key: expectation.claim,
			measured: null,
			limit: null,
		})),
		harm: [],
		unwatched:
			'An earlier release saved this run and did not look for other harm. `ringproof recheck` does.',
		runs: [id],
		worstRun: id,
		happened,
		cause: null,
		timeline: [],
		command: null,
	};
}
