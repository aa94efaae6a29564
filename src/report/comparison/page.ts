/** Two designs on one page for the person who pays: totals and answers side by side, the needed steps, what speaks for each, and failures. */
import {groupBy} from '../../core/group-by.ts';
import {capital, joined} from '../../core/text.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {aside, list, section, table} from '../document/blocks.ts';
import type {Blocks, Document, ListItem, TableBlock, TableRow} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {evidenceText, termsText} from '../sheet/answers.ts';
import {briefOf} from '../sheet/brief.ts';
import {choiceList} from '../sheet/choices.ts';
import {describeClusterPurchase} from '../sheet/purchase.ts';
import {signatureBlock, NOTHING_APPROVED} from '../sheet/signature.ts';
import type {QuestionAnswer, Tone} from '../summary/answer.types.ts';
import {answersOf} from '../summary/answers.ts';
import {choicesOf} from '../summary/choices.ts';
import {shortTone, verdictText} from '../summary/findings.ts';
import {type HardwareItem, hardwareOf} from '../summary/hardware.ts';
import {orderOf, pieceCount} from '../summary/order.ts';
import {describeGoalForBuyer} from '../summary/verdict-scope.ts';
import {dayAndMinute, shownScore} from '../words.ts';
import type {Advantage} from './advantages.ts';
import type {Comparison, Side} from './comparison.types.ts';
import {distinctFileNames, NOT_COMPARED, recommend, describeObstacle} from './conclusion.ts';
import type {RankedPair, OfferChange} from './decision.types.ts';
import {haveOneLimit} from './differing-findings.ts';
import {
	type ComparedFailureKind,
	describeMissingLine,
	describeOutcome,
	failureKindsOf,
	outsideKindsOf,
} from './failure-kinds.ts';
import {describeDecidingGuesses, describeGaps} from './caveats.ts';
import {totalCell} from './price.ts';

type Pair = Side<ReportInput>;
type Cell = {readonly text: string; readonly note?: string | undefined; readonly tone?: Tone};

/** Letters would clash with titles such as `Quote B`. */
const SIDES = ['First', 'Second'] as const;

/** The most advantages of a design that fit the page. It is one fewer if both designs have some. */
const ADVANTAGES_MAX = 4;

const NOTHING: Cell = {text: '–'};

/** With `all`, the lists are complete, the table has the failures that both designs survive alike, and the parts follow. */
export function comparisonPage(ranked: RankedPair, all = false): Document {
	const {comparison, pair, offers} = ranked;
	const kinds = failureKindsOf(pair);
	const {better, tone, headline, paragraphs} = recommend(ranked);
	const [, newest = ''] = offers.map(({written}) => written.result.startedAt).toSorted();
	const hasChanges = offers.some(({changes}) => changes.length > 0);
	return {
		title: 'Two designs compared',
		meta: dayAndMinute(newest),
		isSideBySide: true,
		blocks: [
			{kind: 'answer', tone, word: headline, text: paragraphs.filter(Boolean).join('\n')},
			table(['Design', ...headingsOf(comparison)], overviewRows(ranked)),
			aside(joinSentences(hasChanges && AFTER_CHANGES, standardText(comparison, pair))),
			...advantageSections(ranked, all),
			failureTable(all ? kinds : kinds.filter(isTelling), pair),
			aside(joinSentences(NOT_COMPARED, describeGaps(pair, SIDES))),
			all ? partsTable(pair) : null,
			...signingBlocks(ranked, better),
		],
	};
}

const AFTER_CHANGES =
	'The rows below the changes, and the rest of this page, are for the designs with those changes.';

/** Only the recommended design has its risks listed, so a signature approves no other. */
function signingBlocks({pair, offers, decision}: RankedPair, better: 0 | 1 | null): Blocks {
	const side = decision.kind === 'equal' ? 0 : better;
	if (side === null || describeObstacle(pair[side].result) !== null) {
		return [signatureBlock(NOTHING_APPROVED)];
	}
	const choices = choicesOf(pair[side].result);
	const design = `the ${side === 0 ? 'first' : 'second'} design`;
	const changes = offers[side].changes.length > 0 ? ' with its changes' : '';
	const ticks = choices.length > 0 ? ', and the choices ticked above' : '';
	return [
		choiceList(choices, true),
		signatureBlock(`Signing approves ${design}${changes}${ticks}.`),
	];
}

/** Speed gets no tick. */
function advantageSections({decision, advantages}: RankedPair, all: boolean): Blocks {
	const max = ADVANTAGES_MAX - Number(advantages.every(({length}) => length > 0));
	const toItem = (advantage: Advantage): ListItem => ({
		tone: advantage.weight === 'speed' ? null : 'pass',
		text: 'harm' in advantage ? `With the other, ${advantage.harm}.` : `It ${advantage.merit}.`,
	});
	const sections = advantages.map((own, side) =>
		section(
			`In favour of the ${side === 0 ? 'first' : 'second'}`,
			list(own.map(toItem), all ? Infinity : max),
		),
	);
	return decision.kind === 'choice' && decision.side === 1 ? sections.toReversed() : sections;
}

/** Designs with the same title are told apart by their files. */
function headingsOf(comparison: Comparison): readonly string[] {
	const {titles, designs} = comparison;
	const needsFiles = titles[0] === titles[1] && designs[0] !== designs[1];
	const files = distinctFileNames(comparison);
	return ([0, 1] as const).map(
		side => `${SIDES[side]}: ${titles[side]}${needsFiles ? ` (${files[side]})` : ''}`,
	);
}

const rowOf = (title: string, cells: readonly Cell[]): TableRow => ({
	cells: [title, ...cells.map(cell => cell.text)],
	marks: cells.map(({tone = null}) => tone),
	notes: cells.map(({note = ''}) => note),
});

const noteRow = (title: string, notes: readonly (string | null)[]): TableRow =>
	rowOf(
		title,
		notes.map(note => ({text: '', note: note ?? ''})),
	);

function overviewRows({offers, pair}: RankedPair): readonly TableRow[] {
	const goals = pair.map(({result}) => describeGoalForBuyer(result));
	const evidence = pair.map(({result}) => evidenceText(result));
	const changes = offers.map(offer => offer.changes.map(describeOfferChange).join(' '));
	const written = offers.map(offer =>
		joinSentences(
			`${verdictText(offer.written.result)}.`,
			totalCell(offer.written).text.replace(/.+/, text => `${capital(text)}.`),
		),
	);
	const guesses = pair.map(describeDecidingGuesses);
	const answers = pair.map(({result}) => answersOf(result));
	const questions = [...groupBy(answers.flat(), ({id}) => id)].map(([id, [{label}]]) =>
		rowOf(
			label,
			answers.map(sideAnswers => {
				const answer = sideAnswers.find(candidate => candidate.id === id);
				return answer ? {tone: answer.tone, text: answerCell(answer)} : NOTHING;
			}),
		),
	);
	return [
		noteRow(
			'What it is',
			pair.map(({network}) => describeClusterPurchase(network)),
		),
		...(changes.some(Boolean)
			? [
					noteRow('As quoted', written),
					noteRow(
						'Changes',
						changes.map(text => text || 'None.'),
					),
				]
			: []),
		{...rowOf('Total', pair.map(totalCell)), isTotal: true},
		rowOf('Verdict', pair.map(verdictCell)),
		...(guesses.some(Boolean) ? [noteRow('Guessed', guesses)] : []),
		...questions,
		...(goals[0] === goals[1] ? [] : [noteRow('Goal', goals)]),
		...(evidence[0] === evidence[1] ? [] : [noteRow('Evidence', evidence)]),
	];
}

const describeOfferChange = (change: OfferChange): string =>
	`${change.summary} (${change.toBuy.length === 0 ? (change.isFree ? 'free' : 'not priced') : joined(change.toBuy)}).`;

const answerCell = ({word, cause}: QuestionAnswer): string =>
	[capital(word), cause].filter(Boolean).join(/^(?:if|in|within|for) /.test(cause) ? ' ' : ': ');

/** A design that is not ready says why. */
function verdictCell(input: ReportInput): Cell {
	const {tone, word, meaning, caveat} = briefOf(input);
	const score = shownScore(input.result);
	return {
		tone,
		text: score === null ? word : `${word} (${score} of 100)`,
		note: [tone === 'fail' && meaning, caveat].filter(Boolean).join(' '),
	};
}

/** Names the evidence and the goal that both designs have, and warns of different limits. Different goals are reported in the conclusion. */
function standardText(comparison: Comparison, [first, second]: Pair): string {
	const goal = describeGoalForBuyer(first.result);
	const isShared = goal === describeGoalForBuyer(second.result);
	return [
		evidenceText(first.result) === evidenceText(second.result) && evidenceText(first.result),
		isShared && goal,
		!haveOneLimit(comparison) && 'The two verdicts apply different limits to round trips.',
		termsText(first.result) ?? termsText(second.result),
	]
		.filter(Boolean)
		.join(' ');
}

/**
 * Whether a kind of failure gets a row: the designs differ in it, or one does not survive it. A node's row is always shown, since it has the
 * storage's pause.
 */
const isTelling = ({outcomes: [first, second]}: ComparedFailureKind): boolean =>
	[first, second].some(
		outcome => outcome !== null && (outcome.tone !== 'pass' || outcome.rows[0]?.part === 'node'),
	) ||
	(first !== null && second !== null && first.effect !== second.effect);

function failureTable(kinds: readonly ComparedFailureKind[], pair: Pair): TableBlock {
	const toRow = ({part, outcomes}: ComparedFailureKind, missing?: readonly Cell[]): TableRow =>
		rowOf(
			capital(part),
			outcomes.map((outcome, side) =>
				outcome === null
					? (missing?.[side] ?? NOTHING)
					: {tone: shortTone(outcome.tone), text: describeOutcome(outcome)},
			),
		);
	const outside = outsideKindsOf(pair).map(kind =>
		toRow(
			kind,
			pair.map(({result}) => describeMissingLine(kind.part, result)),
		),
	);
	return table(['If this fails', ...SIDES], [...kinds.map(kind => toRow(kind)), ...outside]);
}

function partsTable(pair: Pair): TableBlock {
	const sides = pair.map(({network}) => groupBy(hardwareOf(network), ({item}) => item));
	const [first = [], second = []] = sides.map(side => [...side.keys()]);
	const rows = interleaved(first, second).map(item =>
		rowOf(
			item,
			sides.map(side => partsCell(side.get(item) ?? [])),
		),
	);
	return table(['Parts', ...SIDES], rows);
}

/** Merges two lists of names. A name that only the second has keeps its predecessor: [a, c] and [a, b] give [a, b, c]. */
function interleaved(first: readonly string[], second: readonly string[]): readonly string[] {
	const names = [...first];
	for (const [index, name] of second.entries()) {
		if (!names.includes(name)) {
			names.splice(names.indexOf(second[index - 1] ?? '') + 1, 0, name);
		}
	}
	return names;
}

/** Counts parts of one kind, such as `26 (8 × 1G; 18 × 10G) for 620 EUR`. */
function partsCell(items: readonly HardwareItem[]): Cell {
	if (items.length === 0) {
		return NOTHING;
	}
	const kinds = [...groupBy(items, ({specification}) => specification)];
	const details = kinds
		.filter(([specification]) => specification !== '')
		.map(([specification, pieces]) =>
			kinds.length === 1 ? specification : `${pieceCount(pieces)} × ${specification}`,
		)
		.join('; ');
	const {amounts} = orderOf(items);
	return {
		text: [pieceCount(items), details && `(${details})`, amounts !== null && `for ${amounts}`]
			.filter(Boolean)
			.join(' '),
	};
}
