/** Proxmox VE's own form of file (PVE/SectionConfig.pm): `type: name`, with its options indented below. */
import type {Excerpt, Origin, Unread} from '../facts.types.ts';
import {unread, writtenLines} from './_lines.ts';

export type ConfigEntry = {
	readonly type: string;
	readonly name: string;
	readonly from: Origin;
	readonly options: ReadonlyMap<string, string>;
	/** Every key with its value. A list repeats its key. */
	readonly written: readonly (readonly [string, string])[];
};

export function configEntries(excerpt: Excerpt): readonly ConfigEntry[] {
	const entries: (Omit<ConfigEntry, 'options' | 'written'> & {written: [string, string][]})[] = [];
	for (const {text, from} of writtenLines(excerpt)) {
		const [, type, name] = /^([\w-]+):\s*(\S+)$/.exec(text) ?? [];
		const [, key, value = ''] = /^\s*([^\s#]\S*)\s*(.*)$/.exec(text) ?? [];
		if (type !== undefined && name !== undefined) {
			entries.push({type, name, from, written: []});
		} else if (key !== undefined) {
			entries.at(-1)?.written.push([key, value.trim()]);
		}
	}
	return entries.map(entry => ({...entry, options: new Map(entry.written)}));
}

/** A flag is written as `shared 1`, or as its name alone. */
export const isSet = (options: ConfigEntry['options'], key: string): boolean =>
	/^(1|yes|on|true|)$/.test(options.get(key) ?? '0');

export const unknownKeys = (entries: readonly ConfigEntry[], known: RegExp): readonly Unread[] =>
	entries.flatMap(({options, from}) =>
		[...options.keys()]
			.filter(key => !known.test(key))
			.map(key => unread({text: `${key} ${options.get(key) ?? ''}`, from})),
	);
