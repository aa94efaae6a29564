/** What every format says of a run's tests, so that an outcome reads the same everywhere. */

import {uniq} from 'es-toolkit/array';
import {counted, joined, oneOrMany} from '../../core/text.ts';
import {isFillIn} from '../../engines/interface/fill-in.ts';
import {testTimeText} from '../../engines/readings/faults/fault-words.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf, overallOutcome, testsOf} from '../../judge/scoring/tests/outcome.ts';
import {
	type ClaimResult,
	type TestResult,
	SPLIT_BRAIN_KEY,
} from '../../judge/scoring/tests/schema.ts';
import {worstHarm} from '../../judge/scoring/tests/worst-harm.ts';
import {EVIDENCE_WORDS} from '../words.ts';
import type {Tone, Fact} from '../summary/answer.types.ts';

/** `tone` is `null` for what was skipped. */
export type TestMark = {readonly word: string; readonly tone: Tone | null};

const MARKS: Readonly<Record<TestResult['outcome'], TestMark>> = {
	passed: {word: 'Passed', tone: 'pass'},
	failed: {word: 'Failed', tone: 'fail'},
	'could-not-tell': {word: 'Could not tell', tone: 'unknown'},
	skipped: {word: 'Skipped', tone: null},
};

export const markOf = (outcome: TestResult['outcome'], hasHarm: boolean): TestMark =>
	outcome === 'passed' && hasHarm ? {word: 'Passed with harm', tone: 'risk'} : MARKS[outcome];

export const testMarkOf = ({outcome, harm}: Pick<TestResult, 'outcome' | 'harm'>): TestMark =>
	markOf(outcome, harm.length > 0);

export type TestHeadline = {readonly word: string; readonly tone: Tone; readonly summary: string};

/** `Failed` and `1 of 3 expectations failed`. */
export function summariseTests(result: Result): TestHeadline {
	const tests = testsOf(result);
	const outcome = testOutcomeOf(result) ?? overallOutcome(tests);
	const harm = tests.flatMap(test => test.harm);
	const {word, tone} = testMarkOf({outcome, harm});
	const worst = worstHarm(harm);
	const but = outcome === 'passed' && worst !== undefined ? `, but ${worst.text}` : '';
	const hasUnwatched = outcome === 'passed' && tests.some(({unwatched}) => unwatched !== null);
	const unwatchedNote = hasUnwatched ? '; not all harm could be seen' : '';
	const split = tests.some(hasSplitBrain) ? 'split brain: ' : '';
	return {word, tone: tone ?? 'unknown', summary: split + summaryOf(tests) + but + unwatchedNote};
}

const hasSplitBrain = ({claims}: TestResult): boolean =>
	claims.some(({key, status}) => key === SPLIT_BRAIN_KEY && status === 'fail');

function summaryOf(tests: readonly TestResult[]): string {
	const skipped = tests.filter(({outcome}) => outcome === 'skipped').length;
	if (skipped === tests.length) {
		return `nothing was tested: ${skipped === 1 ? 'the scenario was' : `all ${skipped} scenarios were`} skipped`;
	}
	const written = tests.flatMap(test => (test.outcome === 'skipped' ? [] : test.claims));
	const claims = written.filter(({status}) => status !== 'not-applicable');
	const unjudged = written.length - claims.length;
	const count = (wanted: ClaimResult['status']): number =>
		claims.filter(({status}) => status === wanted).length;
	const [failed, open] = [count('fail'), count('unknown')];
	const alwaysTrue = claims.filter(({cannotFail}) => cannotFail === true).length;
	const withoutEffect = tests.flatMap(({faults = []}) =>
		uniq(faults.filter(fault => fault.touchedNothing).map(({title}) => title)),
	);
	const unfinished = tests.filter(
		test => test.outcome === 'could-not-tell' && test.reason !== null,
	);
	return [
		failed > 0
			? `${failed} of ${claims.length} expectations failed`
			: `${count('pass')} of ${claims.length} expectations hold`,
		...(alwaysTrue > 0
			? [`${alwaysTrue} ${oneOrMany(alwaysTrue, 'is', 'are')} always true on this design`]
			: []),
		...(open > 0 ? [`${open} ${oneOrMany(open, 'has', 'have')} no answer`] : []),
		...(unjudged > 0 ? [`${unjudged} more cannot be judged on this design`] : []),
		...(withoutEffect.length > 0
			? [`${counted(withoutEffect.length, 'fault')} hit nothing in use`]
			: []),
		...(unfinished.length > 0 ? [`${counted(unfinished.length, 'scenario')} did not finish`] : []),
		...(skipped > 0 ? [`${counted(skipped, 'scenario')} skipped`] : []),
	].join(', ');
}

/** `2 scenarios in 6 runs, simulated`, or `1 scenario, partly in the lab with the real corosync and Ceph`. */
export function extentText(result: Result): string {
	const tests = testsOf(result).filter(({outcome}) => outcome !== 'skipped');
	const ran = result.scenarios.filter(({status}) => status !== 'not-applicable');
	const runs = ran.filter(run => !isFillIn(run)).length;
	const [evidence = result.engine.evidence, other] = new Set(ran.map(run => run.evidence));
	const how = other === undefined ? EVIDENCE_WORDS[evidence] : 'partly in the lab';
	const {daemons} = result.engine;
	const withDaemons = daemons === undefined ? '' : ` with the real ${joined(daemons)}`;
	const inRuns = runs === tests.length ? '' : ` in ${counted(runs, 'run')}`;
	return runs === 0
		? 'no scenario ran'
		: `${counted(tests.length, 'scenario')}${inRuns}, ${how}${withDaemons}`;
}

const ORDER = ['fail', 'unknown', 'risk', 'pass', null];

/** What needs attention comes first. */
export const rankedTests = (result: Result): readonly TestResult[] =>
	testsOf(result).toSorted(
		(a, b) => ORDER.indexOf(testMarkOf(a).tone) - ORDER.indexOf(testMarkOf(b).tone),
	);

/** A command that failed, if its claim shows only a part of it or of its output. */
export const shortenedCommand = ({claim, found, command}: ClaimResult): ClaimResult['command'] =>
	`${claim}${found}`.includes('…') ? command : undefined;

export const OUTPUT_TITLE = 'Its output ends with';

export const timelineRows = ({timeline}: TestResult): readonly Fact[] =>
	timeline.map(({atMs, text}) => ({label: testTimeText(atMs), text}));

/** The command that repeats a test, or `null` if it passed or was skipped. */
export function repeatCommandOf(test: TestResult): string | null {
	const {tone} = testMarkOf(test);
	return tone === 'pass' || tone === null ? null : test.command;
}

export const lastLinesTitle = (container: string): string => `The log of ${container} ends with`;

export const lastLinesText = ({lastLines = []}: TestResult): readonly string[] =>
	lastLines.flatMap(({container, lines}) => [
		`${lastLinesTitle(container)}:`,
		...lines.map(line => `  ${line}`),
	]);

export const ONLY_A_TEST =
	'This judges only the scenarios. For the design, leave out `--scenario`.';

/** A test without a title of its own has its name for one. */
export const nameAndTitle = ({name, title}: Pick<TestResult, 'name' | 'title'>): string =>
	title === name ? name : `${name}: ${title}`;

export const nameClaim = ({name}: TestResult, {moment, claim}: ClaimResult): string =>
	`${name}, ${moment}: ${claim}`;
