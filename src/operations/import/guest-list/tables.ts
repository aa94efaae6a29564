/** Turns a file into the tables that it may hold. The one with the columns of a guest list is chosen later. */
import {uniq} from 'es-toolkit/array';
import {isPlainObject} from 'es-toolkit/predicate';
import Papa from 'papaparse';
import {invalidFile} from '../../../core/errors.ts';
import {NO_JSON, plainLine, readJson, readLines, readText} from '../../../core/input.ts';
import {alignedRows, qmListRows} from './printed-tables.ts';
import {exactNumber} from './sizes.ts';
import type {Mistake, Row, Table} from './table.types.ts';

/** The first bytes of a zip archive, and of Excel's older format, which encrypted workbooks have too. */
const WORKBOOK_STARTS = ['80,75,3,4', '208,207,17,224'];

/** Title rows and decimal commas mislead a guess of the separator, so each is tried. The bars are those of Markdown and `pvesh`. */
const SEPARATORS = [',', ';', '\t', '|', '│'];

export async function readTables(
	content: Uint8Array | string,
	file: string,
): Promise<readonly Table[]> {
	if (typeof content === 'string') return tablesInText(content, file);
	return WORKBOOK_STARTS.includes(content.subarray(0, 4).join())
		? (await import('./workbook.ts')).readSheets(content, file)
		: tablesInText(readText(content, file), file);
}

function tablesInText(text: string, file: string): readonly Table[] {
	const lines = readLines(text, file);
	const json = readJson(text.trim());
	// The API of Proxmox VE puts its answer under `data`.
	const entries: unknown = isPlainObject(json) ? json['data'] : json;
	if (Array.isArray(entries)) {
		return [{rows: jsonRows(entries.filter(isPlainObject)), isJson: true}];
	}
	if (json === undefined && /^\s*(?:\[\s*)?\{/.test(text)) {
		throw invalidFile(file, {
			code: 'no-guest-list',
			message: `${file} begins like JSON, but cannot be read. ${NO_JSON}`,
			remedy: 'Give the whole output, as the program wrote it.',
		});
	}
	const printed = lines.map(plainLine);
	return [
		...SEPARATORS.map(separator => separatedRows(lines, separator)),
		qmListRows(printed),
		alignedRows(printed),
	].map(rows => ({rows}));
}

const UNPAIRED_QUOTE: Mistake = [
	'its quotation marks do not pair up.',
	'Put the whole cell in double quotes, and double each one inside it.',
];

function* separatedRows(lines: readonly string[], delimiter: string): Iterable<Row> {
	const {data, errors} = Papa.parse<string[]>(lines.join('\n'), {delimiter});
	const broken = new Set(errors.map(({row}) => row));
	for (const [index, cells] of data.entries()) {
		yield {number: index + 1, cells, flaw: broken.has(index) ? UNPAIRED_QUOTE : undefined};
	}
}

/** `pvesh` has about 30 keys. */
const JSON_KEYS_MAX = 512;

/** The keys are the headings, in a row with the number 0. */
function* jsonRows(entries: readonly Readonly<Record<string, unknown>>[]): Iterable<Row> {
	const keys = uniq(entries.flatMap(entry => Object.keys(entry))).slice(0, JSON_KEYS_MAX);
	yield {number: 0, cells: keys};
	for (const [index, entry] of entries.entries()) {
		const cells = keys.map(key => {
			const value = entry[key] ?? '';
			return typeof value === 'string' ? value : exactNumber(JSON.stringify(value));
		});
		yield {number: index + 1, cells};
	}
}
