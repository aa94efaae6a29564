/** Returns a pool without worker threads, which answers one job after the other in this thread. It also works in a browser. */
import type {WorkerPool, PoolSetting} from './jobs.types.ts';
import {createPerformer} from './perform.ts';

export function workAlone(setting: PoolSetting): WorkerPool {
	const perform = createPerformer(setting);
	let last: Promise<unknown> = Promise.resolve();
	let isDisposed = false;
	return {
		ask: job => {
			const answer = last.then(() => {
				if (isDisposed) {
					throw new Error('Nobody waits for this case any more.');
				}
				return perform(job);
			});
			last = answer.catch(() => undefined);
			return answer;
		},
		[Symbol.asyncDispose]: () => {
			isDisposed = true;
			return Promise.resolve();
		},
	};
}
