/** Reads the files that a user names, up to a size limit. It refuses devices, pipes and links that lead elsewhere. */
import {constants, type Stats} from 'node:fs';
import {type FileHandle, open, readdir, stat} from 'node:fs/promises';
import {join, resolve, sep} from 'node:path';
import {invalid, invalidFile, RingproofError} from '../errors.ts';
import {decodeText, readText} from '../input.ts';
import {FILE_LIMITS} from './limits.ts';
import {isGitFolder, realPlace} from './place.ts';
import type {UnpackOptions} from './unpack.ts';
import {withSlashes} from './windows.ts';

/**
 * Reads a text file.
 *
 * @throws RingproofError (65) if it is missing, not a regular file, too large, in an unknown encoding, or behind a link that leads elsewhere
 */
export async function readInput(
	file: string,
	what: string,
	bytesMax: number = FILE_LIMITS.document,
): Promise<string> {
	return readText(await readBytes(file, what, bytesMax), file);
}

/** Reads a file like `readInput`, for a reader that needs only its ASCII. So any code page will do, such as that of a ping from Windows. */
export const readAscii = async (file: string, what: string, bytesMax?: number): Promise<string> =>
	decodeText(await readBytes(file, what, bytesMax));

/** Reads a file like `readInput`, without decoding it. */
export async function readBytes(
	file: string,
	what: string,
	bytesMax: number = FILE_LIMITS.document,
): Promise<Uint8Array> {
	const bytes = await bytesIfThere(file, what, bytesMax);
	if (bytes === null) {
		throw unreadable(file, what, 'There is no such file.');
	}
	return bytes;
}

/** Reads a file that Ringproof appends to, or returns `null` if it does not exist. It is UTF-8, and a crash may have cut its last character. */
export async function readJournalIfThere(
	file: string,
	what: string,
	bytesMax: number,
): Promise<string | null> {
	const bytes = await bytesIfThere(file, what, bytesMax);
	return bytes === null ? null : new TextDecoder().decode(bytes);
}

/** Reads a file, or the members of an archive. `bytes` is `null` for members that were not selected. */
export async function readPacked(
	file: string,
	what: string,
	options: UnpackOptions,
): Promise<readonly {readonly name: string; readonly bytes: Uint8Array | null}[]> {
	const {bytesMax} = options;
	const {unpack} = await import('./unpack.ts');
	const bytes = await readBytes(file, what, bytesMax);
	try {
		return await unpack(file, bytes, options);
	} catch {
		throw unreadable(
			file,
			what,
			`It is packed, and either broken, encrypted or larger than ${String(bytesMax / 2 ** 20)} MiB when unpacked.`,
		);
	}
}

async function bytesIfThere(
	file: string,
	what: string,
	bytesMax: number,
): Promise<Uint8Array | null> {
	if (/^\/(dev|proc)\//.test(resolve(file))) {
		throw notAFile(file, what);
	}
	const place = await realPlace(file);
	try {
		// The type is checked first, because merely opening a device can trigger it.
		requireFile(await stat(place), {file, what, bytesMax});
		await using handle = await openToRead(place);
		requireFile(await handle.stat(), {file, what, bytesMax});
		return await bytesOf(handle, {file, what, bytesMax});
	} catch (error) {
		const {code} = error as NodeJS.ErrnoException;
		if (error instanceof RingproofError || code === undefined) {
			throw error;
		}
		if (code === 'ENOENT' || code === 'ENOTDIR') {
			return null;
		}
		throw unreadable(file, what, REASONS[code] ?? `System error ${code}.`);
	}
}

/** Reads one file of a saved run's folder. It refuses links, because the folder may come from elsewhere. */
export async function readPart(
	{folder, name}: {readonly folder: string; readonly name: string},
	what: string,
	bytesMax: number,
): Promise<string> {
	const file = join(folder, name);
	if ((await realPlace(file)) !== join(await realPlace(folder), name)) {
		throw unreadable(file, what, 'It is a link, which no run writes there.');
	}
	return readInput(file, what, bytesMax);
}

/** Returns whether a path is a folder, a file or missing. Other problems are reported when it is read. */
export async function readPathKind(path: string): Promise<'folder' | 'file' | 'missing'> {
	const place = await realPlace(path);
	return stat(place).then(
		found => (found.isDirectory() ? 'folder' : 'file'),
		() => 'missing',
	);
}

/** Returns the names of the files in the folder that the command runs in. */
export async function filesHere(): Promise<readonly string[]> {
	const entries = await readdir('.', {withFileTypes: true});
	return entries.filter(entry => entry.isFile()).map(({name}) => name);
}

/**
 * Lists the files below a folder by name, or returns the path itself if it is no folder. It skips links and Git's files.
 * The paths have slashes on every system.
 */
export async function filesAt(
	path: string,
	onForbidden?: (folder: string) => void,
): Promise<readonly string[]> {
	if ((await readPathKind(path)) !== 'folder') {
		return [withSlashes(path)];
	}
	const place = await realPlace(path);
	const files: string[] = [];
	const folders = place.split(sep).some(isGitFolder) ? [] : [''];
	for (const folder of folders) {
		const entries = await readdir(join(place, folder), {withFileTypes: true}).catch(
			(error: unknown) => {
				const {code = ''} = error as NodeJS.ErrnoException;
				if (!['EACCES', 'EPERM'].includes(code) || folder === '' || onForbidden === undefined) {
					throw unreadable(join(path, folder), 'folder', REASONS[code] ?? `System error ${code}.`);
				}
				onForbidden(withSlashes(join(path, folder)));
				return [];
			},
		);
		for (const entry of entries) {
			if (entry.isFile()) files.push(withSlashes(join(path, folder, entry.name)));
			if (entry.isDirectory() && !isGitFolder(entry.name)) folders.push(join(folder, entry.name));
		}
	}
	return files.sort();
}

type Wanted = {readonly file: string; readonly what: string; readonly bytesMax: number};

function requireFile(found: Stats, {file, what, bytesMax}: Wanted): void {
	if (found.isDirectory()) {
		throw unreadable(file, what, 'It is a folder, not a file.');
	}
	if (!found.isFile()) {
		throw notAFile(file, what);
	}
	if (found.size > bytesMax) {
		throw tooLarge(file, what, bytesMax);
	}
}

/** Reads no more than allowed, also of a file that grows or does not say its size. */
async function bytesOf(handle: FileHandle, {file, what, bytesMax}: Wanted): Promise<Uint8Array> {
	const chunks: Buffer[] = [];
	let byteCount = 0;
	// `end` is inclusive, so one extra byte is read, which reveals a file that is too large.
	for await (const chunk of handle.createReadStream({end: bytesMax, autoClose: false})) {
		chunks.push(chunk as Buffer);
		byteCount += (chunk as Buffer).length;
	}
	if (byteCount > bytesMax) {
		throw tooLarge(file, what, bytesMax);
	}
	return Buffer.concat(chunks);
}

function tooLarge(file: string, what: string, bytesMax: number): Error {
	return invalidFile(file, {
		code: 'file-too-large',
		message: `The ${what} is larger than ${bytesMax} bytes.`,
		remedy: 'No more is read.',
	});
}

const REASONS: Readonly<Record<string, string>> = {
	EACCES: 'This user may not read it.',
	EPERM: 'This user may not read it.',
	EBUSY: 'Another program has it open.',
};

const notAFile = (file: string, what: string): Error =>
	unreadable(file, what, 'It is a device or a pipe, not a file.');

function unreadable(file: string, what: string, reason: string): Error {
	return invalid(
		'unreadable-file',
		`The ${what} \`${file}\` cannot be read. ${reason}`,
		'Check the path; it is relative to the current folder.',
	);
}

/** These flags keep a newly created link or a pipe without a writer from blocking the read. */
export const openToRead = (place: string): Promise<FileHandle> =>
	open(place, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
