/** Writes rows as CSV (RFC 4180), escaped so that a spreadsheet never runs text as a formula. */
import {visibleText} from '../markup.ts';

export type CsvValue = string | number | boolean | null;

/** Without it Excel reads the file in the system's legacy code page, which garbles all but ASCII. */
const BYTE_ORDER_MARK = '\ufeff';

export function csvText(rows: readonly (readonly CsvValue[])[]): string {
	const text = rows.map(row => `${row.map(cell).join(',')}\r\n`).join('');
	return /\P{ASCII}/u.test(text) ? BYTE_ORDER_MARK + text : text;
}

/** Where a formula could begin. In much of Europe a spreadsheet also begins a new cell after a semicolon. */
const FORMULA_START = /(?<=^|[;\t\n])(?=[\s"]*[=+\-@])|^(?=\t)/g;

/** Most cells are names like these, which need neither quotes nor an apostrophe. */
const PLAIN_WORDS = /^\w[\w :./-]*$/;

/** Formats a cell. It is quoted if it contains separators or quotes, and anything that could start a formula gets an apostrophe. */
function cell(value: CsvValue): string {
	if (typeof value !== 'string') {
		return value === null ? '' : String(value);
	}
	if (PLAIN_WORDS.test(value)) {
		return value;
	}
	const text = visibleText(value).replace(FORMULA_START, "'");
	return /[",;\n]/.test(text) ? `"${text.replace(/"/g, '""')}"` : text;
}
