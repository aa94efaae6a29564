/** Turns a sheet into the rows that a spreadsheet shows. */
import type {Cell, MergeRange, Sheet} from 'hucre/xlsx';
import {format} from 'numfmt';
import {WORKBOOK_LIMITS} from './limits.ts';
import {exactNumber} from './sizes.ts';
import type {Row} from './table.types.ts';

type Cells = ReadonlyMap<number, Cell>;

/** Yields the rows that have content of their own. A merged cell stands in every cell of its range. */
export function* shownRows(sheet: Sheet): Iterable<Row> {
	const mergedIn = followMerges(sheet);
	for (const [row, own] of cellsByRow(sheet)) {
		const merged = [...mergedIn(row, own)];
		const [cells, hiddenCells]: [string[], string[]] = [[], []];
		for (const [column, cell] of [...own, ...merged.map(([at, by]) => [at, by.cell] as const)]) {
			(sheet.columns?.[column]?.hidden === true ? hiddenCells : cells)[column] = shownText(cell);
		}
		const fromAbove = new Set(merged.flatMap(([at, {startRow}]) => (startRow < row ? at : [])));
		const isHidden = sheet.rowDefs?.get(row)?.hidden === true;
		yield {number: row + 1, cells, hiddenCells, fromAbove, isHidden};
	}
}

type Merged = MergeRange & {readonly cell: Cell};

/** Returns a function that takes the rows from the top, and gives the merged cell in each column of one. */
function followMerges({
	merges = [],
}: Sheet): (row: number, own: Cells) => ReadonlyMap<number, Merged> {
	const byStart = new Map(merges.map(range => [`${range.startRow},${range.startCol}`, range]));
	const open = new Map<number, Merged>();
	return (row, own) => {
		for (const [column, {endRow}] of open) {
			if (endRow < row) open.delete(column);
		}
		for (const [column, cell] of own) {
			const range = byStart.get(`${row},${column}`);
			for (let at = column; range && at <= range.endCol && at < WORKBOOK_LIMITS.columns; at++) {
				open.set(at, {...range, cell});
			}
		}
		return open;
	};
}

/** Returns the cells with content by row and column, both from 0. */
function cellsByRow({cells}: Sheet): readonly (readonly [number, Cells])[] {
	const rows = new Map<number, Map<number, Cell>>();
	for (const [address, cell] of cells ?? []) {
		const [row = 0, column = 0] = address.split(',').map(Number);
		if (column < WORKBOOK_LIMITS.columns && (cell.value ?? cell.formula ?? '') !== '') {
			rows.set(row, (rows.get(row) ?? new Map<number, Cell>()).set(column, cell));
		}
	}
	return [...rows].sort(([a], [b]) => a - b);
}

/** A figure as a number format writes it, and the text after it. */
const FIGURE = /^((?:0|[1-9][\d,]*)(?:\.\d+)?(?:E[+-]\d+)?)(\D*)$/;

/** A number format may add a unit or scale the number, and that counts. Its rounding does not. A formula without a stored result is given as written. */
function shownText({value, formula = '', style}: Cell): string {
	if (value === null) return `=${formula}`;
	if (typeof value === 'boolean') return String(value);
	const shown = format(style?.numFmt ?? 'General', value, {throws: false, nbsp: false}).trim();
	const [, digits, unit = ''] = FIGURE.exec(shown) ?? [];
	if (typeof value !== 'number' || digits === undefined) return shown;
	const figure = Number(digits.replaceAll(',', ''));
	const isOnlyRounded = Math.abs(figure - value) <= Math.max(0.5, value / 2);
	return exactNumber(String(isOnlyRounded ? value : figure)) + unit;
}
