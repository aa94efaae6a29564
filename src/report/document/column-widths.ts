import {maxOf, sum} from '../../core/lists.ts';
import {wrapAtSpaces} from '../wrap.ts';

type Rows = readonly (readonly string[])[];

/** The width of a column's longest word, and the most that it is given. */
type Limits = {readonly least: number; readonly most: number};

/** A table keeps its even columns unless others save this many lines. */
const SAVED_LINES_MIN = 2;

/**
 * Returns column widths that fit into `room`, or `null` if the longest words alone need more. The widest columns are narrowed first, which
 * gives the `even` widths. If it saves enough lines, one column is narrowed further, so that its one long cell wraps and not many in others.
 */
export function columnWidths(rows: Rows, room: number): readonly number[] | null {
	const columns = (rows[0] ?? []).map((_, index) => rows.map(row => row[index] ?? ''));
	const limits = columns.map(cells => ({
		least: longest(cells.flatMap(cell => cell.split(' '))),
		most: longest(cells),
	}));
	const even = fitted(limits, room);
	if (even === null) {
		return null;
	}
	const narrowed = limits.flatMap(({least, most}, index) => {
		const others = longest((columns[index] ?? []).filter(({length}) => length < most));
		const widths = fitted(
			limits.with(index, {least, most: Math.max(others, Math.ceil(most / 2))}),
			room,
		);
		return widths === null ? [] : {widths, height: heightOf(rows, widths)};
	});
	const [best] = narrowed.toSorted((a, b) => a.height - b.height);
	return best !== undefined && heightOf(rows, even) - best.height >= SAVED_LINES_MIN
		? best.widths
		: even;
}

const longest = (texts: readonly string[]): number =>
	maxOf(
		texts.map(({length}) => length),
		0,
	);

function fitted(limits: readonly Limits[], room: number): readonly number[] | null {
	for (let cap = room; cap > 0; cap -= 1) {
		const widths = limits.map(({least, most}) => Math.max(least, Math.min(most, cap)));
		if (sum(widths) <= room) {
			return widths;
		}
	}
	return null;
}

const heightOf = (rows: Rows, widths: readonly number[]): number =>
	sum(
		rows.map(row =>
			maxOf(
				row.map((cell, index) => wrapAtSpaces(cell, widths[index] ?? 0).length),
				0,
			),
		),
	);
