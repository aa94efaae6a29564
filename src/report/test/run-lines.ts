/** What a test's runs did, in the lines that the screen, the reports, JUnit and annotations share. */
import type {Fact} from '../summary/answer.types.ts';
import type {HarmKind, TestResult} from '../../judge/scoring/tests/schema.ts';
import type {ListItem} from '../document/document.types.ts';
import {counted} from '../../core/text.ts';
import {difference, uniqBy} from 'es-toolkit/array';
import {isFillIn} from '../../engines/interface/fill-in.ts';
import {lastLinesText, markOf, repeatCommandOf, timelineRows} from './words.ts';

const FAULT_LINES_MAX = 6;

/** What the faults of the worst run did. One that hit nothing in use is always named, unless its target's line does so. */
export function describeFaults({faults = [], worstRun, targets}: TestResult): readonly string[] {
	const own = faults.filter(({run}) => run === worstRun);
	const shown = own.filter(({touchedNothing}, index) => touchedNothing || index < FAULT_LINES_MAX);
	const idle = uniqBy(
		[...shown, ...faults].filter(({touchedNothing}) => touchedNothing),
		({title}) => title,
	);
	const elsewhere = difference(idle, shown).filter(
		fault => !targets.slice(1).some(({title}) => title.includes(fault.title)),
	);
	const restCount = own.length - shown.length;
	return [
		...[...shown, ...elsewhere].map(({text}) => text),
		...(restCount === 0
			? []
			: [`junit.xml and result.json list ${counted(restCount, 'more fault')}.`]),
	];
}

/** A line for each target but the worst. */
export const listOtherTargets = ({targets, worstRun}: TestResult): readonly ListItem[] =>
	targets
		.filter(({run}) => run !== worstRun)
		.map(({title, outcome, hasHarm, cluster, worst}) => ({
			tone: markOf(outcome, hasHarm).tone,
			label: title,
			text: [cluster, worst].filter(Boolean).join('; '),
		}));

/** Who kept quorum in the worst run. It is empty without a cluster. */
export const describeWorstCluster = ({targets, worstRun}: TestResult): string =>
	targets.find(({run}) => run === worstRun)?.cluster ?? '';

const UNTABLED: readonly HarmKind[] = ['containers', 'config', 'latency'];

/** The harm that is no disruption of the cluster or its guests. An earlier release saved no table, so then it is all the harm. */
export const listUntabledHarm = ({harm, disruptions}: TestResult): readonly string[] =>
	harm
		.filter(({kind}) => disruptions.length === 0 || UNTABLED.includes(kind))
		.map(({text}) => text);

/** The most seeds that are named among those that did not pass. */
const SEEDS_NAMED_MAX = 8;

/** Returns an empty text if several seeds were tried, and all agree. */
function describeSeeds({seeds, worstRun}: TestResult): string {
	const {tried = [], passed = []} = seeds ?? {};
	const others = difference(tried, passed);
	const engine = isFillIn({id: worstRun}) ? ' (simulated)' : '';
	if (tried.length === 1) {
		return `only seed ${tried.join('')} was tried; \`--seeds\` tries more${engine}`;
	}
	const names =
		others.slice(0, SEEDS_NAMED_MAX).join(', ') +
		(others.length > SEEDS_NAMED_MAX ? ' and more' : '');
	return others.length === 0 || passed.length === 0
		? ''
		: `passed with ${passed.length} of ${tried.length} seeds; not with ${names}${engine}`;
}

/** What limits the answer: runs that did not take place, seeds or engines that disagree, and what could not be seen. */
export const listLimits = (test: TestResult): readonly Fact[] =>
	[
		{label: test.outcome === 'skipped' ? 'Skipped' : 'Not run', text: test.reason ?? ''},
		...(test.disagreements ?? []).map(text => ({label: 'Engines', text})),
		{label: 'Seeds', text: describeSeeds(test)},
		{label: 'Not shown', text: test.unwatched ?? ''},
	].filter(({text}) => text !== '');

const rowText = ({
	what,
	names = what,
	happens,
	from,
	until,
}: TestResult['disruptions'][number]): string =>
	`${names} ${happens}${from === '' ? '' : ` (from ${from} until ${until})`}`;

/** The harm that no expectation mentions, for formats that have only plain text. */
export const harmLines = (test: TestResult): readonly string[] => [
	...test.disruptions.filter(({isHarm}) => isHarm).map(rowText),
	...listUntabledHarm(test),
	...otherTargetLines({...test, targets: test.targets.filter(({hasHarm}) => hasHarm)}),
];

const otherTargetLines = (test: TestResult): readonly string[] =>
	listOtherTargets(test).map(({label = '', text}) => [label, text].filter(Boolean).join(': '));

/** All that a test says beside its expectations and faults, for formats that have only plain text. */
export function testText(test: TestResult): string {
	const replay = repeatCommandOf(test);
	return [
		test.cause ?? '',
		test.remedy ?? '',
		...listLimits(test).map(({label, text}) => `${label}: ${text}`),
		describeWorstCluster(test),
		...test.disruptions.map(rowText),
		...listUntabledHarm(test),
		...otherTargetLines(test),
		...timelineRows(test).map(({label, text}) => `${label}  ${text}`),
		...lastLinesText(test),
		replay === null ? '' : `Replay: ${replay}`,
	]
		.filter(line => line !== '')
		.join('\n');
}
