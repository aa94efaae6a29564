/** The schemas of values that several kinds of document share. Each `error` completes "Write …" in a message. */
import * as z from 'zod';
import {PRICE_PATTERN} from './money.ts';
import {
	DURATION_PATTERN,
	hasThousandsDot,
	LENGTH_PATTERN,
	LIMIT_PATTERN,
	MEMORY_PATTERN,
	RATE_PATTERN,
	RATIO_PATTERN,
	readingsOfDot,
	SIZE_PATTERN,
} from './units.ts';

export type WrittenForm = {
	readonly pattern: RegExp;
	/** The form's name in the reference, such as `duration`. */
	readonly title: string;
	/** The phrase that completes "Write …" in an error message. */
	readonly phrase: string;
	readonly examples: readonly string[];
};

export function form({pattern, title, phrase, examples}: WrittenForm, description: string) {
	return z
		.string({error: phrase})
		.regex(pattern, {error: ({input}) => ambiguousDotPhrase(input) ?? phrase})
		.meta({title, description, examples: [...examples]});
}

function ambiguousDotPhrase(input: unknown): string | undefined {
	if (typeof input !== 'string' || !hasThousandsDot(input)) return undefined;
	const [thousands, decimal] = readingsOfDot(input);
	return `\`${thousands}\` or \`${decimal}\`, because the dot may separate thousands`;
}

const DURATION: WrittenForm = {
	pattern: DURATION_PATTERN,
	title: 'duration',
	phrase: 'a duration such as `1.2ms`, `10s` or `2min`',
	examples: ['1.2ms', '10s', '2min'],
};

const RATE: WrittenForm = {
	pattern: RATE_PATTERN,
	title: 'rate',
	phrase: 'a rate such as `100Mbit` or `1Gbit`',
	examples: ['100Mbit', '1Gbit'],
};

const LIMIT: WrittenForm = {
	pattern: LIMIT_PATTERN,
	title: 'limit',
	phrase: 'a rate such as `400Mbit`, `50MB/s` or `50MiB/s`',
	examples: ['50MB/s', '400Mbit'],
};

const SIZE: WrittenForm = {
	pattern: SIZE_PATTERN,
	title: 'size',
	phrase: 'a size such as `256KiB` or `64GiB`',
	examples: ['256KiB', '64GiB'],
};

const RATIO: WrittenForm = {
	pattern: RATIO_PATTERN,
	title: 'share',
	phrase: 'a share such as `0.5%`, from 0% to 100%',
	examples: ['0.5%'],
};

const LENGTH: WrittenForm = {
	pattern: LENGTH_PATTERN,
	title: 'length',
	phrase: 'a length such as `40m` or `12km`',
	examples: ['40m', '12km'],
};

const PRICE: WrittenForm = {
	pattern: PRICE_PATTERN,
	title: 'price',
	phrase:
		'an amount with at most two decimals and a currency code, such as `4200 EUR` or `19.90 USD`',
	examples: ['4200 EUR', '19.90 USD'],
};

/** A duration for daemons that accept only whole seconds. */
const WHOLE_SECONDS: WrittenForm = {
	pattern: /^0*[1-9][0-9]* ?(s|min|h)( [0-9]+ ?(s|min))?$/,
	title: 'duration in whole seconds',
	phrase: 'a duration in whole seconds such as `5s` or `2min`',
	examples: ['5s', '2min'],
};

export const duration = (description: string) => form(DURATION, description);
export const wholeSeconds = (description: string) => form(WHOLE_SECONDS, description);
export const rate = (description: string) => form(RATE, description);
export const rateLimit = (description: string) => form(LIMIT, description);
export const size = (description: string) => form(SIZE, description);
export const memorySize = (description: string) =>
	form({...SIZE, pattern: MEMORY_PATTERN}, description);
export const ratio = (description: string) => form(RATIO, description);
export const length = (description: string) => form(LENGTH, description);
export const price = (description: string) => form(PRICE, description);

/** The longest free text, such as a title or a purpose. */
export const TEXT_CHARACTERS_MAX = 2000;

export const text = (description: string) =>
	z
		.string({error: 'a text'})
		.min(1, {error: 'a text that is not empty'})
		.max(TEXT_CHARACTERS_MAX, {error: `a text of at most ${TEXT_CHARACTERS_MAX} characters`})
		.describe(description);

export const wholeNumber = (description: string, range: {min: number; max: number}) => {
	const phrase = `a whole number from ${range.min} to ${range.max}`;
	return z
		.int({error: phrase})
		.min(range.min, {error: phrase})
		.max(range.max, {error: phrase})
		.describe(description);
};

export const bool = (description: string) => z.boolean().describe(description);

export const udpPort = (description: string) => wholeNumber(description, {min: 1, max: 65_535});

/**
 * The name of a server or switch, which must be a valid host name (RFC 1123). It has no dot, because a dot separates
 * device and port. `localhost` is reserved (RFC 6761, 6.3).
 */
export const deviceName = z
	.string({error: 'the name of a device'})
	.regex(/^(?!localhost$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/i, {
		error: 'a host name without dots: at most 63 letters, digits and `-`, and not `localhost`',
	});

export const reference = (description: string) =>
	z
		.string({error: 'a name'})
		.min(1, {error: 'a name'})
		.max(100, {error: 'a name of at most 100 characters'})
		.describe(description);

/** One of a few words. */
export const choice = <const Words extends readonly string[]>(words: Words, description: string) =>
	z.enum(words).describe(description);
