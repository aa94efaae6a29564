/** Repeats with other seeds the simulated runs that fail, or pass close to a limit. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {createRunRepeater, type RunJob, type ScenarioJob} from '../../engines/scenario/isolated.ts';
import {withOtherSeeds} from '../../judge/scoring/seeds.ts';
import type {PlannedWork} from './run-planned.ts';

type Options = {
	readonly work: PlannedWork;
	readonly jobs: readonly ScenarioJob[];
	readonly seed: number;
	readonly run: RunJob;
};

export async function tryOtherSeeds(
	first: readonly ScenarioRun[],
	{work, jobs, seed, run}: Options,
): Promise<{readonly runs: readonly ScenarioRun[]; readonly notes: readonly string[]}> {
	const rerun = createRunRepeater(jobs, job => {
		work.signal?.throwIfAborted();
		work.onProgress({kind: 'waiting', text: `${job.plan.id} with seed ${job.seed}`});
		return run(job);
	});
	const runs = await withOtherSeeds({network: work.network, runs: first}, {seed, rerun});
	const counts = runs.flatMap(({title, seeds}) =>
		seeds === undefined || seeds.failed.length === 0
			? []
			: `“${title}” passed ${seeds.tried.length - seeds.failed.length} of ${seeds.tried.length} times`,
	);
	const notes = counts.length === 0 ? [] : [`Repeated with other timing: ${counts.join(', ')}.`];
	return {runs, notes};
}
