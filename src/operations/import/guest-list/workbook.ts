/** Reads the visible sheets of an .xlsx file. A sheet is unpacked only when its rows are asked for. The libraries load only with this module. */
import {type ReadOptions, readXlsx, type Sheet} from 'hucre/xlsx';
import {invalid} from '../../../core/errors.ts';
import {WORKBOOK_LIMITS} from './limits.ts';
import {shownRows} from './shown-rows.ts';
import type {Row, Table} from './table.types.ts';

type Workbook = {readonly bytes: Uint8Array; readonly file: string};

export async function readSheets(bytes: Uint8Array, file: string): Promise<readonly Table[]> {
	const workbook = {bytes, file};
	const tables: Table[] = [];
	await unpack(workbook, ({name, index, hidden, veryHidden}) => {
		if (hidden !== true && veryHidden !== true) {
			tables.push({sheet: name, rows: rowsOf(workbook, index)});
		}
		return false;
	});
	return tables;
}

async function* rowsOf(workbook: Workbook, index: number): AsyncIterable<Row> {
	let count = 0;
	for (const sheet of await unpack(workbook, [index])) {
		for (const row of shownRows(sheet)) {
			count += 1;
			if (count > WORKBOOK_LIMITS.rows) {
				throw tooLarge(workbook, `${WORKBOOK_LIMITS.rows.toLocaleString('en-US')} rows`);
			}
			yield row;
		}
	}
}

async function unpack(
	workbook: Workbook,
	sheets: NonNullable<ReadOptions['sheets']>,
): Promise<readonly Sheet[]> {
	const {partBytes} = WORKBOOK_LIMITS;
	try {
		const read = await readXlsx(workbook.bytes, {
			sheets,
			sparse: true,
			readStyles: true,
			dates: 'serial',
			maxDecompressedBytes: partBytes,
		});
		return read.sheets;
	} catch (error) {
		// The library's errors have no code, but this one names the limit.
		throw String(error).includes(`${partBytes} bytes`)
			? tooLarge(workbook, `${partBytes / 2 ** 20} MiB when unpacked`)
			: damaged(workbook);
	}
}

const damaged = ({file}: Workbook): Error =>
	invalid(
		'unreadable-workbook',
		`${file} is no .xlsx workbook, or it is encrypted or damaged.`,
		'Open the sheet with the guests, which RVTools calls vInfo, and save it as CSV.',
	);

const tooLarge = ({file}: Workbook, limit: string): Error =>
	invalid(
		'file-too-large',
		`A sheet of ${file} has more than ${limit}.`,
		'Copy the guests of one cluster into a new workbook.',
	);
