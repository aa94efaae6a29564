/** What terminals, chats, forums and word processors do to YAML. It is undone where the meaning is plain; `typing-causes.ts` names the rest. */
import {ODD_SPACE, TERMINAL_CODE, withoutEntities, withoutLineNumbers} from './input.ts';

/** Every line keeps its number. */
export function cleanPasted(text: string): string {
	const visible = text.replaceAll(TERMINAL_CODE, '').replaceAll(/\r(?!\n)/g, '\n');
	const file = withoutPrompts(withoutFence(withPlainSpaces(visible).split('\n')));
	const lines = withoutQuoting(withoutLineNumbers(file, NUMBERED));
	return withoutTabs(withoutClosingMark(lines)).join('\n');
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

/** As `cat -n`, `grep -n`, bat and editors number a line. */
const NUMBERED = /^ *(\d+)(?: │ ?|[\t :]|(?=\r?$))/;

/** A prompt of a shell or of PowerShell, or what a forum shows around a block of code. No key of a design or scenario begins so. */
const AROUND_FILE =
	/^(?:(?:\(\S+\) )?\[?[\w.-]+(?:@[\w.-]+[: ]|:[~/])[^#$%]*[#$%]|PS \S[^>]*>|[$%❯](?: |\s*$)|(?:Code|YAML):\s*$|Click to expand)/;

/** Blanks out the prompts before and after the file. One in the middle stays, because it may part two files. */
function withoutPrompts(lines: readonly string[]): readonly string[] {
	const isOfFile = (line: string): boolean => line.trim() !== '' && !AROUND_FILE.test(line);
	const [first, last] = [lines.findIndex(isOfFile), lines.findLastIndex(isOfFile)];
	return lines.map((line, index) =>
		(index < first || index > last) && line.trim() !== '' ? '' : line,
	);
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

const FENCE = /^(?:`{3,}|~{3,}) ?\w*\s*$/;

/** A forum's or a web page's tags, which may share a line with the file. */
const OPENING_TAGS = /^(?:\[code(?:=[^\]]{1,40})?\]|<(?:pre|code)(?: [^>]{0,200})?>)+/i;
const CLOSING_TAGS = /(?:\[\/code\]|<\/(?:pre|code)>){1,2}\s*$/i;

/** Blanks out a code fence and the prose around it. Lines that look like more YAML are kept. */
function withoutFence(lines: readonly string[]): readonly string[] {
	const tags = lines.map(line => OPENING_TAGS.exec(line)?.[0]).find(Boolean);
	// Without an opening tag, a closing one may be part of a text.
	const bare = lines.map(line =>
		line
			.replace(FENCE, '')
			.replace(OPENING_TAGS, '')
			.replace(CLOSING_TAGS, (closing, at) => (tags !== undefined || at === 0 ? '' : closing)),
	);
	const fences = lines.flatMap((line, index) => (line === bare[index] ? [] : index));
	const [open = 0, close = 0] = fences;
	const isOutside = (index: number): boolean =>
		fences.length === 2 && (index < open || index > close);
	return bare.map((line, index) => {
		if (isOutside(index) && !/^(?:\s|[a-z]\w*:)/.test(line)) return '';
		return tags?.startsWith('<') === true ? withoutEntities(line) : line;
	});
}

/** Removes the marks of a mail's quotation, or of the diff that adds a file. */
function withoutQuoting(lines: readonly string[]): readonly string[] {
	const mark = [/^> ?/, /^\+/].find(pattern =>
		lines.every(line => pattern.test(line) || line.trim() === ''),
	);
	return mark === undefined ? lines : lines.map(line => line.replace(mark, ''));
}

/** Replaces indenting tabs with spaces. Mixed indentation is left for the parser to report, because the tab width is unknown. */
function withoutTabs(lines: readonly string[]): readonly string[] {
	const isStray = !/:[ \t\r]*(?:#.*)?\r?\n\t/.test(lines.join('\n'));
	return isStray || lines.some(line => /^ +[^\s#]/.test(line))
		? lines
		: lines.map(line => line.replace(/^\t+/, tabs => '  '.repeat(tabs.length)));
}
