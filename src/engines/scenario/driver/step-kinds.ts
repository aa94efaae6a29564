/** What each kind of step does to the cluster. */
import type {PlannedStep} from '../plan.types.ts';
import type {Step} from '../scenario.types.ts';

type StepKind = {
	/** Whether it changes something. `within` counts from the last such step. */
	readonly isChange: boolean;
	/** Whether the change can do harm, which a repair cannot. */
	readonly mayHarm: boolean;
	/** Whether it is meant to hit a cluster that has formed. */
	readonly needsCluster: boolean;
	/** Whether it starts, stops or configures daemons. Unlike a fault, that has no end. */
	readonly changesDaemons: boolean;
	/** Whether it only looks at the cluster. A fault that is at its last moment stays in force for it. */
	readonly onlyLooks: boolean;
};

const OBSERVATION = {
	isChange: false,
	mayHarm: false,
	needsCluster: false,
	changesDaemons: false,
	onlyLooks: true,
};
const DISRUPTION = {
	isChange: true,
	mayHarm: true,
	needsCluster: true,
	changesDaemons: false,
	onlyLooks: false,
};
const OF_DAEMONS = {...DISRUPTION, changesDaemons: true};

export const STEP_KINDS: Readonly<Record<(PlannedStep | Step)['kind'], StepKind>> = {
	fault: DISRUPTION,
	ramp: DISRUPTION,
	config: OF_DAEMONS,
	corosync: OF_DAEMONS,
	cluster: {...OF_DAEMONS, needsCluster: false},
	heal: {...OBSERVATION, isChange: true, onlyLooks: false},
	wait: {...OBSERVATION, onlyLooks: false},
	probe: OBSERVATION,
	expect: OBSERVATION,
	run: OBSERVATION,
	job: OBSERVATION,
};

export const isDelayed = ({atMs, afterMs}: PlannedStep): boolean => (atMs ?? afterMs) > 0;

/** Whether a step only observes the cluster. That includes a wait of 0 ms. */
export const onlyLooks = (step: PlannedStep): boolean =>
	step.kind === 'wait' && typeof step.until === 'object'
		? step.until.durationMs === 0
		: STEP_KINDS[step.kind].onlyLooks;

export const AT_ONCE = {atMs: null, afterMs: 0} as const;

const waitUntil = (until: Extract<PlannedStep, {kind: 'wait'}>['until']): PlannedStep => ({
	kind: 'wait',
	until,
	limitMs: null,
	...AT_ONCE,
});

/** Waits for the faults that end by themselves, and then until the cluster has settled. */
export const SETTLE = waitUntil('settled');

/** Waits until the cluster has settled, while those faults go on. */
export const REACT = waitUntil('reacted');

/** Waits for the faults that end by themselves, and no longer. */
export const LET_END = waitUntil('ended');

export const waitOf = (durationMs: number): PlannedStep => waitUntil({durationMs});

/** The time that a user's services get to notice a fault. It is the default interval of Docker's health checks. */
export const SERVICES_NOTICE_MS = 30_000;
