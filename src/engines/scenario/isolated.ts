/**
 * Runs each scenario on a simulator of its own. A run then depends on the design, its plan and the seed alone: any thread may
 * take it, and `--scenario` repeats it.
 */
import type {Engine} from '../interface/engine.types.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {PlannedRun} from './plan.types.ts';
import {
	bringUpCluster,
	plannedExpectationsOf,
	FAILED_STARTS_MAX,
	needsHealthyCluster,
	openSession,
	runOne,
} from './runner.ts';
import {restBeforeStepsMs} from './warm-up.ts';

export type ScenarioJob = {
	readonly kind: 'scenario';
	readonly plan: PlannedRun;
	readonly seed: number;
	/** Whether this run's history includes the cluster's start, which is the same in all runs of a seed. */
	readonly showsStart: boolean;
};

export type RunJob = (job: ScenarioJob) => Promise<ScenarioRun>;

/**
 * The JOIN messages after which a ramp without expectations is stopped. It looks for the value at which the cluster breaks,
 * and fifty nodes that were broken by packet loss can keep re-forming for longer than all other scenarios take together.
 * A start of 50 nodes takes 120,000, and a whole ramp on 32 nodes up to 400,000.
 */
const RAMP_JOINS_MAX = 5_000_000;

export function scenarioJobsOf(plans: readonly PlannedRun[], seed: number): readonly ScenarioJob[] {
	const first = plans.find(({refusal}) => refusal === null);
	return plans.map(plan => ({
		kind: 'scenario',
		plan,
		seed: plan.test?.seed ?? seed,
		showsStart: plan === first,
	}));
}

/** Returns a function that repeats a planned run with another seed. */
export function createRunRepeater(
	jobs: readonly ScenarioJob[],
	run: RunJob,
): (id: string, seed: number) => Promise<readonly ScenarioRun[]> {
	return (id, seed) =>
		Promise.all(jobs.filter(({plan}) => plan.id === id).map(job => run({...job, seed})));
}

export function createJobRunner(
	network: Network,
	engineWith: (seed: number) => Engine | Promise<Engine>,
): RunJob {
	const neverForms = new Set<number>();
	return async ({plan, seed, showsStart}) => {
		const engine = await engineWith(seed);
		const session = openSession(engine, network, restBeforeStepsMs(seed));
		if (plan.refusal === null) {
			await engine.up();
		}
		if (!showsStart && needsHealthyCluster(plan, session.lab)) {
			session.failedStarts = neverForms.has(seed) ? FAILED_STARTS_MAX : 0;
			while (session.condition !== 'healthy' && session.failedStarts < FAILED_STARTS_MAX) {
				// A start that ends in an error is made again within the run, which reports it.
				if ((await bringUpCluster(plan, session).catch(() => null)) === null) {
					break;
				}
			}
			if (session.failedStarts === FAILED_STARTS_MAX) {
				neverForms.add(seed);
			}
		}
		if (plan.tags.includes('ramp') && plannedExpectationsOf(plan).length === 0) {
			engine.limitJoins?.(RAMP_JOINS_MAX);
		}
		const run = await runOne(plan, session, undefined);
		await engine.down();
		return run;
	};
}
