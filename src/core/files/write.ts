/**
 * Writes files atomically, and never through a link that leads elsewhere. A full disk or a missing permission becomes
 * an error for the user, not an internal error.
 */
import {randomBytes} from 'node:crypto';
import {constants, type Stats} from 'node:fs';
import {
	lstat,
	access,
	appendFile,
	chmod,
	chown,
	mkdir,
	mkdtemp,
	rm,
	rmdir,
	stat,
	writeFile,
} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {basename, dirname, join} from 'node:path';
import {RingproofError, unavailable} from '../errors.ts';
import {realPlace} from './place.ts';
import {forbiddenName, IS_WINDOWS, move} from './windows.ts';

type Content = string | Uint8Array;

/** Resolves the links in a path, and refuses a name that this system does not allow. */
async function placeToWrite(path: string): Promise<string> {
	const place = await realPlace(path);
	const name = forbiddenName(place);
	if (name !== undefined) throw refused(path, `Windows does not allow the name \`${name}\``);
	return place;
}

/** Creates a folder and any missing parents. */
export async function makeFolder(
	folder: string,
	{mode = 0o777}: {readonly mode?: number} = {},
): Promise<void> {
	const place = await placeToWrite(folder);
	await withFileErrors(folder, async () => {
		try {
			await mkdir(place, {recursive: true, mode});
		} catch (error) {
			// Node reports ENOENT for a read-only or full disk. A single level shows the real cause.
			if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
			for (const level of await missingFolders(place)) await mkdir(level, {mode});
		}
	});
}

/** Creates a new folder and returns its path. A number is appended if the name is taken. */
export async function newFolder(parent: string, name: string): Promise<string> {
	await makeFolder(parent);
	for (let attempt = 1; ; attempt += 1) {
		const folder = join(parent, attempt === 1 ? name : `${name}-${String(attempt)}`);
		if (await createIfFree(folder, () => mkdir(folder))) {
			return folder;
		}
	}
}

/** Checks that a folder can be written to, before long work begins. It does not create the folder. */
export async function requireWritable(folder: string): Promise<void> {
	if (IS_WINDOWS) await placeToWrite(folder);
	const trial = join(await nearestExisting(folder), randomName('.trial'));
	await withFileErrors(folder, async () => {
		const place = await realPlace(trial);
		try {
			await writeFile(place, 'x', {flag: 'wx'});
		} finally {
			await rm(place, {force: true});
		}
	});
}

export async function nearestExisting(folder: string): Promise<string> {
	const isThere = await access(folder).then(
		() => true,
		() => false,
	);
	return isThere || dirname(folder) === folder ? folder : nearestExisting(dirname(folder));
}

/** Creates a temporary folder for results that could not be written to the requested place. */
export function spareFolder(): Promise<string> {
	return mkdtemp(join(tmpdir(), 'ringproof-run-'));
}

/** Returns whether `create` made something new, or `false` if its name is taken. */
export const createIfFree = (path: string, create: () => Promise<unknown>): Promise<boolean> =>
	withFileErrors(path, async () => {
		try {
			await create();
			return true;
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
			throw error;
		}
	});

/** Returns a name that nobody else has, or can guess. */
export const randomName = (stem: string): string => `${stem}-${randomBytes(6).toString('hex')}`;

/** Whether anything has this name, also a link that leads nowhere. */
export const isTaken = async (path: string): Promise<boolean> =>
	(await lstat(path).catch(() => null)) !== null;

/** Writes the whole file or leaves what was there. A file that is replaced keeps its owner and mode. */
export async function writeAtomically(
	file: string,
	content: Content,
	{mode = 0o666}: {readonly mode?: number} = {},
): Promise<void> {
	const {place, fresh} = await writeAside({file, content, mode});
	try {
		await withFileErrors(file, () => move(fresh, place));
	} catch (error) {
		await discard(fresh);
		throw error;
	}
}

type Write = {readonly file: string; readonly content: Content; readonly mode?: number};

/** A file that is written under the hidden name `fresh`, and has yet to be moved to `place`. */
type Aside = {readonly file: string; readonly place: string; readonly fresh: string};

/** Writes all files with their folders, or leaves everything as it was. `beforeMoving` runs once all content is on the disk. */
export async function writeTogether(
	writes: readonly Write[],
	beforeMoving: () => Promise<void>,
): Promise<void> {
	const undoSteps: (() => Promise<unknown>)[] = [];
	const asides: Aside[] = [];
	try {
		for (const write of writes) {
			for (const folder of await missingFolders(dirname(write.file))) {
				await makeFolder(folder);
				undoSteps.push(() => rmdir(folder));
			}
			const aside = await writeAside(write);
			asides.push(aside);
			undoSteps.push(() => discard(aside.fresh));
		}
		await beforeMoving();
		for (const {file, place, fresh} of asides) {
			const isNew = (await nearestExisting(place)) !== place;
			if (!isNew) await withFileErrors(file, () => move(place, earlierOf(fresh)));
			undoSteps.push(() => (isNew ? discard(place) : move(earlierOf(fresh), place)));
			await withFileErrors(file, () => move(fresh, place));
		}
	} catch (error) {
		for (const undo of undoSteps.toReversed()) await undo().catch(() => undefined);
		throw error;
	}
	for (const {fresh} of asides) await discard(earlierOf(fresh));
}

const earlierOf = (fresh: string): string => `${fresh}-earlier`;

const discard = (file: string): Promise<void> => rm(file, {force: true}).catch(() => undefined);

/** Lists the folder and its parents as far as they are missing, the outermost first. */
async function missingFolders(folder: string): Promise<readonly string[]> {
	if ((await nearestExisting(folder)) === folder) return [];
	return [...(await missingFolders(dirname(folder))), folder];
}

async function writeAside({file, content, mode = 0o666}: Write): Promise<Aside> {
	const place = await placeToWrite(file);
	const fresh = join(dirname(place), randomName(`.${basename(place)}`));
	await withFileErrors(file, async () => {
		const there = await stat(place).catch(() => null);
		if (there !== null && !there.isFile()) {
			throw notAFile(file);
		}
		try {
			await writeFile(fresh, content, {flag: 'wx', mode: there === null ? mode : 0o600});
			if (there !== null) await copyOwnerAndMode(there, fresh);
		} catch (error) {
			await discard(fresh);
			throw error;
		}
	});
	return {file, place, fresh};
}

/** Copies a file's owner and mode as far as possible. Only root may change the owner, and some file systems have neither. */
async function copyOwnerAndMode({uid, gid, mode}: Stats, file: string): Promise<void> {
	await chown(file, uid, gid)
		.catch(() => chown(file, -1, gid))
		.catch(() => undefined);
	await chmod(file, mode & 0o777).catch(() => undefined);
}

/** Appends to a file that `writeAtomically` has created. */
export async function addTo(file: string, text: string): Promise<void> {
	const place = await realPlace(file);
	const flag = constants.O_WRONLY | constants.O_APPEND | constants.O_NOFOLLOW;
	await withFileErrors(file, () => appendFile(place, text, {flag}));
}

export async function removeFile(file: string): Promise<void> {
	const place = await realPlace(file);
	await withFileErrors(file, () => rm(place, {force: true}));
}

/** The explanation for each error code of the file system. */
export const ERROR_EXPLANATIONS: Readonly<Record<string, string>> = {
	ENOSPC: 'the disk is full',
	EDQUOT: 'this user may store no more there',
	EFBIG: 'it is larger than a file may be here',
	EACCES: 'this user may not write there',
	EPERM: `this user may not write there${IS_WINDOWS ? ', or another program has it open' : ''}`,
	EBUSY: 'another program has it open',
	ELOCKED: 'another command keeps it locked',
	EROFS: 'the file system is read-only',
	ENOENT: 'its folder does not exist',
	ENOTDIR: 'a part of the path is a file',
	EEXIST: 'a part of the path is not a folder',
};

/** Runs the work, and turns an error of the file system into a `RingproofError` that names `path`. */
export async function withFileErrors<Result>(
	path: string,
	work: () => Promise<Result>,
): Promise<Result> {
	try {
		return await work();
	} catch (error) {
		const {code} = error as NodeJS.ErrnoException;
		if (error instanceof RingproofError || code === undefined) {
			throw error;
		}
		throw refused(path, ERROR_EXPLANATIONS[code] ?? `system error ${code}`, error);
	}
}

/** The same failure, for the path that the user knows. Other errors stay as they are. */
export function renamedFailure(error: unknown, path: string): unknown {
	const cause = error instanceof RingproofError ? error.cause : undefined;
	const code = (cause as NodeJS.ErrnoException | undefined)?.code;
	return code === undefined
		? error
		: refused(path, ERROR_EXPLANATIONS[code] ?? `system error ${code}`, cause);
}

const notAFile = (path: string): Error => refused(path, 'it is a folder, a device or a pipe');

const refused = (path: string, why: string, cause?: unknown): Error =>
	unavailable('cannot-write', `\`${path}\` cannot be written: ${why}.`, {
		remedy: isOutOfSpace(cause)
			? 'Free some space there, or name another place.'
			: 'Name another place.',
		cause,
	});

const isOutOfSpace = (cause: unknown): boolean =>
	['ENOSPC', 'EDQUOT'].includes((cause as NodeJS.ErrnoException | undefined)?.code ?? '');
