/** Reads the memory, the disk and the cores of each guest. A figure that may mean two things is asked about, or is an error. */
import {joined} from '../../../core/text.ts';
import type {ListedGuest} from '../../../model/draft/guest-list.ts';
import {type Column, isBootDisk} from './columns.ts';
import {cellAt, type GuestTable, mistakeAt} from './guest-table.ts';
import {isWithin, likelyUnits, readSizes, type SizeKind, SIZES, type SizeUnit} from './sizes.ts';
import type {Mistake, Row} from './table.types.ts';

export type AskUnit = (question: string) => Promise<SizeUnit | undefined>;

/** The rows are those of running guests. */
type Source = GuestTable & {readonly askUnit: AskUnit | undefined};

export type Sizes = {
	readonly byRow: ReadonlyMap<Row, Omit<ListedGuest, 'name'>>;
	/** The columns that they were read from, for a sentence. */
	readonly labels: readonly string[];
	/** Whether the disks are only those that the guests boot from. */
	readonly hasOnlyBootDisks: boolean;
};

export async function readSizeColumns(source: Source): Promise<Sizes> {
	const {rows, columns} = source;
	const withFigures = (column: Column | undefined) =>
		// A column of words, such as the names of datastores under `Storage`, is not the one that its heading suggests. Formulas and their errors are no words.
		rows.some(row => /^[\d=#]/.test(cellAt(row, column))) ? column : undefined;
	const memory = await sizesIn(columns.memory, 'memory', source);
	const startup = await sizesIn(withFigures(columns.startupMemory), 'memory', source);
	const diskColumn = withFigures(columns.disk);
	const disk = await sizesIn(diskColumn, 'disk', source);
	const cores = withFigures(columns.cores);
	const entries = rows.map((row, index) => {
		const sizes = {
			memoryMib: Math.max(memory.sizes[index] ?? 0, startup.sizes[index] ?? 0),
			cpuCores: cores && coresIn(row, cores, source),
			diskMib: disk.sizes[index] === 0 ? undefined : disk.sizes[index],
		};
		return [row, sizes] as const;
	});
	return {
		byRow: new Map(entries),
		labels: [memory.label, startup.label, cores ? `\`${cores.heading}\`` : [], disk.label].flat(),
		hasOnlyBootDisks: diskColumn !== undefined && isBootDisk(diskColumn),
	};
}

function coresIn(row: Row, column: Column, source: Source): number | undefined {
	const text = cellAt(row, column);
	const cores = Number(/^(\d*)(?:[.,]00?)? ?(?:v?cpus?|cores?|kerne?)?$/i.exec(text)?.[1]);
	if (!(cores <= 4096)) {
		throw mistakeAt(
			source,
			[row, column],
			[`\`${text}\` is no number of cores.`, 'Write a whole number, or leave it empty.'],
		);
	}
	return cores || undefined;
}

/** Returns the size in each row in MiB, and the column's label for a sentence. A disk that is not given has the size 0. */
async function sizesIn(
	column: Column | undefined,
	kind: SizeKind,
	source: Source,
): Promise<{readonly sizes: readonly number[]; readonly label: readonly string[]}> {
	if (column === undefined) {
		return {sizes: [], label: []};
	}
	const cells = source.rows.map(row => withUnitBeside(row, column));
	const likely = column.unit === undefined ? likelyUnits(cells, kind) : null;
	const unit = likely && (await chooseUnit(likely, column, source));
	const readingsByRow = readSizes(cells, kind, unit ?? column.unit ?? 'MiB');
	const sizes = source.rows.map((row, index) => {
		const [cell = '', readings = []] = [cells[index], readingsByRow[index]];
		const [mib = cell === '' ? 0 : -1] = readings;
		if (readings.length > 1 || !isWithin(mib, SIZES[kind].possible)) {
			throw mistakeAt(source, [row, column], whyNoSize(cell, readings));
		}
		return mib;
	});
	return {sizes, label: [`\`${column.heading}\`${unit ? ` in ${unit}` : ''}`]};
}

const ONLY_UNIT = /^[kmgt]i?[bo]$/i;

/** A figure may have its unit in the next cell. */
function withUnitBeside(row: Row, column: Column): string {
	const [cell, next = ''] = [cellAt(row, column), row.cells[column.index + 1]];
	return /\d$/.test(cell) && ONLY_UNIT.test(next) ? `${cell} ${next}` : cell;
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
		text.startsWith('=')
			? 'The file has no result for this formula. Open it in a spreadsheet, and save it again.'
			: 'Write a size such as `16 GiB`, or delete the row.',
	];
}

/** The headings of a name, a state and a size in RVTools, which counts in MiB. */
const RVTOOLS = /^(?:VM,Powerstate,Memory$|vInfo)/i;

/** The sizes of Proxmox VE, which counts in bytes. */
const PROXMOX = /^max(?:mem|disk)$/;

async function chooseUnit(
	likely: readonly SizeUnit[],
	column: Column,
	source: Source,
): Promise<SizeUnit> {
	const {columns, askUnit, head} = source;
	const [only] = likely;
	if (only !== undefined && likely.length === 1) {
		return only;
	}
	if (RVTOOLS.test([columns.name.heading, columns.state?.heading, column.heading].join())) {
		return 'MiB';
	}
	if (PROXMOX.test(column.heading) && likely.length === 0) {
		return 'bytes';
	}
	const units = joined(likely.length > 1 ? likely : ['MiB', 'GiB'], 'or');
	const unit = await askUnit?.(`Are the figures in the column \`${column.heading}\` ${units}?`);
	if (unit === undefined) {
		throw mistakeAt(
			source,
			[head, column],
			[
				`its figures may be ${units}.`,
				`Add the unit to that heading, as in \`${column.heading} (GiB)\`.`,
			],
		);
	}
	return unit;
}
