/** Judges each scenario that is a test. Its runs for all targets and seeds become one result, in which every claim shows the run where it fared worst. */
import {difference, maxBy, uniq, uniqBy} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {capital} from '../../../core/text.ts';
import {isFillIn} from '../../../engines/interface/fill-in.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ClaimRow} from '../../expectations/claim-rows.ts';
import {faultLinesOf} from '../../../engines/readings/faults/fault-lines.ts';
import {CHECKS} from '../../checks/index.ts';
import {evaluateCheck} from '../evaluate-check.ts';
import type {Result} from '../result.types.ts';
import {type AssessedRun, assessRun, isTest} from './assess-run.ts';
import {explainTestRun} from './explained.ts';
import {withLabAnswer} from './of-lab.ts';
import {overallOutcome, worstOutcome} from './outcome.ts';
import {STORAGE_SETTINGS_KEY} from './premises.ts';
import {type ClaimResult, type TestResult, SPLIT_BRAIN_KEY} from './schema.ts';
import {worseHarmFirst, worstHarm} from './worst-harm.ts';
import {describeRunStory} from '../../../outcome/words/story.ts';
import {writtenId} from './two-engines.ts';
import {describeTargets} from './targets.ts';
import {judgeRunOutcome, worstOf} from './run-ranking.ts';
import {labelOf, labelled, markIfEmulated} from './run-names.ts';

/** Returns nothing if no scenario was a test. There is no overall `outcome` if other scenarios ran as well, because the verdict then decides. */
export function judgeTests(
	network: Network,
	runs: readonly ScenarioRun[],
): Pick<Result, 'outcome' | 'tests'> {
	const byScenario = groupBy(runs.filter(isTest), ({scenario, test}) => test?.source ?? scenario);
	const tests = [...byScenario.values()].map(([first, ...others]) => {
		const assessed = others.map(run => assessRun(network, run));
		const test = judgeTest(network, [assessRun(network, first), ...assessed]);
		return withLabAnswer(network, test, [first, ...others]);
	});
	if (tests.length === 0) {
		return {};
	}
	const isProof = runs.some(run => !isTest(run) && run.status !== 'not-applicable');
	return isProof ? {tests} : {outcome: overallOutcome(tests), tests};
}

const RANKS = {fail: 3, unknown: 2, pass: 1, 'not-applicable': 0};

function judgeTest(network: Network, all: readonly [AssessedRun, ...AssessedRun[]]): TestResult {
	const worst = worstOf(all);
	const {run} = worst;
	const {title = run.scenario, failsOnHarm, isRepeated, seeds, command = null} = run.test ?? {};
	const [unwatched = null] = all.flatMap(assessed => assessed.unwatched ?? []);
	const faults = all.flatMap(assessed =>
		faultLinesOf(network, assessed.run).map(line => ({run: assessed.run.id, ...line})),
	);
	const disagreements = all.flatMap(assessed => disagreementsIn(assessed.run));
	return {
		name: run.scenario,
		title,
		outcome: worstOutcome(all.map(judgeRunOutcome)),
		reason: reasonOf(all),
		faults,
		claims: claimsOf(all),
		// A test with `failOnHarm` already reports both in one of its claims.
		...(failsOnHarm === true
			? {harm: [], unwatched: null}
			: {harm: listWorstHarms(all), unwatched}),
		...(disagreements.length > 0 && {disagreements}),
		runs: all.map(assessed => assessed.run.id),
		worstRun: run.id,
		...describeTargets(network, all, worst),
		happened: describeRunStory(network, run),
		...explainTestRun(network, worst),
		...remedyOf(network, all),
		...(run.logs?.lastLines && {lastLines: run.logs.lastLines}),
		...(seeds && {seeds}),
		...(isRepeated === true && {seeds: seedsOf(all)}),
		command,
	};
}

/** A test that fails for a split brain gets the remedies of the checks that its runs fail. One with forbidden harm gets the ways to allow that. */
function remedyOf(network: Network, all: readonly AssessedRun[]): Pick<TestResult, 'remedy'> {
	const isSplit = ({key, status}: ClaimRow): boolean =>
		status === 'fail' && [SPLIT_BRAIN_KEY, STORAGE_SETTINGS_KEY].includes(key);
	const runs = all.filter(({rows}) => rows.some(isSplit)).map(({run}) => run);
	const remedies = CHECKS.filter(({category}) => category === 'split-brain' && runs.length > 0)
		.map(check => evaluateCheck(check, {network, runs}))
		.flatMap(({status, remedy}) => (status === 'fail' ? (remedy ?? []) : []));
	const ofHarm = all.flatMap(({forbidden}) => forbidden?.remedy ?? []).slice(0, 1);
	const remedy = uniq([...remedies, ...ofHarm]).join(' ');
	return remedy === '' ? {} : {remedy};
}

function disagreementsIn(run: ScenarioRun): readonly string[] {
	const {disagreements = [], departures = []} = run.test ?? {};
	const leftOut = departures.slice(0, 3).map(({text}) => text);
	const why =
		leftOut.length === 0
			? 'The lab ran all of it, so its answer counts.'
			: `${capital(leftOut.join('; '))}.`;
	return disagreements.length === 0
		? []
		: [labelled(labelOf(run), [...disagreements, why].join(' '))];
}

function reasonOf(all: readonly AssessedRun[]): string | null {
	const unfinished = all.map(({run}) => run).filter(({reason}) => reason !== null);
	const first = unfinished.find(({test}) => test?.isSkipped !== true) ?? unfinished[0];
	if (first === undefined) {
		return all.every(assessed => judgeRunOutcome(assessed) === 'skipped')
			? 'The design has nothing that the expectations are about.'
			: null;
	}
	const reason = first.reason ?? '';
	return unfinished.length === all.length
		? reason
		: `${unfinished.length} of ${all.length} runs did not take place or finish. ${labelled(labelOf(first), reason)}`;
}

function claimsOf(all: readonly AssessedRun[]): readonly ClaimResult[] {
	const rows = all.flatMap(({run, rows: runRows}) => runRows.map(row => ({row, run})));
	const byClaim = [...groupBy(rows, ({row}) => writtenId(row)).values()];
	return byClaim.map(ofBothEngines => {
		const claimRows = pickDecidingEngine(ofBothEngines);
		const [{row, run} = claimRows[0]] = claimRows.toSorted(
			(a, b) =>
				RANKS[b.row.status] - RANKS[a.row.status] ||
				(b.row.measured ?? Number.MAX_VALUE) - (a.row.measured ?? Number.MAX_VALUE),
		);
		const {turn, worst, ...written} = row;
		const {key, status} = row;
		const times = `${claimRows.length} ${turn === null ? 'runs' : 'turns'}`;
		const count = claimRows.filter(entry => entry.row.status === status).length;
		const isSameInAll = claimRows.every(entry => entry.row.found === row.found);
		const label = labelOf(run, turn);
		const tally = {
			pass: isSameInAll ? `in each of ${times}` : `${label}, the worst of ${times}`,
			fail: `${label}; failed in ${count} of ${times}`,
			unknown: `in ${count} of ${times}`,
			'not-applicable': '',
		}[status];
		const seen = markIfEmulated(run, key, row.found);
		const found = claimRows.length === 1 || tally === '' ? seen : `${seen} (${tally})`;
		const command = status === 'pass' ? undefined : worst?.command;
		return {...written, found, ...(command && {command})};
	});
}

type RowOfRun = {readonly row: ClaimRow; readonly run: ScenarioRun};

/** If the lab has judged one part of a claim and the simulator the rest, returns the rows of one engine: the lab's only if they are worse. */
function pickDecidingEngine(
	rows: readonly [RowOfRun, ...RowOfRun[]],
): readonly [RowOfRun, ...RowOfRun[]] {
	const rankOf = (engineRows: readonly RowOfRun[]): number =>
		Math.max(...engineRows.map(({row}) => RANKS[row.status]));
	const byEngine = [...groupBy(rows, ({run}) => isFillIn(run)).values()];
	return maxBy(byEngine.toReversed(), rankOf) ?? rows;
}

/** Returns each kind of harm as it appears in the run where it was largest, the most severe kind first. */
function listWorstHarms(all: readonly AssessedRun[]): TestResult['harm'] {
	// Forbidden harm has a claim of its own.
	const found = all.flatMap(({run, harm, forbidden}) =>
		[...groupBy(difference(harm, forbidden?.harm ?? []), ({kind}) => kind)].map(
			([kind, harms]) => ({
				run,
				kind,
				harms,
			}),
		),
	);
	const worstFirst = found.toSorted((a, b) =>
		worseHarmFirst(worstHarm(a.harms), worstHarm(b.harms)),
	);
	return uniqBy(worstFirst, ({kind}) => kind).flatMap(({run, kind, harms}) =>
		harms.map(({text, size}) => ({
			kind,
			text: markIfEmulated(run, kind, text),
			...(size !== undefined && {size}),
		})),
	);
}

function seedsOf(all: readonly AssessedRun[]): NonNullable<TestResult['seeds']> {
	const bySeed = [...groupBy(all, ({run}) => run.test?.seed ?? 0)];
	return {
		tried: bySeed.map(([seed]) => seed),
		passed: bySeed
			.filter(([, seedRuns]) => worstOutcome(seedRuns.map(judgeRunOutcome)) === 'passed')
			.map(([seed]) => seed),
	};
}
