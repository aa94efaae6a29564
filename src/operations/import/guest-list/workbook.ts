/** Reads the sheets of an .xlsx file. Its libraries load only with this module. */
import {unzipSync, zipSync} from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import {invalid} from '../../../core/errors.ts';
import type {Table} from './table.types.ts';

/** RVTools writes some tens of megabytes for a thousand guests. */
const UNPACKED_BYTES_MAX = 256 * 2 ** 20;

export async function readSheets(bytes: Uint8Array, file: string): Promise<readonly Table[]> {
	try {
		// The library would unpack any size, and in threads that the studio's security policy forbids. So it gets an uncompressed copy.
		let bytesLeft = UNPACKED_BYTES_MAX;
		const members = unzipSync(bytes, {
			filter({size, originalSize}) {
				bytesLeft -= Math.max(size, originalSize);
				if (bytesLeft < 0) throw new RangeError('too large');
				return true;
			},
		});
		const sheets = await readXlsxFile(new Blob([zipSync(members, {level: 0})]));
		return sheets.map(({sheet, data}) => ({
			sheet,
			rows: data.map(row => row.map(textOf)),
		}));
	} catch {
		throw invalid(
			'unreadable-workbook',
			`${file} is no .xlsx workbook, or it is encrypted, damaged or too large.`,
			'Open the sheet with the guests, which RVTools calls vInfo, and save it as CSV.',
		);
	}
}

/** A number with three decimals gets a fourth, so that its point is not taken for a separator of thousands. */
const textOf = (cell: {toString: () => string} | null): string =>
	typeof cell === 'number' ? String(cell).replace(/\.\d{3}$/, '$&0') : (cell?.toString() ?? '');
