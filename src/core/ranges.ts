/**
 * Ranges in a design: what is the same many times is written once.
 *
 *   in a key        `node1..16: {…}` repeats the entry, and `$n` in it is the number of each copy
 *   in a list       `[node1..5]` stands for five items
 *   in a value      `vm1..80: {server: node1..5}` hands the five to the copies in turn; so does an end of a cable
 */
import {invalidInput, located, type Problem} from './errors.ts';
import type {DocumentPath, PlaceOf} from './places.ts';
import {shortened} from './visible.ts';
import type {YamlDocument} from './yaml.ts';

export const RANGE = /(?<!\d)(\d{1,9})\.\.(\d{1,9})(?!\d)/;
export const COUNTER = /\$n(?![A-Za-z])/;

/** The limits of expansion. One range can cover all VLANs, and a document several times the values of the largest design. */
const RANGE_MAX = 4096;
const VALUES_MAX = 200_000;
const CHARACTERS_MAX = 16_000_000;

/** The keys whose values are prose, in which two dots are not a range. */
const PROSE: ReadonlySet<unknown> = new Set(['title', 'builtBy', 'remarks', 'assumptions']);

export type Mapping = Readonly<Record<string, unknown>>;

export const isMapping = (value: unknown): value is Mapping =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

type Expansion = {
	readonly placeOf: PlaceOf;
	/** For each collection, the key or index under which each entry was written. */
	readonly origins: Map<unknown, Map<string | number, string | number>>;
	values: number;
	characters: number;
};

type Position = {
	readonly expansion: Expansion;
	/** The path in the document before expansion. */
	readonly path: DocumentPath;
	/** The number of the outermost repeated entry, and the index of the innermost. */
	readonly copy: {readonly digits: string; readonly index: number} | null;
};

/** Expands all ranges of a document. Each copy has the place of the text that it came from. Throws invalid input (65). */
export function expandRanges({value, placeOf}: YamlDocument): YamlDocument {
	const expansion: Expansion = {placeOf, origins: new Map(), values: 0, characters: 0};
	const expanded = expand(value, {expansion, path: [], copy: null});
	const writtenPath = (path: DocumentPath): DocumentPath => {
		let holder = expanded;
		return path.map(step => {
			const origins = expansion.origins.get(holder);
			holder = origins && (holder as Mapping)[step];
			return origins?.get(step) ?? step;
		});
	};
	return {value: expanded, placeOf: (path, part) => placeOf(writtenPath(path), part)};
}

function expand(value: unknown, at: Position): unknown {
	at.expansion.values += 1;
	if (at.expansion.values > VALUES_MAX) {
		refuse(at, {
			code: 'too-many-values',
			message: `The ranges stand for more than ${VALUES_MAX} values.`,
			remedy: 'Shorten them, or split the design.',
		});
	}
	if (Array.isArray(value)) {
		return expandList(value, at);
	}
	if (isMapping(value)) {
		return expandMapping(value, at);
	}
	return typeof value === 'string' ? expandText(value, at) : value;
}

/** Checks the size limit before copies are made, because a long text in nested ranges could fill the memory. */
function countCopies(text: string, copies: number, at: Position): void {
	at.expansion.characters += text.length * copies;
	if (at.expansion.characters > CHARACTERS_MAX) {
		refuse(at, {
			code: 'too-many-values',
			message: `Written out, the ranges and aliases stand for more than ${CHARACTERS_MAX} characters.`,
			remedy: 'Shorten this text, or the ranges around it.',
		});
	}
}

function expandMapping(mapping: Mapping, {expansion, path, copy}: Position): Mapping {
	const result = Object.create(null) as Record<string, unknown>;
	const origins = new Map<string, string>();
	for (const [key, value] of Object.entries(mapping)) {
		const at = {expansion, path: [...path, key], copy};
		const numbers = numbersIn(key, at);
		countCopies(key, numbers?.length ?? 1, at);
		for (const [index, digits] of (numbers ?? ['']).entries()) {
			const name = withCounter(numbers === null ? key : key.replace(RANGE, digits), at);
			if (origins.has(name)) {
				refuse(at, {
					code: 'duplicate-key',
					message: `\`${shortened(key)}\` and \`${shortened(origins.get(name) ?? '')}\` both define \`${shortened(name)}\`.`,
					remedy: 'Split the range around the entry that differs.',
				});
			}
			origins.set(name, key);
			result[name] = expand(
				value,
				numbers === null ? at : {...at, copy: {digits: copy?.digits ?? digits, index}},
			);
		}
	}
	expansion.origins.set(result, origins);
	return result;
}

function expandList(list: readonly unknown[], {expansion, path, copy}: Position): unknown[] {
	const result: unknown[] = [];
	const origins = new Map<number, number>();
	const isSpread = !isProse(path) && (path.at(-1) !== 'ends' || copy === null);
	for (const [index, item] of list.entries()) {
		const at = {expansion, path: [...path, index], copy};
		for (const member of isSpread && typeof item === 'string' ? spread(item, at) : [item]) {
			origins.set(result.length, index);
			result.push(expand(member, at));
		}
	}
	expansion.origins.set(result, origins);
	return result;
}

function spread(item: string, at: Position): readonly (string | number)[] {
	const numbers = numbersIn(item, at);
	countCopies(item, numbers?.length ?? 0, at);
	return numbers?.map(digits => typed(item.replace(RANGE, digits))) ?? [item];
}

function expandText(text: string, at: Position): string | number {
	countCopies(text, 1, at);
	if (isProse(at.path) || at.copy === null) {
		return withCounter(text, at);
	}
	const range = rangeIn(text, at);
	const digits = range?.digitsAt(at.copy.index % range.length);
	const filled = withCounter(digits === undefined ? text : text.replace(RANGE, digits), at);
	return filled === text ? text : typed(filled);
}

const isProse = (path: DocumentPath): boolean => PROSE.has(path.at(-1)) || PROSE.has(path[0]);

const typed = (text: string): string | number => (/^\d+$/.test(text) ? Number(text) : text);

/** Replaces `$n` with the copy's number. Leading zeros are kept in names, but not in addresses. */
function withCounter(text: string, {copy}: Position): string {
	if (copy === null || !text.includes('$n')) {
		return text;
	}
	const isAddress = /^\d+\./.test(text);
	return text.split(COUNTER).join(isAddress ? String(Number(copy.digits)) : copy.digits);
}

function numbersIn(text: string, at: Position): readonly string[] | null {
	const range = rangeIn(text, at);
	return range && Array.from({length: range.length}, (_, index) => range.digitsAt(index));
}

type Range = {readonly length: number; readonly digitsAt: (index: number) => string};

/** Parses the range in a text, or returns `null`. Its numbers are padded to the width of the first. */
function rangeIn(text: string, at: Position): Range | null {
	const [, first, last] = RANGE.exec(text) ?? [];
	if (first === undefined || /\s/.test(text)) {
		return null;
	}
	const length = Number(last) - Number(first) + 1;
	if (length < 1 || length > RANGE_MAX || RANGE.test(text.replace(RANGE, '0'))) {
		refuse(at, {
			code: 'wrong-range',
			message: `\`${shortened(text)}\` is not a valid range.`,
			remedy: `Write one range of at most ${RANGE_MAX} numbers, the smaller one first, such as \`node1..16\`.`,
		});
	}
	return {length, digitsAt: index => String(Number(first) + index).padStart(first.length, '0')};
}

function refuse({expansion, path}: Position, problem: Problem): never {
	const place = expansion.placeOf(path, typeof path.at(-1) === 'number' ? 'value' : 'key');
	throw invalidInput([located(problem, place)]);
}
