/** The file that `ringproof studio` was given. Somebody may edit it while the page is open, so it is read anew for each use. */
import {hasLab} from '../live.ts';
import {complain} from '../store.ts';
import {ownFile} from './history.ts';
import type {Work} from './saved.ts';

/** Resolves to `null` if there is no such file, or if it cannot be read any more. */
export async function readOwnFile(): Promise<string | null> {
	if (!hasLab) {
		return null;
	}
	const answer = (await (await fetch('studio.json')).json()) as {
		readonly design: string | null;
		readonly problem?: string;
	};
	if (answer.problem !== undefined) {
		complain(answer.problem);
	}
	ownFile.value = answer.design ?? ownFile.value;
	return answer.design;
}

/** Whether a design was opened from the file, and the file now has a text that the design never had. */
export const wasEditedOutside = ({file, versions}: Work, onDisk: string | null): boolean =>
	file !== null &&
	onDisk !== null &&
	onDisk !== file &&
	versions.every(({design, draft}) => design !== onDisk && draft !== onDisk);
