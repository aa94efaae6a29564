/** What a Ceph monitor gets and does, as far as it decides who is in quorum. Monitors are named by their rank. */

/** Whom one monitor reached; a higher version is newer. */
export type Report = {readonly version: number; readonly alive: readonly number[]};

export type Connections = {
	/** The reports that this monitor has heard, by rank. */
	readonly reports: Map<number, Report>;
	/** The number of this monitor's pings since the last answer, by the peer's rank. */
	readonly unanswered: Map<number, number>;
};

export type MonitorMessage =
	| {readonly kind: 'probe' | 'ack' | 'lease-ack'; readonly from: number; readonly epoch: number}
	| {readonly kind: 'propose' | 'lease'; readonly from: number; readonly epoch: number}
	| {
			readonly kind: 'probe-reply' | 'victory';
			readonly from: number;
			readonly epoch: number;
			readonly quorum: readonly number[];
	  }
	| {
			readonly kind: 'ping' | 'ping-reply';
			readonly from: number;
			readonly reports: Connections['reports'];
	  };

/** `ping` keeps running when the quorum changes. All others are cancelled then. */
export type MonitorTimer =
	| 'ping'
	| 'probe'
	| 'election'
	| 'lease-renewal'
	| 'lease-loss'
	| 'lease-ack';

export type MonitorInput =
	| {readonly type: 'start' | 'new-map'}
	| {readonly type: 'message'; readonly message: MonitorMessage}
	| {readonly type: 'timer'; readonly timer: MonitorTimer};

export type MonitorSink = {
	readonly send: (to: number, message: MonitorMessage) => void;
	/** Setting a timer again forgets its earlier time. */
	readonly setTimer: (timer: MonitorTimer, delayMs: number) => void;
	/** All but `ping`. */
	readonly cancelTimers: () => void;
	/** What `mon_status` says from now on; empty: this monitor is in no quorum. */
	readonly quorumChanged: (quorum: readonly number[]) => void;
};

export type MonitorConfig = {
	readonly rank: number;
	/** How many monitors the map has; a quorum is more than half of them. */
	readonly count: number;
	/** `classic`: the lowest rank leads. `connectivity`: whoever most of the others reach. */
	readonly elections: 'classic' | 'connectivity';
	/** The rank that votes and never leads, as stretch mode has one; `null`: any may lead. */
	readonly tiebreaker: number | null;
	/** Whether stretch mode has given up a monitor's site. It then does not lead either. */
	readonly isGivenUp?: (rank: number) => boolean;
	/** Stands for the remembered scores. Of two equals that do not reach each other, the higher one leads. */
	readonly pastScore?: (rank: number) => number;
};

export type Monitor = {
	readonly config: MonitorConfig;
	readonly sink: MonitorSink;
	readonly connections: Connections;
	state: 'probing' | 'electing' | 'leader' | 'peon';
	/** Odd while an election is under way, even once it is decided. */
	epoch: number;
	quorum: readonly number[];
	/** Probing: who answered. */
	reached: Set<number>;
	/** Electing for itself: who agreed. Empty once it has deferred to a lower rank. */
	acked: Set<number>;
	deferredTo: number | null;
	/** Whose victory it took last. */
	leader: number | null;
	/** Leading: who has yet to confirm the lease. */
	unconfirmed: Set<number>;
};
