/** Turns a file into the tables that it may hold. The one with the columns of a guest list is chosen later. */
import Papa from 'papaparse';
import {plainLine, readLines, readText} from '../../../core/input.ts';
import type {Table} from './table.types.ts';

/** The first bytes of a zip archive, and of Excel's older format, which encrypted workbooks have too. */
const WORKBOOK_STARTS = ['80,75,3,4', '208,207,17,224'];

export async function readTables(
	content: Uint8Array | string,
	file: string,
): Promise<readonly Table[]> {
	const isText = typeof content === 'string';
	const tables =
		!isText && WORKBOOK_STARTS.includes(content.subarray(0, 4).join())
			? await (await import('./workbook.ts')).readSheets(content, file)
			: splitText(readLines(isText ? content : readText(content, file), file));
	return tables.map(table => ({...table, rows: table.rows.map(row => row.map(tidied))}));
}

/** Title rows and decimal commas mislead a guess of the separator, so each is tried. Spaces are for output such as that of `qm list`. */
const splitText = (lines: readonly string[]): readonly Table[] =>
	[',', ';', '\t', '|', ' '].map(delimiter => {
		const cut = delimiter === ' ' ? lines.map(line => line.trim().replaceAll(/\s+/g, ' ')) : lines;
		const {data, errors} = Papa.parse<string[]>(cut.join('\n'), {delimiter});
		return {rows: data, brokenRow: errors[0]?.row};
	});

const tidied = (cell: string): string =>
	plainLine(cell)
		.replaceAll(/[\s\p{Cc}]+/gu, ' ')
		.trim();
