/** Reads the tables that commands print, whose cells are set apart only by spaces. A name may have spaces too. */
import {hasGuestHeadings} from './columns.ts';
import type {Mistake, Row} from './table.types.ts';

const QM_HEADINGS = /^\s*(VMID) +(NAME) +(STATUS) +(MEM\(MB\)) +(BOOTDISK\(GB\)) +(PID)\s*$/;

/** A name of more than 20 characters pushes the other cells to the right, so they count from the end. A nameless guest is `VM 102`. */
const QM_ROW = /^\s*(\d+) +(\S+(?: \S+)?) +([a-z-]+) +(\d+) +([\d.]+) +(\d+)\s*$/;

const NO_QM_ROW: Mistake = [
	'it is no row of `qm list`.',
	'Delete it. For containers too, save the output of `pvesh get /cluster/resources --type vm`.',
];

/** Yields nothing unless the text has the headings of `qm list`. */
export function* qmListRows(lines: readonly string[]): Iterable<Row> {
	if (!lines.some(line => QM_HEADINGS.test(line))) return;
	for (const [index, line] of lines.entries()) {
		const cells = (QM_HEADINGS.exec(line) ?? QM_ROW.exec(line))?.slice(1);
		yield {number: index + 1, cells: cells ?? [line], flaw: cells ? undefined : NO_QM_ROW};
	}
}

/** A part of a line, with the positions at which it begins and ends. */
type Span = {readonly start: number; readonly end: number};

const spansOf = (line: string, pattern: RegExp): readonly Span[] =>
	[...line.matchAll(pattern)].map(({index, 0: text}) => ({start: index, end: index + text.length}));

const WORD = /\S+/g;

/** Words with single spaces between them. */
const PHRASE = /\S+(?: \S+)*/g;

/** The dashes that PowerShell prints below each heading. */
const UNDERLINES = /^ *-+(?: +-+)+ *$/;

/** A terminal's line is far shorter. */
const LINE_CHARACTERS_MAX = 2000;

const MISALIGNED: Mistake = [
	'its cells do not stand below their headings.',
	'Let each cell begin or end with its heading, or export the table as CSV.',
];

/** Reads a table by the positions of its headings. Tables that were pasted together may have other widths, if their headings are underlined. */
export function* alignedRows(lines: readonly string[]): Iterable<Row> {
	let columns: readonly Span[] = [];
	for (const [index, line] of lines.entries()) {
		const number = index + 1;
		const next = lines[index + 1] ?? '';
		if (line.length + next.length > LINE_CHARACTERS_MAX) {
			yield {number, cells: [line], flaw: MISALIGNED};
			continue;
		}
		if (columns.length === 0 || UNDERLINES.test(next)) {
			const headings = headingSpans(line, next);
			if (hasGuestHeadings(cellsBelow(headings, line) ?? [])) columns = headings;
		}
		const cells = cellsBelow(columns, line);
		yield {number, cells: cells ?? [line], flaw: cells ? undefined : MISALIGNED};
	}
}

function headingSpans(line: string, next: string): readonly Span[] {
	if (UNDERLINES.test(next)) return spansOf(next, WORD);
	// Without borders, `pvesh` leaves only one space between its headings.
	return spansOf(line, /\bmaxmem\b/.test(line) ? WORD : PHRASE);
}

/** Returns the cell of each column, or `null` if a word belongs to none. */
function cellsBelow(columns: readonly Span[], line: string): readonly string[] | null {
	const cells = new Map<Span, Span>();
	for (const phrase of spansOf(line, PHRASE)) {
		const words = spansOf(line.slice(phrase.start, phrase.end), WORD).map(({start, end}) => ({
			start: phrase.start + start,
			end: phrase.start + end,
		}));
		const touched = columns.filter(column => overlap(column, phrase));
		if (touched.length === 0 || touched.some(column => cells.has(column))) return null;
		// A word between two headings continues the cell before it, unless that is aligned to the right.
		let [column] = touched;
		for (const word of words) {
			const [own = column, second] = touched.filter(other => overlap(other, word));
			if (own === undefined || second !== undefined) return null;
			const {start} = cells.get(own) ?? word;
			cells.set(own, {start, end: word.end});
			const isComplete = word.end === own.end && start !== own.start;
			column = isComplete ? touched[touched.indexOf(own) + 1] : own;
		}
	}
	const isAligned = [...cells].every(
		([column, {start, end}]) => start === column.start || end === column.end,
	);
	return isAligned ? columns.map(column => textAt(line, cells.get(column))) : null;
}

const overlap = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end;

const textAt = (line: string, span: Span | undefined): string =>
	span === undefined ? '' : line.slice(span.start, span.end);
