/** What every format says of a run's tests, so that an outcome reads the same everywhere. */

import {difference, uniq} from 'es-toolkit/array';
import {counted, joined, oneOrMany} from '../../core/text.ts';
import {isFillIn} from '../../engines/interface/fill-in.ts';
import {testTimeText} from '../../engines/readings/faults/fault-words.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf, overallOutcome, testsOf} from '../../judge/scoring/tests/outcome.ts';
import {
	type ClaimResult,
	REQUIREMENTS_KEY,
	type TestResult,
	SPLIT_BRAIN_KEY,
} from '../../judge/scoring/tests/schema.ts';
import {worstHarm} from '../../judge/scoring/tests/worst-harm.ts';
import {EVIDENCE_WORDS} from '../words.ts';
import type {Tone} from '../summary/answer.types.ts';

/** `tone` is `null` for what was skipped. */
export type TestMark = {readonly word: string; readonly tone: Tone | null};

const MARKS: Readonly<Record<TestResult['outcome'], TestMark>> = {
	passed: {word: 'Passed', tone: 'pass'},
	failed: {word: 'Failed', tone: 'fail'},
	'could-not-tell': {word: 'Could not tell', tone: 'unknown'},
	skipped: {word: 'Skipped', tone: null},
};

export function testMarkOf({outcome, harm}: Pick<TestResult, 'outcome' | 'harm'>): TestMark {
	return outcome === 'passed' && harm.length > 0
		? {word: 'Passed with harm', tone: 'risk'}
		: MARKS[outcome];
}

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

export type TestFact = readonly [label: string, text: string];

const FAULT_LINES_MAX = 6;

/** What the faults of the worst run did, and those of other runs that hit nothing in use. */
export function faultFacts({faults = [], worstRun}: TestResult): readonly TestFact[] {
	const ofWorstRun = faults.filter(({run}) => run === worstRun);
	const keyOf = ({title, touchedNothing}: (typeof faults)[number]) => `${touchedNothing} ${title}`;
	const elsewhere = new Map(faults.map(fault => [keyOf(fault), fault]));
	ofWorstRun.forEach(fault => elsewhere.delete(keyOf(fault)));
	const further = [...ofWorstRun.slice(FAULT_LINES_MAX), ...elsewhere.values()];
	const shown = [
		...ofWorstRun.slice(0, FAULT_LINES_MAX),
		...further.filter(fault => fault.touchedNothing),
	];
	const otherCount = further.filter(fault => !fault.touchedNothing).length;
	return [
		...shown.map(({text}) => ['Fault', text] as const),
		...(otherCount === 0
			? []
			: [
					[
						'Also',
						`${counted(otherCount, 'other fault')}, listed in junit.xml and result.json`,
					] as const,
				]),
	];
}

/** What a reader needs before the expectations: why it was skipped or failed, and the harm that it did. */
export function leadingFacts({
	outcome,
	reason,
	cause,
	claims,
	harm,
	seeds,
	worstRun,
	remedy,
	disagreements = [],
}: TestResult): readonly TestFact[] {
	const texts = describeTestHarm({harm});
	const lead = claims.some(({key}) => key === REQUIREMENTS_KEY)
		? 'Within what the design allows,'
		: 'No expectation mentions that';
	const harms: readonly TestFact[] = texts === '' ? [] : [['Harm', `${lead} ${texts}.`]];
	const causes: readonly TestFact[] = cause === null ? [] : [['Cause', cause]];
	return [
		...(reason === null ? [] : [[outcome === 'skipped' ? 'Skipped' : 'Not run', reason] as const]),
		...(outcome === 'failed' ? [...causes, ...harms] : [...harms, ...causes]),
		...(remedy === undefined ? [] : [['Remedy', remedy] as const]),
		...disagreements.map(text => ['Engines', text] as const),
		...(seeds === undefined
			? []
			: [['Seeds', seedsText(seeds) + (isFillIn({id: worstRun}) ? ' (simulated)' : '')] as const]),
	];
}

/** The most seeds that are named among those that did not pass. */
const SEEDS_NAMED_MAX = 8;

function seedsText({tried, passed}: NonNullable<TestResult['seeds']>): string {
	if (tried.length === 1) {
		return `only seed ${tried.join('')} was tried; \`--seeds\` tries more`;
	}
	const others = difference(tried, passed);
	const names = others.slice(0, SEEDS_NAMED_MAX).join(', ');
	const more = others.length > SEEDS_NAMED_MAX ? ' and more' : '';
	const not = others.length === 0 || passed.length === 0 ? '' : `; not with ${names}${more}`;
	return `passed with ${passed.length} of ${tried.length} seeds${not}`;
}

/** Returns the facts that follow the expectations. For a failed test, the timeline says what happened. */
export function closingFacts({
	inLab = [],
	happened,
	claims,
	timeline,
	unwatched,
	runs,
	worstRun,
}: TestResult): readonly TestFact[] {
	const which = runs.length === 1 ? '' : ` (${worstRun})`;
	const isReported =
		timeline.length > 0 || claims.some(({found}) => found.startsWith(happened ?? ''));
	return [
		...inLab.map(text => ['In the lab', text] as const),
		...(happened === null || isReported
			? []
			: [[isFillIn({id: worstRun}) ? 'Simulated' : 'Observed', happened + which] as const]),
		...(unwatched === null ? [] : [['Not shown', unwatched] as const]),
	];
}

/** A command that failed, if its claim shows only a part of it or of its output. */
export const shortenedCommand = ({claim, found, command}: ClaimResult): ClaimResult['command'] =>
	`${claim}${found}`.includes('…') ? command : undefined;

export const OUTPUT_TITLE = 'Its output ends with';

export const timelineTitle = ({runs, worstRun}: TestResult): string =>
	runs.length === 1 ? 'Timeline' : `Timeline of ${worstRun}`;

export const timelineRows = ({timeline}: TestResult): readonly TestFact[] =>
	timeline.map(({atMs, text}) => [testTimeText(atMs), text]);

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

/** A failure for formats that have only plain text: the cause, the timeline, and how to see it again. */
export function failureText(test: TestResult): string {
	const replay = repeatCommandOf(test);
	return [
		...leadingFacts(test).map(([label, text]) => `${label}: ${text}`),
		...timelineRows(test).map(row => row.join('  ')),
		...lastLinesText(test),
		...(replay === null ? [] : [`Replay: ${replay}`]),
	].join('\n');
}

export const ONLY_A_TEST =
	'This run tests only its scenarios. Run `prove` without `--scenario` to judge the design.';

/** A test without a title of its own has its name for one. */
export const nameAndTitle = ({name, title}: Pick<TestResult, 'name' | 'title'>): string =>
	title === name ? name : `${name}: ${title}`;

export const nameClaim = ({name}: TestResult, {moment, claim}: ClaimResult): string =>
	`${name}, ${moment}: ${claim}`;

export const describeTestHarm = ({harm}: Pick<TestResult, 'harm'>): string =>
	harm.map(({text}) => text).join('; ');
