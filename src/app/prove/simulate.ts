/** Runs planned scenarios in the simulator, in this thread or in a worker pool. The runs are the same either way. */
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {StartWorkers} from '../../judge/explore/run/jobs.types.ts';
import {
	createJobRunner,
	scenarioJobsOf,
	type RunJob,
	type ScenarioJob,
} from '../../engines/scenario/isolated.ts';
import type {Scenario} from '../../engines/scenario/scenario.types.ts';
import {tryOtherSeeds} from './other-seeds.ts';
import {formatErrorMessages, reportRun, type PlannedWork} from './run-planned.ts';
import {withWorstSeeds} from './worst-seed.ts';

type Options = {
	readonly seed: number;
	readonly engineWith: (seed: number) => Promise<Engine>;
	readonly workers: StartWorkers | undefined;
	/** Whether runs that fail, or pass narrowly, are repeated with other seeds. */
	readonly triesOtherSeeds: boolean;
	/** The named scenarios, if their tests are to be tried with several seeds. */
	readonly unseeded?: readonly Scenario[] | undefined;
};

/** The largest cluster whose whole suite is known to end within minutes (`npm run bench growth -- --sizes 40x800,50x800`). */
const NODES_IN_TIME_MAX = 50;

export async function simulate(
	work: PlannedWork,
	{seed, engineWith, workers, triesOtherSeeds, unseeded}: Options,
): Promise<{readonly runs: readonly ScenarioRun[]; readonly notes: readonly string[]}> {
	const {network, plans} = work;
	const nodeCount = network.cluster?.members.length ?? 0;
	if (nodeCount > NODES_IN_TIME_MAX) {
		work.onProgress({
			kind: 'note',
			text:
				`Simulating ${nodeCount} nodes may take very long: the simulator is tested with up to ${NODES_IN_TIME_MAX}. ` +
				'`ringproof check DESIGN` gives a forecast much sooner.',
		});
	}
	const jobs = scenarioJobsOf(plans, seed);
	const pool = workers?.({network, seed});
	const run: RunJob = pool?.ask ?? createJobRunner(network, engineWith);
	try {
		const first = await inOrder(jobs, pool === undefined ? run : queueAll(jobs, run), work);
		const runs = unseeded
			? await withWorstSeeds(first, {work, scenarios: unseeded, seed, run})
			: first;
		return triesOtherSeeds ? await tryOtherSeeds(runs, {work, jobs, seed, run}) : {runs, notes: []};
	} finally {
		await pool?.[Symbol.asyncDispose]();
	}
}

function queueAll(jobs: readonly ScenarioJob[], run: RunJob): RunJob {
	const queued = new Map(jobs.map(job => [job, run(job)]));
	for (const answer of queued.values()) {
		// A failure is thrown when it is that job's turn.
		answer.catch(() => undefined);
	}
	return job => queued.get(job) ?? run(job);
}

async function inOrder(
	jobs: readonly ScenarioJob[],
	run: RunJob,
	work: PlannedWork,
): Promise<readonly ScenarioRun[]> {
	const {onProgress, signal, onBroken} = work;
	const runs: ScenarioRun[] = [];
	for (const job of jobs) {
		signal?.throwIfAborted();
		onProgress({
			kind: 'begin',
			title: job.plan.title,
			...(job.plan.refusal !== null && {isSkipped: true}),
		});
		const done = await run(job).catch(async (error: unknown) => {
			await onBroken?.({runs, why: formatErrorMessages(error)});
			throw error;
		});
		runs.push(done);
		reportRun(done, work);
	}
	return runs;
}
