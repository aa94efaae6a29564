/** Corrects obvious mistakes in a copy of a document, so that the mistakes which they hide are reported in the same run. */
import type {DocumentPath} from './places.ts';
import {isMapping} from './ranges.ts';
import {inExpectedForm, type DocumentMove} from './shape-forms.ts';
import {
	meantKey,
	meantValue,
	meantWord,
	misnamedKindKey,
	pathOf,
	validKeysOf,
	validWordsOf,
	valueAt,
	type Hints,
	type Issue,
} from './shape-problems.ts';

type Mending = {
	readonly value: unknown;
	/** The paths whose written key or value is not in the copy. */
	readonly refused: DocumentPath[];
	readonly moves: DocumentMove[];
};

/** Returns a corrected copy of the document. A mistake that cannot be corrected stays, and fails the next parse again. */
export function mend(root: unknown, issues: readonly Issue[], hints: Hints): Mending {
	const mending: Mending = {value: withoutPrototypes(root), refused: [], moves: []};
	// Values come first, because their paths have the keys as they are written.
	for (const issue of issues) {
		if (issue.code !== 'unrecognized_keys' && issue.code !== 'invalid_key')
			mendValue(issue, mending, hints);
	}
	for (const issue of issues) {
		if (issue.code === 'unrecognized_keys') mendKeys(issue, mending, hints);
		if (issue.code === 'invalid_union') mendKindKey(issue, mending, hints);
	}
	// A key that is still missing was not merely misspelt.
	for (const path of issues.map(pathOf)) {
		const standIn = hints.standIn?.(path);
		if (standIn !== undefined) putAt(mending.value, path, standIn);
	}
	return mending;
}

/** Translates a path in the corrected copy back to the path in the file. */
export const writtenPath = (path: DocumentPath, moves: readonly DocumentMove[]): DocumentPath =>
	moves.reduceRight(
		(later, {from, to}) =>
			to.every((step, index) => step === later[index])
				? [...from, ...later.slice(to.length)]
				: later,
		path,
	);

function mendKeys(
	issue: Issue & {readonly keys: readonly string[]},
	{value, refused, moves}: Mending,
	hints: Hints,
): void {
	const path = pathOf(issue);
	const holder = valueAt(value, path);
	if (!isMapping(holder)) return;
	// Renamed keys come first, because a misplaced one may belong under one of them.
	const isMisplaced = (key: string) => Number(hints.destination?.(key, path) !== undefined);
	for (const key of issue.keys.toSorted((a, b) => isMisplaced(a) - isMisplaced(b))) {
		const meant = meantKey(key, {path, valid: validKeysOf(issue), holder}, hints);
		const destination = meant === undefined ? hints.destination?.(key, path) : [meant];
		if (destination !== undefined && putAt(holder, destination, holder[key])) {
			moves.push({from: [...path, key], to: [...path, ...destination]});
		} else {
			refused.push([...path, key]);
		}
		Reflect.deleteProperty(holder, key);
	}
}

function mendKindKey(issue: Issue, {value}: Mending, hints: Hints): void {
	const key = misnamedKindKey(issue, value, hints);
	const path = pathOf(issue);
	const holder = valueAt(value, path.slice(0, -1));
	if (key === undefined || !isMapping(holder)) return;
	putAt(value, path, holder[key]);
	Reflect.deleteProperty(holder, key);
}

/** Sets the value at a path, creating mappings and lists as needed. Returns `false` if the path is already taken. */
function putAt(holder: unknown, [step, ...rest]: DocumentPath, value: unknown): boolean {
	if (step === undefined || typeof holder !== 'object' || holder === null) return false;
	const isFree = !Object.hasOwn(holder, step);
	if (rest.length === 0) return isFree && Reflect.set(holder, step, value);
	if (isFree) Reflect.set(holder, step, typeof rest[0] === 'number' ? [] : withoutPrototypes({}));
	return putAt(Reflect.get(holder, step), rest, value);
}

function mendValue(issue: Issue, mending: Mending, hints: Hints): void {
	const path = pathOf(issue);
	const holder = valueAt(mending.value, path.slice(0, -1));
	const key = String(path.at(-1));
	if (typeof holder !== 'object' || holder === null || path.length === 0) return;
	const written = valueAt(mending.value, path);
	const standIn = standInFor(written, issue, hints);
	// The entries of a value that belongs under another key would each be an error here.
	const isMisplaced = hints.otherKey?.(written, path) !== undefined;
	if (standIn !== undefined) {
		Reflect.set(holder, key, withoutPrototypes(standIn));
		if (written === null) mending.refused.push(path);
	} else if (typeof written === 'object' && written !== null && !isMisplaced) {
		Reflect.set(holder, key, reformed(written, issue, mending));
	} else if (written !== undefined && isMapping(holder)) {
		Reflect.deleteProperty(holder, key);
		mending.refused.push(path);
	}
}

function reformed(written: object, issue: Issue, {moves}: Mending): unknown {
	const path = pathOf(issue);
	const found = inExpectedForm(written, issue);
	for (const {from, to} of found?.moves ?? []) {
		moves.push({from: [...path, ...from], to: [...path, ...to]});
	}
	return found === undefined ? written : withoutPrototypes(found.value);
}

function standInFor(written: unknown, issue: Issue, hints: Hints): unknown {
	const meant = meantValue(written, issue, hints);
	// The kind of an entry decides which keys it needs, so a guess at it could bring false errors.
	if (meant !== undefined || issue.code === 'invalid_union') return meant;
	return typeof written === 'string' ? meantWord(written, validWordsOf(issue), hints) : undefined;
}

/** Returns a copy in which no mapping has a prototype, so that looking up a missing name such as `constructor` gives `undefined`. */
export function withoutPrototypes<Value>(value: Value): Value {
	if (Array.isArray(value)) {
		return value.map(withoutPrototypes) as Value;
	}
	if (typeof value !== 'object' || value === null) {
		return value;
	}
	const copy = Object.create(null) as Record<string, unknown>;
	for (const [key, inner] of Object.entries(value)) {
		copy[key] = withoutPrototypes(inner);
	}
	return copy as Value;
}
