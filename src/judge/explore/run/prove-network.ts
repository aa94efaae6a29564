/** Runs the default suite in the simulator and judges it. If the simulator does not support the design, only the design is judged. */
import {withOtherSeeds} from '../../scoring/seeds.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {planRuns} from '../../../engines/scenario/plan.ts';
import {
	scenarioJobsOf,
	createRunRepeater,
	type RunJob,
	type ScenarioJob,
} from '../../../engines/scenario/isolated.ts';
import {judge, type Judgement} from '../../scoring/judge.ts';
import {isSimulated} from '../../../engines/simulator/unsupported.ts';
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import {loadDefaultSuite} from '../../../engines/scenario/suite.ts';
import {predictedHarm} from '../../scoring/predicted-harm.ts';
import {simulatorFor} from './simulator-jobs.ts';

export async function proveNetwork(network: Network, seed: number): Promise<Judgement> {
	return judge({network, runs: await runSuite(network, {seed, run: simulatorFor(network)})});
}

type SuiteOptions = {
	readonly seed: number;
	/** Gets all scenarios at once if `isParallel` is set, and else one after the other. */
	readonly run: RunJob;
	readonly isParallel?: boolean;
	readonly every?: boolean;
};

/** Runs nothing where corosync refuses its configuration, or the simulator lacks a feature. The checks that need runs then stay unknown. */
export async function runSuite(
	network: Network,
	{seed, run, isParallel = false, every = false}: SuiteOptions,
): Promise<readonly ScenarioRun[]> {
	const starts = network.cluster === null || quorumConfigOf(network.cluster).ok;
	if (!starts || !isSimulated(network)) {
		return [];
	}
	const targets = every ? 'every' : 'one-of-each-kind';
	const jobs = scenarioJobsOf(
		planRuns(loadDefaultSuite(predictedHarm(network)), {network, seed, each: targets}),
		seed,
	);
	const runs = isParallel ? await Promise.all(jobs.map(job => run(job))) : await inTurn(jobs, run);
	return withOtherSeeds({network, runs}, {seed, rerun: createRunRepeater(jobs, run)});
}

async function inTurn(jobs: readonly ScenarioJob[], run: RunJob): Promise<readonly ScenarioRun[]> {
	const runs: ScenarioRun[] = [];
	for (const job of jobs) {
		runs.push(await run(job));
	}
	return runs;
}
