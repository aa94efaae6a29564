/** Proxmox VE's own form of file (PVE/SectionConfig.pm): `type: name`, with its options indented below. */
import type {Excerpt, Option, Origin} from '../facts.types.ts';
import {blocksOf, factsIn, writtenLines} from './_lines.ts';
import {optionMap} from './_options.ts';

export type ConfigEntry = {
	readonly type: string;
	readonly name: string;
	readonly from: Origin;
	readonly options: ReadonlyMap<string, string>;
	/** Every key with its value. A list repeats its key. */
	readonly written: readonly Option[];
};

/** `head` matches the line that begins an entry, with a group for its type and one for its name. */
export const configEntries = (
	excerpt: Excerpt,
	head = /^([\w-]+):\s*(\S+)$/,
): readonly ConfigEntry[] =>
	blocksOf(writtenLines(excerpt), head).map(({groups: [type = '', name = ''], body, from}) => {
		const written = factsIn(body, /^(\S+)\s*(.*)$/, (key, value) => ({key, value}));
		return {type, name, from, written, options: optionMap(written)};
	});

/** A flag is written as `shared 1`, or as its name alone. */
export const isSet = (options: ConfigEntry['options'], key: string): boolean =>
	/^(1|yes|on|true|)$/.test(options.get(key) ?? '0');

/** The type of each entry, as in `vm=100`, and its options. A head without options may be any other line of a paste. */
export const entryOptions = (excerpt: Excerpt): readonly Option[] =>
	configEntries(excerpt).flatMap(({type, name, from, written}) =>
		written.length === 0 ? [] : [{key: type, value: name, from}, ...written],
	);
