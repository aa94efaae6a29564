/** Names the cause of errors in YAML that a word processor, a forum or a keyboard has changed. Their meaning is not plain enough for `pasted.ts` to undo it. */
import type {Problem} from './errors.ts';
import {cleanPasted} from './pasted.ts';

const STRAIGHT_QUOTES =
	'YAML takes smart quotes as part of the text. Write straight ones: `"` or `\'`.';

/** Each is tried on the line of an error. The other errors follow from such a cause, so it replaces them all. */
const CAUSES_IN_LINE: readonly (readonly [pattern: RegExp, message: string, remedy: string])[] = [
	[
		/^\s*([–—−•·▪◦*])\s/,
		'This entry of a list begins with `$1`, as a word processor or a chat writes it.',
		'Begin each entry with a plain `-`.',
	],
	[
		/^\s*(?:- )?[\w.-]+(：)/,
		'This key ends with the wide colon `$1`.',
		'Write a plain `:` and a space.',
	],
	[
		/^\s*(?:- )?(?:[\w.-]+: +)?([“”„‘‚«])[^“”‘’»]*: /,
		'This text has `: ` in it, and stands in smart quotes (`$1`).',
		STRAIGHT_QUOTES,
	],
];

/** Each is tried on the line of an error, with `\n` at the error's column. */
const CAUSES_AT_PLACE: readonly (readonly [pattern: RegExp, remedy: string])[] = [
	[/\n[“”„‘’‚«»]/, STRAIGHT_QUOTES],
	// Within brackets, a comma or a colon has broken up a text in smart quotes.
	[/[,:[{] *[“„‘‚«][^“”‘’»\n]*\n[^“„‘«]*[“”‘’»]/, STRAIGHT_QUOTES],
	[
		/\n[\w ]*[\uFF01-\uFF5E]/,
		'These are the wide characters of an East Asian keyboard. Type plain ones.',
	],
	[/\n\d+,\d+ ?[a-zµ%]/i, 'Within brackets a comma ends a value. Write a decimal point.'],
];

/** No line that somebody typed is longer, and some patterns take quadratic time. */
const LINE_LENGTH_MAX = 2000;

export function withTypingCauses(problems: readonly Problem[], source: string): readonly Problem[] {
	const text = cleanPasted(source);
	const lines = text.split('\n');
	const lineOf = ({place}: Problem): string =>
		lines[(place?.line ?? 0) - 1]?.slice(0, LINE_LENGTH_MAX) ?? '';
	for (const problem of problems) {
		for (const [pattern, message, remedy] of CAUSES_IN_LINE) {
			const found = pattern.exec(lineOf(problem))?.[1];
			if (found !== undefined) return [{...problem, message: message.replace('$1', found), remedy}];
		}
	}
	const named = problems.map(problem => {
		const [line, at] = [lineOf(problem), (problem.place?.column ?? 1) - 1];
		const parted = `${line.slice(0, at)}\n${line.slice(at)}`;
		const [, remedy] = CAUSES_AT_PLACE.find(([pattern]) => pattern.test(parted)) ?? [];
		return remedy === undefined ? problem : {...problem, remedy};
	});
	return [...lostIndentation(text, problems[0]), ...named];
}

/** A forum drops the spaces at the start of each line, unless the text is marked as code. Then a key without a value is followed by another. */
function lostIndentation(text: string, first: Problem | undefined): readonly Problem[] {
	const bare = /^\w+:\r?\n\w/m.exec(text);
	if (first?.place === undefined || bare === null || /^[ \t]+[^\s#]/m.test(text)) return [];
	return [
		{
			code: 'yaml-syntax',
			message: 'No line is indented, so this key has no value.',
			remedy:
				'Indent its entries. If a forum or a mail has dropped the spaces, copy the file again from its source.',
			place: {...first.place, line: text.slice(0, bare.index).split('\n').length, column: 1},
		},
	];
}
