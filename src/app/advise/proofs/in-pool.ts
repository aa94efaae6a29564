/** Spreads the scenarios of each proof over the pool's threads, since `advise` often has to wait for one proof before it knows the next. */
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {RunJob} from '../../../engines/scenario/isolated.ts';
import type {PoolSetting, WorkerPool} from '../../../judge/explore/run/jobs.types.ts';
import {runSuite} from '../../../judge/explore/run/prove-network.ts';
import {judge, type Judgement} from '../../../judge/scoring/judge.ts';
import type {Simulate} from './proofs.ts';

/** The runs are kept, so that a suggestion can be compared with the unchanged design. */
export type JudgementWithRuns = Judgement & {readonly runs?: readonly ScenarioRun[]};

export function simulateIn(pool: WorkerPool, {network: own, seed}: PoolSetting): Simulate {
	let count = 0;
	return async (network): Promise<JudgementWithRuns> => {
		count += 1;
		const changed = {number: count, network};
		const run: RunJob = job => pool.ask(network === own ? job : {...job, changed});
		const runs = await runSuite(network, {seed, run, isParallel: true});
		return {...judge({network, runs}), runs};
	};
}
