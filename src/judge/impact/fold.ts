/** Rows that say the same of things of one kind, as one: twelve cables that nobody would miss are one line. */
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

/** What decided comes first, then in the rows' own order. */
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
