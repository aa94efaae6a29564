/** Merges the rows of one kind of part that have the same cost. For example, twelve cables whose failure nobody notices become one line. */
import {sum} from '../../core/lists.ts';
import {dataFateOf, restartsBeside, dataLostOf} from './consequence.ts';
import type {Cell, Row} from './consequence.types.ts';
import {failureKind} from '../../model/network/failure-ids.ts';
import {withoutRepeatedKind} from './words/failure-names.ts';

export type FoldedRow = {
	/** `server`, `cable`, `site`: the first word of its failures' ids. */
	readonly kind: string;
	/** The folded rows. The texts of the first one stand for all. */
	readonly rows: readonly [Row, ...Row[]];
};

const ORDER: readonly Row['status'][] = ['violated', 'unclear', 'accepted', 'survived'];

/** Merges the rows. Violations come first, and lines of the same status keep the order of their rows. */
export function foldRows(rows: readonly Row[]): readonly FoldedRow[] {
	const folded = new Map<string, {kind: string; rows: [Row, ...Row[]]}>();
	for (const row of rows) {
		const kind = failureKind(row);
		const costs = row.cells.map(
			cell => `${cell.consequence}${cell.caveat ?? ''} ${restartsBeside(cell) !== undefined}`,
		);
		const {losesWrites, lacksCopy} = dataFateOf(row);
		const key = [
			kind,
			row.part,
			row.class,
			row.status,
			row.reason === null,
			row.evidence,
			losesWrites,
			losesWrites && lacksCopy,
			...costs,
		].join(' ');
		const known = folded.get(key);
		if (known === undefined) {
			folded.set(key, {kind, rows: [row]});
		} else {
			known.rows.push(row);
		}
	}
	return [...folded.values()].sort(
		(a, b) => ORDER.indexOf(a.rows[0].status) - ORDER.indexOf(b.rows[0].status),
	);
}

/** A line shows the longest pause of any of its rows, so its example is the part whose failure pauses longest. */
export function pickExample(rows: readonly [Row, ...Row[]]): Row {
	const pausesMs = ({cells}: Row): number =>
		sum(cells.map(({aspect, lastsMs}) => (aspect === 'management' ? 0 : (lastsMs ?? 0))));
	return rows.reduce((longest, row) => (pausesMs(row) > pausesMs(longest) ? row : longest));
}

/** Returns the worst cell of each aspect. A cell that comes from another failure than the guests' cell names it, as their figures may differ. */
export function worstCells(rows: readonly [Row, ...Row[]]): readonly Cell[] {
	const cells = rows[0].cells.map((cell, index) =>
		rows.reduce((worst, row) => worstCell(worst, row.cells[index] ?? worst), cell),
	);
	const has = (row: Row, {aspect, text}: Cell): boolean =>
		row.cells.some(candidate => candidate.aspect === aspect && candidate.text === text);
	const guests = cells.find(({aspect}) => aspect === 'guests');
	const leading = guests && rows.find(row => has(row, guests));
	return cells.map(cell => {
		const source = leading && !has(leading, cell) ? rows.find(row => has(row, cell)) : undefined;
		return source === undefined || cell.text === ''
			? cell
			: {...cell, text: `without ${withoutRepeatedKind(source)}, ${cell.text}`};
	});
}

/** Merges two cells into the longer one, preferring a known duration to an unknown one. */
function worstCell(first: Cell, second: Cell): Cell {
	const longer = (second.lastsMs ?? 0) > (first.lastsMs ?? 0) ? second : first;
	const shares = [...(first.shares ?? []), ...(second.shares ?? [])];
	return {...longer, ...dataLostOf([first, second]), ...(shares.length > 0 && {shares})};
}
