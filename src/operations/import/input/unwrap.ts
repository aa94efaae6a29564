/** Lines as the machine wrote them, whatever a terminal, a mail or a forum has made of them. Line numbers are preserved. */
import {plainLine, withoutEntities, withoutLineNumbers} from '../../../core/input.ts';
import {minOf} from '../../../core/lists.ts';

const TAGS =
	/\[\/?(?:i?code|quote|spoiler|b|i|u|color|font|size|url|email|indent)(?:[= ][^\]]{0,200})?\]|<\/?(?:pre|code|br|p|details|blockquote)(?: [^>]{0,200})?\/?>/gi;

const FENCE = /^\s*(?:(?:`{3,}|~{3,})[\w-]*|(?:Code|Bash|INI):|Click to expand\.*)\s*$|```/g;

const CLOSES_BLOCK = /\[\/code\]|<\/pre>|^[\s>]*(```|~~~)\s*$/i;

/** Shows that the text is quoted with `|`. Tables begin with a bar too, so it must stand before a line of a report or a configuration. */
const BAR = /^\s*\| ?(?:==== |# cat |iface |totem \{)/;

const NUMBERED = /^\s*(\d+)(?:\t| |$)/;

/** No configuration has longer lines, and some patterns take quadratic time. */
const LINE_LENGTH_MAX = 2000;

export type Unwrapped = {
	readonly lines: readonly string[];
	/** Indexes of the lines that close a code block. */
	readonly blockEnds: ReadonlySet<number>;
};

export function unwrap(written: readonly string[]): Unwrapped {
	const raw = written.map(line => {
		const text = withoutEntities(plainLine(line.replaceAll('\0', '')));
		return text.startsWith('{"lldp"') ? text : text.slice(0, LINE_LENGTH_MAX);
	});
	const quote = raw.some(line => BAR.test(line)) ? /^\s*\| ?/ : /^(?: *>)+ ?/;
	const lines = raw.map(line =>
		line.replace(quote, '').replace(TAGS, '').replace(FENCE, '').trimEnd(),
	);
	return {
		lines: withoutLineNumbers(lines, NUMBERED),
		blockEnds: new Set(raw.flatMap((line, index) => (CLOSES_BLOCK.test(line) ? [index] : []))),
	};
}

export function dedent(lines: readonly string[]): readonly string[] {
	const indent = minOf(lines.filter(line => line !== '').map(line => line.search(/\S/)));
	return indent === 0 ? lines : lines.map(line => line.slice(indent));
}
