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

/**
 * Returns the wrapper for every call. Virtual time stands still between calls, so a test that sleeps would find that nothing has
 * happened. The simulator first catches up on that time. Shorter pauses add up, so that they change no run until they amount to a wait.
 */
export function followingIdleTime({engine, scenario, idleClock}: LabTest): AsStep {
	let followedMs = idleClock();
	return async call => {
		const idleMs = idleClock() - followedMs;
		if (engine.kind === 'simulator' && idleMs >= OWN_WAIT_MS_MIN) {
			followedMs += idleMs;
			await scenario.lab.release();
			await scenario.lab.pass(idleMs);
		}
		return call();
	};
}
