/** Each scenario that is a test, with all its targets and seeds as one: every claim shows the run in which it fared worst. */
import {groupBy} from '../../../core/group-by.ts';
import {counted} from '../../../core/text.ts';
import {isFillIn} from '../../../engines/interface/fill-in.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ClaimRow} from '../../../engines/outcome/expectations/claim-rows.ts';
import {versionNote} from '../../../engines/outcome/expectations/version-note.ts';
import {faultLinesOf} from '../../../engines/outcome/faults/fault-lines.ts';
import {storyOf} from '../../../engines/outcome/story/story.ts';
import type {Result} from '../result.types.ts';
import {type Assessed, assessRun, isTest, writtenId} from './assess-run.ts';
import {explained} from './explained.ts';
import {overallOutcome, worstOutcome} from './outcome.ts';
import type {ClaimResult, TestResult} from './schema.ts';

/** Nothing for a run without tests; no `outcome` where other scenarios ran as well, to prove the design. */
export function judgeTests(
	network: Network,
	runs: readonly ScenarioRun[],
): Pick<Result, 'outcome' | 'tests'> {
	const byScenario = groupBy(runs.filter(isTest), ({scenario, test}) => test?.source ?? scenario);
	const tests = [...byScenario.values()].map(([first, ...others]) =>
		judgeTest(network, [assessRun(network, first), ...others.map(run => assessRun(network, run))]),
	);
	if (tests.length === 0) {
		return {};
	}
	const isProof = runs.some(run => !isTest(run) && run.status !== 'not-applicable');
	return isProof ? {tests} : {outcome: overallOutcome(tests), tests};
}

const RANKS = {fail: 3, unknown: 2, pass: 1, 'not-applicable': 0};
const OUTCOME_RANKS = {failed: 3, 'could-not-tell': 2, passed: 1, skipped: 0};

export const outcomeOfRuns = (
	network: Network,
	runs: readonly ScenarioRun[],
): TestResult['outcome'] => worstOutcome(runs.map(run => outcomeOf(assessRun(network, run))));

export const worstRun = (
	network: Network,
	[first, ...others]: readonly [ScenarioRun, ...ScenarioRun[]],
): ScenarioRun =>
	worstOf([assessRun(network, first), ...others.map(run => assessRun(network, run))]).run;

function worstOf(all: readonly [Assessed, ...Assessed[]]): Assessed {
	const harmOfPass = (one: Assessed): number => (outcomeOf(one) === 'passed' ? one.harm.length : 0);
	const [worst = all[0]] = all.toSorted(
		(a, b) =>
			OUTCOME_RANKS[outcomeOf(b)] - OUTCOME_RANKS[outcomeOf(a)] ||
			harmOfPass(b) - harmOfPass(a) ||
			limitUsed(b) - limitUsed(a),
	);
	return worst;
}

function judgeTest(network: Network, all: readonly [Assessed, ...Assessed[]]): TestResult {
	const worst = worstOf(all);
	const {run} = worst;
	const {title = run.scenario, failsOnHarm, isRepeated, seeds, command = null} = run.test ?? {};
	const [unwatched = null] = all.flatMap(one => one.unwatched ?? []);
	const faults = all.flatMap(one =>
		faultLinesOf(network, one.run).map(line => ({run: one.run.id, ...line})),
	);
	return {
		name: run.scenario,
		title,
		outcome: worstOutcome(all.map(outcomeOf)),
		reason: reasonOf(all),
		faults,
		claims: claimsOf(all),
		// A test that fails on harm has a row for both.
		...(failsOnHarm === true ? {harm: [], unwatched: null} : {harm: harmOf(all), unwatched}),
		...versionNoteOf(network, all),
		runs: all.map(one => one.run.id),
		worstRun: run.id,
		happened: happenedIn(network, run, faults),
		...explained(network, worst),
		...(run.logs?.lastLines && {lastLines: run.logs.lastLines}),
		...(seeds && {seeds}),
		...(isRepeated === true && {seeds: seedsOf(all)}),
		command,
	};
}

function versionNoteOf(
	network: Network,
	all: readonly Assessed[],
): Pick<TestResult, 'versionNote'> {
	const hasPassed = worstOutcome(all.map(outcomeOf)) === 'passed';
	const [note] = hasPassed ? all.flatMap(({run}) => versionNote(network, run) ?? []) : [];
	return note === undefined ? {} : {versionNote: note};
}

/** A quiet story must not read as a fault that was survived, if the fault touched nothing. */
function happenedIn(
	network: Network,
	run: ScenarioRun,
	faults: NonNullable<TestResult['faults']>,
): string | null {
	const story = storyOf(network, run);
	const {length} = faults.filter(one => one.run === run.id && one.touchedNothing);
	return story === null || length === 0
		? story
		: `${story}; ${counted(length, 'fault')} touched nothing`;
}

/** Returns the share of a limit that was used by the claim that comes closest to its limit, or misses it by most. */
function limitUsed({rows}: Assessed): number {
	const shares = rows.map(({status, measured, limit}) =>
		measured === null
			? Number(status === 'fail') * Number.MAX_VALUE
			: measured / Math.max(1, limit ?? Infinity),
	);
	return Math.max(0, ...shares);
}

/** A run whose claims are all about things that the design lacks has tested nothing. */
function outcomeOf({run, rows}: Assessed): TestResult['outcome'] {
	const has = (wanted: ClaimRow['status']): boolean => rows.some(({status}) => status === wanted);
	if (has('fail')) {
		return 'failed';
	}
	if (has('unknown') || (run.status !== 'completed' && run.test?.isSkipped !== true)) {
		return 'could-not-tell';
	}
	return has('pass') ? 'passed' : 'skipped';
}

/** `node3`, `node3, seed 7`; empty where the scenario has one run. */
function labelOf({test, id, scenario}: ScenarioRun, turn: string | null = null): string {
	const target = test === undefined ? id.slice(scenario.length + 1) : (test.target ?? turn ?? '');
	const seed = test?.isRepeated === true ? `seed ${test.seed}` : '';
	return [target, seed].filter(part => part !== '').join(', ');
}

const labelled = (label: string, text: string): string =>
	label === '' ? text : `${label}: ${text}`;

function reasonOf(all: readonly Assessed[]): string | null {
	const unfinished = all.map(({run}) => run).filter(({reason}) => reason !== null);
	const first = unfinished.find(({test}) => test?.isSkipped !== true) ?? unfinished[0];
	if (first === undefined) {
		return all.every(one => outcomeOf(one) === 'skipped')
			? 'The design has nothing that the expectations are about.'
			: null;
	}
	const reason = first.reason ?? '';
	return unfinished.length === all.length
		? reason
		: `${unfinished.length} of ${all.length} runs did not take place or finish. ${labelled(labelOf(first), reason)}`;
}

function claimsOf(all: readonly Assessed[]): readonly ClaimResult[] {
	const rows = all.flatMap(({run, rows: own}) => own.map(row => ({row, run})));
	const byClaim = [...groupBy(rows, ({row}) => writtenId(row)).values()];
	return byClaim.map(ofBothEngines => {
		const alike = ofOneEngine(ofBothEngines);
		const [{row, run} = alike[0]] = alike.toSorted(
			(a, b) =>
				RANKS[b.row.status] - RANKS[a.row.status] ||
				(b.row.measured ?? Number.MAX_VALUE) - (a.row.measured ?? Number.MAX_VALUE),
		);
		const {moment, key, claim, status, cannotFail, measured, limit, place, turn} = row;
		const times = `${alike.length} ${turn === null ? 'runs' : 'turns'}`;
		const count = alike.filter(one => one.row.status === status).length;
		const isAlike = alike.every(one => one.row.found === row.found);
		const label = labelOf(run, turn);
		const tally = {
			pass: isAlike ? `in each of ${times}` : `${label}, the worst of ${times}`,
			fail: `${label}; failed in ${count} of ${times}`,
			unknown: `in ${count} of ${times}`,
			'not-applicable': '',
		}[status];
		const found = alike.length === 1 || tally === '' ? row.found : `${row.found} (${tally})`;
		const command = status === 'pass' ? undefined : row.worst?.command;
		const note = cannotFail && {cannotFail};
		return {
			moment,
			key,
			claim,
			status,
			found,
			...note,
			...(command && {command}),
			measured,
			limit,
			place,
		};
	});
}

type RowOfRun = {readonly row: ClaimRow; readonly run: ScenarioRun};

/** If the lab has judged one part of a claim and the simulator the rest, the lab's rows speak only where they are worse. */
function ofOneEngine(rows: readonly [RowOfRun, ...RowOfRun[]]): readonly [RowOfRun, ...RowOfRun[]] {
	const rankOf = (own: readonly RowOfRun[]): number =>
		Math.max(...own.map(({row}) => RANKS[row.status]));
	const byEngine = [...groupBy(rows, ({run}) => isFillIn(run)).values()];
	return byEngine.toReversed().sort((a, b) => rankOf(b) - rankOf(a))[0] ?? rows;
}

/** Returns each kind of harm as it appears in the run where it lasted longest. */
function harmOf(all: readonly Assessed[]): TestResult['harm'] {
	const found = all.flatMap(({run, harm}) =>
		[...groupBy(harm, ({kind}) => kind)].map(([kind, own]) => ({run, kind, own})),
	);
	return [...groupBy(found, ({kind}) => kind)].flatMap(([kind, ofBothEngines]) => {
		const [{run, own} = ofBothEngines[0]] = ofBothEngines.toSorted(
			(a, b) => (b.own[0].size ?? 0) - (a.own[0].size ?? 0),
		);
		const runs = ofBothEngines.filter(one => isFillIn(one.run) === isFillIn(run));
		const count = all.filter(one => isFillIn(one.run) === isFillIn(run)).length;
		const tally =
			count === 1 ? '' : ` (${labelOf(run)}; such harm in ${runs.length} of ${count} runs)`;
		return own.map(({text}) => ({kind, text: text + tally}));
	});
}

function seedsOf(all: readonly Assessed[]): NonNullable<TestResult['seeds']> {
	const bySeed = [...groupBy(all, ({run}) => run.test?.seed ?? 0)];
	return {
		tried: bySeed.map(([seed]) => seed),
		passed: bySeed
			.filter(([, own]) => worstOutcome(own.map(outcomeOf)) === 'passed')
			.map(([seed]) => seed),
	};
}
