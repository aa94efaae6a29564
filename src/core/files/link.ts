/**
 * Keeps a name such as `latest` pointed at a folder beside it. That is a symbolic link, or on Windows a junction, which
 * needs no special right. Network shares and FAT have neither, so there it is a small file that `realPlace` follows.
 */
import {rm, stat, symlink, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {linkFileText, readLinkTarget} from './place.ts';
import {IS_WINDOWS, move} from './windows.ts';
import {isTaken, randomName, withFileErrors} from './write.ts';

/** Points the link at an entry in the same folder. Except on Windows it is replaced atomically, so that it is never missing. */
export async function pointLink(parent: string, link: string, name: string): Promise<void> {
	const path = join(parent, link);
	if (!(await canLink(parent, link))) {
		// A file or folder of the user has this name. The run is saved without the link.
		return;
	}
	const fresh = join(parent, randomName(`.${link}`));
	await withFileErrors(path, async () => {
		try {
			if (!(await madeLink(fresh, name))) await writeFile(fresh, linkFileText(name), {flag: 'wx'});
			// A junction is a folder, and Windows renames nothing over a folder.
			if (IS_WINDOWS) await rm(path, {force: true});
			await move(fresh, path);
		} finally {
			await rm(fresh, {force: true});
		}
	});
}

/** Whether a name is unused or already belongs to a link. */
export async function canLink(parent: string, link: string): Promise<boolean> {
	const path = join(parent, link);
	return !(await isTaken(path)) || (await readLinkTarget(path)) !== null;
}

/** Creates a link, and returns whether it works. A share may accept a junction that then leads nowhere. */
async function madeLink(path: string, name: string): Promise<boolean> {
	try {
		await symlink(name, path, 'junction');
		if (IS_WINDOWS) await stat(path);
		return true;
	} catch {
		await rm(path, {force: true});
		return false;
	}
}
