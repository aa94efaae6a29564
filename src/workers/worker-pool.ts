/** Worker threads that answer jobs, as many at once as there are cores. */
import {availableParallelism} from 'node:os';
import {fileURLToPath} from 'node:url';
import workerpool from 'workerpool';
import {entryPoint} from '../core/files/entry-points.ts';
import type {JobAnswer, PoolSetting, WorkerPool} from '../judge/explore/run/jobs.types.ts';

/**
 * A simulation allocates many short-lived objects. With three semi-spaces of 32 MiB, fewer of them are still alive at each collection.
 * That was measured to save a tenth of the processor time, compared with Node's 16 MiB.
 */
const RESOURCES = {maxYoungGenerationSizeMb: 96};

/** `size` is the number of threads, or `null` for one on each core. Threads start only when there are jobs for them. */
export function startWorkers(setting: PoolSetting, size: number | null): WorkerPool {
	const pool = workerpool.pool(fileURLToPath(entryPoint('workers/worker')), {
		workerType: 'thread',
		maxWorkers: Math.max(1, size ?? availableParallelism()),
		workerThreadOpts: {workerData: setting, resourceLimits: RESOURCES},
		// A thread in the middle of a simulation hears no request to end, so it is not waited for.
		workerTerminateTimeout: 1,
	});
	let crash: Error | undefined;
	return {
		async ask(job) {
			try {
				return (await pool.exec('perform', [job])) as JobAnswer<typeof job>;
			} catch (error) {
				if (crash === undefined && error instanceof workerpool.TerminateError) {
					crash = error;
					// The pool would leave the other jobs waiting for ever. They fail with the same reason.
					await pool.terminate(true);
				}
				throw crash ?? error;
			}
		},
		[Symbol.asyncDispose]: async () => {
			await pool.terminate(true);
		},
	};
}
