/** Notices when a test waits by its own means between two steps. That time counts as stated, like a `wait` in a file. */
import {whenIdle} from '../clock.ts';
import type {LabTest} from './lab-test.ts';

/** Synchronous work, such as `execSync`, counts as a wait from this length on. A guess: longer than a garbage collection. */
const BLOCKING_WAIT_MS = 250;

type AsStep = <Answer>(call: () => Promise<Answer>) => Promise<Answer>;

/** Returns the wrapper for every call that is a step. A test has waited if the program was idle since its last step. */
export function noticingOwnWaits({engine, scenario}: LabTest): AsStep {
	let cancel: (() => void) | undefined;
	let returnedMs = engine.nowMs();
	return async call => {
		cancel?.();
		if (engine.nowMs() - returnedMs >= BLOCKING_WAIT_MS) {
			scenario.noteOwnWait();
		}
		try {
			return await call();
		} finally {
			cancel?.();
			cancel = whenIdle(scenario.noteOwnWait);
			returnedMs = engine.nowMs();
		}
	};
}
