/** The jobs that searches and proofs hand out, and their answers. */
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioJob} from '../../../engines/scenario/isolated.ts';
import type {PlannedRun} from '../../../engines/scenario/plan.types.ts';
import type {Schedule} from '../random/schedule.types.ts';
import type {Property} from '../random/properties.ts';
import type {ShrunkSchedule} from '../random/shrink.ts';
import type {TaskResult, Task} from './tasks.ts';
import type {Judgement} from '../../scoring/judge.ts';

/** What every worker thread is given once. */
export type PoolSetting = {readonly network: Network; readonly seed: number};

export type PoolScenarioJob = ScenarioJob & {
	/** Another network than the pool's own. A thread gets a copy with each job, and knows it again by its number. */
	readonly changed?: {readonly number: number; readonly network: Network};
};

/** Simulates a plan without the HA manager. */
export type PlanJob = {readonly kind: 'plan'; readonly plan: PlannedRun; readonly seed: number};

export type Job =
	| Task
	| PoolScenarioJob
	| PlanJob
	| {
			/** Makes a schedule that violates the property as short as it gets. */
			readonly kind: 'shrink';
			readonly schedule: Schedule;
			readonly property: Property;
	  }
	| {
			/** Proves the pool's network with the default suite, in one thread. */
			readonly kind: 'prove';
	  };

/** What a job of this kind is answered with. */
export type JobAnswer<J extends Job> = J extends {readonly kind: 'shrink'}
	? ShrunkSchedule
	: J extends {readonly kind: 'prove'}
		? Judgement
		: J extends ScenarioJob | PlanJob
			? ScenarioRun
			: TaskResult;

/** Answers the jobs of a search, in worker threads or in the calling thread. */
export type WorkerPool = AsyncDisposable & {
	/** Waits for a free thread first. */
	readonly ask: <J extends Job>(job: J) => Promise<JobAnswer<J>>;
};

export type StartWorkers = (setting: PoolSetting) => WorkerPool;
