/** What the failure of each kind of part does in two designs. Two quotes seldom name their parts alike, so they are matched by kind. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {isAccessUnchecked} from '../../judge/scoring/answers/unchecked-access.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ReportInput} from '../report.types.ts';
import {kindText} from '../sheet/part-names.ts';
import type {Tone} from '../summary/answer.types.ts';
import {toneRank} from '../summary/row-marks.ts';
import {isAllowedByPurpose, shortTone} from '../summary/findings.ts';
import {isHardware} from '../summary/line-names.ts';
import {type ShortLine, shortTable} from '../summary/short-table.ts';
import {BUYER_STATUS_WORDS} from '../words.ts';
import type {Side} from './comparison.types.ts';
import {FORMS} from '../../outcome/words/forms.ts';
import {chooseEffectColumn, quorumCell, workloadCell} from '../../outcome/words/short-cells.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';

export type Outcome = {
	readonly tone: Tone;
	readonly effect: string;
	/** The word for its mark, or `null` if the mark or the row's name says all. */
	readonly status: string | null;
	readonly rows: readonly Row[];
};

export type ComparedFailureKind = {
	/** The part within a sentence, such as `a switch`. */
	readonly part: string;
	/** The worst outcome in each design, or `null` if it has no such failure. */
	readonly outcomes: Side<Outcome | null>;
};

const CARD = 'a network card';

const WITH_LINKS_UP = {
	switch: 'a switch, with its links up',
	cable: 'a cable, with its link up',
} as const;

/**
 * What stands beside a `~` line that only the other design has. A part without such a line does as much harm with its links up as with
 * its links down, and that may be more than the other design's line has.
 */
export function describeMissingLine(
	part: string,
	result: Result,
): {readonly text: string; readonly tone?: Tone} {
	const {cards, consequences} = result;
	const isOpen = part === CARD && (cards === undefined || cards.areUnknown === true);
	if (isOpen || shortTable(result).lines.length === 0 || isAccessUnchecked(result)) {
		return {text: 'Not judged.'};
	}
	const kind = (['switch', 'cable'] as const).find(one => WITH_LINKS_UP[one] === part);
	const rows = kind === undefined ? [] : consequences.filter(({id}) => isOfKind(id, kind));
	const usual = rows.length === 0 ? null : outcomeOf(rows, result);
	return usual === null
		? {text: 'Its result shows no extra harm.'}
		: {
				text: `As when its links go down. ${usual.effect}`,
				...(usual.tone !== 'pass' && {tone: shortTone(usual.tone)}),
			};
}

export const describeOutcome = ({effect, status}: Outcome): string =>
	status === null ? effect : `${effect} ${status}.`;

/** Lists the kinds of hardware that either design has, the worst first. */
export const failureKindsOf = (pair: Side<ReportInput>): readonly ComparedFailureKind[] =>
	sideBySide(outcomesOf(pair[0]), outcomesOf(pair[1]));

/** The same for the `~` lines of the designs' tables, and for a part that blocks by failing with its links up. */
export const outsideKindsOf = (pair: Side<ReportInput>): readonly ComparedFailureKind[] =>
	sideBySide(outsideOutcomesOf(pair[0].result), outsideOutcomesOf(pair[1].result));

type Outcomes = ReadonlyMap<string, Outcome>;

function sideBySide(first: Outcomes, second: Outcomes): readonly ComparedFailureKind[] {
	const worstRank = ({outcomes}: ComparedFailureKind): number =>
		Math.min(...outcomes.map(outcome => toneRank(outcome?.tone ?? 'rare')));
	return uniq([...first.keys(), ...second.keys()])
		.map((part): ComparedFailureKind => ({
			part,
			outcomes: [first.get(part) ?? null, second.get(part) ?? null],
		}))
		.sort((a, b) => worstRank(a) - worstRank(b));
}

function outcomesOf({result, network}: ReportInput): Outcomes {
	const kinds = groupBy(result.consequences.filter(isHardware), row => kindText(row, network));
	return new Map([...kinds].map(([part, rows]) => [part, outcomeOf(rows, result)]));
}

/** What these failures do at worst, with the mark of their worst line in the design's own table. That has no lines for what is broken from the start. */
export function outcomeOf(rows: readonly Row[], result: Result): Outcome {
	const {lines, minorLines, outsideLines} = shortTable(result);
	const ids = new Set(rows.map(({id}) => id));
	const worst = [...lines, ...minorLines, ...outsideLines]
		.filter(line => !line.isSilent && line.rows.some(({id}) => ids.has(id)))
		.sort((a, b) => rankOfLine(a) - rankOfLine(b))[0];
	const tone = worst?.tone ?? 'unknown';
	const column = chooseEffectColumn(result.subjects, result.users.guests);
	const effect = joinCells([
		['Quorum', quorumCell(rows).join('; ')],
		...(column === null ? [] : [[column.title, workloadCell(rows, column).join('; ')] as const]),
	]);
	const isAllowed = isAllowedByPurpose(worst?.finding) || tone === 'note';
	const status = isAllowed ? 'Allowed' : BUYER_STATUS_WORDS[tone];
	return {tone, effect, status: tone === 'pass' ? null : status, rows};
}

/** A kind gets no tick while one of its parts has a `~`. */
const rankOfLine = ({tone}: ShortLine): number => (tone === 'pass' ? Infinity : toneRank(tone));

/** The cells of a line in one text, each after its column's title. Quorum is named only where it does not simply hold. */
function joinCells(cells: readonly (readonly [title: string, text: string])[]): string {
	return cells
		.filter(([, text]) => text !== '' && (cells.length === 1 || text !== FORMS.quorum('holds')))
		.map(([title, text]) => `${title}: ${text}.`)
		.join(' ');
}

function outsideOutcomesOf(result: Result): Outcomes {
	const {columns, lines, outsideLines} = shortTable(result);
	const ids = new Set(result.consequences.map(({id}) => id));
	// The users' own switch is in the table of consequences, and so in the row of its kind.
	const others = [...lines, ...outsideLines].filter(
		({isSilent, rows}) => isSilent || !rows.some(row => ids.has(row.id)),
	);
	const kinds = groupBy(others, nameOutsideKind);
	return new Map(
		[...kinds].map(([part, [{tone, cells, rows}]]) => {
			const effect = joinCells(
				cells.map((text, index) => [columns[index] ?? '', text] as const).slice(1),
			);
			return [part, {tone, effect, status: BUYER_STATUS_WORDS[tone], rows}];
		}),
	);
}

function nameOutsideKind({isSilent, rows}: ShortLine): string {
	if (!isSilent) {
		return CARD;
	}
	return WITH_LINKS_UP[rows.some(({id}) => isOfKind(id, 'switch')) ? 'switch' : 'cable'];
}
