/** Decides whether a run fails its pipeline, and why. Exit code, JUnit, SARIF, annotations and badge all read this. */
import {uniqBy} from 'es-toolkit/array';
import {EXIT} from '../../core/errors.ts';
import {memoize} from '../../core/memoize.ts';
import type {Blocker, Pipeline} from './pipeline.schema.ts';
import type {CheckResult, Result} from './result.types.ts';
import {testOutcomeOf, testsOf} from './tests/outcome.ts';
import type {ClaimResult, TestResult} from './tests/schema.ts';
import {type Answered, listUndecidedAnswers} from './undecided.ts';

export type {Blocker, Pipeline};

export const pipelineOf = memoize(
	(result: Result): Pipeline => result.pipeline ?? decide(result, false),
);

/**
 * Stores the pipeline's outcome if `strict` is set, so that reports rendered later agree with the exit code. Without it, `pipelineOf` can derive the
 * outcome.
 */
export const withPipeline = (
	{pipeline: _pipeline, notCompared: _notCompared, sinceBaseline: _since, ...result}: Result,
	{strict = false},
): Result => (strict ? {...result, pipeline: decide(result, strict)} : result);

export const exitCodeOf = (result: Result, options: {readonly strict?: boolean}) =>
	pipelineOf(withPipeline(result, options)).exitCode;

/** Whether a blocker is about the judgement itself, such as the verdict or a worse answer, and not about one check or expectation. */
export const isOfJudgement = ({id}: Pick<Blocker, 'id'>): boolean =>
	/^(?:verdict$|(?:finding|answer|harm|protection|run|seeds|silent|not-judged):)/.test(id);

/** The id of the blocker that stands for all cables and switches that cost more if they fail with their links up. */
export const SILENT_FAILURES = 'silent:failures';

export const blockerIdOf = ({id}: {readonly id: string}): string => `finding:${id}`;

/** The ids of the findings that these blockers are, or whose checks they are. */
export const findingIdsOf = (
	blockers: readonly Blocker[],
	findings: Result['findings'],
): string[] =>
	findings
		.filter(finding =>
			blockers.some(({id}) => finding.checks.includes(id) || id === blockerIdOf(finding)),
		)
		.map(({id}) => id);

/** A run's id is its scenario's name, followed by its target and its seed. */
export const scenarioOfRun = (id: string): string => id.split(/[:~]/)[0] ?? id;

export const expectationId = (
	run: string,
	{moment, claim}: Pick<ClaimResult, 'moment' | 'claim'>,
): string => `${run}, ${moment}: ${claim}`;

/** Returns every expectation of every scenario, with the id that it would have as a blocker. */
export const listRunExpectations = ({scenarios}: Pick<Result, 'scenarios'>) =>
	scenarios.flatMap(({id, evidence, expectations}) =>
		expectations.map(expectation => ({
			...expectation,
			evidence,
			run: id,
			id: expectationId(id, expectation),
		})),
	);

/** Whether an expectation as it is written fails the pipeline: one that is no worse than in the baseline does not. */
export function isBlocking(result: Result, test: TestResult, claim: ClaimResult): boolean {
	const {rule, blockers} = pipelineOf(result);
	if (rule !== 'baseline') {
		return claim.status === 'fail' || claim.status === 'unknown';
	}
	const blocking = new Set(blockers.map(({id}) => id));
	return partsOfClaim(result, test, claim).some(({id}) => blocking.has(id));
}

/** The answers that one written expectation consists of: one for each run and each guest or node that it is about. */
export const partsOfClaim = (result: Result, test: TestResult, claim: ClaimResult) =>
	listRunExpectations(result).filter(
		({run, moment, key, claim: words}) =>
			test.runs.includes(run) &&
			(key ?? words) === claim.key &&
			(moment === claim.moment || moment.startsWith(`${claim.moment} for `)),
	);

function decide(result: Result, strict: boolean): Pipeline {
	// There is such an outcome only if every scenario was a test. Their expectations then decide, and not the verdict.
	if (testOutcomeOf(result) !== null) {
		return concludePipeline('test', [...unmetExpectations(result), ...unfinishedTests(result)]);
	}
	const rule = strict ? 'strict' : 'verdict';
	const checks = result.checks.filter(({gate}) => gate || strict);
	const found = [...unmetExpectations(result), ...checks.flatMap(blockerOf)];
	const foundOrVerdict = (status: Blocker['status']): readonly Blocker[] =>
		found.length > 0 ? found : [{id: 'verdict', status, reason: result.reasons.join(' ')}];
	if (result.verdict === 'not-ready') {
		return {rule, exitCode: EXIT.notReady, blockers: foundOrVerdict('fail')};
	}
	if (result.verdict === 'inconclusive') {
		return {rule, exitCode: EXIT.inconclusive, blockers: foundOrVerdict('unknown')};
	}
	// A saved run keeps its exit code, and before version 5 only the verdict decided that.
	const undecided = (result.migrated?.from ?? Infinity) < 5 ? [] : listUndecided(result);
	const countsRisks = strict && result.verdict === 'ready-with-risks';
	if (undecided.length === 0) {
		return countsRisks
			? {rule, exitCode: EXIT.readyWithRisks, blockers: foundOrVerdict('fail')}
			: {rule, exitCode: EXIT.ready, blockers: []};
	}
	return {
		rule,
		exitCode: exitCodeOfUndecided(undecided),
		blockers: [...undecided, ...(countsRisks ? found : [])],
	};
}

/** A known risk comes before a missing answer. */
export function exitCodeOfUndecided(undecided: readonly Blocker[]): Pipeline['exitCode'] {
	const otherwise = undecided.length > 0 ? EXIT.inconclusive : EXIT.ready;
	return undecided.some(({status}) => status === 'fail') ? EXIT.readyWithRisks : otherwise;
}

export function listUndecided(judged: Answered): readonly Blocker[] {
	const blockers = listUndecidedAnswers(judged).flatMap<Blocker>(answer => {
		const status = answer.mark === 'risk' ? 'fail' : 'unknown';
		return answer.findings.length === 0
			? {id: `answer:${answer.question}`, status, reason: answer.text}
			: answer.findings.map(finding => ({id: blockerIdOf(finding), status, reason: finding.text}));
	});
	const risksFirst = blockers.toSorted(
		(a, b) => Number(b.status === 'fail') - Number(a.status === 'fail'),
	);
	return uniqBy(risksFirst, ({id}) => id);
}

export function concludePipeline(rule: Pipeline['rule'], blockers: readonly Blocker[]): Pipeline {
	const otherwise = blockers.length > 0 ? EXIT.inconclusive : EXIT.ready;
	const hasFailure = blockers.some(({status}) => status === 'fail');
	return {rule, exitCode: hasFailure ? EXIT.notReady : otherwise, blockers};
}

const unmetExpectations = (result: Result): readonly Blocker[] =>
	listRunExpectations(result).flatMap(({id, status, found}) =>
		blockerOf({id, status, reason: found}),
	);

export function blockerOf(
	outcome: Pick<Blocker, 'id'> & Pick<CheckResult, 'status' | 'reason'>,
): readonly Blocker[] {
	const {id, status, reason} = outcome;
	return status === 'fail' || status === 'unknown' ? [{id, status, reason}] : [];
}

/** Returns the unfinished tests that no unanswered expectation already reports. If every test was skipped, it returns them all. */
export function unfinishedTests(result: Result): readonly Blocker[] {
	const tests = testsOf(result);
	const isAllSkipped =
		testOutcomeOf(result) !== null && tests.every(({outcome}) => outcome === 'skipped');
	const unfinished = tests.filter(
		({outcome, claims}) =>
			isAllSkipped ||
			(outcome === 'could-not-tell' && claims.every(({status}) => status !== 'unknown')),
	);
	return unfinished.map(({name, reason}) => ({id: name, status: 'unknown', reason: reason ?? ''}));
}
