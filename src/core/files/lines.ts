/** Streams plain or compressed text of any length in constant memory. */
import {spawn} from 'node:child_process';
import {Readable} from 'node:stream';
import {createGunzip} from 'node:zlib';
import {invalid} from '../errors.ts';
import {decodeText, TEXT_LIMITS} from '../input.ts';
import {openToRead, readPathKind} from './read.ts';
import {realPlace} from './place.ts';

/** The magic numbers of compressed files, with the program that unpacks each format that Node.js cannot. */
const PACKED: readonly {readonly magic: string; readonly program: string | null}[] = [
	{magic: '1f8b', program: null},
	{magic: 'fd377a58', program: 'xz'},
	{magic: '28b52ffd', program: 'zstd'},
	{magic: '425a68', program: 'bzip2'},
];

const LINE_FEED = Buffer.of(10);

/** The bytes of a line feed in UTF-16, by the byte order mark. */
const LINE_FEEDS: Readonly<Record<string, Buffer>> = {
	fffe: Buffer.of(10, 0),
	feff: Buffer.of(0, 10),
};

/**
 * Gives the file’s text piece by piece, and how many bytes of the file each took.
 *
 * @throws RingproofError (65) when there is no such file, or it cannot be unpacked here
 */
export async function* textOfFile(
	file: string,
	onBytes: (count: number) => void,
): AsyncGenerator<string> {
	if ((await readPathKind(file)) !== 'file') {
		throw unreadable(file, 'There is no such file.');
	}
	await using handle = await openToRead(await realPlace(file));
	if (!(await handle.stat()).isFile()) {
		throw unreadable(file, 'It is a device or a pipe.');
	}
	yield* readStreamText(handle.createReadStream({autoClose: false, highWaterMark: 2 ** 18}), {
		file,
		onBytes,
	});
}

type Source = {readonly file: string; readonly onBytes: (count: number) => void};

/**
 * Yields the text of a stream, such as standard input, piece by piece.
 *
 * @throws RingproofError (65) when it cannot be unpacked here
 */
export async function* readStreamText(
	raw: Readable,
	{file, onBytes}: Source,
): AsyncGenerator<string> {
	const pieces = (raw as AsyncIterable<Buffer>)[Symbol.asyncIterator]();
	const first = await pieces.next();
	if (first.done === true) {
		return;
	}
	const begin = first.value.toString('hex', 0, 4);
	const packed = PACKED.find(({magic}) => begin.startsWith(magic));
	async function* all(): AsyncGenerator<Buffer> {
		for (
			let piece: IteratorResult<Buffer> = first;
			piece.done !== true;
			piece = await pieces.next()
		) {
			onBytes(piece.value.length);
			yield piece.value;
		}
	}
	try {
		const plain =
			packed === undefined ? all() : unpacked(Readable.from(all()), packed.program, file);
		yield* decodedByLine(plain);
	} catch (error) {
		const {code} = error as NodeJS.ErrnoException;
		if (code?.startsWith('Z_') === true) {
			throw unreadable(file, 'It is damaged, or was cut off while it was packed.');
		}
		throw error;
	}
}

/** Decodes each line by itself, so that no character is cut in two, and a damaged byte spoils no other line. */
async function* decodedByLine(pieces: AsyncIterable<Buffer>): AsyncGenerator<string> {
	let rest: Buffer = Buffer.alloc(0);
	let mark: Buffer | undefined;
	const decode = (line: Buffer): string =>
		decodeText(mark?.length === 2 ? Buffer.concat([mark, line]) : line);
	for await (const piece of pieces) {
		rest = Buffer.concat([rest, piece]);
		if (rest.length < 2) continue;
		if (mark === undefined) {
			// Every line of UTF-16 needs the byte order mark, which is no character.
			mark = rest.subarray(0, decodeText(rest.subarray(0, 2)) === '' ? 2 : 0);
			rest = rest.subarray(mark.length);
		}
		const lineFeed = LINE_FEEDS[mark.toString('hex')] ?? LINE_FEED;
		let text = '';
		for (let at = rest.indexOf(lineFeed); at !== -1; at = rest.indexOf(lineFeed)) {
			text += decode(rest.subarray(0, at + lineFeed.length));
			rest = rest.subarray(at + lineFeed.length);
		}
		// A line without an end must not fill the memory.
		const overlong = rest.length > TEXT_LIMITS.lineCharacters ? rest.length - (rest.length % 2) : 0;
		yield text + decode(rest.subarray(0, overlong));
		rest = rest.subarray(overlong);
	}
	yield decode(rest);
}

async function* unpacked(
	raw: Readable,
	program: string | null,
	file: string,
): AsyncGenerator<Buffer> {
	if (program === null) {
		yield* raw.pipe(createGunzip()) as AsyncIterable<Buffer>;
		return;
	}
	const child = spawn(program, ['-dc'], {stdio: ['pipe', 'pipe', 'ignore']});
	const ended = new Promise<number | null>(resolve => {
		child.once('error', () => {
			resolve(null);
		});
		child.once('close', resolve);
	});
	// If the caller stops reading early, the child's pipe closes, which is no error.
	child.stdin.on('error', () => undefined);
	raw.pipe(child.stdin);
	try {
		yield* child.stdout as AsyncIterable<Buffer>;
		const code = await ended;
		if (code !== 0) {
			throw unreadable(
				file,
				code === null
					? `\`${program}\` unpacks it, which is not installed here.`
					: `\`${program}\` could not unpack it.`,
			);
		}
	} finally {
		child.kill();
	}
}

const unreadable = (file: string, reason: string): Error =>
	invalid(
		'unreadable-file',
		`The log \`${file}\` cannot be read. ${reason}`,
		'Check the path, or unpack the file first.',
	);
