/**
 * Finds the encoding of a text file. Windows PowerShell's `>` writes UTF-16, even for output from a Linux machine, and older
 * editors write Windows-1252. Each line that is not valid UTF-8 is read as Windows-1252, because one file may have both.
 */

const ASCII_SHARE = 0.4;
const PIECE_BYTES = 2 ** 18;
const HELD_BYTES_MAX = 10_000;

/** Decodes a whole file. */
export function decodeText(bytes: Uint8Array): string {
	const decode = decoderFor(bytes);
	let text = '';
	for (let start = 0; start < bytes.length; start += PIECE_BYTES) {
		text += decode(bytes.subarray(start, start + PIECE_BYTES));
	}
	return text + decode();
}

/** Decodes the next piece of a file, which may end within a character. Without a piece, it returns what it has held back. */
export type Decode = (piece?: Uint8Array) => string;

/** Chooses a decoder from the file's first few hundred bytes. */
export function decoderFor(beginning: Uint8Array): Decode {
	const encoding = encodingOf(beginning);
	const decoder = new TextDecoder(encoding);
	if (encoding !== 'utf-8') return piece => decoder.decode(piece, {stream: piece !== undefined});
	let held = new Uint8Array();
	return (piece = new Uint8Array()) => {
		const bytes = new Uint8Array(held.length + piece.length);
		bytes.set(held);
		bytes.set(piece, held.length);
		// Whole lines are decoded together, unless one is very long.
		const isLong = bytes.length > HELD_BYTES_MAX && !bytes.includes(LINE_FEED);
		const end = isLong ? lastCharacterAt(bytes) : bytes.lastIndexOf(LINE_FEED) + 1;
		held = bytes.subarray(piece.length === 0 ? bytes.length : end);
		return decodeLines(bytes.subarray(0, bytes.length - held.length));
	};
}

const LINE_FEED = 0x0a;

/** The further bytes of a character in UTF-8 begin with the bits 10, and there are three at most. */
const lastCharacterAt = (bytes: Uint8Array): number =>
	bytes.findLastIndex((byte, index) => byte >> 6 !== 2 || index < bytes.length - 3);

function decodeLines(bytes: Uint8Array): string {
	const text = new TextDecoder().decode(bytes);
	if (!text.includes('\uFFFD')) return text;
	const lines = text.split('\n');
	return fromCodePage(bytes)
		.split('\n')
		.map((line, index) => {
			const asUtf8 = lines[index] ?? '';
			// `ï¿½` is U+FFFD in UTF-8, so the file itself has that character.
			return asUtf8.includes('\uFFFD') && !line.includes('ï¿½') ? line.replace(/^ï»¿/, '') : asUtf8;
		})
		.join('\n');
}

/** Without `stream`, Node.js 20 decodes Latin-1 instead, which lacks `€` and the curly quotes. */
const fromCodePage = (bytes: Uint8Array): string =>
	new TextDecoder('windows-1252').decode(bytes, {stream: true});

function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
	const [first, second] = bytes;
	if (first === 0xff && second === 0xfe) {
		return 'utf-16le';
	}
	if (first === 0xfe && second === 0xff) {
		return 'utf-16be';
	}
	const [atEven, atOdd] = [zerosAt(0, bytes), zerosAt(1, bytes)];
	if (atEven === atOdd) return 'utf-8';
	return atOdd ? 'utf-16le' : 'utf-16be';
}

/** Encodes an edited text in the encoding of the file that it came from, with that file's byte order mark. */
export function encodeLike(original: Uint8Array, edited: string): Uint8Array {
	const encoding = encodingOf(original);
	const decoded = new TextDecoder(encoding, {ignoreBOM: true}).decode(original);
	const text = decoded.startsWith('\uFEFF') ? `\uFEFF${edited}` : edited;
	if (encoding === 'utf-8') {
		return decoded.endsWith(decodeText(original))
			? new TextEncoder().encode(text)
			: withLinesOf(original, edited);
	}
	const view = new DataView(new ArrayBuffer(2 * text.length));
	for (let index = 0; index < text.length; index += 1) {
		view.setUint16(2 * index, text.charCodeAt(index), encoding === 'utf-16le');
	}
	return new Uint8Array(view.buffer);
}

/** Keeps the bytes of unchanged lines. The others are written in Windows-1252, if that has all their characters. */
function withLinesOf(original: Uint8Array, text: string): Uint8Array {
	const bytesByLine = new Map<string, Uint8Array>();
	for (let start = 0; start < original.length;) {
		const end = original.indexOf(LINE_FEED, start) + 1 || original.length;
		const bytes = original.subarray(start, end);
		bytesByLine.set(decodeLines(bytes), bytes);
		start = end;
	}
	const codePage = fromCodePage(Uint8Array.from({length: 256}, (_, byte) => byte));
	const encode = (line: string): Uint8Array => {
		const bytes = Uint8Array.from(line, character => codePage.indexOf(character));
		return decodeLines(bytes) === line ? bytes : new TextEncoder().encode(line);
	};
	return Uint8Array.from(
		text.split(/(?<=\n)/).flatMap(line => [...(bytesByLine.get(line) ?? encode(line))]),
	);
}

/** Whether enough of the even (0) or odd (1) places hold zeros, as the upper halves of ASCII characters do. */
function zerosAt(parity: 0 | 1, bytes: Uint8Array): boolean {
	const sample = bytes.subarray(0, 512).filter((_, index) => index % 2 === parity);
	return (
		sample.length > 0 && sample.filter(byte => byte === 0).length > ASCII_SHARE * sample.length
	);
}
