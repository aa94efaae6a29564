/** A space, but not that between a figure and its unit. */
const BREAK = /(?<!\d) | (?!(?:[mµ]?s|min|h|%|points?|[kMGT]i?B|[MG]bit(?:\/s)?)(?![\w-]))/;

/** Lines of at most `width` characters, broken at spaces; a word that is longer than a line stands alone on its own. */
export function wrapAtSpaces(text: string, width: number): readonly string[] {
	const lines: string[] = [];
	let line = '';
	for (const word of wordsOf(text, width)) {
		const longer = line === '' ? word : `${line} ${word}`;
		if (longer.length > width && line !== '') {
			lines.push(line);
			line = word;
		} else {
			line = longer;
		}
	}
	return line === '' ? lines : [...lines, line];
}

/**
 * A command in backticks counts as one word if it fits on a line, so that it can be copied.
 * Half of `ringproof ping` would write a wrong ping, so it always does.
 */
function wordsOf(text: string, width: number): readonly string[] {
	const words: string[] = [];
	let open: string[] = [];
	for (const word of text.split(BREAK)) {
		open.push(word);
		const span = open.join(' ');
		if (span.split('`').length % 2 === 1) {
			words.push(...(span.length <= width || span.startsWith('`ringproof ping ') ? [span] : open));
			open = [];
		}
	}
	return [...words, ...open];
}

/** Wraps each line of a text by itself. The rest of an indented or numbered line is aligned with its first word. */
export function wrappedLines(text: string, width: number): string {
	return text
		.split('\n')
		.flatMap(line => {
			const [lead = ''] = /^ +(?:\d+\.? |- )?/.exec(line) ?? [];
			const [first = '', ...rest] = wrapAtSpaces(line.slice(lead.length), width - lead.length);
			return [lead + first, ...rest.map(more => ' '.repeat(lead.length) + more)];
		})
		.join('\n');
}
