/** The types of a parsed scenario, whose targets are not yet resolved for a network. */
import type {z} from 'zod';
import type {ComparedSide} from '../interface/containers.ts';
import type {DocumentPath, PlaceOf} from '../../core/places.ts';
import type {Expectation} from '../interface/expectation.types.ts';
import type {ProbePath} from '../interface/probe.types.ts';
import type {Fault, FaultRequest, Params} from '../faults/_fault.ts';
import type {Placement, WrittenCommand} from './commands/command.schema.ts';
import type {WrittenEdit} from './config/edit.schema.ts';
import type {Expected} from './expect.schema.ts';
import type {scenarioSchema} from './schema.ts';

export type Scenario = {
	/** The scenario's name in kebab-case, or the end of its path. The ids of its runs start with it. */
	readonly name: string;
	/** The name in kebab-case, if `name` is a path. */
	readonly shortName?: string | undefined;
	readonly title: string;
	/** What the scenario is meant to find out, in a sentence. */
	readonly purpose: string;
	readonly tags: readonly string[];
	readonly needs: Needs;
	/** Which members run the cluster's daemons before the first step. */
	readonly startCluster: 'all' | 'none' | readonly string[];
	/**
	 * How long to wait for the cluster after the repair. `brief` allows for the cluster's own timers. `full` also allows
	 * for tunnels to reconnect by themselves.
	 */
	readonly recovery: 'brief' | 'full';
	/** The steps in order. A top-level `expect` becomes the last step. */
	readonly steps: readonly Step[];
	readonly expectAfterRepair: Expected | null;
	/** The user's services. `file` is already resolved from the scenario's folder. */
	readonly compose?: {
		readonly file: string;
		readonly side?: ComparedSide;
		/** The scenario names no file, and `file` is the first that is looked for. */
		readonly isDefault?: true;
		readonly place: Placement;
	};
	/** Where corosync.conf differs from the design before the first step. */
	readonly configBefore?: WrittenEdit;
	/** These keys are merged into the design before anything runs. */
	readonly designPatch?: Readonly<Record<string, unknown>>;
	/** By default, each target of `each:` gets a run of its own. */
	readonly each?: 'in-turn';
	/** How many seeds the scenario is run with. By default, the worst of a few seeds is its one run. */
	readonly seeds?: number;
	/** Whether harm that no expectation mentions fails it. By default only a split brain does. */
	readonly failsOnHarm?: boolean;
	/** Whether round trips are timed under its faults, although it expects no limit on them. */
	readonly timesRoundTrips?: true;
	/** Whether this is a shipped scenario, or an unchanged copy of one. */
	readonly isShipped?: true;
	/** The argument of `--scenario` that selects this scenario. The default is its name. */
	readonly source?: string | undefined;
	/** Whether the steps come one by one from a test or the shell, so that messages give no place in a file. */
	readonly isStepwise?: true;
	/** Finds the position of a value in the scenario's file. */
	readonly placeOf: PlaceOf;
};

/** The parts that a design must have for a scenario. Without them, the scenario is skipped. */
export type Needs = z.output<typeof scenarioSchema>['needs'];

export type Step = {
	/** When the step happens: `atMs` counts from the start of the steps, and `afterMs` from the end of the previous step. */
	readonly atMs: number | null;
	readonly afterMs: number;
	readonly path: DocumentPath;
} & Action;

export type Action =
	| ({readonly kind: 'fault'; readonly params: Params; readonly forMs: number | null} & Aimed)
	| ({
			readonly kind: 'ramp';
			/** Every value as written, and the parameters that it makes. */
			readonly values: readonly {readonly text: string; readonly params: Params}[];
			readonly parameter: string;
			/** How long each value is held before the probes run. */
			readonly holdMs: number;
			/** How long the simulator keeps each value in all, unless the membership changes. */
			readonly confirmMs?: number;
			readonly probe: ProbeSpec | null;
	  } & Aimed)
	| {readonly kind: 'heal'; readonly id: string}
	| {
			readonly kind: 'wait';
			/** No file has `ended` or `reacted`, which are the two halves of `settled`. */
			readonly until: 'formed' | 'settled' | 'ended' | 'reacted' | {readonly durationMs: number};
			/** The timeout, or `null` for the one that follows from the cluster's own timers. */
			readonly limitMs: number | null;
	  }
	| {readonly kind: 'probe'; readonly probe: ProbeSpec}
	| {
			readonly kind: 'run';
			readonly command: WrittenCommand;
			readonly limitMs: number | null;
			readonly isBackground: boolean;
			readonly id: string | null;
	  }
	| ({readonly kind: 'expect'; readonly expected: Expected} & Pick<Expectation, 'ignoresEnds'>)
	| {
			readonly kind: 'config';
			readonly edit: WrittenEdit;
			readonly file: 'shared' | 'local';
			/** The targets that the step names, if any. */
			readonly targets: readonly string[];
	  }
	| {
			readonly kind: 'corosync';
			readonly action: 'reload' | 'restart';
			readonly targets: readonly string[];
	  }
	| {
			readonly kind: 'cluster';
			readonly action: 'start' | 'stop';
			readonly targets: readonly string[];
	  };

type Aimed = {
	readonly fault: Fault;
	/** The name by which a later `heal` step can end the fault, or `null` if it has none. */
	readonly id: string | null;
	/** The selectors of the targets. All parts that they match fail together. */
	readonly targets: readonly string[];
	/** The same as they were written, if some are in a list of their own. */
	readonly nested?: readonly (string | readonly string[])[];
} & Pick<FaultRequest<Params>, 'isLiteral'>;

/** A probe as the scenario states it. The path `rings` stands for every corosync link of the network. */
export type ProbeSpec = {
	readonly kind: 'rtt' | 'multicast' | 'mtu' | 'quorum' | 'names' | 'flows';
	readonly path: ProbePath | 'rings';
	/** Whether `rings` leaves out the spare links. */
	readonly isActiveOnly?: true;
	readonly count: number;
	readonly intervalMs: number;
};
