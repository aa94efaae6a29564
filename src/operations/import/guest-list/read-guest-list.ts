/** Reads the guests from an export of RVTools, or from any table with a name and memory. A row is read, counted as left out, or an error. */
import {invalid, invalidInput} from '../../../core/errors.ts';
import {joined, listed} from '../../../core/text.ts';
import {GUESTS_MAX} from '../../../model/draft/answers.types.ts';
import type {GuestList} from '../../../model/draft/guest-list.ts';
import {asGuestTable, type Column, type GuestTable} from './columns.ts';
import {cellAt, filledRows, type Row, runningRows} from './rows.ts';
import {isWithin, likelyUnits, readSizes, type SizeKind, SIZES, type SizeUnit} from './sizes.ts';
import {readTables} from './tables.ts';

export type GuestListOptions = {
	/** The name that messages and the design show. */
	readonly file?: string;
	/** Answers the question for a column's unit. Without it, a unit that is in doubt is an error. */
	readonly askUnit?: (question: string) => Promise<SizeUnit | undefined>;
};

type Source = GuestListOptions & GuestTable & {readonly file: string};

/** What is wrong, and how to correct it. */
type Mistake = readonly [what: string, remedy: string];

/** @throws RingproofError (65) with the row and column of the first cell that cannot be read */
export async function readGuestList(
	content: Uint8Array | string,
	{file = 'the guest list', ...options}: GuestListOptions = {},
): Promise<GuestList> {
	const tables = (await readTables(content, file)).flatMap(asGuestTable);
	const table = tables.find(({sheet}) => sheet === 'vInfo') ?? tables[0];
	if (table === undefined) {
		throw invalid(
			'no-guest-list',
			`No row of ${file} has headings for a guest’s name and its memory.`,
			'Call those columns `Name` and `Memory (GiB)`. From RVTools, take the sheet vInfo; from vCenter, export `Memory Size` too.',
		);
	}
	const source = {...options, ...table, file};
	const {running, leftOut} = runningRows(alignedRows(source), table);
	if (running.length === 0 || running.length > GUESTS_MAX) {
		throw invalid(
			'guest-count',
			`${file} has ${running.length} running guests, and a draft takes 1 to ${GUESTS_MAX}.`,
			'List the guests of one cluster. Templates and guests that are off do not count.',
		);
	}
	const unnamed = running.find(row => cellAt(row, table.columns.name) === '');
	if (unnamed !== undefined)
		throw mistake(
			source,
			[unnamed.number, table.columns.name],
			['it is empty.', 'Name the guest, or delete the row.'],
		);
	const memory = await sizesIn(running, 'memory', source);
	const disk = await sizesIn(running, 'disk', source);
	const cores = columnWithFigures(running, table.columns.cores);
	const others = tables.flatMap(({sheet}) => (sheet === table.sheet ? [] : (sheet ?? [])));
	return {
		file,
		guests: running.map((row, index) => ({
			name: cellAt(row, table.columns.name),
			memoryMib: memory.sizes[index] ?? 0,
			cpuCores: cores && coresIn(row, cores, source),
			diskMib: disk.sizes[index] === 0 ? undefined : disk.sizes[index],
		})),
		columns: [...memory.label, ...(cores ? [`\`${cores.heading}\``] : []), ...disk.label],
		leftOut:
			table.sheet === 'vInfo' || others.length === 0
				? leftOut
				: [...leftOut, `the other sheets (${listed(others)})`],
	};
}

function mistake(
	{file}: Source,
	[row, column]: readonly [number, Column?],
	[what, remedy]: Mistake,
): Error {
	const message = `Row ${row}${column ? `, column \`${column.heading}\`` : ''}: ${what}`;
	const place = {file, line: row, column: (column?.index ?? 0) + 1};
	return invalidInput([{code: 'unreadable-row', message, remedy, place}]);
}

/** In a text, a stray quotation mark swallows rows, and a stray separator moves figures into other columns. */
function alignedRows(source: Source): readonly Row[] {
	const {rows, headRow, brokenRow, sheet} = source;
	const filled = filledRows(source);
	const shifted = filled.find(({cells}) => cells.slice(rows[headRow]?.length).join('') !== '');
	const remedy =
		'Put a cell that holds the separator in double quotes, or export the table as CSV.';
	if (brokenRow !== undefined) {
		throw mistake(source, [brokenRow + 1], ['its quotation marks do not pair up.', remedy]);
	}
	if (shifted !== undefined && sheet === undefined) {
		throw mistake(source, [shifted.number], ['it has more cells than there are headings.', remedy]);
	}
	return filled;
}

/** A column of words, such as the names of datastores under `Storage`, is not the one that its heading suggests. */
const columnWithFigures = (rows: readonly Row[], column: Column | undefined): Column | undefined =>
	rows.some(row => /^\d/.test(cellAt(row, column))) ? column : undefined;

function coresIn(row: Row, column: Column, source: Source): number | undefined {
	const text = cellAt(row, column);
	const cores = Number(/^(\d*)(?:[.,]00?)? ?(?:v?cpus?|cores?|kerne?)?$/i.exec(text)?.[1]);
	if (!(cores <= 4096)) {
		throw mistake(
			source,
			[row.number, column],
			[`\`${text}\` is no number of cores.`, 'Write a whole number, or leave it empty.'],
		);
	}
	return cores || undefined;
}

/** Returns the size in each row in MiB, and the column's label for a sentence. A disk that is not given has the size 0. */
async function sizesIn(
	rows: readonly Row[],
	kind: SizeKind,
	source: Source,
): Promise<{readonly sizes: readonly number[]; readonly label: readonly string[]}> {
	const {memory, disk} = source.columns;
	const column = kind === 'memory' ? memory : columnWithFigures(rows, disk);
	if (column === undefined) {
		return {sizes: [], label: []};
	}
	const cells = rows.map(row => cellAt(row, column));
	const likely = column.unit === undefined ? likelyUnits(cells, kind) : null;
	const unit = likely && (await chooseUnit(likely, column, source));
	const sizes = readSizes(cells, kind, unit ?? column.unit ?? 'MiB').map((readings, index) => {
		const cell = cells[index] ?? '';
		const [mib = cell === '' ? 0 : -1] = readings;
		if (readings.length > 1 || !isWithin(mib, SIZES[kind].possible)) {
			throw mistake(source, [rows[index]?.number ?? 0, column], whyNoSize(cell, readings));
		}
		return mib;
	});
	return {sizes, label: [`\`${column.heading}\`${unit ? ` in ${unit}` : ''}`]};
}

function whyNoSize(text: string, readings: readonly number[]): Mistake {
	if (readings.length > 1) {
		const whole = text.replace(/[.,]/, '');
		return [
			`\`${text}\` may have decimals, or mean \`${whole}\`.`,
			'Write it without a separator, or with two decimals.',
		];
	}
	const what = readings.length === 0 ? 'no size' : `${readings.join()} MiB, which no guest has`;
	return [
		text === '' ? 'it is empty.' : `\`${text}\` is ${what}.`,
		'Write a size such as `16 GiB`, or delete the row.',
	];
}

/** The headings of a name, a state and a size in RVTools, which counts in MiB. */
const RVTOOLS = /^(?:VM,Powerstate,Memory$|vInfo)/i;

async function chooseUnit(
	likely: readonly SizeUnit[],
	column: Column,
	source: Source,
): Promise<SizeUnit> {
	const {columns, askUnit, headRow} = source;
	const [only] = likely;
	if (only !== undefined && likely.length === 1) {
		return only;
	}
	if (RVTOOLS.test([columns.name.heading, columns.state?.heading, column.heading].join())) {
		return 'MiB';
	}
	const units = joined(likely.length > 1 ? likely : ['MiB', 'GiB'], 'or');
	const unit = await askUnit?.(`Are the figures in the column \`${column.heading}\` ${units}?`);
	if (unit === undefined) {
		throw mistake(
			source,
			[headRow + 1, column],
			[
				`its figures may be ${units}.`,
				`Add the unit to that heading, as in \`${column.heading} (GiB)\`.`,
			],
		);
	}
	return unit;
}
