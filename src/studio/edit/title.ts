/** Keeps a title such as “3 nodes in one room” true when an edit changes what it counts. */
import {capital, oneOrMany} from '../../core/text.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {writtenNodes} from '../../model/edit/spec.ts';

const NUMBER_WORDS = 'no one two three four five six seven eight nine ten eleven twelve'.split(' ');

const COUNTED = [
	{one: 'node', many: 'nodes', of: (spec: DesignSpec) => writtenNodes(spec).length},
	{
		one: 'switch',
		many: 'switches',
		of: ({switches = {}}: DesignSpec) => Object.keys(switches).length,
	},
	{one: 'guest', many: 'guests', of: ({services = {}}: DesignSpec) => Object.keys(services).length},
];

/** Rewrites the counts in the title of `spec`. A number that was not the whole count before, as in “2 nodes in each room”, stays. */
export function recountTitle(spec: DesignSpec, before: DesignSpec): void {
	if (spec.title === undefined || spec.title !== before.title) {
		return;
	}
	for (const {one: singular, many: plural, of} of COUNTED) {
		const [old, count] = [of(before), of(spec)];
		const spellings = [old, ...NUMBER_WORDS.slice(old, old + 1)].join('|');
		const phrase = new RegExp(
			`(?<=^|[ (])(${spellings}) ${oneOrMany(old, singular, plural)}(?![\\w-])`,
			'i',
		);
		if (count !== old) {
			spec.title = spec.title.replace(
				phrase,
				(_, written: string) =>
					`${spelledLike(written, count)} ${oneOrMany(count, singular, plural)}`,
			);
		}
	}
}

function spelledLike(written: string, count: number): string {
	const word = /^\d/.test(written) ? String(count) : (NUMBER_WORDS[count] ?? String(count));
	return written === capital(written) ? capital(word) : word;
}
