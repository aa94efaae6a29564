/** Why a subject is disrupted, as data. `words/cause-text.ts` is the only place that puts it into English. */
import type {DeviceId} from '../core/ids.ts';
import type {UnreachedReason} from '../model/network/queries/users.ts';
import type {PlacementRefusal} from '../model/workload/placement.types.ts';
import type {Shortage} from '../model/workload/storage/kind.ts';

/** A migrated result has only the `kind`, `extent`, `hasSwitch` and `resetNodes` of a cause, so nothing else is read from a stored row. */
export type Cause = (
	| GuestCause
	| UsersCause
	| StoreCause
	| AddressCause
	| NodeCause
	| QuorumCause
	| ColdStartCause
) &
	Circumstances;

type Circumstances = {
	/** `some-users`: others still reach the guest. `users-down`: the users' own switch or machine has failed. */
	readonly extent?: 'some-users' | 'users-down';
	/** The nodes that are reset because quorum is lost. */
	readonly resetNodes?: readonly string[];
	/** The path that remains to a store drops large packets. */
	readonly mtu?: {readonly passesBytes: number; readonly sentBytes: number};
	/** Machines of the design, such as a firewall, that stop because they are guests of a lost node. */
	readonly stoppedMachines?: readonly {readonly machine: DeviceId; readonly server: DeviceId}[];
	/** The identical part whose failure showed this. The other facts are about that one. */
	readonly seenWith?: string;
};

export type GuestCause =
	| {
			/**
			 * With the first three, its node has failed, or is the only one that was reset. The guest then restarts (`node-lost`), or nothing tries
			 * to start it. With `reset-with-node`, its node is one of several that were reset.
			 */
			readonly kind: 'node-lost' | 'local-disk' | 'no-ha' | 'reset-with-node' | 'node-frozen';
			readonly node: DeviceId;
			readonly isReset?: true;
	  }
	| {
			readonly kind:
				| 'restarted'
				| 'not-started'
				| 'no-node-left'
				| 'no-worker'
				| 'pinned-to-disk'
				| 'stopped-without-quorum'
				| 'sbd-resets-survivor'
				| 'lease-expires';
	  }
	/** A run shows the nodes, and whether they are those that run the guest or those that hold its sanlock lease. */
	| {
			readonly kind: 'runs-twice';
			readonly holders?: readonly DeviceId[];
			readonly heldAs?: 'service' | 'lease';
	  }
	| {
			/** With `lease-lost`, sanlock kills the guest for it. */
			readonly kind: 'no-disk-path' | 'lease-lost';
			readonly store: string;
			/** Only one node has lost the store, and the guest can be started on another. */
			readonly canMove?: true;
	  }
	/** `isManual`: an admin chooses the node, and not the HA manager. */
	| (PlacementRefusal & {readonly isManual?: true});

/** `isUncertain`: HA may also start the guest on a node where its users reach it. */
export type UsersCause = {readonly isUncertain?: true} & (
	| UnreachedReason
	| {readonly kind: 'address-moves'}
	| {readonly kind: 'address-stays'; readonly provider?: DeviceId}
);

export type StoreCause = {
	/** A second shortage, which would remain once the first is repaired. */
	readonly second?: 'too-few-copies' | 'too-few-reporters' | 'too-few-monitors' | 'no-witness';
} &
	/** With `store-lost`, a run has shown it and the forecast does not say why. */
	(
		| {
				readonly kind:
					| 'copies-diverge'
					| 'sites-disagree'
					| 'store-lost'
					| 'store-pauses'
					| 'writes-fail'
					| 'mtu';
		  }
		| {readonly kind: 'store-unreachable' | 'store-hosts-lost'; readonly cutOff?: CutOffVoters}
		| {
				readonly kind: 'too-few-copies' | 'too-few-reporters' | 'too-few-monitors' | 'no-witness';
				readonly shortage: Shortage;
		  }
	);

/** The voters of a store whose loss costs it its majority. */
export type CutOffVoters = {
	readonly voters: readonly DeviceId[];
	readonly total: number;
	readonly areMonitors: boolean;
};

/** Two routers with one gateway address cut users off, but two servers with one service address both accept writes. Nobody hears a holder that is cut off. */
type AddressCause =
	| {readonly kind: 'no-holder'}
	| {
			readonly kind: 'two-holders' | 'two-gateways' | 'gateway-per-side' | 'holder-cut-off';
			readonly holders: readonly DeviceId[];
	  };

/** `fault`: the fault itself has hit the node. */
type NodeCause = {readonly kind: 'fault' | 'outvoted' | 'watchdog' | 'fenced'};

export type QuorumCause =
	/** With `site-votes`, the other site takes over once somebody has lowered the expected votes there. */
	| {readonly kind: 'too-few-votes' | 'site-votes'; readonly left: number; readonly needed: number}
	| {readonly kind: 'qdevice-unreachable'; readonly qdevice: string}
	| {readonly kind: 'nodes-cut-off' | 'fenced-together'; readonly nodes: readonly DeviceId[]}
	/** The largest side comes first. */
	| {readonly kind: 'partitioned'; readonly sides: readonly (readonly DeviceId[])[]}
	| {
			/**
			 * With `two-quorums`, both sides can start the same guests or write to the same storage, and with `two-quorums-apart` they cannot. An
			 * `overlap` ends before an HA manager acts on it.
			 */
			readonly kind:
				| 'two-quorums'
				| 'two-quorums-apart'
				| 'overlap'
				| 'awaits-fence'
				| 'sbd-disk-lost'
				| 'partly-connected'
				| 'membership-flaps'
				| 'until-repair'
				| 'all-reset'
				| 'new-membership';
	  };

export type ColdStartCause =
	| {readonly kind: 'waits-for-all' | 'does-not-form'}
	| {readonly kind: 'boots-with-too-few-votes'; readonly votes: number; readonly needed: number}
	| BootDeadlock;

/** A cold start that waits for `machines`, which are guests and cannot start before the cluster does. */
export type BootDeadlock = {readonly machines: readonly DeviceId[]} & (
	| {readonly kind: 'guest-needs-quorum'; readonly server: DeviceId; readonly guest: DeviceId}
	| {readonly kind: 'voter-lost-with-host'}
	| {readonly kind: 'guest-needs-store'; readonly guest: DeviceId; readonly store: string}
);
