/** Runs an exploration's search, or one shard of it. */
import {formatCommand} from '../../core/design-commands.ts';
import {invalid} from '../../core/errors.ts';
import type {StartWorkers} from '../../judge/explore/run/jobs.types.ts';
import {
	planSearch,
	type SearchOptions,
	type SearchPlan,
} from '../../judge/explore/run/search-plan.ts';
import {runSearch, type SearchWork} from '../../judge/explore/run/search.ts';
import {type Shard, SINGLE_SHARD} from '../../judge/explore/run/shard.ts';
import {type TaskResults, taskKey, type Task} from '../../judge/explore/run/tasks.ts';
import {followUpTasks} from '../../judge/explore/sample/follow-up.ts';
import {createSimulator} from '../../engines/simulator/simulator.ts';
import type {Design} from '../design/design.ts';
import {requireAble, findBlockingUnsupportedFeature} from '../unsupported-features.ts';
import type {OnProgress} from '../progress.types.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';

export type SearchRequest = {
	readonly options: SearchOptions;
	/** The search plan. By default, it is made from the options. */
	readonly plan?: SearchPlan;
	readonly workers: StartWorkers;
	readonly shard?: Shard;
	/** What an earlier run of the same search has found. */
	readonly known?: TaskResults;
	/** Saves the answers found since the last call, so that a later run can resume. */
	readonly keep?: SearchWork['keep'];
	readonly signal?: AbortSignal | undefined;
	readonly onProgress: OnProgress;
};

export type Searched = {
	readonly plan: SearchPlan;
	readonly answers: TaskResults;
	/** The result of `prove`, so that the two commands cannot disagree. It is `null` for a shard, or if nothing is simulated. */
	readonly proof: Judgement | null;
};

export async function search(design: Design, work: SearchRequest): Promise<Searched> {
	const {options, workers, signal, onProgress, shard = SINGLE_SHARD} = work;
	const {network} = design;
	const plan = work.plan ?? requirePlan(design, options);
	await using pool = workers({network, seed: options.seed});
	const run = async (
		title: string,
		tasks: readonly Task[],
		known: TaskResults,
	): Promise<TaskResults> => {
		if (tasks.every(task => known.has(taskKey(task)))) {
			return known;
		}
		onProgress({kind: 'begin', title});
		const answers = await runSearch({
			tasks,
			shard,
			known,
			pool,
			signal,
			keep: work.keep ?? (() => Promise.resolve()),
			onProgress: ({done, total}) => onProgress({kind: 'share', done, total}),
		});
		onProgress({kind: 'end', status: 'completed', reason: null});
		return answers;
	};
	// The longest job goes first, so that the other threads have work meanwhile.
	const proving = shard.count > 1 || options.simulate === 'none' ? null : pool.ask({kind: 'prove'});
	// Its failure is thrown below.
	proving?.catch(() => undefined);
	const known = work.known ?? new Map();
	const answers = await run(`failures and schedules of ${network.name}`, plan.tasks, known);
	// A shard has only some of the samples, so `merge` does the follow-up.
	const further = shard.count > 1 ? [] : followUpTasks({network, plan, options, answers});
	const title = 'failures like those that differed from their forecast';
	const all = await run(title, further, answers);
	return {plan, answers: all, proof: await proving};
}

/** Throws invalid input (65) for a design without anything to lose, or whose corosync would not start. */
export function requirePlan(
	{network, file}: Design,
	options: SearchOptions,
	onProgress?: OnProgress,
): SearchPlan {
	const plan = planSearch(network, options, share => onProgress?.({kind: 'share', ...share}));
	if (plan === null) {
		throw invalid(
			'nothing-to-explore',
			`The design \`${file}\` has neither a corosync cluster nor storage nor guests, or a quorum section that corosync would refuse.`,
			`Run \`${formatCommand('check', {file})}\` for the details.`,
		);
	}
	return plan;
}

/** Falls back on the forecast if the simulator cannot run the design. It throws if random schedules were requested. */
export async function limitToSupported(
	{network}: Design,
	options: SearchOptions,
	onProgress: OnProgress,
): Promise<SearchOptions> {
	const {seed, simulate, schedules} = options;
	if (simulate === 'none' && schedules === 0) {
		return options;
	}
	const engine = createSimulator({network, seed, onProgress: () => undefined});
	const unsupported = await findBlockingUnsupportedFeature(engine);
	if (unsupported === undefined) {
		return options;
	}
	if (schedules > 0) {
		await requireAble(engine);
	}
	const text = `Forecast only, as the simulator lacks ${unsupported.what}: ${unsupported.why}`;
	onProgress({kind: 'note', text});
	return {...options, simulate: 'none'};
}
