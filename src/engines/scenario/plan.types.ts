/** The types of a planned run, which is a scenario with its targets and effects resolved for one network. */
import type {DeviceId} from '../../core/ids.ts';
import type {Rhythm} from '../faults/_fault.ts';
import type {ComposeRequest, ContainerOnNode} from '../interface/containers.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Engine} from '../interface/engine.types.ts';
import type {Expectation, WrittenClaim} from '../interface/expectation.types.ts';
import type {FaultEvent} from '../interface/history.types.ts';
import type {Postcondition} from '../interface/postcondition.types.ts';
import type {Probe} from '../interface/probe.types.ts';
import type {TestRun} from '../interface/run.types.ts';
import type {ConfigEdit} from './config/config-file.ts';
import type {PlannedChanges} from './config/plan-changes.ts';
import type {Action, Scenario} from './scenario.types.ts';

/** One scenario against one choice of targets. */
export type PlannedRun = {
	readonly id: string;
	readonly scenario: string;
	readonly title: string;
	readonly tags: readonly string[];
	/** The names of interchangeable targets, for which this run's result also holds. */
	readonly standsFor?: readonly string[];
	readonly recovery: Scenario['recovery'];
	/** The members that run before the first step. */
	readonly startNodes: readonly DeviceId[];
	readonly steps: readonly PlannedStep[];
	readonly expectAfterRepair?: Expectation;
	/** The user's services, which run from before the first step to the end. */
	readonly compose?: ComposeRequest;
	/** Set if the scenario changes corosync's configuration. */
	readonly changes?: PlannedChanges;
	/** Set if a limit or a what-if asks for the round trips in every state of the faults. */
	readonly timesRoundTrips?: true;
	/** Set if the scenario is a test, which passes or fails. */
	readonly test?: TestRun;
	/** Set if the scenario has services and no expectations. It is this test if they turn out to have health checks. */
	readonly healthTest?: TestRun;
	/** Whether no simulated run will stand beside a live one, as it does for the default suite and for tests without services. */
	readonly hasOneEngine?: boolean;
	/** Set if a live lab need not wait until the cluster has settled under the last fault. */
	readonly rehearsedEnd?: RehearsedEnd | undefined;
	/** Set if a live run may end, without its recovery, as soon as its test has failed. */
	readonly hasFailed?: (engine: Pick<Engine, 'history' | 'nowMs' | 'evidence'>) => boolean;
	/** The reason why the scenario cannot run on this design, or `null` if it can. */
	readonly refusal: string | null;
	/** Whether it is refused although it applies to the design. A test is then not skipped, and has no answer. */
	readonly applies?: boolean;
};

/** How far a test's rehearsal had come when nothing could change an expectation any more. */
export type RehearsedEnd = {
	/** The time from the last fault. */
	readonly afterMs: number;
	/** The state of the course from then on, or `null` if the cluster never settles. */
	readonly state: string | null;
	/** How many nodes had been reset. */
	readonly resetCount: number;
	/** All that went wrong under the faults. */
	readonly troubles: readonly string[];
};

export type PlannedStep = {
	readonly atMs: number | null;
	readonly afterMs: number;
	/** Set for the step from which the limits of a turn count. */
	readonly beginsTurn?: true;
} & PlannedAction;

export type PlannedAction =
	| {
			readonly kind: 'fault';
			readonly fault: PlannedFault;
			/** The time after which the fault ends. With `null`, it lasts until a `heal` step or the end of the run. */
			readonly forMs: number | null;
	  }
	| {
			readonly kind: 'ramp';
			/** The stages of the ramp, which are applied one after the other. */
			readonly faults: readonly PlannedFault[];
			readonly holdMs: number;
			readonly confirmMs?: number;
			readonly probes: readonly Probe[];
	  }
	| {readonly kind: 'heal'; readonly id: string}
	| Extract<Action, {kind: 'wait'}>
	| {readonly kind: 'probe'; readonly probes: readonly Probe[]}
	| {
			/** A command in the background. One that is waited for is an expectation. */
			readonly kind: 'job';
			readonly id: string;
			readonly containers: readonly ContainerOnNode[];
			readonly words: readonly string[];
			readonly written: WrittenClaim;
	  }
	| {readonly kind: 'expect'; readonly expectation: Expectation}
	| {
			readonly kind: 'config';
			readonly edit: ConfigEdit;
			readonly file: 'shared' | 'local';
			/** The nodes that the step names, if any. */
			readonly nodes: readonly DeviceId[];
	  }
	| {
			readonly kind: 'corosync';
			readonly action: 'reload' | 'restart';
			readonly nodes: readonly DeviceId[];
	  }
	| {
			readonly kind: 'cluster';
			readonly action: 'start' | 'stop';
			readonly nodes: readonly DeviceId[];
	  };

export type PlannedFault = {
	readonly id: string;
	/** The fault's kind. */
	readonly fault: string;
	readonly title: string;
	/** The names of the parts that a step aimed it at. */
	readonly targets?: readonly string[];
	/** The devices of those parts. */
	readonly devices?: readonly DeviceId[];
	readonly effects: readonly Effect[];
	/** What must be true while it is in force. A fault that is replayed from a history has only its effects. */
	readonly ensures?: readonly Postcondition[];
	readonly rhythm?: Rhythm;
} & Pick<FaultEvent, 'bootTime' | 'boots' | 'ramp' | 'hasNoTime'>;
