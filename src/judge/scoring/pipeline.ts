/** Decides whether a run fails its pipeline, and why. Exit code, JUnit, SARIF, annotations and badge all read this. */
import {EXIT} from '../../core/errors.ts';
import type {CheckId} from '../../model/network/check-ids.ts';
import type {BySeeds} from './changes/by-chance.ts';
import {hasGrown} from './changes/of-checks.ts';
import {earlierGuests} from './changes/same-guests.ts';
import {
	lostTests,
	nothingRan,
	runsWithAnswers,
	testsOnlyIn,
	unfinishedTests,
} from './pipeline-untried.ts';
import {checkBlockers, judgementBlockers} from './pipeline-worse.ts';
import type {Blocker, Pipeline} from './pipeline.schema.ts';
import type {CheckResult, Result} from './result.types.ts';
import {outcomeOf, testsOf} from './tests/outcome.ts';
import {type ClaimResult, REQUIREMENTS_KEY, type TestResult} from './tests/schema.ts';
import {exitCodeOf} from './verdict.ts';

export type {Blocker, Pipeline};

export type PipelineOptions = {
	readonly strict?: boolean;
	readonly baseline?: Result | undefined;
	/**
	 * The baseline's design as this run would judge it, if the baseline is from another build or other scenarios. It is
	 * `null` if that design is not available.
	 */
	readonly rejudged?: Result | null | undefined;
	/** The names of the tests that start the user's services. `rejudged` ran today's services, so it excuses none of their failures. */
	readonly serviceTests?: readonly string[];
	/** The names of tests that were removed since the baseline, and that it has not run either. */
	readonly removedTests?: readonly string[];
	readonly bySeeds?: BySeeds | undefined;
	readonly lostProtections?: readonly Blocker[];
};

export const pipelineOf = (result: Result): Pipeline => result.pipeline ?? decide(result, {});

/** Stores the answer where options change it, so that reports rendered later agree with the exit code. */
export function withPipeline({pipeline: _, ...result}: Result, options: PipelineOptions): Result {
	return options.strict === true || options.baseline !== undefined
		? {...result, pipeline: decide(result, options)}
		: result;
}

export const expectationId = (
	run: string,
	{moment, claim}: Pick<ClaimResult, 'moment' | 'claim'>,
): string => `${run}, ${moment}: ${claim}`;

/** Returns every expectation of every scenario, with the id that it would have as a blocker. */
export const expectationsOf = ({scenarios}: Pick<Result, 'scenarios'>) =>
	scenarios.flatMap(({id, expectations}) =>
		expectations.map(one => ({...one, run: id, id: expectationId(id, one)})),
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
	expectationsOf(result).filter(
		({run, moment, key, claim: words}) =>
			test.runs.includes(run) &&
			(key ?? words) === claim.key &&
			(moment === claim.moment || moment.startsWith(`${claim.moment} for `)),
	);

function decide(result: Result, options: PipelineOptions): Pipeline {
	const {strict = false, baseline, rejudged} = options;
	if (baseline !== undefined) {
		const removedTests = [...(options.removedTests ?? []), ...testsOnlyIn(baseline, result)];
		return {
			...(rejudged === undefined
				? compared(result, allWorse(baseline, result, options))
				: withRejudged(result, {...options, baseline, rejudged})),
			...(removedTests.length > 0 && {removedTests}),
		};
	}
	if (outcomeOf(result) !== null) {
		return answer('test', [...unmetExpectations(result), ...unfinishedTests(result)]);
	}
	const rule = strict ? 'strict' : 'verdict';
	const exitCode = exitCodeOf(result.verdict, {strict});
	if (exitCode === EXIT.ready) {
		return {rule, exitCode, blockers: []};
	}
	const checks = result.checks.filter(({gate}) => gate || strict);
	const found = [...unmetExpectations(result), ...checks.flatMap(blockerOf)];
	const status = exitCode === EXIT.inconclusive ? 'unknown' : 'fail';
	const verdict = {id: 'verdict', status, reason: result.reasons.join(' ')} as const;
	return {rule, exitCode, blockers: found.length > 0 ? found : [verdict]};
}

function answer(rule: Pipeline['rule'], blockers: readonly Blocker[]): Pipeline {
	const otherwise = blockers.length > 0 ? EXIT.inconclusive : EXIT.ready;
	const hasFailure = blockers.some(({status}) => status === 'fail');
	return {rule, exitCode: hasFailure ? EXIT.notReady : otherwise, blockers};
}

/** What did not run fails a comparison, whatever the baseline says of it. */
function compared(result: Result, worse: readonly Blocker[]): Pipeline {
	const untried = [...unfinishedTests(result), ...nothingRan(result)];
	return answer('baseline', [
		...worse,
		...untried.filter(one => worse.every(({id}) => id !== one.id)),
	]);
}

type Rejudged = PipelineOptions & {readonly baseline: Result; readonly rejudged: Result | null};

/** Compares with a baseline from another build or other scenarios. Both designs are judged alike, so no other difference is due to an edit. */
function withRejudged(result: Result, options: Rejudged): Pipeline {
	const {baseline, rejudged, serviceTests = [], bySeeds} = options;
	const found = regressions(baseline, result, bySeeds);
	const ofServices = testsOf(result).filter(({name}) => serviceTests.includes(name));
	const mayBeEdited = expectationIds(result, [...editedTests(baseline, result), ...ofServices]);
	const known = new Set([...baseline.checks, ...expectationsOf(result)].map(({id}) => id));
	const worse =
		rejudged === null
			? found.filter(({id}) => known.has(id) && !isDueToNewRule(id, baseline, result))
			: allWorse(rejudged, result, options);
	const ids = new Set(worse.map(({id}) => id));
	const others = found.filter(({id}) => !ids.has(id));
	const isUpdated = baseline.inputs === undefined || baseline.inputs.build !== result.inputs?.build;
	return {
		...compared(result, [...others.filter(({id}) => mayBeEdited.has(id)), ...worse]),
		...(isUpdated && {newKnowledge: others.filter(({id}) => !mayBeEdited.has(id))}),
	};
}

function expectationIds(result: Result, tests: readonly TestResult[]): ReadonlySet<string> {
	const runs = new Set(tests.flatMap(test => test.runs));
	return new Set(expectationsOf(result).flatMap(({id, run}) => (runs.has(run) ? id : [])));
}

/** Checks that became stricter after the last release whose results lack their design. */
const REVISED_CHECKS: ReadonlySet<string> = new Set<CheckId>([
	'single-points-of-failure',
	'guests-fit-in-memory',
	'capacity-with-one-node-down',
	'jobs-finish-in-time',
	'ring-under-load',
]);

/** Without the earlier design, a stricter rule cannot be told from an edit. Figures and the table of failures are still compared. */
function isDueToNewRule(id: string, baseline: Result, result: Result): boolean {
	const [old, now] = [baseline, result].map(({checks}) => checks.find(check => check.id === id));
	const isLarger = old !== undefined && now !== undefined && hasGrown(old, now);
	return baseline.inputs === undefined && REVISED_CHECKS.has(id) && !isLarger;
}

/** Returns the tests that were added or edited. Without digests, only a test's name and its limits show that. */
function editedTests(baseline: Result, result: Result): readonly TestResult[] {
	const before = new Map(testsOf(baseline).map(test => [test.name, test]));
	const limitsOf = ({claims}: TestResult): string =>
		claims.map(({key, limit}) => `${key} ${String(limit)}`).join();
	return testsOf(result).filter(test => {
		if (baseline.inputs !== undefined && before.has(test.name)) {
			return baseline.inputs.scenarios[test.name] !== result.inputs?.scenarios[test.name];
		}
		const old = baseline.tests === undefined ? undefined : before.get(test.name);
		return old === undefined
			? !baseline.scenarios.some(({id}) => test.runs.includes(id))
			: limitsOf(old) !== limitsOf(test);
	});
}

/** All that is worse than in a baseline which was judged by the same rules. */
function allWorse(
	baseline: Result,
	result: Result,
	{bySeeds, lostProtections = []}: PipelineOptions,
): readonly Blocker[] {
	const found = [...regressions(baseline, result, bySeeds), ...lostTests(baseline, result)];
	return [
		...found,
		...judgementBlockers(baseline, bySeeds?.steady ?? result, found),
		...(bySeeds?.blockers ?? []),
		...lostProtections,
	];
}

type Part = ReturnType<typeof expectationsOf>[number];

/** Returns a function that gives an expectation's status in the baseline, where its guest may have had another name. */
export function statusesIn(baseline: Result, result: Result): (one: Part) => string | undefined {
	const parts = expectationsOf(baseline);
	const byId = new Map(parts.map(({id, status}) => [id, status]));
	const keyOf = ({run, moment, key}: Part, guest = ''): string => [run, moment, key, guest].join();
	const byGuest = new Map(parts.map(one => [keyOf(one, one.guest), one.status]));
	return one => {
		const old =
			one.guest === undefined ? undefined : earlierGuests(baseline, result).get(one.guest);
		const isRenamed = old !== undefined && old.name !== one.guest;
		return isRenamed ? byGuest.get(keyOf(one, old.name)) : byId.get(one.id);
	};
}

function regressions(baseline: Result, result: Result, bySeeds?: BySeeds): readonly Blocker[] {
	const statusBefore = statusesIn(baseline, result);
	const ran = new Set(
		result.scenarios.flatMap(({id, status}) => (status === 'completed' ? id : [])),
	);
	const withAnswers = runsWithAnswers(result);
	const isExcused = (one: Part): boolean => {
		const isWorse = bySeeds?.isWorse.get(one.id);
		const was = statusBefore(one);
		const isKnown = isWorse === undefined ? was === 'fail' || was === one.status : !isWorse;
		return isKnown && (one.status === 'fail' || (ran.has(one.run) && withAnswers.has(one.run)));
	};
	// A baseline from before shipped scenarios were tests has no answers for them. Its checks and failures are compared instead.
	const shipped = new Set(
		expectationsOf(result).flatMap(({key, run}) => (key === REQUIREMENTS_KEY ? run : [])),
	);
	const answered = new Set(expectationsOf(baseline).map(({run}) => run));
	return [
		...expectationsOf(result).flatMap(one =>
			isExcused(one) || (shipped.has(one.run) && !answered.has(one.run))
				? []
				: blockerOf({...one, reason: one.found}),
		),
		...checkBlockers(baseline, bySeeds?.steady ?? result),
	];
}

const unmetExpectations = (result: Result): readonly Blocker[] =>
	expectationsOf(result).flatMap(({id, status, found}) => blockerOf({id, status, reason: found}));

function blockerOf(
	one: Pick<Blocker, 'id'> & Pick<CheckResult, 'status' | 'reason'>,
): readonly Blocker[] {
	const {id, status, reason} = one;
	return status === 'fail' || status === 'unknown' ? [{id, status, reason}] : [];
}
