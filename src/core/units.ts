/**
 * Parses and formats quantities such as `1.2ms`, `1Gbit`, `0.5%` and `16GiB`. Each parser returns a number in the unit
 * of its name, or `undefined` for invalid text. The caller reports the error, because it knows the file and the line.
 */
type Units = readonly (readonly [spellings: string, factor: number])[];

/** The units of durations. `m` is not one, because it may mean minutes or months. */
const DURATION_MS: Units = [
	['ns', 0.000_001],
	['[uµμ]s', 0.001],
	['ms|msec', 1],
	['s|secs?|seconds?', 1000],
	['mins?|minutes?', 60_000],
	['h|hrs?|hours?', 3_600_000],
	['d|days?', 86_400_000],
	['weeks?', 7 * 86_400_000],
	['years?', 365.25 * 86_400_000],
];

/** The spellings of "bit". A lone capital `B` is refused, because it is a typo for bits as often as it means bytes. */
const BITS = '[Bb]its?(?:/s)?|b(?:/s|ps)?';

/** Matches a space before a unit, including the no-break spaces of web pages and data sheets. */
export const BLANK = String.raw`[ \u00A0\u202F]`;

/** The name of a medium follows the rate in `10GBASE-T` and `25G SFP28`. */
const MEDIUM = String.raw`${BLANK}?(?:(?:BASE|[Bb]ase)-?[A-Z]{1,3}\d?|[QO]?SFP(?:\+|\d{2,3}|-DD)?|RJ-?45)`;

const RATE_BPS: Units = [
	['bits?(?:/s)?|bps', 1],
	[`[Kk](?:${BITS})`, 1e3],
	[`[Mm](?:${BITS}|egabits?)|M(?:bE)?|(?:BASE|[Bb]ase)-?[A-Z]{1,3}`, 1e6],
	[`(?:[Gg](?:${BITS}|igabits?)|G(?:[Bb]?E|be|igE)?)(?:${MEDIUM})?`, 1e9],
	[`T(?:${BITS})?`, 1e12],
];

/** Proxmox VE states limits in bytes. `GB/s` is left out, and so are all of these for a cable, where they are usually a typo for bits. */
const LIMIT_BPS: Units = [
	...RATE_BPS,
	['kB/s', 8e3],
	['MB/s', 8e6],
	['KiB/s', 8 * 2 ** 10],
	['MiB/s', 8 * 2 ** 20],
	['GiB/s', 8 * 2 ** 30],
];

/** The units of sizes. `G` and `KB` are left out, because they may count in thousands or in 1024s. */
const SIZE_BYTES: Units = [
	['B|[Bb]ytes?', 1],
	...['k', 'M', 'G', 'T', 'P'].flatMap((prefix, index) => [
		[`${prefix}B`, 1000 ** (index + 1)] as const,
		[`${prefix.toUpperCase()}iB|${prefix.toLowerCase()}ib`, 1024 ** (index + 1)] as const,
	]),
	// Nobody counts a disk in bits. `mb` is left out, because data sheets give a switch's buffer in megabits.
	['gb', 1e9],
	['tb', 1e12],
];

/** Memory is always counted in 1024s, so `512G` has one meaning there. */
const MEMORY_BYTES: Units = [
	...SIZE_BYTES,
	['mb', 1e6],
	['[Mm]', 2 ** 20],
	['[Gg]', 2 ** 30],
	['[Tt]', 2 ** 40],
];

const LENGTH_KM: Units = [
	['cm|[Cc]entimet(?:er|re)s?', 0.000_01],
	['m|[Mm]et(?:er|re)s?', 0.001],
	['[Kk][Mm]|[Kk]ilomet(?:er|re)s?', 1],
	['ft|[Ff](?:ee|oo)t', 0.000_304_8],
	['mi|[Mm]iles?', 1.609_344],
];

/** Matches a decimal number. A comma before three digits is refused, because it may separate thousands, unless a lone 0 precedes it. */
const NUMBER = String.raw`0,\d+|\d+(?:\.\d+|,\d\d?)?|\.\d+`;

/**
 * German writes a thousand as `1.000`. Such a dot is refused where both readings are likely: in `2.500 Mbit/s`, `1.920 GB` and
 * `100.000 hours`. It is a decimal point in `1.544 Mbit`, `1.125 GiB`, `1.920 TB` and `1.250 ms`, unless the key makes that
 * implausible (`thousands-dots.ts`).
 */
const THOUSANDS_DOT = String.raw`[1-9]\d{0,2}\.(?:\d\d0${BLANK}?(?:[KkMm]?[Bb]|M)|\d\d[0-46-9]${BLANK}?(?:[kKMG]i?B|[kmg]ib|gb$)|000${BLANK}?h)`;

const DURATION = quantity(DURATION_MS);
const RATE = quantity(RATE_BPS);
const LIMIT = quantity(LIMIT_BPS);
const SIZE = quantity(SIZE_BYTES);
const MEMORY = quantity(MEMORY_BYTES);
const RATIO = quantity([['%', 0.01]]);
const LENGTH = quantity(LENGTH_KM);

export const DURATION_PATTERN = new RegExp(`^(${DURATION.source})(?: ?(${DURATION.source}))?$`);
export const RATE_PATTERN = RATE.pattern;
export const LIMIT_PATTERN = LIMIT.pattern;
export const SIZE_PATTERN = SIZE.pattern;
export const MEMORY_PATTERN = MEMORY.pattern;
export const RATIO_PATTERN = RATIO.pattern;
export const LENGTH_PATTERN = LENGTH.pattern;

/** Parses a duration such as `1.2ms`, `10s` or `2 min 30 s`. */
export function parseDurationMs(text: string): number | undefined {
	const [, large = '', small] = DURATION_PATTERN.exec(text) ?? [];
	const [largeMs, smallMs] = [DURATION.parse(large), DURATION.parse(small ?? '0s')];
	return largeMs === undefined || smallMs === undefined ? undefined : largeMs + smallMs;
}

/** Parses a rate such as `1Gbit`, `100 Mbit/s` or `10GbE` into bits per second. The prefixes are decimal. */
export const parseRateBps = RATE.parse;

/** Parses a bandwidth limit such as `400Mbit` or `50MB/s` into bits per second. */
export const parseLimitBps = LIMIT.parse;

/** Parses a size such as `16GiB` or `800GB`. */
export const parseSizeBytes = SIZE.parse;

/** Parses a length such as `40m` or `12 km`. */
export const parseLengthKm = LENGTH.parse;

/** Reads a size of memory, which may also be written `512G`, in bytes. */
export const parseMemoryBytes = MEMORY.parse;

/** Whether the dot in a quantity such as `1.000 Mbit/s` is ambiguous whatever its key. */
export const hasThousandsDot = (text: string): boolean =>
	new RegExp(`^${THOUSANDS_DOT}`).test(text);

/** Returns both readings of a number with a dot before three digits. */
export function readingsOfDot(text: string): readonly [thousands: string, decimal: string] {
	const decimal = text.replace(/^[\d.]+/, digits =>
		digits.endsWith('0') ? String(Number(digits)) : `${digits}0`,
	);
	return [text.replace('.', ''), decimal];
}

/** Parses a percentage from 0 % to 100 % into a ratio, so that `0.5%` becomes 0.005. */
export function parseRatio(text: string): number | undefined {
	const percent = RATIO.parse(text);
	return percent !== undefined && percent <= 1 ? percent : undefined;
}

/** Formats a duration in the largest unit that keeps the number at least one, with three significant digits. */
export function formatDurationMs(durationMs: number): string {
	const units: readonly [string, number][] = [
		['s', 1000],
		['ms', 1],
		['µs', 0.001],
	];
	if (durationMs >= 60_000 && Number.isFinite(durationMs)) {
		return clockText(durationMs);
	}
	if (durationMs === 0) {
		return '0 ms';
	}
	const roundedMs = Math.abs(Number(durationMs.toPrecision(3)));
	const [unit, size] = units.find(([, unitMs]) => roundedMs >= unitMs) ?? ['µs', 0.001];
	return `${String(Number((durationMs / size).toPrecision(3)))} ${unit}`;
}

/** Formats a minute or more in two units, such as `3 min 12 s`, because decimal minutes are hard to read. */
function clockText(durationMs: number): string {
	const seconds = Math.round(durationMs / 1000);
	const [count, large, small] =
		seconds < 3600 ? [seconds, 'min', 's'] : [Math.floor(seconds / 60), 'h', 'min'];
	return `${Math.floor(count / 60)} ${large}${count % 60 === 0 ? '' : ` ${count % 60} ${small}`}`;
}

type Quantity = {
	readonly source: string;
	readonly pattern: RegExp;
	readonly parse: (text: string) => number | undefined;
};

function quantity(units: Units): Quantity {
	const spellings = units.map(([spelling]) => spelling);
	const source = `(?!${THOUSANDS_DOT})(?:${NUMBER})${BLANK}?(?:${spellings.join('|')})`;
	const parts = new RegExp(
		`^(?!${THOUSANDS_DOT})(${NUMBER})${BLANK}?(?:(${spellings.join(')|(')}))$`,
	);
	const parse = (text: string): number | undefined => {
		const [, digits = '', ...found] = parts.exec(text) ?? [];
		const [, factor = Number.NaN] = units[found.findIndex(Boolean)] ?? [];
		const value = Number(digits.replace(',', '.')) * factor;
		if (Number.isSafeInteger(value)) {
			return value;
		}
		// Twelve significant digits hide the binary rounding of factors such as 0.001 and keep every written digit.
		return Number.isFinite(value) ? Number(value.toPrecision(12)) : undefined;
	};
	return {source, pattern: new RegExp(`^${source}$`), parse};
}

/** Formats elapsed time as `2:05` or `1:02:05`. */
export function stopwatchText(sinceMs: number): string {
	const seconds = Math.floor(Math.max(0, sinceMs) / 1000);
	const two = (value: number): string => String(value).padStart(2, '0');
	const hours = Math.floor(seconds / 3600);
	const minutes = Math.floor(seconds / 60) % 60;
	return hours === 0
		? `${String(minutes)}:${two(seconds % 60)}`
		: `${String(hours)}:${two(minutes)}:${two(seconds % 60)}`;
}

/** Rounds a time to whole microseconds, as histories and probes keep it. */
export const roundedToUs = (ms: number): number => Math.round(ms * 1000) / 1000;
