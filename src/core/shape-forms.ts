/** Turns a list into the mapping that a schema expects, or the reverse, so that its entries can be checked in the same run. */
import type {DocumentPath} from './places.ts';
import {isMapping} from './ranges.ts';
import {valueAt, type Issue} from './shape-problems.ts';

/** A part of the document that was written at `from`, and stands at `to` in the mended copy. */
export type DocumentMove = {readonly from: DocumentPath; readonly to: DocumentPath};

/** A value converted to the expected form. The paths of its moves are relative to the value. */
type Reformed = {readonly value: unknown; readonly moves: readonly DocumentMove[]};

type Mapping = Readonly<Record<string, unknown>>;

/** Converts a list or mapping to the form that the schema expects. Returns `undefined` if the meaning is unclear. */
export function inExpectedForm(written: unknown, issue: Issue): Reformed | undefined {
	const expected = issue.code === 'invalid_type' ? issue.expected : undefined;
	if (!Array.isArray(written)) {
		return expected === 'array' && isMapping(written) ? asList(written) : undefined;
	}
	if (expected === 'record') {
		return hasNamesAsKeys(written) ? merged(written) : byName(written);
	}
	if (written.length === 1 && !isMapping(written[0]) && issue.code !== 'too_small') {
		return {value: written[0], moves: []};
	}
	return hasDistinctKeys(written) ? merged(written) : undefined;
}

const isEmpty = (value: unknown): boolean =>
	value === null || value === true || (isMapping(value) && Object.keys(value).length === 0);

const isNumbered = (key: string): boolean => /\d/.test(key);

/**
 * Converts a mapping to a list. `{a: {}, b: {}}` stands for its keys, and `{link0: {…}}` for its values. Any other mapping
 * without numbered keys is one entry.
 */
function asList(mapping: Mapping): Reformed | undefined {
	const [keys, values] = [Object.keys(mapping), Object.values(mapping)];
	const moves = keys.map((key, index) => ({from: [key], to: [index]}));
	if (values.every(isEmpty)) return {value: keys, moves};
	if (values.every(isMapping)) return {value: values, moves};
	return keys.some(isNumbered) ? undefined : {value: [mapping], moves: [{from: [], to: [0]}]};
}

function hasDistinctKeys(list: readonly unknown[]): list is readonly Mapping[] {
	const keys = list.filter(isMapping).flatMap(item => Object.keys(item));
	return list.length > 0 && list.every(isMapping) && new Set(keys).size === keys.length;
}

/** Whether a list is a mapping of names with a dash before each, as in `- pve1: {…}`. */
function hasNamesAsKeys(list: readonly unknown[]): list is readonly Mapping[] {
	return (
		hasDistinctKeys(list) &&
		list
			.flatMap(item => Object.entries(item))
			.every(([key, value]) => isNumbered(key) || value === null || isMapping(value))
	);
}

const merged = (list: readonly Mapping[]): Reformed => ({
	value: Object.fromEntries(list.flatMap(item => Object.entries(item))),
	moves: list.flatMap((item, index) =>
		Object.keys(item).map(key => ({from: [index, key], to: [key]})),
	),
});

const isName = (item: unknown): item is string => typeof item === 'string' && !item.includes(' ');

/** Converts a list to a mapping. Each entry is a name, or has one under `name`. An entry without a name is called by its number. */
function byName(list: readonly unknown[]): Reformed | undefined {
	const names = list.map((item, index) =>
		isName(item) ? item : (valueAt(item, ['name']) ?? `entry${index + 1}`),
	);
	if (!names.every(name => typeof name === 'string')) return undefined;
	const entries = list.map((item, index) => {
		const {name: _, ...entry} = isMapping(item) ? item : {name: item};
		return [names[index], isMapping(item) || isName(item) ? entry : item];
	});
	return {
		value: Object.fromEntries(entries),
		moves: names.map((name, index) => ({from: [index], to: [name]})),
	};
}
