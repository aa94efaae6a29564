/** Merges the rows of one kind of part that have the same cost. For example, twelve cables whose failure nobody notices become one line. */
import {dataFateOf, restartsBeside} from './consequence.ts';
import type {Row} from './consequence.types.ts';
import {failureKind} from '../../model/network/failure-ids.ts';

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
