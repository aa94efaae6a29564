import {createJobRunner, type RunJob} from '../../../engines/scenario/isolated.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {createSimulator} from '../../../engines/simulator/simulator.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {PoolScenarioJob} from './jobs.types.ts';

/** Returns a function that runs each scenario in a simulator of its own. */
export const simulatorFor = (network: Network): RunJob =>
	createJobRunner(network, seed => createSimulator({network, seed, onProgress: () => undefined}));

/** The same for one thread of a pool. The jobs of a changed network come together, so only the latest is kept. */
export function simulatorForPool(own: Network): (job: PoolScenarioJob) => Promise<ScenarioRun> {
	const runOwn = simulatorFor(own);
	let latest: {readonly number: number; readonly run: RunJob} | undefined;
	return ({changed, ...job}) => {
		if (changed === undefined) {
			return runOwn(job);
		}
		if (latest?.number !== changed.number) {
			latest = {number: changed.number, run: simulatorFor(changed.network)};
		}
		return latest.run(job);
	};
}
