/** Finds the table of guests in a file, and makes sure that each of its cells stands below its heading. */
import {compact, maxBy} from 'es-toolkit/array';
import {invalid, invalidInput} from '../../../core/errors.ts';
import {plainLine} from '../../../core/input.ts';
import {counted} from '../../../core/text.ts';
import {type Column, type Columns, columnsIn, columnsOfKind} from './columns.ts';
import type {Mistake, Row, Table} from './table.types.ts';

export type GuestTable = Omit<Table, 'rows'> & {
	readonly file: string;
	readonly head: Row;
	readonly columns: Columns;
	/** The rows below the headings that say something about a guest. */
	readonly rows: readonly Row[];
};

/** The title rows above the headings are not more than this. */
const ROWS_SEARCHED = 50;

/** The other sheets of RVTools list hosts, clusters and pools, which have names and memory too. */
export const isRvToolsSheet = ({sheet = ''}: Pick<Table, 'sheet'>): boolean =>
	/^(?:tab)?vInfo$/i.test(sheet);

/** @throws RingproofError (65) if no table has the headings, or if a row does not fit them */
export async function findGuestTable(tables: readonly Table[], file: string): Promise<GuestTable> {
	const vInfo = tables.find(isRvToolsSheet);
	for (const table of vInfo === undefined ? tables : [vInfo]) {
		const found = await belowHeadings(table, file);
		if (found === null) continue;
		const guests = withOneRowEach(withBestNames(withFittingRows(found)));
		requireHeadingsOnce({...guests, rows: found.rows.filter(row => !isDecoration(row))});
		return guests;
	}
	const hidden = tables.some(({sheet}) => sheet === undefined)
		? ''
		: ' Hidden sheets and columns are not read.';
	throw invalid(
		'no-guest-list',
		`No row of ${vInfo ? 'the sheet vInfo in ' : ''}${file} has headings for a guest’s name and its memory.${hidden}`,
		'Call those columns `Name` and `Memory (GiB)`, and save the table as CSV. From RVTools, take the sheet vInfo; from vCenter, export `Memory Size` too.',
	);
}

/** Markdown's marks for bold text and for code. */
const MARKED = /(\*\*|`)([^*`]+)\1/g;

/** A symbol before a word, as in `✅ Running`. */
const ICON = /^\s*\p{So}\uFE0F?\s*(?=\p{L})/u;

const tidied = (cell: string): string =>
	plainLine(cell)
		.replaceAll(MARKED, '$2')
		.replace(ICON, '')
		.replaceAll(/[\s\p{Cc}]+/gu, ' ')
		.trim();

async function belowHeadings(table: Table, file: string): Promise<GuestTable | null> {
	let found: Pick<GuestTable, 'head' | 'columns'> | null = null;
	const rows: Row[] = [];
	for await (const written of table.rows) {
		const row = {...written, cells: written.cells.map(tidied)};
		if (found !== null) {
			rows.push(row);
			continue;
		}
		if (row.number > ROWS_SEARCHED) break;
		const columns = columnsIn(row.cells);
		found = columns && {head: row, columns};
	}
	return found && {...table, ...found, file, rows};
}

/** The ways to leave a cell empty. */
const NOTHING = /^(?:[-–—:?]*|n\/a|null|none)$/i;

export const cellAt = ({cells}: Row, column: Column | undefined): string =>
	(cells[column?.index ?? -1] ?? '').replace(NOTHING, '');

/** The lines that are drawn around a table. */
const BORDER = /^[-+=:|`\u2500-\u257F ]*$/;

/** What a shell or PowerShell prints before a command. */
const PROMPT = /^(?:\[?[\w.-]+@[\w.-]+[: ][^#$]*[#$]|(?:\[\S+\]: )?PS [^>]*>)/;

const isDecoration = ({cells}: Row): boolean =>
	BORDER.test(cells.join('')) || (cells.length === 1 && PROMPT.test(cells.join('')));

/** Lists that were pasted together repeat their headings. */
function withFittingRows(table: GuestTable): GuestTable {
	const {name, memory, cores, disk} = table.columns;
	const headings = table.head.cells.join();
	const rows = table.rows.filter(row => !isDecoration(row) && row.cells.join() !== headings);
	for (const row of rows) {
		const flaw = row.flaw ?? misfitOf(row, table);
		if (flaw !== undefined) throw mistakeAt(table, [row], flaw);
	}
	return {
		...table,
		rows: rows.filter(row => [name, memory, cores, disk].some(at => cellAt(row, at) !== '')),
	};
}

function misfitOf(row: Row, {head, columns, sheet}: GuestTable): Mistake | undefined {
	if (cellAt(row, columns.memory) === columns.memory.heading) {
		return [
			`its headings differ from those in row ${head.number}.`,
			'Give both tables the same columns and units.',
		];
	}
	// In a text, a stray or missing separator moves figures into other columns.
	return sheet !== undefined || row.cells.length === head.cells.length
		? undefined
		: [
				`it has ${counted(row.cells.length, 'cell')}, but the headings have ${head.cells.length}.`,
				'Write one separator between two cells, also for an empty one, and put a cell that holds the separator in double quotes.',
			];
}

/** Of several columns that may name the guests, such as `Server` and `Hostname`, one may have their hosts or their ids. */
function withBestNames(table: GuestTable): GuestTable {
	const {head, rows, columns} = table;
	const nameCount = (column: Column): number =>
		new Set(rows.map(row => cellAt(row, column)).filter(cell => /\D/.test(cell))).size;
	const best = maxBy(columnsOfKind('name', head.cells), nameCount) ?? columns.name;
	// A few repeated names do not outweigh the better heading.
	const name = nameCount(columns.name) < 0.8 * nameCount(best) ? best : columns.name;
	return {...table, columns: {...columns, name}};
}

/** A guest whose name is merged over several rows, such as one for each of its addresses, is one guest. */
function withOneRowEach(table: GuestTable): GuestTable {
	const {name, memory, cores, disk} = table.columns;
	const rows = table.rows.filter(row => {
		const isFromAbove = (column?: Column) => row.fromAbove?.has(column?.index ?? -1) === true;
		if (!isFromAbove(name)) return true;
		const own = [memory, cores, disk].find(at => !isFromAbove(at) && cellAt(row, at) !== '');
		if (own === undefined) return false;
		throw mistakeAt(
			table,
			[row, own],
			[
				`it is a second figure for \`${cellAt(row, name)}\`, whose name is merged over several rows.`,
				'Give each guest one row, with the sum of its disks.',
			],
		);
	});
	return {...table, rows};
}

/** A second column with the same heading may be another table or another disk. It does no harm if it is empty or repeats the first. */
function requireHeadingsOnce(table: GuestTable): void {
	const {head, rows, columns} = table;
	const headings = head.cells.map(cell => cell.toLowerCase());
	for (const column of compact(Object.values(columns))) {
		const index = headings.findIndex(
			(heading, at) =>
				heading === column.heading.toLowerCase() &&
				rows.some(row => !['', cellAt(row, column)].includes(cellAt(row, {...column, index: at}))),
		);
		if (index >= 0) {
			throw mistakeAt(
				table,
				[head, {...column, index}],
				[
					`this heading stands twice, in columns ${column.index + 1} and ${index + 1}.`,
					'Put a second table below the first, add up a guest’s disks in one column, or rename the column that does not count.',
				],
			);
		}
	}
}

/** Returns the error for a row, or for one of its cells. */
export function mistakeAt(
	{file, isJson}: GuestTable,
	[{number}, column]: readonly [Row, (Column | undefined)?],
	[what, remedy]: Mistake,
): Error {
	if (isJson) {
		const entry = number === 0 ? 'Each entry' : `Entry ${number}`;
		const key = column ? `, key \`${column.heading}\`` : '';
		return invalid('unreadable-row', `${entry} of ${file}${key}: ${what}`, remedy);
	}
	const message = `Row ${number}${column ? `, column \`${column.heading}\`` : ''}: ${what}`;
	const place = {file, line: number, column: (column?.index ?? 0) + 1};
	return invalidInput([{code: 'unreadable-row', message, remedy, place}]);
}
