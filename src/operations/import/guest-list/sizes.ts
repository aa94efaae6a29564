/** Reads a column of sizes as spreadsheets write them. Hypervisors count in 1024s, so their GB is a GiB. */
import {uniq} from 'es-toolkit/array';
import {median} from 'es-toolkit/math';

/** Matches `M`, `GB`, `MiB`, `GByte`, `bytes` and the French `Go`, in lower case. */
export const UNIT = '[kmgt](?:i?(?:bytes?|b|o))?|bytes?|b';

/** The units that a column without one may have. */
export const UNITS = ['MiB', 'GiB', 'TiB', 'bytes'] as const;

export type SizeUnit = (typeof UNITS)[number];

const [GIB, TIB] = [2 ** 10, 2 ** 20];

/** In MiB. The `usual` sizes decide between two readings, and one beyond the `possible` ones is a mistake. All are guesses. */
export const SIZES = {
	memory: {usual: [64, 2 * TIB], possible: [32, 6 * TIB]},
	disk: {usual: [4 * GIB, 32 * TIB], possible: [0, 1024 * TIB]},
} as const;

export type SizeKind = keyof typeof SIZES;

export const isWithin = (mib: number, [least, most]: readonly [number, number]): boolean =>
	mib >= least && mib <= most;

const SIZE = new RegExp(`^([\\d.,' ]*\\d) ?(${UNIT})?$`, 'i');

/** The spellings of a number with a decimal point, and with a decimal comma. */
const SPELLINGS = [
	/^(\d*|[1-9]\d{0,2}(?:[,' ]\d{3})+)(?:\.(\d+))?$/,
	/^(\d*|[1-9]\d{0,2}(?:[.' ]\d{3})+)(?:,(\d+))?$/,
];

/** A cell's number by each spelling, which is `NaN` where that does not fit. */
type Figure = {readonly numbers: readonly number[]; readonly unit?: string | undefined};

function figureOf(cell: string): Figure {
	const [, digits = '?', unit] = SIZE.exec(cell) ?? [];
	const numbers = SPELLINGS.map(spelling => {
		const [, whole, fraction = ''] = spelling.exec(digits) ?? [];
		return Number(`${whole?.replaceAll(/\D/g, '')}.${fraction}`);
	});
	return {numbers, unit};
}

/** Returns the readings of each cell in MiB: none if it is no size, and two if its dot or comma stays in doubt. `unit` is for cells without one. */
export function readSizes(
	cells: readonly string[],
	kind: SizeKind,
	unit: string,
): readonly (readonly number[])[] {
	const figures = cells.map(figureOf);
	const factorOf = (figure: Figure): number =>
		1024 ** ('bkmgt'.indexOf((figure.unit ?? unit).charAt(0).toLowerCase()) - 2);
	const fitting = [...SPELLINGS.keys()].filter(spelling =>
		figures.every(({numbers}) => (numbers[spelling] ?? 0) >= 0 || numbers.every(Number.isNaN)),
	);
	// PowerCLI writes `2.000` and `12.000`. No guest has 12,000 GiB, so the other has decimals too.
	const inDoubt = figures.filter(
		({numbers: [point = 0, comma = 0]}) => Math.abs(point - comma) > 0,
	);
	const plausible = fitting.filter(spelling =>
		inDoubt.every(figure =>
			isWithin((figure.numbers[spelling] ?? 0) * factorOf(figure), SIZES[kind].usual),
		),
	);
	const spellings = [plausible, fitting].find(({length}) => length > 0) ?? [...SPELLINGS.keys()];
	return figures.map(figure => {
		const factor = factorOf(figure);
		const readings = uniq(
			figure.numbers.filter((number, spelling) => number >= 0 && spellings.includes(spelling)),
		).map(number => Math.round(number * factor));
		// Nobody writes three decimals of a MiB.
		const likely =
			factor <= 1
				? [Math.max(...readings)]
				: readings.filter(mib => isWithin(mib, SIZES[kind].usual));
		return readings.length > 1 && likely.length === 1 ? likely : readings;
	});
}

/** Writes a number that a program stored. With three decimals it gets a fourth, so that its point is not taken for a separator of thousands. */
export const exactNumber = (text: string): string => text.replace(/\.\d{3}$/, '$&0');

/** Returns the units in which the plain numbers of a column are usual sizes, or `null` if it has no such number. */
export function likelyUnits(cells: readonly string[], kind: SizeKind): readonly SizeUnit[] | null {
	const plain = cells.filter(cell => {
		const {numbers, unit} = figureOf(cell);
		return unit === undefined && numbers.some(number => number > 0);
	});
	const {usual, possible} = SIZES[kind];
	const fits = (unit: SizeUnit): boolean => {
		const sizes = readSizes(plain, kind, unit).map(readings => Math.min(...readings));
		return median(sizes) >= usual[0] && sizes.every(mib => isWithin(mib, [possible[0], usual[1]]));
	};
	return plain.length === 0 ? null : UNITS.filter(fits);
}
