/** What the readers share: lines with their places, and words that are safe to repeat. */
import type {
	ClusterSetting,
	Excerpt,
	Format,
	Option,
	Origin,
	Sourced,
	SourcedText,
} from '../facts.types.ts';

export type SourceLine = {readonly text: string; readonly from: Origin};

/** Where an excerpt begins, or the place of its line with this index. */
export const originOf = ({what, file, firstLine}: Excerpt, index = 0): Origin => ({
	what,
	file,
	line: firstLine + index,
});

export const sourceLinesOf = (excerpt: Excerpt): readonly SourceLine[] =>
	excerpt.lines.map((text, index) => ({text, from: originOf(excerpt, index)}));

/** Returns the lines, without blank lines and comments. */
export function writtenLines(excerpt: Excerpt): readonly SourceLine[] {
	return sourceLinesOf(excerpt)
		.map(({text, from}) => ({text: text.trim(), from}))
		.filter(({text}) => text !== '' && !/^(#|cat: )/.test(text));
}

export const wordsOf = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Splits `key value`, `key: value` or `key = value`. A key in base64 ends with `=`, and so has no value. */
export function optionOfLine({text, from}: SourceLine): Option {
	const [, key = '', value = ''] = /^([^\s:=]*)\s*(?::|=+)?\s*(.*)$/.exec(text.trim()) ?? [];
	return {key, value, from};
}

export const lineOptions = (excerpt: Excerpt): readonly Option[] =>
	writtenLines(excerpt).map(optionOfLine);

/** Splits a value such as `name=eno2,hello_multiplier=2` into options with keys such as `interfaces.name`. One without a name keeps the key. */
export const propertiesOf = ({key, value, from}: Option): readonly Option[] =>
	value.split(',').map(property => {
		const [, name, text = property] = /^\s*([\w-]+)=(.*)$/.exec(property) ?? [];
		return {key: name === undefined ? key : `${key}.${name}`, value: text, from};
	});

/** Returns the first group of `pattern` for each line that matches, or the text that `sentence` makes of it. */
export const sentencesFor = (
	excerpt: Excerpt,
	pattern: RegExp,
	sentence = (match: string): string => match,
): readonly SourcedText[] =>
	factsIn(writtenLines(excerpt), pattern, match => ({value: sentence(match)}));

/** What `read` finds in each line, with the line's place. */
export const readSourced = <Fact extends object>(
	lines: readonly SourceLine[],
	read: (text: string) => Fact | null,
): readonly Sourced<Fact>[] =>
	lines.flatMap(({text, from}) => {
		const fact = read(text);
		return fact === null ? [] : {...fact, from};
	});

/** What `read` makes of the pattern's groups in each line that matches. */
export const factsIn = <const Fact extends object>(
	lines: readonly SourceLine[],
	pattern: RegExp,
	read: (...groups: string[]) => Fact | null,
): readonly Sourced<Fact>[] =>
	readSourced(lines, text => {
		const match = pattern.exec(text);
		return match && read(...match.slice(1));
	});

/** A head with the lines below it. */
export type Block = {
	/** The groups of the head's pattern. */
	readonly groups: readonly string[];
	readonly from: Origin;
	readonly body: SourceLine[];
	/** The head and the body, with each line trimmed. */
	text: string;
};

/** Cuts the lines into blocks, each of which begins with a head. Lines before the first head are left out. */
export function blocksOf(lines: readonly SourceLine[], head: RegExp): readonly Block[] {
	const blocks: Block[] = [];
	for (const line of lines) {
		const [match, last] = [head.exec(line.text), blocks.at(-1)];
		if (match !== null) {
			blocks.push({...line, groups: match.slice(1), body: []});
		} else if (last !== undefined) {
			last.body.push(line);
			last.text += `\n${line.text.trim()}`;
		}
	}
	return blocks;
}

/** The pattern's first group in a text, or `null` if it does not match. */
export const groupIn = (text: string, pattern: RegExp): string | null =>
	pattern.exec(text)?.[1] ?? null;

/** The first group of every match of a global pattern. */
export const allIn = (text: string, pattern: RegExp): readonly string[] =>
	[...text.matchAll(pattern)].map(([, group = '']) => group);

/** The word behind a keyword, as in the output of ip(8). */
export const wordAfter = (text: string, keyword: string): string | null =>
	groupIn(text, new RegExp(` ${keyword} (\\S+)`));

/** The value of the first `key: value` line in a text. */
export const fieldOf = (text: string, key: string): string | null =>
	groupIn(text, new RegExp(`^${key}:[ \\t]*(.+)$`, 'm'));

/** Returns a test for lines among which each of the patterns matches one. */
export const hasLines =
	(...patterns: readonly RegExp[]) =>
	(lines: readonly string[]): boolean =>
		patterns.every(pattern => lines.some(line => pattern.test(line)));

/** Recognises a file by its name, or by a line that only it has. */
export const fileNamed = (
	name: string,
	telltale: RegExp,
): Pick<Format, 'name' | 'command' | 'isLike'> => ({
	name,
	command: new RegExp(`^cat (\\S*/)?${name.replace('.', '\\.')}$`),
	isLike: (lines, path) => path.endsWith(name) || hasLines(telltale)(lines),
});

/** The settings of a file, each read from the first group of its pattern. */
export const settingsFor = (
	excerpt: Excerpt,
	patterns: readonly (readonly [ClusterSetting['key'], RegExp])[],
): readonly ClusterSetting[] =>
	patterns.flatMap(([key, pattern]) =>
		sentencesFor(excerpt, pattern).map(setting => ({...setting, key})),
	);
