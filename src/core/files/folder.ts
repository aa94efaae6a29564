/** Writes a folder of results atomically, by filling it under a hidden name and then renaming it. */
import {lstat, readdir, rm} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {EXIT} from '../errors.ts';
import {realPlace} from './place.ts';
import {IS_WINDOWS, move} from './windows.ts';
import {isTaken, makeFolder, randomName, renamedFailure, withFileErrors} from './write.ts';

type Fill = (folder: string) => Promise<void>;

const ABANDONED_AFTER_MS = 10 * 60_000;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Returns an unused path for a folder. A number is appended if the name is taken. */
export async function freeFolder(parent: string, name: string): Promise<string> {
	for (let attempt = 1; ; attempt += 1) {
		const folder = join(parent, attempt === 1 ? name : `${name}-${String(attempt)}`);
		if (!(await isTaken(folder))) return folder;
	}
}

/** Writes a new folder under a free name, and gives its path. */
export async function writeNewFolder(parent: string, name: string, fill: Fill): Promise<string> {
	for (;;) {
		const folder = await freeFolder(parent, name);
		if (await writeFolder(folder, fill)) return folder;
	}
}

/** Writes a whole folder or nothing. Returns `false` if another process has created a folder of that name meanwhile. */
export async function writeFolder(folder: string, fill: Fill): Promise<boolean> {
	await makeFolder(dirname(folder));
	const place = await realPlace(folder);
	await removeAbandoned(dirname(place));
	const hidden = join(dirname(place), randomName('.ringproof-unfinished'));
	return uninterrupted(async () => {
		try {
			await makeFolder(hidden);
			await fill(hidden);
			return await withFileErrors(folder, () => movedInPlace(hidden, place));
		} catch (error) {
			throw renamedFailure(error, folder);
		} finally {
			await rm(hidden, {recursive: true, force: true}).catch(() => undefined);
		}
	});
}

/** Removes what a killed run left. Writing takes seconds, so a folder untouched for ten minutes has no writer. */
async function removeAbandoned(parent: string): Promise<void> {
	const names = await readdir(parent).catch(() => []);
	for (const name of names.filter(entry => /^\.ringproof-unfinished-[\da-f]{12}$/.test(entry))) {
		const found = await lstat(join(parent, name)).catch(() => null);
		if (found !== null && Date.now() - found.mtimeMs > ABANDONED_AFTER_MS) {
			await rm(join(parent, name), {recursive: true, force: true}).catch(() => undefined);
		}
	}
}

async function movedInPlace(hidden: string, place: string): Promise<boolean> {
	try {
		await move(hidden, place);
		return true;
	} catch (error) {
		// The error's code for a name that is taken differs between systems.
		if (await isTaken(place)) return false;
		throw error;
	}
}

let writerCount = 0;
let heldSignal: NodeJS.Signals | null = null;

function holdSignal(signal: NodeJS.Signals): void {
	// A command with a lab to remove has its own listener, and waits for its work.
	if (process.listenerCount(signal) === 1) heldSignal = signal;
}

/** Ends the process as the signal would have. On Windows a process that signals itself ends with 1, which would read as a verdict. */
function endBy(signal: NodeJS.Signals): void {
	if (IS_WINDOWS) process.exit(EXIT.interrupted);
	process.kill(process.pid, signal);
}

/** Runs the work, and delays Ctrl-C until it is done. */
export async function uninterrupted<Result>(work: () => Promise<Result>): Promise<Result> {
	writerCount += 1;
	if (writerCount === 1) for (const signal of SIGNALS) process.on(signal, holdSignal);
	try {
		return await work();
	} finally {
		writerCount -= 1;
		if (writerCount === 0) {
			for (const signal of SIGNALS) process.off(signal, holdSignal);
			if (heldSignal !== null) endBy(heldSignal);
		}
	}
}
