/**
 * Turns zod's issues into messages. A schema's own `error` text is a noun phrase that says what would be right ("a duration
 * such as `1.2ms`"). For schemas without one, `expectation` makes the phrase.
 */
import type * as z from 'zod';
import {capital} from './text.ts';
import {located, type Problem} from './errors.ts';
import {isSameWord, nearest, suggest} from './nearest.ts';
import {formatPath, type DocumentPath, type PlaceOf} from './places.ts';
import {shortened} from './visible.ts';
import type {YamlDocument} from './yaml.ts';

export type Issue = z.core.$ZodIssue;

/** The error map for zod. It returns a phrase for the expected value, or the list of valid keys if a key is unknown. */
export function expectation(issue: z.core.$ZodRawIssue): string | undefined {
	if (issue.code === 'unrecognized_keys') {
		return validKeys(issue.inst).join(', ');
	}
	if (issue.code === 'invalid_type') {
		return TYPE_PHRASES[issue.expected] ?? `a ${issue.expected}`;
	}
	if (issue.code === 'invalid_value') {
		return oneOf(issue.values.map(String));
	}
	if (issue.code === 'invalid_union') {
		return oneOf(unionKinds(issue));
	}
	if (issue.code === 'too_big') {
		return `at most ${String(issue.maximum)}${unitOf(issue.origin)}`;
	}
	return issue.code === 'too_small'
		? `at least ${String(issue.minimum)}${unitOf(issue.origin)}`
		: undefined;
}

/** Reads the valid keys from the issue about an unknown key. zod keeps nothing of the schema but the error map's text. */
export const validKeysOf = ({message}: Issue): readonly string[] => message.split(', ');

const TYPE_PHRASES: Readonly<Record<string, string>> = {
	string: 'a text',
	number: 'a number',
	int: 'a whole number',
	boolean: '`true` or `false`',
	array: 'a list',
	object: 'a mapping of keys to values',
	record: 'a mapping of names to values',
};

/** Hints about the usual mistakes in one kind of document. */
export type Hints = {
	/** Returns advice for an unknown key that cannot simply be renamed. */
	readonly advice?: (key: string, path: DocumentPath) => string | undefined;
	/** The valid key or value that is also known by this word. */
	readonly synonym?: (word: string, valid: readonly string[]) => string | undefined;
	/** Where the value of an unknown key belongs, as a path from the mapping that holds it. */
	readonly destination?: (key: string, path: DocumentPath) => DocumentPath | undefined;
	/** The valid form of a value whose meaning is plain. */
	readonly rewrite?: (written: unknown, path: DocumentPath) => unknown;
	/** Returns advice for a malformed value whose writer probably wants another key. */
	readonly otherKey?: (written: unknown, path: DocumentPath) => string | undefined;
	/** Returns an example of the mapping or list at this path. */
	readonly example?: (path: DocumentPath) => string | undefined;
	/** Reports lists that are too long. They are counted before anything is mended, which would take long. */
	readonly limits?: (value: unknown, placeOf: PlaceOf) => readonly Problem[];
	/** A value for a missing key, with which the rest of the document can be checked. */
	readonly standIn?: (path: DocumentPath) => unknown;
};

export const meantWord = (
	word: string,
	valid: readonly string[],
	hints: Hints,
): string | undefined => hints.synonym?.(word, valid) ?? nearest(word, valid);

type KeySetting = {
	readonly path: DocumentPath;
	readonly valid: readonly string[];
	readonly holder: object;
};

/** Returns the key that an unknown one can be renamed to, or `undefined` if there is none or the mapping already has it. */
export function meantKey(
	key: string,
	{path, valid, holder}: KeySetting,
	hints: Hints,
): string | undefined {
	const meant = hints.advice?.(key, path) === undefined ? meantWord(key, valid, hints) : undefined;
	return meant === undefined || Object.hasOwn(holder, meant) ? undefined : meant;
}

/** Returns the value that a malformed one obviously means, or `undefined` if that is unclear. */
export function meantValue(written: unknown, issue: Issue, hints: Hints): unknown {
	const rewritten = hints.rewrite?.(written, pathOf(issue));
	if (rewritten !== undefined) return rewritten;
	if (written === null && expectsMapping(issue)) return {};
	return typeof written === 'string' && expectsList(issue) && NAMES.test(written)
		? written.split(/[ ,]+/)
		: meantBoolean(written, issue);
}

/** One name or several, as /etc/network/interfaces lists them. */
const NAMES = /^(?!(?:all|none|auto)$)[a-z][\w.-]*(?:,? [a-z][\w.-]*\d)*$/i;

/** Writes names and numbers, and lists and mappings of them, as YAML on one line. */
function inOneLine(value: unknown): string {
	if (Array.isArray(value)) return `[${value.map(inOneLine).join(', ')}]`;
	if (typeof value !== 'object' || value === null) return plainText(value);
	const entries = Object.entries(value).map(([key, inner]) => `${key}: ${inOneLine(inner)}`);
	return `{${entries.join(', ')}}`;
}

const meantBoolean = (written: unknown, issue: Issue): boolean | undefined =>
	issue.code === 'invalid_type' && issue.expected === 'boolean' && (written === 0 || written === 1)
		? written === 1
		: undefined;

const expectsList = (issue: Issue): boolean =>
	issue.code === 'invalid_type' && issue.expected === 'array';

const expectsMapping = (issue: Issue): boolean =>
	issue.code === 'invalid_type' && (issue.expected === 'object' || issue.expected === 'record');

/** Returns the words that a value may be. The list is empty if the value is not a choice between words. */
export const validWordsOf = (issue: Issue): readonly string[] =>
	issue.code === 'invalid_value' ? issue.values.map(String) : unionKinds(issue);

export function problemsOfIssue(
	issue: Issue,
	{value: root, placeOf}: YamlDocument,
	hints: Hints,
): readonly Problem[] {
	const path = pathOf(issue);
	const written = valueAt(root, path);
	if (issue.code === 'unrecognized_keys') {
		const setting = {path, valid: validKeysOf(issue), holder: written as object};
		return issue.keys.map(key =>
			located(unknownKey(key, setting, hints), placeOf([...path, key], 'key')),
		);
	}
	const kindKey = misnamedKindKey(issue, root, hints);
	if (kindKey !== undefined) {
		const setting = {path: path.slice(0, -1), valid: [String(path.at(-1))], holder: {}};
		return [located(unknownKey(kindKey, setting, hints), placeOf(path.with(-1, kindKey), 'key'))];
	}
	const example = expectsMapping(issue) || expectsList(issue) ? hints.example?.(path) : undefined;
	const withExample =
		example === undefined ? issue : {...issue, message: `${issue.message}, such as \`${example}\``};
	return [
		written === undefined
			? missingKey(withExample, path, placeOf)
			: wrongValue(withExample, {path, written, placeOf}, hints),
	];
}

/** The key that was written for an entry's missing kind, such as `type`. Without a kind, zod does not look at the entry's keys. */
export function misnamedKindKey(issue: Issue, root: unknown, hints: Hints): string | undefined {
	const path = pathOf(issue);
	if (unionKinds(issue).length === 0 || valueAt(root, path) !== undefined) return undefined;
	return Object.keys(valueAt(root, path.slice(0, -1)) ?? {}).find(
		key => meantWord(key, [String(path.at(-1))], hints) !== undefined,
	);
}

function unknownKey(key: string, setting: KeySetting, hints: Hints): Problem {
	const {path, valid} = setting;
	const meant = meantKey(key, setting, hints);
	const repeating =
		key === 'count' && path.length === 2 && typeof path[1] === 'string'
			? `To repeat an entry, put a range into its name: \`${shortened(path[1])}1..16\`. In it, \`$n\` is the number of each copy.`
			: undefined;
	return {
		code: 'unknown-key',
		message: `\`${shortened(key)}\` is not a key of ${shown(path)}.`,
		remedy:
			hints.advice?.(key, path) ?? repeating ?? remedyFor(key, {valid, label: 'Valid keys'}, hints),
		word: key,
		...correctionOf(key, meant, hints),
	};
}

/** A correction is offered for pasting, so it has to mean the same. A word that is only spelt alike stays a suggestion in the remedy. */
const correctionOf = (
	word: string,
	meant: string | undefined,
	hints: Hints,
): Pick<Problem, 'meant'> =>
	meant !== undefined && (isSameWord(word, meant) || hints.synonym?.(word, [meant]) === meant)
		? {meant}
		: {};

/** Returns the remedy for an unknown word. For a known synonym, it does not list the other choices. */
function remedyFor(
	word: string,
	{valid, label}: {readonly valid: readonly string[]; readonly label: string},
	hints: Hints,
): string {
	const synonym = hints.synonym?.(word, valid);
	return synonym === undefined ? suggest(word, valid, label) : `Write \`${synonym}\`.`;
}

function missingKey(issue: Issue, path: DocumentPath, placeOf: PlaceOf): Problem {
	const key = String(path.at(-1) ?? '');
	return located(
		{
			code: 'missing-key',
			message: `${capital(shown(path.slice(0, -1)))} lacks \`${key}\`.`,
			remedy: `Add \`${key}\`: ${issue.message}.`,
			word: key,
		},
		placeOf(path, 'key'),
	);
}

const formRemedy = (written: unknown, issue: Issue, hints: Hints): string =>
	hints.otherKey?.(written, pathOf(issue)) ?? `Write ${issue.message}.`;

/** The spelling of a wrong number, such as a version, does not show which one was meant. */
const areNumbers = (words: readonly string[]): boolean =>
	words.every(word => /^-?[\d.]+$/.test(word));

function wrongValue(
	issue: Issue,
	where: {path: DocumentPath; written: unknown; placeOf: PlaceOf},
	hints: Hints,
): Problem {
	const {path, written, placeOf} = where;
	const words = validWordsOf(issue);
	if (words.length > 0) {
		const word = plainText(written);
		if (areNumbers([word, ...words])) {
			const message = `${capital(shown(path))} is ${preview(written)}, which this release does not know.`;
			const remedy = `Write ${issue.message}.`;
			return located({code: 'unknown-value', message, remedy, word}, placeOf(path));
		}
		const message = `${capital(shown(path))} is ${preview(written)}, which is not a valid word here.`;
		const remedy = remedyFor(word, {valid: words, label: 'Valid'}, hints);
		const meant = meantWord(word, words, hints);
		return located(
			{code: 'unknown-value', message, remedy, word, ...correctionOf(word, meant, hints)},
			placeOf(path),
		);
	}
	if (issue.code === 'invalid_key') {
		const message = `\`${shortened(String(path.at(-1)))}\` cannot be a name.`;
		const remedy = `Write ${issue.issues[0]?.message ?? issue.message}.`;
		return located({code: 'wrong-name', message, remedy}, placeOf(path, 'key'));
	}
	const meant = meantValue(written, issue, hints);
	const outOfRange = issue.code === 'too_big' || issue.code === 'too_small';
	return located(
		{
			code: outOfRange ? 'out-of-range' : 'wrong-form',
			message: `${capital(shown(path))} is ${preview(written)}, which ${outOfRange ? 'is out of range' : 'has the wrong form'}.`,
			remedy: formRemedy(written, issue, hints),
			word: meant === undefined ? plainText(written) : inOneLine(written),
			...(meant !== undefined && {meant: inOneLine(meant)}),
		},
		placeOf(path),
	);
}

export function pathOf(issue: Issue): DocumentPath {
	return issue.path.map(step => (typeof step === 'number' ? step : String(step)));
}

/** Returns the value at a path, or `undefined` if the document has no such path. */
export function valueAt(root: unknown, path: DocumentPath): unknown {
	let value = root;
	for (const step of path) {
		if (typeof value !== 'object' || value === null || !Object.hasOwn(value, step)) {
			return undefined;
		}
		value = (value as Record<string | number, unknown>)[step];
	}
	return value;
}

/** An object has its keys in `shape`, and a record with a fixed set of keys in `keyType`. */
type Definition = {readonly shape?: object; readonly keyType?: object};

function validKeys(schema: unknown): readonly string[] {
	const {shape, keyType = {}} =
		(schema as {_zod?: {def?: Definition}} | undefined)?._zod?.def ?? {};
	return shape === undefined ? unionKinds(keyType) : Object.keys(shape);
}

function unitOf(origin: string): string {
	return (
		{array: ' entries', set: ' entries', record: ' entries', string: ' characters'}[origin] ?? ''
	);
}

/** The words that a discriminated union knows; empty for every other issue. */
function unionKinds(issue: object): readonly string[] {
	return 'options' in issue && Array.isArray(issue.options) ? issue.options.map(String) : [];
}

function oneOf(words: readonly string[]): string | undefined {
	return words.length === 0 ? undefined : `one of ${words.map(word => `\`${word}\``).join(', ')}`;
}

function preview(value: unknown): string {
	if (Array.isArray(value)) {
		return 'a list';
	}
	if (value === null || value === '') {
		return 'empty';
	}
	const text = plainText(value);
	return text === '' ? 'a mapping' : `\`${shortened(text)}\``;
}

/** Returns a scalar roughly as it was written, or an empty string for a list or mapping. */
function plainText(value: unknown): string {
	if (typeof value === 'string') {
		return value;
	}
	return typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

function shown(path: DocumentPath): string {
	return path.length === 0 ? 'the document' : `\`${formatPath(path)}\``;
}
