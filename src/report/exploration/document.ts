/** Turns an exploration into a readable document, either as a summary or in full. */
import {counted, joined} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {isHarmfulViolation} from '../../judge/explore/random/properties.ts';
import {unsafeFinding} from '../../judge/explore/conclude/unsafe.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import type {Verdict} from '../../judge/scoring/result.types.ts';
import {blockerIdOf} from '../../judge/scoring/pipeline.ts';
import {offerToAccept} from '../summary/undecided.ts';
import {describeVerdict, VERDICT_TONES} from '../words.ts';
import {aside, commands, facts, list, section, text} from '../document/blocks.ts';
import type {
	Block,
	Blocks,
	ConclusionBlock,
	Document,
	ListItem,
} from '../document/document.types.ts';
import {documentText} from '../document/terminal.ts';
import {missesTwoMs, listOpenFindings} from '../../judge/scoring/findings/read.ts';
import {scrolls} from '../screen/lines.ts';
import {findingItem} from '../sections/findings.ts';
import {downtimeSections} from './downtime.ts';
import {
	beyondSection,
	combinationSections,
	combinationSummary,
	listWorstItems,
	remedyLine,
	weakPointsBlock,
} from './impact.ts';
import {matrixSection} from './matrix.ts';
import {failoverSection, overruledSection, twiceSection} from './simulated.ts';
import {samplingText, talliesOf} from './words.ts';
import {NO_GUEST_NETWORK} from '../../judge/impact/users-summary.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

/** How much a document shows. What blocks or puts data at risk is always shown, and `exploration.json` has everything. */
type Extent = {
	/** The most items in a list of single failures or findings. */
	readonly itemsMax: number;
	/** The most items in a list of rarer cases. */
	readonly rarerMax: number;
	readonly summaries: readonly ('combinations' | 'downtime')[] | 'details';
};

const FULL_EXTENT: Extent = {itemsMax: 12, rarerMax: 12, summaries: 'details'};

const BOTH = ['combinations', 'downtime'] as const;

/** The levels of detail for a terminal. The first that fits the screen is used, or else the last. */
const SCREEN_EXTENTS: readonly Extent[] = [
	{itemsMax: 4, rarerMax: 4, summaries: BOTH},
	{itemsMax: 4, rarerMax: 1, summaries: BOTH},
	{itemsMax: 4, rarerMax: 0, summaries: BOTH},
	{itemsMax: 2, rarerMax: 0, summaries: BOTH},
	{itemsMax: 1, rarerMax: 0, summaries: BOTH},
	{itemsMax: 0, rarerMax: 0, summaries: BOTH},
	{itemsMax: 0, rarerMax: 0, summaries: ['combinations']},
	{itemsMax: 0, rarerMax: 0, summaries: []},
];

/** The most lines in the summary. The command adds one more, with the path of the full text. */
const LINES_MAX = 29;

/** The most kinds of harm for which the full document lists combinations. */
const HARMS_MAX = 6;

export function explorationText(
	exploration: Exploration,
	options: {readonly width: number; readonly colour: boolean; readonly verbose: boolean},
): string {
	let shown = '';
	for (const extent of options.verbose ? [FULL_EXTENT] : SCREEN_EXTENTS) {
		const document = explorationDocument(exploration, extent);
		const again = scrolls(documentText(document, options)) ? conclusionOf(exploration) : null;
		const blocks = [
			...document.blocks,
			again && {kind: again.kind, tone: again.tone, word: again.word},
		];
		shown = documentText({...document, blocks}, options);
		if (shown.split('\n').length <= LINES_MAX) break;
	}
	return shown;
}

export function explorationDocument(exploration: Exploration, extent = FULL_EXTENT): Document {
	const {design, simulate} = exploration;
	const {itemsMax, summaries} = extent;
	// If no summary of combinations covers the rarer cases, the worst of them is kept for as long as any summary is.
	const hasPairs = exploration.cutSets.some(({elements}) => elements.length > 1);
	const rarerMax = Math.max(extent.rarerMax, hasPairs || summaries.length === 0 ? 0 : 1);
	const single = [
		...listWorstItems(caveatsOf(exploration), {max: itemsMax, noun: 'risk'}),
		weakPointsBlock(exploration, Math.max(1, itemsMax)),
	];
	const rarer = [
		twiceSection(exploration, Math.max(1, rarerMax)),
		randomBlock(exploration),
		beyondSection(exploration, rarerMax),
	];
	return {
		title: design.title,
		meta:
			simulate === 'none'
				? 'Forecast; nothing was run. The verdict is that of `check`.'
				: `Forecast, and simulated ${exploration.sampling === undefined ? '' : 'in samples '}where timing matters. The verdict is that of \`prove\`.`,
		blocks: [
			conclusionOf(exploration),
			// Data at risk comes before an outage.
			...(unsafeFinding(exploration) === null ? [...single, ...rarer] : [...rarer, ...single]),
			rarerMax === 0 ? null : overruledSection(exploration, rarerMax),
			...undecidedBlocks(exploration),
			...(summaries === 'details'
				? detailBlocks(exploration)
				: [
						summaries.includes('combinations') || unsafeFinding(exploration) !== null
							? combinationSummary(exploration)
							: null,
						...(summaries.includes('downtime') ? downtimeSections(exploration, 0) : []),
					]),
		],
	};
}

function undecidedBlocks({undecided = [], findings}: Exploration): Blocks {
	const behind = findings.filter(finding => undecided.some(({id}) => id === blockerIdOf(finding)));
	return undecided.length === 0
		? []
		: offerToAccept(
				'Latency, quorum or split brain is in doubt, so the exit code is not 0',
				behind,
			);
}

function detailBlocks(exploration: Exploration): Blocks {
	const max = FULL_EXTENT.itemsMax;
	const combined = combinationSections(exploration, max);
	const more = combined.length - HARMS_MAX;
	return [
		...downtimeSections(exploration, max),
		...combined.slice(0, HARMS_MAX),
		more > 0 ? aside(`Other combinations stop ${more} more groups of guests or stores.`) : null,
		...tallySections(exploration),
		aside(samplingText(exploration)),
		failoverSection(exploration, max),
		matrixSection(exploration),
		list(exploration.notes),
		section('Again', commands([exploration.command])),
	];
}

/** States the outcome behind the exit code, with its reason. */
function conclusionOf(exploration: Exploration): ConclusionBlock | null {
	const {verdict, weakPoints, beyond, baseline, guestDowntime} = exploration;
	const unsafe = unsafeFinding(exploration);

	if (unsafe !== null) {
		const required =
			verdict === undefined
				? ''
				: ` For the failures that \`prove\` tries, the verdict is “${verdictWord(verdict, exploration)}”.`;
		const more =
			verdict === undefined || verdict === 'not-ready'
				? ''
				: ` The search also tried ${triedText(exploration)}.`;
		return {kind: 'answer', tone: 'fail', word: 'Unsafe', text: `${unsafe}.${required}${more}`};
	}
	if (verdict === undefined) {
		return null;
	}
	const points =
		weakPoints.length === 0 ? 'no single point' : counted(weakPoints.length, 'single point');
	const rarer = beyond.length === 0 ? '' : `, and harm in ${counted(beyond.length, 'rarer case')}`;
	const gap = guestDowntime?.users === 'unknown' ? ` ${NO_GUEST_NETWORK}` : '';
	return {
		kind: 'answer',
		tone: VERDICT_TONES[verdict],
		word: verdictWord(verdict, exploration),
		text:
			baseline.outcome === 'whole'
				? `the search found ${points} of failure${rarer}.${gap}`
				: 'the cluster does not fully form, even before anything fails.',
	};
}

/** What a search tries and `prove` does not. */
const triedText = ({tally, random}: Exploration): string =>
	joined([
		'each direction of every cable',
		'each tunnel and daemon',
		...(tally.some(({failures}) => failures > 1) ? ['several failures at once'] : []),
		...(random === null ? [] : ['random sequences of faults']),
	]);

const verdictWord = (verdict: Verdict, {simulate, findings}: Exploration): string =>
	describeVerdict({
		verdict,
		missesTwoMs: missesTwoMs({findings}),
		isUntested: verdict === 'inconclusive' && simulate === 'none',
	});

/** The findings that the list of single points does not show. */
function otherFindings({findings, weakPoints}: Exploration): readonly ListItem[] {
	return listOpenFindings({findings})
		.filter(({failures}) => !weakPoints.some(({element}) => failures.includes(element)))
		.map(finding => ({...findingItem(finding), link: undefined, details: [remedyLine(finding)]}));
}

function caveatsOf(exploration: Exploration): readonly ListItem[] {
	const {baseline} = exploration;
	return [
		...otherFindings(exploration),
		{
			tone: 'fail',
			text:
				baseline.outcome === 'whole'
					? ''
					: `${baseline.reason} (${EVIDENCE_TAGS[baseline.evidence]})`,
		} as const,
	].filter(item => item.text !== '');
}

/** Without a cluster there are no votes to count. */
const tallySections = (exploration: Exploration): Blocks =>
	(exploration.availability === null ? [] : talliesOf(exploration)).map(({title, counts}) =>
		section(
			`Quorum after ${title}`,
			facts(counts.map(({count, words}) => ({label: String(count), text: words}))),
		),
	);

function randomBlock({random}: Exploration): Block | null {
	if (random === null) {
		return null;
	}
	const title = `${random.schedules} random schedules`;
	return random.violations.length === 0
		? {...text(`No violations in ${title}.`), tone: 'pass'}
		: section(title, list(random.violations.map(violationItem)));
}

function violationItem(
	violation: NonNullable<Exploration['random']>['violations'][number],
): ListItem {
	const {property, title, figureMs, schedule, eventsBefore, events, replay, live} = violation;
	const steps = events.map(({atMs, forMs, fault, target, params}) => {
		const words = Object.entries(params).map(([name, value]) => `${name} ${String(value)}`);
		const until = forMs === null ? '' : ` for ${formatDurationMs(forMs)}`;
		return `at ${formatDurationMs(atMs)}: ${[fault, target, ...words].join(' ')}${until}`;
	});
	return {
		tone: isHarmfulViolation(property) ? 'fail' : 'risk',
		text: `${title}, for ${formatDurationMs(figureMs)} (schedule ${schedule}, ${eventsBefore} events, shrunk to ${events.length})`,
		details: [
			list(steps),
			commands([replay]),
			text(live && `The real daemons ${live.agrees ? 'agree' : 'disagree'}. ${live.reason}`),
		],
	};
}
