/** Lets the processes of one user take turns at a long piece of work. */
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout} from 'node:timers/promises';

const RECHECK_MS = 250;

type Waiting = {readonly signal: AbortSignal; readonly onWaiting: () => void};

/** Waits for the turn, and returns what ends it. The turn of a killed process ends after 10 s. Where no lock can be made, nobody waits. */
export async function awaitTurn(
	name: string,
	{signal, onWaiting}: Waiting,
): Promise<() => Promise<void>> {
	// The library listens for Ctrl-C once it is loaded, and that would keep a long calculation from being interrupted.
	const {default: lockfile} = await import('proper-lockfile');
	const place = join(tmpdir(), `${name}-${String(process.getuid?.() ?? 0)}`);
	for (let isFirstTry = true; ; isFirstTry = false) {
		try {
			// A lost lock only means that the work may be done twice.
			const release = await lockfile.lock(place, {realpath: false, onCompromised: () => undefined});
			return () => release().catch(() => undefined);
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code !== 'ELOCKED') {
				return () => Promise.resolve();
			}
		}
		if (isFirstTry) {
			onWaiting();
		}
		await setTimeout(RECHECK_MS, undefined, {signal});
	}
}
