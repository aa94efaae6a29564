/**
 * Resolves symbolic links safely, because a checkout from somebody else can contain any link. A link may lead only
 * into the working folder or, if it lies elsewhere, into its own folder.
 */
import {realpathSync} from 'node:fs';
import {lstat, readFile, readlink} from 'node:fs/promises';
import {basename, isAbsolute, join, parse, relative, resolve, sep} from 'node:path';
import {invalid} from '../errors.ts';
import {IS_WINDOWS} from './windows.ts';

/** The most links that are followed, which is the kernel's limit (path_resolution(7)). */
const LINKS_MAX = 40;

/** Whether a name is that of Git's folder, which can hold a pipeline's credentials. Windows and macOS ignore the case. */
export const isGitFolder = (name: string): boolean => name.toLowerCase() === '.git';

/** The text of the file that stands in for a link where the file system has none. Only `latest` and its like can be one. */
export const linkFileText = (name: string): string => `Ringproof's newest folder here is ${name}\n`;
const LINK_FILE_TEXT = /^Ringproof's newest folder here is (\w[\w.-]*)\r?\n$/;
const LINK_FILE_NAME = /^latest(-[a-z]+)?$/;
const LINK_FILE_BYTES_MAX = 300;

/**
 * Returns the path without any link in it; what does not exist yet is taken as it is written.
 *
 * @throws RingproofError (65) when a link on the way leads elsewhere
 */
export async function realPlace(path: string): Promise<string> {
	const absolute = isAbsolute(path) ? resolve(path) : resolve(workingFolder(), path);
	let place = parse(absolute).root;
	let steps = stepsOf(absolute);
	let linkCount = 0;
	for (let step = steps.shift(); step !== undefined; step = steps.shift()) {
		const next = join(place, step);
		const target = await readLinkTarget(next);
		if (target === null) {
			place = next;
			continue;
		}
		linkCount += 1;
		if (linkCount > LINKS_MAX || !isAllowed(place, target)) {
			throw leadsElsewhere(path, next, target);
		}
		steps = [...stepsOf(target), ...steps];
		place = parse(target).root;
	}
	return place;
}

/** Only Windows reports the working folder with the links through which it was entered. */
const workingFolder = (): string => (IS_WINDOWS ? realpathSync(process.cwd()) : process.cwd());

/** The names in a path after its root, which on Windows is a drive or a share. */
const stepsOf = (path: string): string[] =>
	path
		.slice(parse(path).root.length)
		.split(sep)
		.filter(step => step !== '');

/** Returns a link's target as an absolute path, or `null` if the path is not a link. */
export async function readLinkTarget(path: string): Promise<string | null> {
	try {
		const found = await lstat(path);
		if (found.isSymbolicLink()) return resolve(path, '..', await readlink(path));
		const mayBeLinkFile =
			LINK_FILE_NAME.test(basename(path)) && found.isFile() && found.size <= LINK_FILE_BYTES_MAX;
		const name = mayBeLinkFile ? LINK_FILE_TEXT.exec(await readFile(path, 'utf8'))?.[1] : undefined;
		return name === undefined ? null : resolve(path, '..', name);
	} catch {
		// A missing or forbidden path is reported by the code that opens it.
		return null;
	}
}

function isAllowed(folder: string, target: string): boolean {
	const bounds = isWithin(folder, workingFolder()) ? workingFolder() : folder;
	return isWithin(target, bounds) && !stepsOf(relative(bounds, target)).some(isGitFolder);
}

function isWithin(path: string, folder: string): boolean {
	const way = relative(folder, path);
	return way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
}

function leadsElsewhere(path: string, link: string, target: string): Error {
	return invalid(
		'leads-elsewhere',
		`\`${path}\` leads through the link \`${link}\` to \`${target}\`, which is not followed.`,
		'If you trust it, name the place that it leads to.',
	);
}
