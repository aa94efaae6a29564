/**
 * Reads a YAML file that a person wrote into plain values and remembers where each of them stands. The file may come
 * from anybody, so size, nesting and aliases are limited, and no key can reach an object's prototype.
 */
import {Composer, Lexer, LineCounter, Parser, type CST, type Document, isScalar, visit} from 'yaml';
import {bug, invalidFile, invalidInput, type Place, type Problem} from './errors.ts';
import {refuseRichText} from './input.ts';
import {cleanPasted} from './pasted.ts';
import type {PlaceOf} from './places.ts';
import {withTypingCauses} from './typing-causes.ts';
import {type IsText, type PlainValue, plainValue, type YamlLimits} from './yaml-value.ts';

export type YamlDocument = {
	/** Objects without prototype, arrays and scalars. */
	readonly value: unknown;
	readonly placeOf: PlaceOf;
};

/** A document as it was read, with the values that may not mean what their writer thinks. */
type Parsed = YamlDocument & Pick<PlainValue, 'notes'>;

/** The limits allow several times the largest design within `DESIGN_LIMITS`, and keep parsing to a second or two. */
export const YAML_LIMITS: YamlLimits = {
	characters: 262_144,
	depth: 32,
	aliases: 200,
	values: 50_000,
};

/** The length from which a document is cached. A design is read again for each report, and scenarios are shorter than this. */
const CACHED_CHARACTERS_MIN = 4000;
let cached: (Reading & {readonly source: string; readonly document: Parsed}) | undefined;

type Reading = {readonly limits: YamlLimits; readonly isText: IsText | undefined};

/** Throws the first syntax mistakes together, as invalid input (exit code 65). Its value must not be changed. */
export function readYaml(
	source: string,
	file: string,
	{limits = YAML_LIMITS, isText}: Partial<Reading> = {},
): Parsed {
	if (source.length < CACHED_CHARACTERS_MIN) {
		return parse(source, file, {limits, isText});
	}
	if (cached?.source !== source || cached.limits !== limits || cached.isText !== isText) {
		cached = {source, limits, isText, document: parse(source, file, {limits, isText})};
	}
	const {value, placeOf, notes} = cached.document;
	return {
		value,
		notes,
		placeOf: (path, part) => {
			const place = placeOf(path, part);
			return place && {...place, file};
		},
	};
}

function parse(source: string, file: string, {limits, isText}: Reading): Parsed {
	refuseRichText(source, file);
	if (source.length > limits.characters) {
		const message = `The file has ${source.length} characters; at most ${limits.characters} are read.`;
		throw invalidFile(file, {
			code: 'file-too-large',
			message,
			remedy: 'Split it into several designs.',
		});
	}
	const text = cleanPasted(source);
	const lineCounter = new LineCounter();
	const placeAt = (offset: number): Place => {
		const {line, col} = lineCounter.linePos(offset);
		return {file, line: Math.max(line, 1), column: Math.max(col, 1)};
	};
	const tokens = tokensOf(text, lineCounter, open => {
		// The first two are the document and its value, which both have the depth 0.
		const tooDeep = open[limits.depth + 2];
		if (tooDeep !== undefined) throw nestedTooDeep(limits.depth, placeAt(tooDeep.offset));
	});
	refuseDeepNesting(tokens, limits.depth, placeAt);
	const documents = documentsOf(tokens, text.length);
	const problems = syntaxProblems(documents, text, placeAt);
	if (problems.length > 0) {
		throw invalidInput(withTypingCauses(problems, text));
	}
	const [document] = documents;
	if (document === undefined) {
		bug('The YAML composer gave no document.');
	}
	const result = plainValue(document, {limits, isText, placeAt});
	if (result.problems.length > 0) {
		throw invalidInput(withTypingCauses(result.problems, text));
	}
	return {value: result.value, placeOf: result.placeOf, notes: result.notes};
}

/** The longest parser message. Some quote a word of the file, which can have any length. */
const MESSAGE_MAX = 160;

/** Later syntax errors mostly follow from the first ones, and a file can have one for each character. */
const ERRORS_MAX = 50;

/** Composes no further than a second document, and records only the first errors. */
function documentsOf(tokens: readonly CST.Token[], endOffset: number): readonly Document.Parsed[] {
	// Duplicate keys are checked later, because the composer would compare every pair of keys.
	const composer = new Composer({prettyErrors: false, logLevel: 'silent', uniqueKeys: false});
	// The library has no such limit, and each of its errors costs a stack trace.
	const hooks = composer as unknown as {onError: (...details: unknown[]) => void};
	const {onError} = hooks;
	let errors = 0;
	hooks.onError = (...details) => {
		errors += 1;
		if (errors <= ERRORS_MAX) onError(...details);
	};
	const dropped = new Set(tokens.filter(({type}) => type === 'error').slice(ERRORS_MAX));
	const [first, second] = composer.compose(
		tokens.filter(token => !dropped.has(token)),
		true,
		endOffset,
	);
	return [first, second].flatMap(document => document ?? []);
}

/** Stops at the first value that is nested too deep, because the parser is slow on thousands of open brackets. */
function tokensOf(
	text: string,
	lineCounter: LineCounter,
	refuseDeep: (openValues: readonly CST.Token[]) => void,
): CST.Token[] {
	const parser = new Parser(lineCounter.addNewLine);
	const tokens: CST.Token[] = [];
	lineCounter.addNewLine(0);
	for (const lexeme of new Lexer().lex(text)) {
		tokens.push(...parser.next(lexeme));
		refuseDeep(parser.stack);
	}
	return [...tokens, ...parser.end()];
}

function nestedTooDeep(depthMax: number, place: Place): Error {
	const message = `Values are nested more than ${depthMax} deep here.`;
	const remedy = 'A design needs fewer than ten levels.';
	return invalidInput([{code: 'nested-too-deep', message, remedy, place}]);
}

/** The composer recurses, so depth is measured before it runs, without recursion. */
function refuseDeepNesting(
	tokens: readonly CST.Token[],
	depthMax: number,
	placeAt: (offset: number) => Place,
): void {
	const pending = tokens.map(token => ({token, depth: 0}));
	for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
		const {token, depth} = next;
		if (depth > depthMax) {
			throw nestedTooDeep(depthMax, placeAt(token.offset));
		}
		if ('items' in token) {
			for (const item of token.items) {
				if (item.key) pending.push({token: item.key, depth: depth + 1});
				if (item.value) pending.push({token: item.value, depth: depth + 1});
			}
		}
		if (token.type === 'document' && token.value) {
			pending.push({token: token.value, depth});
		}
	}
}

function syntaxProblems(
	documents: readonly Document.Parsed[],
	text: string,
	placeAt: (offset: number) => Place,
): readonly Problem[] {
	const tab = documents.flatMap(({errors}) => errors).find(({code}) => code === 'TAB_AS_INDENT');
	if (tab !== undefined) {
		// The parser's other complaints follow from this one.
		return [
			{
				code: 'yaml-syntax',
				message: 'This line is indented with a tab, unlike the rest of the file.',
				remedy: 'Replace the tabs with spaces.',
				place: placeAt(tab.pos[0]),
			},
		];
	}
	const cause =
		findOpenQuote(documents, text, placeAt) ?? findMissingSpace(documents, text, placeAt);
	if (cause !== null) {
		return [cause];
	}
	const problems = documents.flatMap(document =>
		[...document.errors, ...document.warnings].map(error => ({
			code: 'yaml-syntax',
			message: `${error.message.slice(0, MESSAGE_MAX).replace(/\.$/, '')}.`,
			remedy:
				'Fix the YAML: indent with spaces, not tabs, and quote text that contains `: ` or ` #`.',
			place: placeAt(error.pos[0]),
		})),
	);
	const second = documents[1];
	if (second !== undefined) {
		problems.push({
			code: 'yaml-syntax',
			message: 'The file holds more than one YAML document.',
			remedy: 'Keep one design per file: remove the `---` between them.',
			place: placeAt(second.range[0]),
		});
	}
	return problems;
}

/** Finds a quote that is not closed. The parser complains only where the text then ends: at the next quote, or at the end of the file. */
function findOpenQuote(
	[document]: readonly Document.Parsed[],
	text: string,
	placeAt: (offset: number) => Place,
): Problem | null {
	const [at = -1] = document?.errors[0]?.pos ?? [];
	if (at === -1) return null;
	let place: Place | undefined;
	visit(document ?? null, (_, node) => {
		if (!isScalar(node) || node.type?.startsWith('QUOTE') !== true) return;
		const [from = 0, to = 0] = node.range ?? [];
		const isClosedOnItsLine = /^(.).*\1$/.test(text.slice(from, to));
		if (from <= at && at <= to && !isClosedOnItsLine) place ??= placeAt(from);
	});
	const message = 'The quote that begins here is not closed.';
	return place
		? {code: 'yaml-syntax', message, remedy: 'End the text with the same quote.', place}
		: null;
}

/** Finds a colon without a space after it. The parser reads `key:value` as a text, and only complains that it is no key. */
function findMissingSpace(
	documents: readonly Document.Parsed[],
	text: string,
	placeAt: (offset: number) => Place,
): Problem | null {
	const [error] = documents.flatMap(({errors}) => errors);
	if (error === undefined || !KEY_ERRORS.includes(error.code)) return null;
	const lineStart = text.lastIndexOf('\n', error.pos[0]) + 1;
	const lines = text.slice(lineStart).split('\n', 2).join('\n');
	const match = /^(?<indent> *(?:- )?)(?<key>[A-Za-z][\w.-]{0,60}):(?<value>[^\s/:]\S{0,40})/m.exec(
		lines,
	);
	const {indent = '', key, value} = match?.groups ?? {};
	return match === null
		? null
		: {
				code: 'yaml-syntax',
				message: `A space is missing after the colon of \`${key}\`.`,
				remedy: `Write \`${key}: ${value}\`.`,
				place: placeAt(lineStart + match.index + indent.length),
			};
}

const KEY_ERRORS: readonly string[] = [
	'MULTILINE_IMPLICIT_KEY',
	'MISSING_CHAR',
	'BLOCK_AS_IMPLICIT_KEY',
];
