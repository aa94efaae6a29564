/** Values that are valid, but that their writer may have meant otherwise. They keep their meaning, and get a note. */
import type {Scalar} from 'yaml';
import type {DocumentPath} from './places.ts';
import {formatRateBps} from './quantity-text.ts';
import {parseLimitBps} from './units.ts';
import {shortened} from './visible.ts';

export function noteOn(
	path: DocumentPath,
	{source = '', type, comment}: Scalar,
): string | undefined {
	const limitBps = path.at(-1) === 'limit' ? parseLimitBps(source) : undefined;
	const remedy = LIMIT_REMEDIES.find(([spelling]) => spelling.test(source))?.[1];
	if (limitBps !== undefined && remedy !== undefined) {
		return `\`${source}\` is read as ${formatRateBps(limitBps)}. ${remedy}`;
	}
	// A comment has a space after its `#`, unlike the number of a ticket.
	const number = /^\d+/.exec(comment ?? '')?.[0];
	return type === 'PLAIN' && number !== undefined && /\p{L}$/u.test(source) && !/^\d/.test(source)
		? `YAML ends the text \`${shortened(source)}\` before \`#${shortened(number)}\`. To keep the rest, put it all in quotes.`
		: undefined;
}

const LIMIT_REMEDIES: readonly (readonly [spelling: RegExp, remedy: string])[] = [
	[/^[1-9]\d{0,2}\.\d{3}(?!\d)/, 'If the dot separates thousands, leave it out.'],
	[/(?:[mg]b\/s|M)$/, 'Write `MB/s` for bytes, or `Mbit` for bits.'],
];
