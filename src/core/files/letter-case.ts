/** Names that differ only in case. Windows and macOS usually take them for one file, and so do some shares and disks on Linux. */
import {rm, writeFile} from 'node:fs/promises';
import {dirname, join, parse} from 'node:path';
import {unavailable} from '../errors.ts';
import {realPlace} from './place.ts';
import {nearestExisting, randomName, withFileErrors} from './write.ts';

/**
 * Checks that the file system keeps these paths below `folder` apart.
 *
 * @throws RingproofError (69) where one file would replace another
 */
export async function requireDistinct(folder: string, paths: readonly string[]): Promise<void> {
	for (const [path, other] of findCaseClashes(paths)) {
		if (await ignoresCase(dirname(join(folder, path)))) {
			throw unavailable(
				'cannot-write',
				`\`${path}\` and \`${other}\` cannot both be written to \`${folder}\`, because its file system ignores the case of names.`,
				{remedy: 'Rename one of them in the design, or name a folder on a case-sensitive disk.'},
			);
		}
	}
}

/** Returns the pairs of files or folders in these paths that lie side by side and differ only in case. */
export function findCaseClashes(paths: readonly string[]): readonly (readonly [string, string])[] {
	const entries = paths.flatMap(path =>
		path.split('/').map((name, depth, names) => {
			const parents = names.slice(0, depth);
			return [[...parents, name].join('/'), [...parents, name.toLowerCase()].join('/')] as const;
		}),
	);
	const firsts = new Map<string, string>();
	return [...new Map(entries)].flatMap(([path, folded]) => {
		const first = firsts.get(folded);
		firsts.set(folded, first ?? path);
		return first === undefined ? [] : [[first, path] as const];
	});
}

/** Returns `file`, or `pve1~2.log` for `pve1.log` if that name is taken. */
export async function freePath(file: string): Promise<string> {
	const {dir, name, ext} = parse(file);
	let path = file;
	for (let count = 2; (await nearestExisting(path)) === path; count += 1) {
		path = join(dir, `${name}~${String(count)}${ext}`);
	}
	return path;
}

/** Whether a folder ignores the case of names. It writes a trial file, because each disk or folder has its own setting, which a new folder inherits. */
export async function ignoresCase(folder: string): Promise<boolean> {
	const parent = await nearestExisting(await realPlace(folder));
	const name = randomName('.trial');
	const [trial, upperCased] = [join(parent, name), join(parent, name.toUpperCase())];
	return withFileErrors(folder, async () => {
		await writeFile(trial, '', {flag: 'wx'});
		try {
			return (await nearestExisting(upperCased)) === upperCased;
		} finally {
			await rm(trial, {force: true});
		}
	});
}
