/**
 * The stage with which every reader begins. It turns bytes into text, limits lines, their length and depth
 * before anything is parsed, and undoes what terminals and word processors do to a line. YAML has limits of its own, in `yaml.ts`.
 */
import {ensureString} from 'ensure-string';
import {invalidFile, invalidInput} from './errors.ts';

export const TEXT_LIMITS = {
	/** Empty lines count too. A ping with a reply each second for five days has fewer. */
	lines: 500_000,
	/** `fping -C` prints all times of a target in one line. Those of five days take less. */
	lineCharacters: 4_000_000,
} as const;

/** A file to import reaches its size limit first, unless its lines average fewer than 16 characters. */
export const IMPORT_LIMITS = {...TEXT_LIMITS, lines: 2_100_000} as const;

/** Ringproof's own files have a value in each line, which may be long. They reach their size limits with fewer lines. */
export const RECORD_LIMITS = {lines: 8_000_000, lineCharacters: Infinity} as const;

export const JSON_LIMITS = {
	/** Ringproof's own files have fewer than 20 levels. */
	depth: 100,
	/** Any number of mappings and lists up to this one is read. */
	collections: 100_000,
	/** Beyond it, each needs this many characters of the text. They take far more memory than that. */
	charactersEach: 10,
} as const;

/** Reads UTF-8, UTF-16 with its byte order mark, or else Windows-1252. ASCII comes out right from any code page. */
export function decodeText(bytes: Uint8Array): string {
	const text = ensureString(bytes);
	// Node.js 20 takes Windows-1252 for Latin-1 unless it streams, and so makes control characters of dashes, curly quotes and the euro sign.
	return text.length === bytes.length && /[\u0080-\u009F]/.test(text)
		? new TextDecoder('windows-1252').decode(bytes, {stream: true})
		: text;
}

/** What no Western text has, and what is left where other bytes were taken for Windows-1252. */
const GARBLED = new RegExp(
	[
		// Control characters.
		String.raw`[\u0080-\u009F]`,
		// UTF-8 in a file that also has other bytes.
		String.raw`[ÂÃ][\u00A0-¿]|â[€”]`,
		// A word in another alphabet.
		'[À-ÿ]{4}',
	].join('|'),
);

/** UTF-16 without its byte order mark has a zero beside each letter. */
const UNMARKED = /^\0?(?:[^\0]\0){4}/;

/**
 * Decodes a file whose words are shown or written back.
 * @throws RingproofError (65) if they would be garbled
 */
export function readText(bytes: Uint8Array, file: string): string {
	const text = decodeText(bytes);
	// Valid UTF-8 beyond ASCII has more bytes than characters. A file with other zeros than those of UTF-16 is no text, and its reader says so.
	const index =
		text.length < bytes.length ? -1 : text.search(text.includes('\0') ? UNMARKED : GARBLED);
	if (index === -1) return text;
	throw unreadableEncoding(file, text.slice(0, index));
}

function unreadableEncoding(file: string, textBefore: string): Error {
	const before = textBefore.split('\n');
	return invalidInput([
		{
			code: 'unreadable-encoding',
			message: `${file} has characters that cannot be read in the encoding that it was saved with.`,
			remedy: 'Save it as UTF-8. In Notepad, choose that under File > Save As > Encoding.',
			place: {file, line: before.length, column: (before.at(-1) ?? '').length + 1},
		},
	]);
}

/** A terminal may double the carriage return, and `\r\0\n` is UTF-16 that was read as bytes. */
const LINE_END = /\r{1,9}\0?\n|[\r\n]/;

/** @throws RingproofError (65) if the text has too many lines, or one that is too long */
export function readLines(
	text: string,
	file: string | undefined,
	limits: Readonly<Record<keyof typeof TEXT_LIMITS, number>> = TEXT_LIMITS,
): readonly string[] {
	const lines = text.split(LINE_END, limits.lines + 1);
	const index = lines.findIndex(
		(line, at) => at === limits.lines || line.length > limits.lineCharacters,
	);
	if (index === -1) return lines;
	const excess =
		index === limits.lines
			? `more than ${limits.lines.toLocaleString('en-US')} lines`
			: `a line of more than ${limits.lineCharacters.toLocaleString('en-US')} characters`;
	throw invalidInput([
		{
			code: 'file-too-large',
			message: `${file ?? 'The text'} has ${excess}.`,
			remedy: 'Give a part of it, as the program wrote it.',
			...(file !== undefined && {place: {file, line: index + 1, column: 1}}),
		},
	]);
}

/** Reads a log of any length in constant memory. A line that is too long is broken, so that nothing of it is lost. */
export async function streamLines(
	log: {readonly name: string; readonly text: Iterable<string> | AsyncIterable<string>},
	read: (line: string) => void,
	signal?: AbortSignal,
): Promise<void> {
	let rest = '';
	for await (const piece of log.text) {
		signal?.throwIfAborted();
		if (UNMARKED.test(piece)) throw unreadableEncoding(log.name, '');
		// A crash or a rotation leaves runs of zeros. The journal's export format has up to eight of its own.
		const text = rest + (piece.includes('\0') ? piece.replaceAll(/\0{16}\0*/g, '') : piece);
		// A line feed may follow a last carriage return in the next piece.
		const end = text.length - (/\r*$/.exec(text.slice(-9))?.[0].length ?? 0);
		const lines = text.slice(0, end).split(text.includes('\r') ? LINE_END : '\n');
		rest = (lines.pop() ?? '') + text.slice(end);
		if (rest.length > TEXT_LIMITS.lineCharacters) {
			lines.push(rest);
			rest = '';
		}
		for (const line of lines) read(line);
	}
	if (rest !== '') read(rest.trimEnd());
}

/** A terminal's colours and titles. */
// oxlint-disable-next-line no-control-regex -- these characters are what is removed
export const TERMINAL_CODE = /\u001B(?:\[[\d;?]{0,40}[A-Za-z]|\][^\u0007\u001B\n]*\u0007)/g;

/** Also byte order marks, characters without width, and DOS's end of file. Before a zero, each is part of a binary number. */
const HIDDEN = new RegExp(
	String.raw`${TERMINAL_CODE.source}|[\u001A\u00AD\u200B\u2060\uFEFF](?!\0)`,
	'g',
);

export const ODD_SPACE = /[\u00A0\u2000-\u200A\u202F\u3000]/g;

/** Returns a line as the program printed it, without hidden characters and with plain spaces, hyphens and quotes. */
export const plainLine = (line: string): string =>
	/[^\t -~]/.test(line)
		? line
				.replaceAll(HIDDEN, '')
				.replaceAll(ODD_SPACE, ' ')
				.replaceAll(/[\u2010\u2011]/g, '-')
				.replaceAll(/[“”]/g, '"')
				.replaceAll(/[‘’]/g, "'")
		: line;

const ENTITIES: Readonly<Record<string, string>> = {
	'&lt;': '<',
	'&gt;': '>',
	'&quot;': '"',
	'&#39;': "'",
	'&#x27;': "'",
	'&nbsp;': ' ',
	'&amp;': '&',
};

/** Undoes the escapes of HTML. */
export const withoutEntities = (line: string): string =>
	line.replaceAll(/&(?:lt|gt|quot|#39|#x27|nbsp|amp);/g, entity => ENTITIES[entity] ?? entity);

/** Removes the numbers that `cat -n` and editors put before every line. `numbered` matches one, with the digits as its first group. */
export function withoutLineNumbers(lines: readonly string[], numbered: RegExp): readonly string[] {
	const numbers = lines.filter(line => line !== '').map(line => Number(numbered.exec(line)?.[1]));
	const consecutive = numbers.filter((number, index) => number - 1 === numbers[index - 1]).length;
	const isNumbered = consecutive >= 2 && consecutive > 0.7 * (numbers.length - 1);
	return isNumbered ? lines.map(line => line.replace(numbered, '')) : lines;
}

/** Refuses RTF, which TextEdit and WordPad write unless they are told otherwise. */
export function refuseRichText(text: string, file: string | undefined): void {
	if (!text.startsWith(String.raw`{\rtf`)) return;
	throw invalidFile(file, {
		code: 'rich-text',
		message: `${file ?? 'The text'} is in Rich Text Format (RTF).`,
		remedy: 'Save it as plain text. In TextEdit, choose Format > Make Plain Text first.',
	});
}

export const NO_JSON = 'It is not JSON, or has too many lists or levels.';

/** Returns `undefined` if the text is not JSON, or is beyond `JSON_LIMITS`. */
export function readJson(text: string): unknown {
	try {
		return isWithinLimits(text) ? JSON.parse(text) : undefined;
	} catch {
		return undefined;
	}
}

function isWithinLimits(json: string): boolean {
	let collectionsLeft = Math.max(JSON_LIMITS.collections, json.length / JSON_LIMITS.charactersEach);
	let [depth, isInText] = [0, false];
	for (let index = 0; index < json.length; index += 1) {
		const character = json.charAt(index);
		if (character === '"') isInText = !isInText;
		if (character === '\\') index += 1;
		if (isInText) continue;
		if (character === '}' || character === ']') depth -= 1;
		if (character === '{' || character === '[') {
			depth += 1;
			collectionsLeft -= 1;
			if (depth > JSON_LIMITS.depth || collectionsLeft < 0) return false;
		}
	}
	return true;
}
