/** What keeps a pipeline from passing although nothing failed: tests that did not run, and expectations that are no longer judged. */
import {joined} from '../../core/text.ts';
import type {Blocker} from './pipeline.schema.ts';
import type {Result} from './result.types.ts';
import {outcomeOf, testsOf} from './tests/outcome.ts';
import type {ClaimResult, TestResult} from './tests/schema.ts';

/** Returns the unfinished tests that no unanswered expectation already reports. If every test was skipped, it returns them all. */
export function unfinishedTests(result: Result): readonly Blocker[] {
	const tests = testsOf(result);
	const isAllSkipped =
		outcomeOf(result) !== null && tests.every(({outcome}) => outcome === 'skipped');
	const unfinished = tests.filter(
		({outcome, claims}) =>
			isAllSkipped ||
			(outcome === 'could-not-tell' && claims.every(({status}) => status !== 'unknown')),
	);
	return unfinished.map(({name, reason}) => ({id: name, status: 'unknown', reason: reason ?? ''}));
}

/** Returns a blocker if scenarios were named to prove the design, and none of them ran to its end. */
export function nothingRan(result: Result): readonly Blocker[] {
	const {named, scenarios} = result;
	if (
		named !== true ||
		outcomeOf(result) !== null ||
		scenarios.some(({status}) => status === 'completed')
	) {
		return [];
	}
	const why = scenarios[0]?.reason ?? result.reasons.join(' ');
	return [{id: 'verdict', status: 'unknown', reason: `No scenario ran. ${why}`.trim()}];
}

/**
 * Returns the runs whose open questions a baseline may excuse: those of a simulated test that ran and answered something else.
 * In a lab, an open question comes from a busy host or from what the lab lacks, and may hide any failure.
 */
export function runsWithAnswers(result: Result): ReadonlySet<string> {
	const answered = testsOf(result).filter(({claims}) => claims.some(isAnswered));
	return new Set(result.engine.kind === 'simulator' ? answered.flatMap(({runs}) => runs) : []);
}

const isAnswered = ({status, cannotFail}: ClaimResult): boolean =>
	status === 'fail' || (status === 'pass' && cannotFail !== true);

/** Returns the tests that the baseline answered, and that the design no longer has the parts for, wholly or in part. */
export function lostTests(baseline: Result, result: Result): readonly Blocker[] {
	return testsOf(result).flatMap(test => {
		const earlier = testsOf(baseline).filter(({name}) => name === test.name);
		const reason = whatIsLost(earlier.flatMap(({claims}) => claims).filter(isAnswered), test);
		return reason === null ? [] : {id: test.name, status: 'unknown', reason};
	});
}

/** Returns the names of the baseline's tests that the result lacks. A test that was only renamed has the same digest. */
export function testsOnlyIn(baseline: Result, result: Result): readonly string[] {
	const names = new Set(testsOf(result).map(({name}) => name));
	const digests = new Set<string | undefined>(Object.values(result.inputs?.scenarios ?? {}));
	const gone = testsOf(baseline).filter(
		({name}) => !names.has(name) && !digests.has(baseline.inputs?.scenarios[name]),
	);
	return [...new Set(gone.map(({name}) => name))];
}

function whatIsLost(answered: readonly ClaimResult[], test: TestResult): string | null {
	if (test.outcome === 'skipped') {
		return answered.length === 0
			? null
			: `It ran in the baseline, and is skipped now. ${test.reason ?? ''}`.trim();
	}
	const lost = test.claims.filter(
		({status, moment, key}) =>
			status === 'not-applicable' && answered.some(old => old.moment === moment && old.key === key),
	);
	const texts = lost.map(({claim, found}) => `\`${claim}\` (${found})`);
	return lost.length === 0 ? null : `The baseline judged what this run cannot: ${joined(texts)}.`;
}
