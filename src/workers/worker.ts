/** One thread of the pool: it answers jobs until it is terminated. */
import {workerData} from 'node:worker_threads';
import workerpool from 'workerpool';
import type {PoolSetting, Job, JobAnswer} from '../judge/explore/run/jobs.types.ts';
import type {Performer} from '../judge/explore/run/perform.ts';
import {simulatorForPool} from '../judge/explore/run/simulator-jobs.ts';

const setting = workerData as PoolSetting;
const runScenario = simulatorForPool(setting.network);
let performer: Performer | undefined;

/** A proof sends only scenarios, so its threads never load the checks and the forecast. */
async function perform(job: Job): Promise<JobAnswer<Job>> {
	if (job.kind === 'scenario') {
		return runScenario(job);
	}
	performer ??= (await import('../judge/explore/run/perform.ts')).createPerformer(setting);
	return performer(job);
}

workerpool.worker({perform});
