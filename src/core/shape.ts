/**
 * Validates a document against a zod schema, and reports every problem with its position. Mistakes that need no guess about the
 * network, such as a misspelt key, are also corrected in the returned value. That lets later passes find the remaining mistakes
 * in the same run.
 */
import type * as z from 'zod';
import {located, type Problem} from './errors.ts';
import {nearest} from './nearest.ts';
import type {DocumentPath, PlaceOf} from './places.ts';
import {isMapping} from './ranges.ts';
import type {DocumentMove} from './shape-forms.ts';
import {withoutPrototypes, mend, writtenPath} from './shape-mending.ts';
import {
	expectation,
	pathOf,
	problemsOfIssue,
	valueAt,
	type Hints,
	type Issue,
	validKeysOf,
} from './shape-problems.ts';
import {respelt, type RefusedValue} from './spellings.ts';
import type {YamlDocument} from './yaml.ts';

export type Shaped<Value> = {
	/** The parsed value, or `null` if too much is wrong to continue. */
	readonly value: Value | null;
	/** The partly corrected document, if `value` is `null`. */
	readonly unfinished?: unknown;
	readonly problems: readonly Problem[];
	/** The paths that were corrected. Later problems at these paths only repeat a reported mistake. */
	readonly mended: readonly DocumentPath[];
	readonly placeOf: PlaceOf;
};

/** The limit on rounds of correction. The contents of a corrected key are checked in the next round, and no design is nested deeper. */
const ROUNDS_MAX = 9;

export function checkShape<Schema extends z.ZodType>(
	schema: Schema,
	document: YamlDocument,
	hints: Hints = {},
): Shaped<z.infer<Schema>> {
	const problems: Problem[] = [];
	const mended: DocumentPath[] = [];
	const moves: DocumentMove[] = [];
	const reported = new Set<string>();
	const placeOf: PlaceOf = (path, part) => document.placeOf(writtenPath(path, moves), part);
	let {value} = document;
	for (let round = 0; round < ROUNDS_MAX; round += 1) {
		const tooLarge = tooLongLists({value, placeOf}, hints);
		if (tooLarge.length > 0) {
			return {value: null, problems: [...problems, ...tooLarge], mended, placeOf};
		}
		const parsed = parseRespelt(schema, value);
		if ('data' in parsed) return {value: withoutPrototypes(parsed.data), problems, mended, placeOf};
		const otherDocument = parsed.issues.find(issue => isOtherDocument(issue, parsed.value, hints));
		if (otherDocument !== undefined && round === 0) {
			return {
				value: null,
				problems: [otherDocumentProblem(otherDocument, placeOf)],
				mended: [],
				placeOf,
			};
		}
		const keyOf = (issue: Issue): string =>
			JSON.stringify([issue.code === 'unrecognized_keys', writtenPath(pathOf(issue), moves)]);
		const issues = parsed.issues.filter(issue => !reported.has(keyOf(issue)));
		if (issues.length === 0) break;
		const mending = mend(parsed.value, issues, hints);
		for (const issue of issues) {
			reported.add(keyOf(issue));
			// A key that is missing only because it is misspelt or misplaced is reported once.
			if (
				mending.moves.some(
					({to}) =>
						isMissing(issue, parsed.value) &&
						pathOf(issue).every((step, index) => step === to[index]),
				)
			) {
				reported.delete(keyOf(issue));
			} else if (
				!isMadeUp(issue, parsed.value, valueAt(document.value, writtenPath(pathOf(issue), moves)))
			) {
				problems.push(...problemsOfIssue(issue, {value: parsed.value, placeOf}, hints));
			}
		}
		mended.push(...mending.refused);
		moves.push(...mending.moves);
		({value} = mending);
	}
	return {value: null, unfinished: value, problems, mended, placeOf};
}

const tooLongLists = ({value, placeOf}: YamlDocument, {limits}: Hints): readonly Problem[] =>
	limits?.(value, placeOf) ?? [];

const isMissing = (issue: Issue, root: unknown): boolean =>
	valueAt(root, pathOf(issue)) === undefined;

/** Whether the issue is about an empty entry that a correction made from a bare name. Such an issue is not the writer's mistake. */
const isMadeUp = (issue: Issue, root: unknown, written: unknown): boolean =>
	typeof written === 'string' &&
	written === issue.path.at(-1) &&
	isMapping(valueAt(root, pathOf(issue)));

type Parsed<Value> =
	| {readonly value: unknown; readonly data: Value}
	| {readonly value: unknown; readonly issues: readonly Issue[]};

/** Parses a document, and reads each refused value that has one meaning in the schema's own spelling. */
function parseRespelt<Schema extends z.ZodType>(
	schema: Schema,
	written: unknown,
): Parsed<z.infer<Schema>> {
	const parsed = schema.safeParse(written, {error: expectation});
	if (parsed.success) return {data: parsed.data, value: written};
	const {issues} = parsed.error;
	const changes = issues.flatMap(refusalsOf).flatMap(refusal => {
		const meant = respelt(valueAt(written, refusal.path), refusal);
		return meant === undefined || refusal.path.length === 0 ? [] : {path: refusal.path, meant};
	});
	if (changes.length === 0) return {value: written, issues};
	const copy = withoutPrototypes(written);
	for (const {path, meant} of changes) {
		Reflect.set(valueAt(copy, path.slice(0, -1)) as object, path.at(-1) ?? '', meant);
	}
	return parseRespelt(schema, copy);
}

/** Returns the document as the schema reads it: with `true` for `yes`, for example. */
export const inSchemaSpelling = (schema: z.ZodType, written: unknown): unknown =>
	parseRespelt(schema, written).value;

function refusalsOf(issue: Issue): readonly RefusedValue[] {
	if (issue.code === 'invalid_union') {
		return issue.errors
			.flat()
			.flatMap(refusalsOf)
			.map(inner => ({...inner, path: [...pathOf(issue), ...inner.path]}));
	}
	if (issue.code === 'invalid_type') return [{path: pathOf(issue), expected: issue.expected}];
	if (issue.code === 'invalid_format') return [{path: pathOf(issue), expected: 'string'}];
	return issue.code === 'invalid_value' ? [{path: pathOf(issue), expected: undefined}] : [];
}

/** Whether the document is of another kind altogether. It may hold secrets, so its keys are not reported one by one. */
function isOtherDocument(issue: Issue, value: unknown, hints: Hints): boolean {
	return (
		issue.code === 'unrecognized_keys' &&
		issue.path.length === 0 &&
		issue.keys.length === Object.keys(value as object).length &&
		issue.keys.every(key => nearest(key, validKeysOf(issue)) === undefined) &&
		issue.keys.filter(key => hints.synonym?.(key, validKeysOf(issue)) !== undefined).length < 2
	);
}

function otherDocumentProblem({message}: Issue, placeOf: PlaceOf): Problem {
	return located(
		{
			code: 'unknown-document',
			message: 'This is another kind of document: it has none of the keys that are read here.',
			remedy: `Valid keys: ${message}.`,
		},
		placeOf([]),
	);
}
