/**
 * Checks what a JavaScript caller passes to the library, so that a mistake is named before it becomes a TypeError. Released
 * programs keep working: an option that is unknown or of another type gets a warning, and an error only if the call then fails.
 */
import * as z from 'zod';
import {type RingproofError, usage} from '../core/errors.ts';
import {suggest} from '../core/nearest.ts';

/** The schemas of a function's parameters, in order, under the names that messages use. */
export type Signature = Readonly<Record<string, z.ZodType>>;

export const hasKeys = (value: unknown, keys: readonly (string | symbol)[]): boolean =>
	typeof value === 'object' && value !== null && keys.every(key => key in value);

/** Returns the schema of an object that the library created, which is recognized by its keys. */
export const made = (what: string, keys: readonly string[]): z.ZodType =>
	z.custom(value => hasKeys(value, keys), `expected ${what}`);

export const callback = z.custom(value => typeof value === 'function', 'expected a function');

export const design = z.custom(
	value => typeof value === 'string' || hasKeys(value, ['text', 'network']),
	'expected a design’s text (read the file with "utf8"), or what `openDesign` returns',
);

/** The file name that messages show for a text. Note that `texts.map(openDesign)` passes an index here. */
export const fileName = z.string().optional();

const COMMON_OPTIONS = {
	file: z.string(),
	seed: z.number(),
	clock: callback,
	workers: callback,
	hireCrew: callback,
	onProgress: callback,
	signal: made('an AbortSignal', ['aborted']),
};

/** A schema for each key of `Options`. An option without one would be dropped, so the compiler demands them all. */
export type OptionSchemas<Options> = Record<keyof Options, z.ZodType>;

/** Returns the schema of the options object that most functions take last. Every key is optional. */
export const options = <Options>(
	further: OptionSchemas<Omit<Options, keyof typeof COMMON_OPTIONS>>,
): z.ZodType => z.object({...COMMON_OPTIONS, ...further});

/** Wraps a function with a check of its arguments. */
export function checked<Args extends unknown[], Answer>(
	name: string,
	signature: Signature,
	call: (...args: Args) => Answer,
): (...args: Args) => Answer {
	return (...given) => {
		const {args, blame} = readArguments(name, signature, given);
		try {
			return call(...(args as Args));
		} catch (error) {
			throw blame(error);
		}
	};
}

/** Wraps an async function with a check of its arguments. A wrong argument rejects the promise. */
export function checkedAsync<Args extends unknown[], Answer>(
	name: string,
	signature: Signature,
	call: (...args: Args) => Promise<Answer>,
): (...args: Args) => Promise<Answer> {
	return async (...given) => {
		const {args, blame} = readArguments(name, signature, given);
		return call(...(args as Args)).catch((error: unknown) => {
			throw blame(error);
		});
	};
}

type Read = {
	readonly args: readonly unknown[];
	/** Returns the error for the option that probably caused a crash, or the same error. */
	readonly blame: (error: unknown) => unknown;
};

/** @throws RingproofError (64) that names the first wrong argument */
export function readArguments(name: string, signature: Signature, given: readonly unknown[]): Read {
	const wrong = (path: readonly PropertyKey[], why: string): RingproofError =>
		usage(
			'wrong-argument',
			`\`${path.map(String).join('.')}\` of \`${name}\` is wrong: ${why.replace(/^Invalid \w+: /, '')}.`,
			`Call it as \`${name}(${Object.keys(signature).join(', ')})\`.`,
		);
	const optionErrors: RingproofError[] = [];
	const readOption = (key: string, value: unknown, schema: z.ZodType): unknown => {
		const number = asNumber(value);
		if (number !== null && schema.safeParse(number).success) {
			return number;
		}
		const issue = schema.safeParse(value).error?.issues[0];
		if (issue === undefined) {
			return value;
		}
		const optionError = wrong(['options', key, ...issue.path], issue.message);
		// An unknown choice is an error, because it would otherwise silently run as another choice.
		if (issue.code === 'invalid_value') {
			throw optionError;
		}
		optionErrors.push(optionError);
		warn(optionError.problems[0]?.message ?? '');
		return value;
	};
	const readOptions = (value: unknown, shape: Signature): object => {
		const entries = Object.keys(shape).flatMap(key => {
			const optionValue: unknown = Reflect.get(Object(value) as object, key);
			const schema = shape[key];
			return optionValue === undefined || optionValue === null || schema === undefined
				? []
				: [[key, readOption(key, optionValue, schema)] as const];
		});
		const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
		for (const key of keys.filter(givenKey => !Object.hasOwn(shape, givenKey))) {
			warn(
				`\`${name}\` has no option \`${key}\`, and ignores it. ${suggest(key, Object.keys(shape), 'Options')}`,
			);
		}
		const {hireCrew, ...read} = Object.fromEntries(entries);
		// `hireCrew` is the released name of `workers`.
		return hireCrew === undefined ? read : {workers: hireCrew, ...read};
	};
	const args = Object.entries(signature).map(([parameter, schema], index) => {
		const value = given[index];
		if (parameter === 'options' && schema instanceof z.ZodObject) {
			return readOptions(value, schema.shape);
		}
		if (schema === fileName) {
			return typeof value === 'string' ? value : value instanceof URL ? value.href : undefined;
		}
		const issue = schema.safeParse(value).error?.issues[0];
		if (issue !== undefined) {
			throw wrong([parameter, ...issue.path], issue.message);
		}
		return value;
	});
	return {args, blame: error => (error instanceof TypeError ? (optionErrors[0] ?? error) : error)};
}

/** Converts a string of digits, as read from an environment variable, or a bigint to a number. */
function asNumber(value: unknown): number | null {
	const isDigits = typeof value === 'string' && /^\s*\d+\s*$/.test(value);
	return isDigits || typeof value === 'bigint' ? Number(value) : null;
}

export function warn(text: string): void {
	// oxlint-disable-next-line no-console -- the only way to warn a caller that works in both Node.js and browsers
	console.warn(`ringproof: ${text}`);
}
