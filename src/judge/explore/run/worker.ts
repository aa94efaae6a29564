/** One thread of the pool: it answers jobs until it is terminated. */
import {parentPort, workerData} from 'node:worker_threads';
import type {AnswerMessage, PoolSetting, Job, JobAnswer, JobMessage} from './worker-pool.types.ts';
import type {Performer} from './perform.ts';
import {simulatorFor} from './simulator-jobs.ts';

const setting = workerData as PoolSetting;
const runScenario = simulatorFor(setting.network);
let performer: Performer | undefined;

/** A proof sends only scenarios, so its threads never load the checks and the forecast. */
async function perform(job: Job): Promise<JobAnswer<Job>> {
	if (job.kind === 'scenario') {
		return runScenario(job);
	}
	performer ??= (await import('./perform.ts')).createPerformer(setting);
	return performer(job);
}

parentPort?.on('message', ({id, job}: JobMessage) => {
	perform(job)
		.then((answer): AnswerMessage => ({id, answer}))
		.catch((error: unknown): AnswerMessage => {
			const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
			return {id, error: message};
		})
		.then(message => parentPort?.postMessage(message))
		.catch(() => {
			// The answer could not be sent to the parent thread, so this thread ends.
			parentPort?.close();
		});
});
