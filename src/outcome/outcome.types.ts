/** What a run or a forecast did to the cluster. The table of failures, tests, what-ifs, comparisons and pictures are all functions of it. */
import type {Evidence} from '../engines/interface/engine.types.ts';
import type {ProbePath} from '../engines/interface/probe.types.ts';
import type {Cause} from './cause.types.ts';
import type {BLIND_SPOTS, CONSEQUENCES, STATES, TOPICS} from './states.ts';

/** A subject that is not listed was not disrupted, unless it is `unseen`. */
export type Outcome = {
	readonly disruptions: readonly Disruption[];
	readonly unseen: readonly BlindSpot[];
	/** A row of the table has none. */
	readonly roundTrips?: readonly RoundTrips[];
};

/** The round trips between nodes for a time, on the links that corosync uses and on those that a fault has made worse. */
export type RoundTrips = Omit<Times, 'atMostMs'> & {
	/** The 99th percentile of the slowest pair, and its link. */
	readonly rttMs: number;
	readonly path: ProbePath;
	/** The design's limit. */
	readonly limitMs: number;
	/** The nodes that reach another. */
	readonly nodes: readonly string[];
	/** The pairs that miss the limit, or lose more than 1 % of their round trips. */
	readonly slowPairs: readonly (readonly [string, string])[];
	readonly lossRatio?: number;
	/** Bulk traffic ran for too short a time to be probed, so `rttMs` is a lower bound. */
	readonly lacksQueues?: true;
};

export type Subject = keyof typeof STATES;

type Disturbed = {
	[Kind in Subject]: {readonly subject: Kind; readonly state: (typeof STATES)[Kind][number]};
}[Subject];

/** One state of some subjects, for a time. `outcome.schema.ts` describes the fields. */
export type Disruption = Disturbed &
	Times &
	DataLost & {
		readonly ids: readonly string[];
		readonly cause: Cause;
		readonly restartsOn?: string;
		readonly nodes?: readonly string[];
		readonly isAssumed?: true;
		readonly isStandby?: true;
		readonly isForecastOnly?: true;
		readonly mark?: 'not-allowed' | 'to-move-by-hand';
	};

export type Times = {
	readonly fromMs: number;
	readonly toMs: number | null;
	readonly atMostMs?: number;
	readonly evidence: Evidence;
};

export type DataLost = {readonly dataLostMs?: number; readonly dataLostUnbounded?: true};

/** A part of an outcome. A guest is in two: for what happens to itself, and to its users' path. */
export type Topic = (typeof TOPICS)[number];

export type BlindSpot = {
	readonly about: Topic;
	readonly why: (typeof BLIND_SPOTS)[number];
	/** It is absent if the whole topic is meant. */
	readonly ids?: readonly string[];
};

/**
 * How severe a disruption is. `unnoticed`: nobody notices. `frozen`: everything keeps running, but nothing can be started, moved or
 * changed. `interrupted`: guests stop and recover automatically. `down`: they stop until somebody acts. `corrupts`: copies of
 * data diverge, a guest runs twice, or a service's address is held twice.
 */
export type Consequence = (typeof CONSEQUENCES)[number];

export type WithOutcome = {readonly outcome: Outcome};
