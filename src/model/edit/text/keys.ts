/** Decides which keys a mapping's new text has, and whose place each one takes. */
import {isScalar, type Pair} from 'yaml';
import type {Mapping} from '../../../core/ranges.ts';
import {isEqual, namesInRangeKey} from '../fold.ts';
import type {YamlEntry} from './entries.ts';

const MERGE = '<<';

export function yamlKeyOf({item}: YamlEntry): string {
	const {key} = item as Pair;
	return isScalar(key) && typeof key.value === 'symbol' ? MERGE : String(key);
}

export const isMerge = (entry: YamlEntry): boolean => yamlKeyOf(entry) === MERGE;

export type PlacedKey = {
	readonly key: string;
	readonly before: YamlEntry | undefined;
	/** The range that it was split from, if an earlier key has taken that one's place. */
	readonly splitFrom?: YamlEntry | undefined;
};

/**
 * An entry that is split, joined or renamed hands its place and its comments to its first successor, and so does a merge that is
 * written out. `merged` is what the merges that stay give to the mapping.
 */
export function placedKeys(
	entries: readonly YamlEntry[],
	value: Mapping,
	merged: Mapping | null,
): readonly PlacedKey[] {
	const byName = new Map(
		entries.flatMap(entry => namesInRangeKey(yamlKeyOf(entry)).map(name => [name, entry] as const)),
	);
	const entryOf = (key: string): YamlEntry | undefined =>
		byName.get(namesInRangeKey(key)[0] ?? key);
	const keys = Object.keys(value).filter(
		key => entryOf(key) !== undefined || merged === null || !isEqual(merged[key], value[key]),
	);
	const kept = new Set(keys.map(entryOf));
	const unused = new Set(entries);
	const isFree = (entry: YamlEntry | undefined): boolean =>
		entry !== undefined && merged === null && !kept.has(entry) && unused.has(entry);
	const merges = entries.filter(isMerge);
	const renamed = findRenamed(byName, keys);
	return keys.map((key, index) => {
		const before = entryOf(key) ?? [entries[index], ...merges].find(isFree);
		return before !== undefined && unused.delete(before)
			? {key, before}
			: {key, before: undefined, splitFrom: before ?? renamed.get(key)};
	});
}

/** A new name that stands where an old one has gone is that one's, renamed. Returns the old one's entry for each. */
function findRenamed(byName: ReadonlyMap<string, YamlEntry>, keys: readonly string[]) {
	const [old, names] = [[...byName], keys.flatMap(key => namesInRangeKey(key))];
	const kept = new Set(names);
	return new Map(
		(old.length === names.length ? old : []).flatMap(([name, entry], index) =>
			kept.has(name) ? [] : [[names[index], entry] as const],
		),
	);
}

/** A merge fits if it gives the mapping no key too many. */
export const fits = (merged: Mapping, value: Mapping): boolean =>
	Object.keys(merged).every(key => Object.hasOwn(value, key));

/** JavaScript puts merged keys and numbers first, whatever their order in the text. Such a mapping keeps the order of its text. */
export function inWrittenOrder<One extends Pick<PlacedKey, 'before'>>(
	all: readonly One[],
	written: readonly YamlEntry[],
): readonly One[] {
	const placeOf = ({before}: One): number => before?.start ?? Number.MAX_SAFE_INTEGER;
	const keepsOrder = written.some(entry => isMerge(entry) || /^\d+$/.test(yamlKeyOf(entry)));
	return keepsOrder ? all.toSorted((a, b) => placeOf(a) - placeOf(b)) : all;
}
