/** What chats, forums and word processors do to YAML. It is undone where the meaning is plain, and otherwise named as the cause of an error. */
import type {Problem} from './errors.ts';
import {ODD_SPACE} from './input.ts';

/** Every line keeps its number. */
export function cleanPasted(text: string): string {
	const lines = withPlainSpaces(text.replaceAll(/\r(?!\n)/g, '\n')).split('\n');
	return withoutTabs(withoutClosingMark(withoutQuoting(withoutFence(lines)))).join('\n');
}

/** Gives an edit of the cleaned text the tabs, fences and spaces of the original again, unless that changes its meaning. */
export function pastedLike(original: string, edited: string): string {
	const cleaned = cleanPasted(original);
	if (cleaned === original) return edited;
	const lines = original.split(/\r(?!\n)|\n/);
	const [before, after] = [cleaned.split('\n'), edited.split('\n')];
	// Fences and prose have become blank lines, which only their place tells apart.
	const originals = new Map(
		before.map((line, index) => [line, line.trim() === '' ? line : lines[index]]),
	);
	const first = after.findIndex((line, index) => line !== before[index]);
	const shift = before.length - after.length;
	const last = after.findLastIndex((line, index) => line !== before[index + shift]);
	const hasTabs = /^\t/m.test(original) && !/^\t/m.test(cleaned);
	const quote = original.startsWith('>') && !cleaned.startsWith('>') ? '> ' : '';
	const withTabs = (line: string): string =>
		line.replace(/^(?: {2})+/, spaces => '\t'.repeat(spaces.length / 2));
	const restored = after.map((line, index) => {
		if (first === -1 || index < first) return lines[index];
		if (index > last) return lines[index + shift];
		return originals.get(line) ?? quote + (hasTabs ? withTabs(line) : line);
	});
	return cleanPasted(restored.join('\n')) === edited ? restored.join('\n') : edited;
}

/** Each pattern is tried on the rest of the line at which an error points. */
const CAUSES: readonly (readonly [pattern: RegExp, remedy: string])[] = [
	[/^[“”„‘’‚«»]/, 'YAML takes smart quotes as part of the text. Write straight ones: `"` or `\'`.'],
	[/^\d+,\d+ ?[a-zµ%]/i, 'Within brackets a comma ends a value. Write a decimal point.'],
];

/** Names the cause of errors that come from a word processor's characters, or from a decimal comma. */
export function withTypingCauses(problems: readonly Problem[], source: string): readonly Problem[] {
	const lines = cleanPasted(source).split('\n');
	const lineOf = ({place}: Problem): string => lines[(place?.line ?? 0) - 1] ?? '';
	for (const problem of problems) {
		const dash = /^\s*([–—−•·▪◦])\s/.exec(lineOf(problem))?.[1];
		if (dash !== undefined) {
			// The other errors follow from this one.
			const message = `This entry of a list begins with \`${dash}\`, as a word processor writes it.`;
			return [{...problem, message, remedy: 'Begin each entry with a plain `-`.'}];
		}
	}
	return problems.map(problem => {
		const rest = lineOf(problem).slice((problem.place?.column ?? 1) - 1);
		const [, remedy] = CAUSES.find(([pattern]) => pattern.test(rest)) ?? [];
		return remedy === undefined ? problem : {...problem, remedy};
	});
}

/** Blanks out a `---` that only comments follow. YAML would start an empty second document there. */
function withoutClosingMark(lines: readonly string[]): readonly string[] {
	const last = lines.findLastIndex(line => !/^\s*(?:#|$)/.test(line));
	return lines.map((line, index) =>
		index === last ? line.replace(/^---(?=\s*$|\s+#)/, '') : line,
	);
}

const ODD_SPACE_IN_SYNTAX = new RegExp(
	`(?:^ *|[:,-])${ODD_SPACE.source}|${ODD_SPACE.source}$`,
	'm',
);

/** Returns the number of the first line that has a non-breaking space where YAML needs a plain one, or `null`. */
export function lineWithOddSpace(text: string): number | null {
	const index = text.split('\n').findIndex(line => ODD_SPACE_IN_SYNTAX.test(line));
	return index === -1 ? null : index + 1;
}

/** Replaces all non-breaking spaces if any is part of the syntax. Otherwise they are kept, because one in a title is intended. */
function withPlainSpaces(text: string): string {
	const visible = text.replaceAll(/[\u200B\u2060\uFEFF]/g, '');
	return ODD_SPACE_IN_SYNTAX.test(visible) ? visible.replaceAll(ODD_SPACE, ' ') : visible;
}

const FENCE = /^(?:(?:`{3,}|~{3,}) ?\w*|\[\/?code(?:=\w+)?\])\s*$/i;

/** Blanks out a code fence and the prose around it. Lines that look like more YAML are kept. */
function withoutFence(lines: readonly string[]): readonly string[] {
	const fences = lines.flatMap((line, index) => (FENCE.test(line) ? index : []));
	const [open = 0, close = 0] = fences;
	const isOutside = (index: number): boolean =>
		fences.length === 2 && (index < open || index > close);
	return lines.map((line, index) =>
		FENCE.test(line) || (isOutside(index) && !/^(?:\s|[a-z]\w*:)/.test(line)) ? '' : line,
	);
}

function withoutQuoting(lines: readonly string[]): readonly string[] {
	const isQuoted = lines.every(line => line.startsWith('>') || line.trim() === '');
	return isQuoted ? lines.map(line => line.replace(/^> ?/, '')) : lines;
}

/** Replaces indenting tabs with spaces. Mixed indentation is left for the parser to report, because the tab width is unknown. */
function withoutTabs(lines: readonly string[]): readonly string[] {
	const isStray = !/:[ \t\r]*(?:#.*)?\r?\n\t/.test(lines.join('\n'));
	return isStray || lines.some(line => /^ +[^\s#]/.test(line))
		? lines
		: lines.map(line => line.replace(/^\t+/, tabs => '  '.repeat(tabs.length)));
}
