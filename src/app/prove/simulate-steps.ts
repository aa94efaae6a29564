/** Simulates the designs that a proof's needed steps lead to, with that proof's seed and workers. */
import type {RunJob} from '../../engines/scenario/isolated.ts';
import {runSuite} from '../../judge/explore/run/prove-network.ts';
import {simulatorFor} from '../../judge/explore/run/simulator-jobs.ts';
import {judge} from '../../judge/scoring/judge.ts';
import type {Simulate} from '../advise/proofs/proofs.ts';
import type {WorkOptions} from '../work-options.types.ts';

type Options = Pick<WorkOptions, 'workers' | 'onProgress'> & {
	readonly seed: number;
	readonly every: boolean;
	readonly signal?: AbortSignal;
};

export function stepSimulator({seed, every, workers, signal, onProgress}: Options): Simulate {
	return async network => {
		const pool = workers?.({network, seed});
		const runJob: RunJob = pool?.ask ?? simulatorFor(network);
		const run: RunJob = async job => {
			const done = await runJob(job);
			signal?.throwIfAborted();
			onProgress?.({kind: 'waiting', text: `testing the needed steps: ${job.plan.title}`});
			return done;
		};
		try {
			const runs = await runSuite(network, {seed, run, every, isParallel: pool !== undefined});
			return judge({network, runs});
		} finally {
			await pool?.[Symbol.asyncDispose]();
		}
	};
}
