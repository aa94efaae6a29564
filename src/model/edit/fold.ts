/** The reverse of `expandRanges`: entries that differ only in their numbers become one entry with a range. */
import {NO_PLACES} from '../../core/places.ts';
import {expandRanges, isMapping, RANGE, type Mapping} from '../../core/ranges.ts';

/** The fewest entries that are folded into a range. Fewer are easier to read written out. */
const RUN_MIN = 3;

/** The sections in which the order of entries does not matter. That of servers does, because it gives the node ids. */
const UNORDERED = new Set(['cables', 'uplinks']);

export const expanded = (value: unknown): unknown =>
	expandRanges({value, placeOf: NO_PLACES}).value;

export const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The names that a key stands for. */
export const namesInRangeKey = (key: string): readonly string[] =>
	Object.keys(expanded({[key]: null}) as Mapping);

/** The short form of the value under a key. Whatever `written` still says correctly stays as it is written. */
export function fold(value: unknown, written: unknown, key = ''): unknown {
	if (written !== undefined && isEqual(expanded({[key]: written}), {[key]: value})) {
		return written;
	}
	if (isMapping(value)) {
		return foldMapping(value, isMapping(written) ? written : {}, key);
	}
	const isLongForm = Array.isArray(written) && isEqual(expanded(written), written);
	const list = Array.isArray(value) && !isLongForm ? foldList(value) : value;
	return isEqual(expanded({[key]: list}), {[key]: value}) ? list : value;
}

function foldMapping(mapping: Mapping, written: Mapping, section: string): Mapping {
	const ranges = new Map(
		Object.keys(written)
			.filter(key => RANGE.test(key))
			.map(key => [namesInRangeKey(key)[0], key]),
	);
	const open = new Set(Object.keys(mapping));
	const entryFrom = (name: string): readonly [string, unknown] => {
		const range = ranges.get(name);
		const run =
			Object.hasOwn(written, name) || section === 'interfaces'
				? null
				: longestRun(mapping, seriesFrom([...open], UNORDERED.has(section)));
		const isAsWritten =
			range !== undefined &&
			standsFor([range, written[range]], mapping) &&
			!hasGrown(range, run?.[0], written);
		if (isAsWritten) {
			return [range, written[range]];
		}
		return (
			run ?? [
				name,
				fold(mapping[name], Object.hasOwn(written, name) ? written[name] : undefined, name),
			]
		);
	};
	const entries: (readonly [string, unknown])[] = [];
	for (const name of open) {
		const entry = entryFrom(name);
		entries.push(entry);
		namesInRangeKey(entry[0]).forEach(done => open.delete(done));
	}
	return Object.fromEntries(entries);
}

/** Whether a range has grown by new entries, and not by taking in those that are written beside it. */
function hasGrown(range: string, run: string | undefined, written: Mapping): boolean {
	const had = new Set(Object.keys(written).flatMap(namesInRangeKey));
	const further = namesInRangeKey(run ?? range).slice(namesInRangeKey(range).length);
	return further.length > 0 && !further.some(name => had.has(name));
}

function standsFor([key, value]: readonly [string, unknown], mapping: Mapping): boolean {
	return Object.entries(expanded({[key]: value}) as Mapping).every(([name, copy]) =>
		isEqual(copy, mapping[name]),
	);
}

function foldList(list: readonly unknown[]): readonly unknown[] {
	if (!list.every(item => typeof item === 'string')) {
		return list;
	}
	const folded: unknown[] = [];
	for (let index = 0; index < list.length;) {
		const series = seriesFrom(list.slice(index), false);
		const isRun = series.length >= RUN_MIN;
		folded.push(isRun ? patternOf(series, []) : list[index]);
		index += isRun ? series.length : 1;
	}
	return folded;
}

/** Splits a text so that its numbers have the odd indices: `node1-eth0` gives `node`, `1`, `-eth`, `0` and an empty text. */
const piecesOf = (text: string): readonly string[] => text.split(/(\d+)/);

/** The first name and those that count on from it, by whichever of its numbers goes furthest. */
function seriesFrom(names: readonly string[], inAnyOrder: boolean): readonly string[] {
	const pieces = piecesOf(names[0] ?? '');
	let longest: readonly string[] = [];
	for (let at = 1; at < pieces.length; at += 2) {
		const digits = pieces[at] ?? '';
		const nth = (index: number): string =>
			pieces.with(at, String(Number(digits) + index).padStart(digits.length, '0')).join('');
		const end = names.findIndex((name, index) =>
			inAnyOrder ? !names.includes(nth(index)) : name !== nth(index),
		);
		const series = Array.from({length: end === -1 ? names.length : end}, (_, index) => nth(index));
		longest = series.length > longest.length ? series : longest;
	}
	return longest;
}

/** Finds the longest run by bisection, which works because the beginning of a run is a run too. */
function longestRun(
	mapping: Mapping,
	series: readonly string[],
): readonly [string, unknown] | null {
	let best: readonly [string, unknown] | null = null;
	let [low, high] = [RUN_MIN, series.length];
	for (let length = low; low <= high; length = Math.ceil((low + high) / 2)) {
		const names = series.slice(0, length);
		const entry = [
			patternOf(names, []),
			templateOf(
				names.map(name => mapping[name]),
				varying(names).numbers,
			),
		] as const;
		if (standsFor(entry, mapping)) {
			best = entry;
			low = length + 1;
		} else {
			high = length - 1;
		}
	}
	return best;
}

/** Guesses the value that a range expands into these copies, which the caller checks. `counter` has the numbers of the range's key. */
function templateOf(copies: readonly unknown[], counter: readonly string[]): unknown {
	const [first] = copies;
	const under = (step: string | number): unknown =>
		templateOf(
			copies.map(copy => (copy as Mapping | null | undefined)?.[step]),
			counter,
		);
	if (copies.every(copy => isEqual(copy, first))) {
		return Array.isArray(first) ? foldList(first) : first;
	}
	if (Array.isArray(first)) {
		return first.map((_, index) => under(index));
	}
	if (isMapping(first)) {
		return Object.fromEntries(Object.keys(first).map(key => [key, under(key)]));
	}
	return copies.every(copy => typeof copy !== 'object')
		? patternOf(copies.map(String), counter)
		: first;
}

/** The first number in which the texts differ. */
function varying(texts: readonly string[]): {
	readonly at: number;
	readonly numbers: readonly string[];
} {
	const all = texts.map(piecesOf);
	const at = (all[0] ?? []).findIndex(
		(piece, index) => index % 2 === 1 && all.some(other => other[index] !== piece),
	);
	return {at, numbers: all.map(pieces => pieces[at] ?? '')};
}

/** Writes `node1`, `node2`, `node3` as `node1..3`, or as `node$n` if their numbers are those of `counter`. */
function patternOf(texts: readonly string[], counter: readonly string[]): string {
	const [text = ''] = texts;
	const {at, numbers} = varying(texts);
	if (at === -1 || RANGE.test(text)) {
		return text;
	}
	const [first = ''] = numbers;
	const last =
		numbers.findLast((digits, index) => Number(digits) === Number(first) + index) ?? first;
	const isCounter = isEqual(numbers.map(Number), counter.map(Number));
	return piecesOf(text)
		.with(at, isCounter ? '$n' : `${first}..${last}`)
		.join('');
}
