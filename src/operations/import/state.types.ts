/** What a cluster's commands say of its state at one moment, as opposed to its configuration. */

export type ReportedState =
	| VotesState
	| ReportedLinkState
	| CephState
	| OsdState
	| HaState
	| MemoryState;

export type VotesState = {
	readonly kind: 'votes';
	readonly expected: number;
	readonly total: number;
	readonly needed: number;
	readonly isQuorate: boolean;
	readonly members: readonly {
		readonly nodeid: number;
		readonly votes: number;
		/** A name or an address. */
		readonly host: string;
		/** Whether the QDevice votes for it; `null`: there is none. */
		readonly hasDeviceVote: boolean | null;
	}[];
};

/** One of corosync's links between two nodes, as the first of them sees it. */
export type ReportedLinkState = {
	readonly kind: 'link';
	readonly nodeids: readonly [number, number];
	readonly linkNumber: number;
	readonly isConnected: boolean;
};

export type CephState = {
	readonly kind: 'ceph';
	readonly monitorsOut: readonly string[];
	/** The active one, and those that stand by. */
	readonly managers: readonly string[];
	/** What stops writes, or keeps Ceph from getting over a stop: `1 full osd(s)`, `the flag nodown`. */
	readonly blocks: readonly string[];
	readonly hasError: boolean;
	/** The health checks in Ceph's words, such as `clock skew detected on mon.b`. */
	readonly warnings: readonly string[];
	/** Such as `12 active+clean`. Empty: no manager has counted them. */
	readonly placementGroups: readonly string[];
};

export type OsdState = {
	readonly kind: 'osd';
	readonly id: string;
	readonly host: string;
	readonly isUp: boolean;
	readonly isIn: boolean;
};

export type HaState = {
	readonly kind: 'ha';
	/** The API's `armed-state`. Releases without it are `armed`. */
	readonly armedState: 'armed' | 'standby' | 'disarming' | 'disarmed';
	readonly maintenance: readonly string[];
	/** The master has stopped reporting, so nothing is moved. */
	readonly isMasterSilent: boolean;
	/** Nodes whose local manager is stopped, or has stopped reporting. */
	readonly silent: readonly string[];
	/** The local managers that are neither active, idle, disarmed nor in maintenance, each with its state as it is printed. */
	readonly troubled: readonly {readonly node: string; readonly status: string}[];
};

export type MemoryState = {
	readonly kind: 'memory';
	readonly node: string;
	readonly freeBytes: number;
};
