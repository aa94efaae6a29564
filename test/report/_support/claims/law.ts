/** A law reads a claim from a report's words, and tries to refute it without the code that wrote it. */
import type {ReportInput} from '../../../../src/report/report.types.ts';

/** A line of a table of failures: its title, and the ids of the failures that it stands for. */
export type LineKey = {readonly title: string; readonly failures: readonly string[]};

/** A proof with its report in Markdown, and the key to the lines of its two tables of failures. */
export type Reported = ReportInput & {
	readonly text: string;
	readonly lineKeys: Readonly<Record<'short' | 'full', readonly LineKey[]>>;
};

export type Claim = {readonly words: string; readonly isTrue: boolean};

/** Returns each claim of its kind that the report makes. */
export type Law = (report: Reported) => readonly Claim[] | Promise<readonly Claim[]>;

/** Tests each match of a pattern, by its groups. */
export const testMatches = (
	text: string,
	pattern: RegExp,
	holds: (...groups: string[]) => boolean,
): readonly Claim[] =>
	[...text.matchAll(pattern)].map(([words, ...groups]) => ({words, isTrue: holds(...groups)}));

/** Returns the text beneath a heading, up to the next one. */
export const readSection = (text: string, heading: string): string =>
	text.split(/^#+ /m).find(section => section.startsWith(`${heading}\n`)) ?? '';

const UNITS_MS: Readonly<Record<string, number>> = {h: 3_600_000, min: 60_000, s: 1000, ms: 1};

export const readDurationMs = (text: string): number =>
	[...text.matchAll(/([\d.]+)\s(h|min|s|ms)\b/g)].reduce(
		(sumMs, [, count, unit = '']) => sumMs + Number(count) * (UNITS_MS[unit] ?? NaN),
		0,
	);

/** Whether a printed time is the rounded form of another. */
export const isAbout = (text: string, ms: number): boolean =>
	Math.abs(readDurationMs(text) - ms) <= Math.max(600, ms / 50);

/** Whether words such as `a and b`, `both nodes` or `5 of 7 nodes` fit exactly these nodes. */
export function namesExactly(words: string, nodes: readonly string[]): boolean {
	const [, count] = /^(?:all )?(\d+) /.exec(words.replace(/^both /, '2 ')) ?? [];
	return count === undefined
		? words
				.split(/, | and /)
				.toSorted()
				.join() === nodes.toSorted().join()
		: Number(count) === nodes.length;
}
