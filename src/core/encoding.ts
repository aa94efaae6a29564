/** Detects the encoding of a text file. Windows PowerShell's `>` writes UTF-16, even for output from a Linux machine. */

const ASCII_SHARE = 0.4;

/** Node and browsers both have `TextDecoder`; their types differ. */
export type Decoder = Pick<InstanceType<typeof TextDecoder>, 'decode'>;

/** Chooses a decoder from the file's first few hundred bytes. */
export function decoderFor(bytes: Uint8Array): Decoder {
	return new TextDecoder(encodingOf(bytes));
}

function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
	const [first, second] = bytes;
	if (first === 0xff && second === 0xfe) {
		return 'utf-16le';
	}
	if (first === 0xfe && second === 0xff) {
		return 'utf-16be';
	}
	return zerosAt(1, bytes) && !zerosAt(0, bytes) ? 'utf-16le' : 'utf-8';
}

/** Encodes an edited text in the encoding of the file that it came from, with that file's byte order mark. */
export function encodeLike(original: Uint8Array, edited: string): Uint8Array {
	const encoding = encodingOf(original);
	const decoded = new TextDecoder(encoding, {ignoreBOM: true}).decode(original);
	const text = decoded.startsWith('\uFEFF') ? `\uFEFF${edited}` : edited;
	if (encoding === 'utf-8') {
		return decoded.includes('\uFFFD')
			? withLinesOf(original, text)
			: new TextEncoder().encode(text);
	}
	const view = new DataView(new ArrayBuffer(2 * text.length));
	for (let index = 0; index < text.length; index += 1) {
		view.setUint16(2 * index, text.charCodeAt(index), encoding === 'utf-16le');
	}
	return new Uint8Array(view.buffer);
}

const LINE_FEED = 0x0a;

/**
 * Encodes a text, and restores the original bytes of unchanged lines. A comment in a Windows code page would not
 * survive decoding as UTF-8.
 */
function withLinesOf(original: Uint8Array, text: string): Uint8Array {
	const bytesByLine = new Map<string, Uint8Array[]>();
	for (let start = 0; start < original.length;) {
		const end = original.indexOf(LINE_FEED, start) + 1 || original.length;
		const bytes = original.subarray(start, end);
		const line = new TextDecoder('utf-8', {ignoreBOM: true}).decode(bytes);
		bytesByLine.set(line, bytesByLine.get(line)?.concat(bytes) ?? [bytes]);
		start = end;
	}
	return Uint8Array.from(
		text
			.split(/(?<=\n)/)
			.flatMap(line => [...(bytesByLine.get(line)?.shift() ?? new TextEncoder().encode(line))]),
	);
}

/** Whether enough of the even (0) or odd (1) places hold zeros, as the upper halves of ASCII characters do. */
function zerosAt(parity: 0 | 1, bytes: Uint8Array): boolean {
	const sample = bytes.subarray(0, 512).filter((_, index) => index % 2 === parity);
	return (
		sample.length > 0 && sample.filter(byte => byte === 0).length > ASCII_SHARE * sample.length
	);
}
