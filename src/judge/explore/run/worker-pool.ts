/** Worker threads that answer jobs, as many at once as there are cores. */
import {availableParallelism} from 'node:os';
import {Worker} from 'node:worker_threads';
import {entryPoint} from '../../../core/files/entry-points.ts';
import type {AnswerMessage, WorkerPool, PoolSetting, Job, JobMessage} from './worker-pool.types.ts';

type Waiting = {
	readonly resolve: (answer: never) => void;
	readonly reject: (error: Error) => void;
};

type Thread = {
	readonly worker: Worker;
	/** The job that it is working on, or `null` if it is free. */
	current: Waiting | null;
};

/**
 * A simulation allocates many short-lived objects. With three semi-spaces of 32 MiB, fewer of them are still alive at each collection.
 * That was measured to save a tenth of the processor time, compared with Node's 16 MiB.
 */
const RESOURCES = {maxYoungGenerationSizeMb: 96};

/** `size` is the number of threads, or `null` for one on each core. Threads start only when there are jobs for them. */
export function startWorkers(setting: PoolSetting, size: number | null): WorkerPool {
	const count = Math.max(1, size ?? availableParallelism());
	const threads: Thread[] = [];
	const queue: {readonly job: Job; readonly waiting: Waiting}[] = [];
	let nextId = 0;

	const assign = (): void => {
		while (queue.length > 0) {
			const free =
				threads.find(({current}) => current === null) ??
				(threads.length < count ? startThread() : undefined);
			const next = free && queue.shift();
			if (free === undefined || next === undefined) {
				return;
			}
			free.current = next.waiting;
			nextId += 1;
			free.worker.postMessage({id: nextId, job: next.job} satisfies JobMessage);
		}
	};

	const startThread = (): Thread => {
		const worker = new Worker(entryPoint('judge/explore/run/worker'), {
			workerData: setting,
			resourceLimits: RESOURCES,
		});
		const thread: Thread = {worker, current: null};
		const dropThread = (error: Error): void => {
			thread.current?.reject(error);
			thread.current = null;
			threads.splice(threads.indexOf(thread), 1);
			// Without a thread, no answer will come that moves the queue on.
			for (const {waiting} of threads.length === 0 ? queue.splice(0) : []) {
				waiting.reject(error);
			}
		};
		worker.on('message', (message: AnswerMessage) => {
			const {current} = thread;
			thread.current = null;
			if ('error' in message) {
				current?.reject(new Error(`A case could not be simulated. ${message.error}`));
			} else {
				current?.resolve(message.answer as never);
			}
			assign();
		});
		worker.on('error', dropThread);
		worker.on('exit', code => {
			if (thread.current !== null) {
				dropThread(new Error(`A worker thread ended with ${code} in the middle of a case.`));
			}
		});
		threads.push(thread);
		return thread;
	};

	return {
		ask: job =>
			new Promise((resolve, reject) => {
				queue.push({job, waiting: {resolve, reject}});
				assign();
			}),
		[Symbol.asyncDispose]: async () => {
			await Promise.all(threads.map(({worker}) => worker.terminate()));
		},
	};
}
