/** Turns a comparison into a readable document: the conclusion first, then only the differences. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {priceText} from '../../core/money.ts';
import {counted} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import type {Finding} from '../../judge/scoring/findings/schema.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, facts, list, section, table, text as paragraph} from '../document/blocks.ts';
import type {Blocks, Document, ListItem, Block} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {findingItem} from '../sections/findings.ts';
import {answersOf} from '../summary/answers.ts';
import {comparedDowntime, downtimeNotes, downtimeText} from '../summary/downtime.ts';
import {verdictFactsOf, verdictText} from '../summary/findings.ts';
import type {HardwareItem} from '../summary/hardware.ts';
import {namesText, orderOf} from '../summary/order.ts';
import {describePurchase} from '../summary/step-purchase.ts';
import type {TradeOff} from '../summary/trade-off.ts';
import {scoreText, describeVerdict, CHECK_STATUS_WORDS} from '../words.ts';
import {describeMerit} from './change-text.ts';
import type {
	CheckComparison,
	Comparison,
	FigureComparison,
	Side,
	ComparedPair,
} from './comparison.types.ts';
import {haveOtherGoals, distinctFileNames, NOT_COMPARED, recommend} from './conclusion.ts';
import type {RankedPair, Offer} from './decision.types.ts';
import {haveOneLimit, findExclusiveFindings, isAccepted, SIDES} from './differing-findings.ts';
import {listDifferingFailures} from './differing-failures.ts';
import {describeDecidingGuesses, describeGaps} from './caveats.ts';
import {hasPrices, totalCell} from './price.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

type Options = {
	/** Whether to include what is equal in both designs, and what does not apply to one of them. */
	readonly all: boolean;
	/** What differs between the design files. */
	readonly changes: readonly string[];
	/** Whether the document is a web page. A page has no `--all`, so its lists are complete. */
	readonly isPage?: boolean;
};

/** The most items in a list. `--all` shows the rest. */
const ITEMS_MAX = 6;

/** The recommendation is for the designs after their changes, and the rest for the designs as they are `written`. */
export function comparisonDocument(
	ranked: RankedPair,
	written: ComparedPair,
	{all, changes, isPage = false}: Options,
): Document {
	const {comparison, pair} = written;
	const {tradeOff, checks, evidence} = comparison;
	const results = [pair[0].result, pair[1].result] as const;
	const {
		headline,
		paragraphs: [reason, ...paragraphs],
	} = recommend(ranked);
	const findings = SIDES.map(side => listOwnFindings(written, side));
	const names = distinctFileNames(comparison);
	const failures = listDifferingFailures(written, names);
	const isComplete = all || isPage;
	const max = isComplete ? Infinity : ITEMS_MAX;
	// A finding says better than its check what is wrong.
	const reported = new Set(findings.flat().flatMap(finding => finding.checks));
	const shown = checks.filter(
		({id, change}) => all || ((change === 'better' || change === 'worse') && !reported.has(id)),
	);
	const merits = written.changes
		.filter(change => change.kind === 'protection' || change.kind === 'harm')
		.map(change => `${names[change.direction === 'worse' ? 0 : 1]} ${describeMerit(change)}.`);
	const rest = `\`--all\` also shows equal figures, whole lists and ${counted(checks.length - shown.length, 'more check')}.`;
	return {
		title: joinSentences(`${headline}.`, reason),
		blocks: [
			...paragraphs.map(paragraph),
			table(
				['As written', ...names],
				[...quoteRows(written), ...figureRows(comparison, results, all)],
			),
			aside(notesOf(comparison, names, all).join(' ')),
			...ranked.offers.map((offer, side) => changesSection(offer, names[side] ?? '')),
			section('Guessed', list(guessItems(written, names))),
			...answerSections(results, names),
			...findings.map((sideFindings, side) =>
				section(
					`Only in ${names[side] ?? ''}`,
					list(
						sideFindings.map(finding => findingItem(finding)),
						max,
					),
				),
			),
			section('When this fails', list(failures.inVerdict, max)),
			section('Rarer failures', list(failures.outside)),
			section('Beyond single failures', list(merits, max)),
			section(
				'Checks',
				list(
					shown.map(check => checkItem(check, names)),
					max,
				),
			),
			tradeOff === undefined ? null : section('Hardware', list(hardwareTexts(tradeOff), max)),
			section('Changed in the design', list(changes, max)),
			aside(describeGaps(pair, names)),
			aside(
				`Evidence: ${uniq(evidence)
					.map(kind => EVIDENCE_TAGS[kind])
					.join(' and ')}. ${NOT_COMPARED}${isComplete ? '' : ` ${rest}`}`,
			),
		],
	};
}

const listOwnFindings = (written: ComparedPair, side: 0 | 1): readonly Finding[] =>
	findExclusiveFindings(written, side).map(finding =>
		isAccepted(written, side, finding) ? {...finding, state: 'accepted'} : finding,
	);

function guessItems({pair}: ComparedPair, names: Side<string>): readonly ListItem[] {
	const [first = '', second = ''] = pair.map(describeDecidingGuesses);
	const items =
		first === second
			? [{label: 'Both', text: first}]
			: [first, second].map((text, side) => ({label: names[side], text}));
	return items.filter(({text}) => text !== '');
}

/** Each question with the stored answer of each design, or with one answer if both have the same. */
function answerSections(results: Side<Result>, names: Side<string>): Blocks {
	const answers = results.flatMap((result, side) =>
		answersOf(result).map(({question, tone, text}) => ({question, tone, text, label: names[side]})),
	);
	return [...groupBy(answers, ({question}) => question)].map(([question, sideAnswers]) => {
		const [first, second] = sideAnswers;
		const isSame = first.text === second?.text && first.tone === second.tone;
		return section(question, list(isSame ? [{...first, label: 'Both'}] : sideAnswers));
	});
}

/** The titles and the totals are shown even if they are equal. */
function quoteRows({comparison, pair}: ComparedPair): readonly (readonly string[])[] {
	const isPriced = comparison.totals?.some(hasPrices) === true;
	return [
		['Title', ...comparison.titles],
		...(isPriced ? [['Total', ...pair.map(describeTotal)]] : []),
	];
}

function describeTotal(design: ReportInput): string {
	const {text, note} = totalCell(design);
	return note === '' ? text : `${text}. ${note}`;
}

function changesSection({changes, improved}: Offer, name: string): Block | null {
	const steps = changes.map(change =>
		joinSentences(
			change.text,
			change.isFree && 'Free.',
			change.toBuy.length > 0 && `To buy: ${describePurchase(change)}.`,
		),
	);
	const {amounts} = orderOf(improved.result.hardware ?? []);
	const after = `${verdictText(improved.result)}${amounts === null ? '' : `; ${amounts}`}.`;
	return steps.length === 0
		? null
		: section(
				`Changes to ${name}`,
				{...list(steps), isNumbered: true},
				{...paragraph(after), label: 'With them'},
			);
}

function figureRows(
	comparison: Comparison,
	results: Side<Result>,
	all: boolean,
): readonly (readonly string[])[] {
	const {score, verdict, evidence, figures, tradeOff, guests} = comparison;
	const isScored = (side: number): boolean =>
		verdict[side] !== 'inconclusive' || evidence[side] !== 'static';
	const downtime = tradeOff?.downtime ?? [null, null];
	const typical = comparedDowntime(downtime);
	const rows = [
		['Verdict', ...results.map(result => describeVerdict(verdictFactsOf(result)))],
		...(haveOtherGoals(results)
			? [['Goal', ...results.map(({requirements}) => requirements.purpose?.name ?? '')]]
			: []),
		[
			'Score',
			...score.map((sideScore, side) => (isScored(side) ? scoreText(sideScore) : 'not scored')),
		],
		['Guests', ...guests.map(count => String(count ?? 'unknown'))],
		...(verdict.includes('not-ready')
			? []
			: [
					['Downtime per year', ...downtime.map(downtimeText)],
					[typical.label, ...typical.texts],
				]),
	];
	// Guests notice the storage's pause, so it is shown even if both designs have it.
	const shown = figures.filter(
		figure => all || figure.kind === 'pause' || isTelling(figure) || isLossOfOneSide(figure),
	);
	return [
		...rows.filter(([, first, second]) => all || first !== second),
		...shown.map(figure => figureRow(figure, all)),
	];
}

/** Whether two figures differ by more than the few percent that two runs of one design do. Round trips never count, because the answers give them. */
const isTelling = ({kind, ms: [first, second]}: FigureComparison): boolean =>
	kind !== 'round-trip' &&
	first !== null &&
	second !== null &&
	Math.abs(first - second) > 0.05 * Math.max(first, second);

/** Lost data is shown even if the other design has no figure for it. */
const isLossOfOneSide = ({kind, ms}: FigureComparison): boolean =>
	kind === 'data-lost' && ms.includes(null) && ms.some(Boolean);

function figureRow(
	{kind, title, ms, limitedBy}: FigureComparison,
	all: boolean,
): readonly string[] {
	const cells = ms.map((sideMs, side) => {
		const limit = all ? (limitedBy[side] ?? null) : null;
		if (sideMs === null || sideMs === 0) {
			return sideMs === 0 ? 'none' : kind === 'data-lost' ? 'unknown' : '–';
		}
		return formatDurationMs(sideMs) + (limit === null ? '' : `, limited by ${limit}`);
	});
	return [title, ...cells];
}

function notesOf(comparison: Comparison, names: Side<string>, all: boolean): readonly string[] {
	const {tradeOff, figures, verdict} = comparison;
	const [first, second] = tradeOff === undefined ? [] : comparedDowntime(tradeOff.downtime).texts;
	const hasTransfers = figures.some(
		figure => figure.kind === 'transfer' && (all || isTelling(figure)),
	);
	return [
		...(tradeOff !== undefined && !verdict.includes('not-ready') && (all || first !== second)
			? downtimeNotes(tradeOff.downtime, names)
			: []),
		...latencyNotes(comparison, all),
		...(hasTransfers ? ['Transfers take at least this long.'] : []),
	];
}

function latencyNotes(comparison: Comparison, all: boolean): readonly string[] {
	const {latency, figures} = comparison;
	const isShown = figures.some(figure => figure.kind === 'round-trip');
	const limits = latency
		.map(sideLatency => sideLatency?.limitMs ?? null)
		.map(ms => (ms === null ? 'none' : formatDurationMs(ms)));
	return [
		...(all && isShown && latency.some(sideLatency => sideLatency?.isTypical === true)
			? ['Round trips are typical figures, since they rest on guessed buffers or delays.']
			: []),
		...(haveOneLimit(comparison)
			? []
			: [
					`The verdicts use different limits for round trips (${limits.join(' and ')}), so findings on latency count as no gain or loss.`,
				]),
	];
}

function checkItem(
	{title, status, reason, change, gate}: CheckComparison,
	names: Side<string>,
): ListItem {
	const words = status.map(word => (word === null ? 'not asked' : CHECK_STATUS_WORDS[word]));
	const reasons = names.map((label, side) => ({label, text: reason[side] ?? ''}));
	const worse = status[1] === 'unknown' ? 'unknown' : gate ? 'fail' : 'risk';
	return {
		tone: ({better: 'pass', worse, other: null, same: null} as const)[change],
		label: `${title}${gate ? ' (mandatory)' : ''}`,
		text: words.join(' → '),
		details: [change === 'same' ? null : facts(reasons)],
	};
}

/** Describes the hardware that the second design adds, drops or changes. */
function hardwareTexts({added, removed, changed}: TradeOff): readonly string[] {
	const pieces = (verb: string, item: HardwareItem): string => {
		const facts = factsOf(item)
			.slice(1)
			.filter(text => text !== '');
		return `${verb} ${item.names.length} × ${item.item}${facts.length === 0 ? '' : ` (${facts.join('; ')})`}`;
	};
	const differing = (item: HardwareItem, other: HardwareItem): string =>
		factsOf(item)
			.filter(text => text !== '' && !factsOf(other).includes(text))
			.join('; ') || 'not stated';
	return [
		...added.map(item => pieces('adds', item)),
		...removed.map(item => pieces('drops', item)),
		...changed.map(
			({before, after}) =>
				`${namesText(after.names)}: ${differing(before, after)} → ${differing(after, before)}`,
		),
	];
}

const factsOf = ({
	item,
	specification,
	ports,
	price,
	monthlyEur,
}: HardwareItem): readonly string[] => [
	item,
	specification,
	ports && `ports: ${ports}`,
	price === null ? '' : `${priceText(price)} each`,
	monthlyEur === null ? '' : `${priceText({amount: monthlyEur, currency: 'EUR'})} a month each`,
];
