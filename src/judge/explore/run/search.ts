/** Runs the unanswered tasks of this shard on all cores. */
import type {WorkerPool} from './jobs.types.ts';
import {belongsToShard, type Shard} from './shard.ts';
import {type TaskResult, taskKey, type Task} from './tasks.ts';

export type SearchWork = {
	readonly tasks: readonly Task[];
	readonly shard: Shard;
	/** The answers from an earlier run, by task key. */
	readonly known: ReadonlyMap<string, TaskResult>;
	readonly pool: WorkerPool;
	readonly signal?: AbortSignal | undefined;
	/** Saves the answers that were found since the last call. */
	readonly keep: (fresh: readonly (readonly [key: string, answer: TaskResult])[]) => Promise<void>;
	readonly onProgress: (progress: SearchProgress) => void;
};

export type SearchProgress = {readonly done: number; readonly total: number};

/** The number of answers that are saved at a time, so that little is lost if the process is killed. */
const KEEP_EVERY = 20;

/** Returns all answers of this shard, including the known ones. */
export async function runSearch(work: SearchWork): Promise<ReadonlyMap<string, TaskResult>> {
	const {shard, known, pool, signal, keep, onProgress} = work;
	const mine = work.tasks.filter((_, index) => belongsToShard(shard, index));
	const open = mine.filter(task => !known.has(taskKey(task)));
	const answers = new Map(known);
	if (open.length === 0) {
		return answers;
	}
	let fresh: (readonly [string, TaskResult])[] = [];
	let done = mine.length - open.length;
	let keeping = Promise.resolve();
	const keepFresh = (): void => {
		const piece = fresh;
		fresh = [];
		keeping = keeping.then(() => keep(piece));
	};
	await Promise.all(
		open.map(async task => {
			const answer = await pool.ask(task);
			signal?.throwIfAborted();
			answers.set(taskKey(task), answer);
			fresh.push([taskKey(task), answer]);
			done += 1;
			onProgress({done, total: mine.length});
			if (fresh.length >= KEEP_EVERY) {
				keepFresh();
			}
		}),
	);
	keepFresh();
	await keeping;
	return answers;
}
