/** Each scenario of a run's tests: its expectations, and then what its runs did. */
import {difference} from 'es-toolkit/array';
import {visibleLine} from '../../core/visible.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {
	type ClaimResult,
	REQUIREMENTS_KEY,
	ROUND_TRIP_KEY,
	type TestResult,
} from '../../judge/scoring/tests/schema.ts';
import {type Markup, markup} from '../markup.ts';
import {aside, commands, drawing, facts, list, section, table, text} from '../document/blocks.ts';
import type {
	Blocks,
	CommandsBlock,
	ListItem,
	SectionBlock,
	TableRow,
} from '../document/document.types.ts';
import {
	OUTPUT_TITLE,
	shortenedCommand,
	lastLinesTitle,
	rankedTests,
	repeatCommandOf,
	testMarkOf,
	timelineRows,
	nameAndTitle,
} from './words.ts';
import {TABLE_COLUMNS} from '../../outcome/words/table/lines.ts';
import {counted} from '../../core/text.ts';
import {
	describeFaults,
	describeWorstCluster,
	listLimits,
	listOtherTargets,
	listUntabledHarm,
} from './run-lines.ts';

/** Returns the tests' sections. With `isBrief` and several tests, a passed test is only named, and the others omit the expectations that hold. */
export function testSections(result: Result, isBrief = false): Blocks {
	const tests = rankedTests(result);
	if (!isBrief || tests.length === 1) {
		return tests.map(test => testSection(test, {isBrief}));
	}
	// A round trip is what its scenario was run for, so it is shown even if it passes.
	const passed = tests.filter(
		test =>
			testMarkOf(test).tone === 'pass' &&
			test.unwatched === null &&
			test.disagreements === undefined &&
			test.claims.every(({key}) => key !== ROUND_TRIP_KEY),
	);
	const isShown = ({key, status}: ClaimResult): boolean =>
		status !== 'pass' || key === REQUIREMENTS_KEY || key === ROUND_TRIP_KEY;
	return [
		...difference(tests, passed).map(test =>
			testSection(
				{
					...test,
					claims: test.claims.filter(isShown),
					disruptions: test.disruptions.filter(({isHarm}) => isHarm || test.outcome !== 'passed'),
				},
				{isBrief},
			),
		),
		list(passed.map(test => ({...testItem(test), details: describeFaults(test).map(aside)}))),
	];
}

export const testItem = (test: TestResult): ListItem => ({
	tone: testMarkOf(test).tone,
	label: test.name,
	text: test.title === test.name ? '' : test.title,
});

export function testSection(
	test: TestResult,
	{isBrief = false, chart}: {readonly isBrief?: boolean; readonly chart?: Markup | undefined},
): SectionBlock {
	const {word, tone} = testMarkOf(test);
	const replay = isBrief && test.outcome === 'passed' ? null : repeatCommandOf(test);
	const claims = test.claims.map(claim => ({
		tone: claim.status === 'not-applicable' ? null : claim.status,
		label: `${claim.moment}: ${claim.claim}`,
		text: '',
		details: [aside(claim.found), commandBlock(claim)],
	}));
	return {
		...section(
			nameAndTitle(test),
			list(claims),
			facts(listLimits(test)),
			...runBlocks(test, isBrief),
			section(
				test.outcome === 'failed' ? 'Why it failed' : 'Timeline',
				text(test.cause),
				facts(timelineRows(test)),
				drawing(chart),
			),
			section('What to change', text(test.remedy)),
			...lastLinesSections(test),
			section('Run it again', commands(replay === null ? [] : [replay])),
		),
		tone,
		aside: word.toLowerCase(),
	};
}

function runBlocks(test: TestResult, isBrief: boolean): Blocks {
	const others = listOtherTargets(test);
	const cluster = describeWorstCluster(test);
	return [
		list(others, isBrief ? ROWS_MAX : undefined),
		section(
			others.length === 0 ? 'What happened' : 'The worst run',
			...describeFaults(test).map(text),
			cluster === '' ? null : {...text(`${cluster}.`), label: 'Cluster'},
			...tableBlocks(test, isBrief),
			list(listUntabledHarm(test).map(harm => ({tone: 'risk', text: harm}))),
		),
	];
}

const ROWS_MAX = 12;

/** A brief table of more rows leaves out the details. */
const DETAILED_ROWS_MAX = 6;

/** A brief table keeps harm before other rows. */
function tableBlocks({disruptions}: TestResult, isBrief: boolean): Blocks {
	const main = disruptions.filter(
		({isDetail}) => !isDetail || disruptions.length <= DETAILED_ROWS_MAX,
	);
	const kept = new Set(
		isBrief
			? main.toSorted((a, b) => Number(b.isHarm) - Number(a.isHarm)).slice(0, ROWS_MAX)
			: disruptions,
	);
	const hasHarm = disruptions.some(({isHarm}) => isHarm);
	const columns = TABLE_COLUMNS.map(column =>
		hasHarm && column === 'Happens' ? 'Happens (!: not expected)' : column,
	);
	const rows = disruptions
		.filter(row => kept.has(row))
		.map(({what, names = what, happens, from, until, isHarm}): TableRow => ({
			cells: [isBrief ? what : names, happens, from, until],
			tone: isHarm ? 'risk' : null,
		}));
	const restCount = disruptions.length - rows.length;
	return [
		table(columns, rows),
		aside(restCount === 0 ? '' : `${counted(restCount, 'more row')}: --verbose`),
	];
}

const lastLinesSections = ({lastLines = []}: TestResult): Blocks =>
	lastLines.map(({container, lines}) =>
		section(lastLinesTitle(container), {
			kind: 'drawing',
			markup: markup`<pre>${lines.map(visibleLine).join('\n')}</pre>`,
			lines,
		}),
	);

const OUTPUT_LINES_MAX = 12;

function commandBlock(claim: ClaimResult): CommandsBlock | null {
	const {line, output = ''} = shortenedCommand(claim) ?? {};
	const expected =
		output === ''
			? undefined
			: {text: OUTPUT_TITLE, lines: output.split('\n').slice(-OUTPUT_LINES_MAX)};
	return line === undefined ? null : {...commands(line.split('\n')), expected};
}
