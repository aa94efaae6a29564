/** Turns a sheet into the rows that a spreadsheet shows. */
import type {Cell, Sheet} from 'hucre/xlsx';
import {format} from 'numfmt';
import {WORKBOOK_LIMITS} from './limits.ts';
import {exactNumber} from './sizes.ts';
import type {Row} from './table.types.ts';

/** A merged cell, as each of its columns sees it. */
type Merged = {readonly text: string; readonly startRow: number; readonly endRow: number};

/** Yields the rows that have content of their own. A merged cell stands in every cell of its range. */
export function* shownRows(sheet: Sheet): Iterable<Row> {
	const merges = new Map(
		sheet.merges?.map(merge => [`${merge.startRow},${merge.startCol}`, merge]),
	);
	const merged = new Map<number, Merged>();
	for (const [row, own] of cellsByRow(sheet)) {
		const texts = new Map<number, string>();
		for (const [column, cell] of own) {
			const text = shownText(cell);
			texts.set(column, text);
			const {endCol = -1, endRow = row} = merges.get(`${row},${column}`) ?? {};
			for (let at = column; at <= endCol && at < WORKBOOK_LIMITS.columns; at++) {
				merged.set(at, {text, startRow: row, endRow});
			}
		}
		const fromAbove = new Set<number>();
		for (const [column, {text, startRow, endRow}] of merged) {
			if (endRow < row) merged.delete(column);
			else texts.set(column, text);
			if (startRow < row && row <= endRow) fromAbove.add(column);
		}
		const [cells, hiddenCells]: [string[], string[]] = [[], []];
		for (const [column, text] of texts) {
			(sheet.columns?.[column]?.hidden === true ? hiddenCells : cells)[column] = text;
		}
		const isHidden = sheet.rowDefs?.get(row)?.hidden === true;
		yield {number: row + 1, cells, hiddenCells, fromAbove, isHidden};
	}
}

/** Returns the cells with content by row and column, both from 0. */
function cellsByRow({cells}: Sheet): ReadonlyArray<readonly [number, ReadonlyMap<number, Cell>]> {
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
