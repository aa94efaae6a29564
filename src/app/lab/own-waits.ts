/** Notices when a test waits by its own means between two steps. That time counts as stated, like a `wait` in a file. */
import {OWN_WAIT_MS_MIN} from '../../engines/scenario/stepwise/open-scenario.ts';
import type {LabTest} from './lab-test.ts';

type AsStep = <Answer>(call: () => Promise<Answer>) => Promise<Answer>;

/** Returns the wrapper for every call that is a step. */
export function noticingOwnWaits({engine, scenario}: LabTest): AsStep {
	let returnedMs = engine.nowMs();
	return async call => {
		if (engine.nowMs() - returnedMs >= OWN_WAIT_MS_MIN) {
			scenario.noteOwnWait();
		}
		try {
			return await call();
		} finally {
			returnedMs = engine.nowMs();
		}
	};
}
