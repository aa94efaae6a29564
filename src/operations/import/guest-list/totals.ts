/**
 * Finds the rows of totals: by their word, or in any language by their figures. Guests come in few sizes, so that one is often as large
 * as those above it together. A sum alone is therefore not enough.
 */
import {bug} from '../../../core/errors.ts';
import {cellAt, type GuestTable, mistakeAt} from './guest-table.ts';
import {readSizes} from './sizes.ts';
import type {Row} from './table.types.ts';

/** Such a word stands alone or among others, but is no part of a name such as `total-erp`. */
const TOTAL_WORD =
	/(?:^| )(?:(?:sub-?|sous-)?totals?|totale|totaal|sum|(?:gesamt|zwischen|teil)?(?:summe|ergebnis)|(?:ins)?gesamt|average|durchschnitt|mittelwert)(?:$|[ :(])/i;

/** A name such as `db01` or `mail.example.org`. */
const HOST_NAME = /^(?=.*[a-z])(?=.*[\d_.-])[\w.-]+$/i;

/** A spreadsheet may round a sum. */
const TOLERANCE_RATIO = 0.002;

/** The sum of this many guests is hardly ever the size of the next. */
const ROWS_BEYOND_CHANCE = 6;

/** The memory and the cores of one row or several. */
type Sum = {readonly rows: number; readonly mib: number; readonly cores: number};

const NO_ROWS: Sum = {rows: 0, mib: 0, cores: 0};

const plus = (a: Sum, b: Sum): Sum => ({
	rows: a.rows + b.rows,
	mib: a.mib + b.mib,
	cores: a.cores + b.cores,
});

const equals = (own: Sum, sum: Sum): boolean =>
	own.mib > 0 &&
	Math.abs(own.mib - sum.mib) <= TOLERANCE_RATIO * sum.mib &&
	(own.cores === 0 || own.cores === sum.cores);

/** The sums that a total may show: of all rows, and of the running guests. */
type Sums = readonly [all: Sum, running: Sum];

/** @throws RingproofError (65) for a row that may be either */
export function findTotals(table: GuestTable, isRunning: (row: Row) => boolean): ReadonlySet<Row> {
	const figures = figuresOf(table);
	const added = ([all, running]: Sums, row: Row): Sums => {
		const own = figures.get(row) ?? NO_ROWS;
		return [plus(all, own), isRunning(row) ? plus(running, own) : running];
	};
	const totals = new Set(table.rows.filter(row => hasTotalWord(row, table)));
	const none: Sums = [NO_ROWS, NO_ROWS];
	// A total may also stand above its rows.
	const belowFirst = table.rows.filter((row, index) => index > 0 && !totals.has(row));
	let [sinceStart, sinceTotal] = [none, none];
	for (const [index, row] of table.rows.entries()) {
		const own = figures.get(row) ?? NO_ROWS;
		const sums = index === 0 ? belowFirst.reduce(added, none) : [...sinceStart, ...sinceTotal];
		const sum = sums.find(other => equals(own, other));
		if (totals.has(row) || (sum !== undefined && isTotal(table, index, sum))) {
			totals.add(row);
			sinceTotal = none;
		} else {
			[sinceStart, sinceTotal] = [added(sinceStart, row), added(sinceTotal, row)];
		}
	}
	return totals;
}

function figuresOf({rows, columns}: GuestTable): ReadonlyMap<Row, Sum> {
	const cells = rows.map(row => cellAt(row, columns.memory));
	// Figures without a unit are only compared, so any unit will do.
	const sizes = readSizes(cells, 'memory', columns.memory.unit ?? 'GiB');
	return new Map(
		rows.map((row, index) => {
			const cores = Number.parseInt(cellAt(row, columns.cores).replaceAll(/[.,' ](?=\d{3})/g, ''));
			return [row, {rows: 1, mib: sizes[index]?.at(0) ?? 0, cores: cores || 0}];
		}),
	);
}

/** The word may stand in a column before the name's, which then is empty or has a count. */
function hasTotalWord(row: Row, {columns}: GuestTable): boolean {
	const name = cellAt(row, columns.name);
	const labels = /^\d*$/.test(name) ? row.cells.slice(0, columns.name.index) : [name];
	return cellAt(row, columns.state) === '' && labels.some(label => TOTAL_WORD.test(label));
}

/** Decides on a row whose figures are those of `sum`. */
function isTotal(table: GuestTable, index: number, sum: Sum): boolean {
	const {rows, columns} = table;
	const row = rows[index] ?? bug('A total has no row.');
	const name = cellAt(row, columns.name);
	if (sum.rows < 2 || cellAt(row, columns.state) !== '' || HOST_NAME.test(name)) return false;
	if (name === '' || name === String(sum.rows) || sum.rows >= ROWS_BEYOND_CHANCE) return true;
	const endsBlock = rows[index + 1]?.number !== row.number + 1;
	const guess = hasDetail(row, table) ? 'guest' : guessFrom(name, sum, endsBlock);
	if (guess !== null) return guess === 'total';
	throw mistakeAt(
		table,
		[row],
		[
			`\`${name}\` is as large as the ${sum.rows} guests above it together, so it may be their total.`,
			'If it is, call it `Total`. If it is a guest, move its row further up.',
		],
	);
}

/** Returns `null` where the name and the size leave it open. */
function guessFrom(name: string, {mib}: Sum, endsBlock: boolean): 'total' | 'guest' | null {
	// Guests have 2, 4, 8 or 3, 6, 12 GiB and so on.
	const isUsualSize = [mib, mib / 3].some(size => Number.isInteger(Math.log2(size)));
	// A label begins with a capital, unless its script has none.
	const isLabel = /^[\p{Lu}\p{Lo}\p{S}]/u.test(name);
	if (isLabel && !isUsualSize) return 'total';
	return !endsBlock || (isUsualSize && !isLabel) ? 'guest' : null;
}

/** Whether the row has words beside its name, such as an operating system or an address. A total has only figures. */
const hasDetail = ({cells}: Row, {columns}: GuestTable): boolean =>
	cells.some((cell, index) => index > columns.name.index && /\p{L}{4}|\d\.\d+\.\d/u.test(cell));
