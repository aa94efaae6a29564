/** Files of `name { key: value }` sections, such as corosync.conf. */
import type {ConfigSection, Excerpt, Origin, SourcedText} from '../facts.types.ts';
import {originOf, writtenLines} from './_lines.ts';

type Open = {
	readonly name: string;
	readonly from: Origin;
	readonly entries: Map<string, SourcedText>;
	readonly sections: Open[];
};

/** The file as one section without a name. A brace too many or too few changes where a key stands, and stops nothing. */
export function readSections(excerpt: Excerpt): ConfigSection {
	const root = open('', originOf(excerpt));
	const path: Open[] = [root];
	let word = '';
	for (const {text, from} of tokensOf(excerpt)) {
		const [, key, value = ''] = /^([\w.-]+)\s*:\s*(.*)$/.exec(text) ?? [];
		if (text === '{') {
			// A section whose depth is known closes whatever a missing brace has left open.
			path.length = TOP_LEVEL.test(word)
				? 1
				: Math.min(path.length, word === 'node' ? 2 : DEPTH_MAX);
			const next = open(word, from);
			path.at(-1)?.sections.push(next);
			path.push(next);
		} else if (text === '}') {
			if (path.length > 1) path.pop();
		} else if (key !== undefined) {
			path.at(-1)?.entries.set(key, {value, from});
		}
		word = text;
	}
	return {...root, isCutOff: path.length > 1};
}

const TOP_LEVEL = /^(totem|nodelist|quorum|logging)$/;
const DEPTH_MAX = 6;

/** Names, braces and entries, also where a paste has put several on a line or a remark behind one. */
const tokensOf = (excerpt: Excerpt) =>
	writtenLines(excerpt).flatMap(({text, from}) =>
		text
			.replace(/\s(#|\/\/|<[-=]|\().*/, '')
			.split(/([{}])|\s(?=[a-z]\w+(?:: | ?\{))/)
			.filter(Boolean)
			.map(part => ({text: part.trim(), from}))
			.filter(token => token.text !== ''),
	);

const open = (name: string, from: Origin): Open => ({name, from, entries: new Map(), sections: []});

/** All sections of a name directly within another. */
export const subsectionsOf = (
	section: ConfigSection | null | undefined,
	name: string,
): readonly ConfigSection[] => (section?.sections ?? []).filter(inner => inner.name === name);

/** The first section at a path such as `quorum.device`. */
export const sectionAt = (
	root: ConfigSection | null | undefined,
	path: string,
): ConfigSection | undefined =>
	path.split('.').reduce((section, name) => subsectionsOf(section, name).at(0), root ?? undefined);

export const sectionValueOf = (section: ConfigSection | undefined, key: string): string | null =>
	section?.entries.get(key)?.value ?? null;
