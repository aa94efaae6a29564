/** Writing over files that are already there. Nobody's edits are lost: a copy is kept unless a checksum shows that there are none. */
import {constants} from 'node:fs';
import {copyFile, stat} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {checksumOf, isUnedited} from '../checksum.ts';
import {uninterrupted} from './folder.ts';
import {requireDistinct} from './letter-case.ts';
import {FILE_LIMITS} from './limits.ts';
import {realPlace} from './place.ts';
import {readInput} from './read.ts';
import {createIfFree, makeFolder, writeAtomically, writeTogether} from './write.ts';

/** Lists the checksums of the files in its folder that cannot hold their own: a line for each, with checksum and path. */
const CHECKSUM_LIST = '.ringproof-checksums';

/**
 * Writes a file that holds its own checksum, and makes its folder. The output of another command is copied like anybody's file.
 * Returns the path of the copy of what was there, or `null` when none was needed.
 */
export async function replaceFile(
	file: string,
	text: string,
	{command, force}: {readonly command: string; readonly force: boolean},
): Promise<string | null> {
	const needsCopy =
		!force && (await holdsWork(file, there => there === text || isUnedited(there, command)));
	const copy = needsCopy ? await keepCopy(file, file) : null;
	await makeFolder(dirname(file));
	await writeAtomically(file, text);
	return copy;
}

type ListedFile = {readonly path: string; readonly text: string; readonly mode?: number};

/**
 * Writes all files or none, and lists their checksums in the folder. Other files in it stay.
 * Returns the paths of the copies, which lie in `copyFolder`.
 */
export async function replaceListedFiles(
	folder: string,
	files: readonly ListedFile[],
	{force, copyFolder = folder}: {readonly force: boolean; readonly copyFolder?: string},
): Promise<readonly string[]> {
	await requireDistinct(
		folder,
		files.map(({path}) => path),
	);
	const checksums = await checksumsIn(folder);
	const edited: string[] = [];
	for (const {path, text} of files) {
		const isKnown = (there: string) =>
			[checksumOf(text), checksums.get(path)].includes(checksumOf(there));
		if (!force && (await holdsWork(join(folder, path), isKnown))) edited.push(path);
		checksums.set(path, checksumOf(text));
	}
	const list = [...checksums].map(([path, sum]) => `${sum} ${path}\n`).join('');
	const writes = [...files, {path: CHECKSUM_LIST, text: list}].map(({path, text, ...rest}) => ({
		...rest,
		file: join(folder, path),
		content: text,
	}));
	const copies: string[] = [];
	const keepCopies = async (): Promise<void> => {
		for (const path of edited) {
			copies.push(await keepCopy(join(folder, path), join(copyFolder, path)));
		}
	};
	await uninterrupted(() => writeTogether(writes, keepCopies));
	return copies;
}

/** Reads the folder's list, without the files that have been deleted since. */
async function checksumsIn(folder: string): Promise<Map<string, string>> {
	const list = (await textOf(join(folder, CHECKSUM_LIST))) ?? '';
	const checksums = new Map<string, string>();
	for (const [, sum = '', path = ''] of list.matchAll(/^([\da-f]+) (.+)$/gm)) {
		if (await hasContent(join(folder, path)).catch(() => false)) checksums.set(path, sum);
	}
	return checksums;
}

/** Whether the file holds something that would be lost. What cannot be read counts as such. */
async function holdsWork(file: string, isKnown: (text: string) => boolean): Promise<boolean> {
	if (!(await hasContent(file))) return false;
	const text = await textOf(file);
	return text === null || (text.trim() !== '' && !isKnown(text));
}

/** Whether the file holds exactly what this command wrote. */
export const isUneditedOutput = async (file: string, command: string): Promise<boolean> =>
	isUnedited((await textOf(file)) ?? '', command);

const textOf = (file: string): Promise<string | null> =>
	readInput(file, 'file', FILE_LIMITS.result).catch(() => null);

/** Whether this is a file that is not empty. Scripts make empty files with mktemp, and there is nothing to lose in them. */
export async function hasContent(file: string): Promise<boolean> {
	const there = await stat(await realPlace(file)).catch(() => null);
	return there !== null && there.isFile() && there.size > 0;
}

/** Whether two paths name one file, through whatever links. */
export async function isSameFile(path: string, other: string): Promise<boolean> {
	const [a, b] = await Promise.all(
		[path, other].map(path => stat(path, {bigint: true}).catch(() => null)),
	);
	return a?.ino !== undefined && a.ino === b?.ino && a.dev === b.dev;
}

/** Copies the file and returns the copy's path. No earlier copy is replaced: they are named `.bak`, `.2.bak` and so on. */
async function keepCopy(file: string, stem: string): Promise<string> {
	await makeFolder(dirname(stem));
	const source = await realPlace(file);
	for (let count = 1; ; count += 1) {
		const copy = count === 1 ? `${stem}.bak` : `${stem}.${String(count)}.bak`;
		if (await createIfFree(copy, () => copyFile(source, copy, constants.COPYFILE_EXCL)))
			return copy;
	}
}
