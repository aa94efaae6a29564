/** The record of a failure: what it does to quorum, to each guest and to what they depend on. Everything outside this folder quotes it. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {CostShare, DataLost, Row} from './consequence.types.ts';

export type FailureEffect = {
	/** `null` if the design has no corosync. */
	readonly quorum: QuorumEffect | null;
	readonly guests: GuestGroups;
	/** The running guests whose users sit on the failed part. That is outside the verdict. They may be in a group of `guests` too. */
	readonly lostToOwnUsers: GuestGroup | null;
	/** What stops although the nodes run on. Results before 0.13.0 do not say. */
	readonly stops: NonNullable<Row['stops']>;
	/** How many of the group `stopped` run on two nodes at once, or `null` if none does. */
	readonly guestsRunningTwice: number | null;
	/** How many of the guests that stop or restart have their only disk on their own node. */
	readonly guestsWithoutCopy: number;
	/** The longest pause of a guest that is too short to put it into a group. */
	readonly unnoticedPauseMs: number;
	/** `null` if users get all their guests back in time, and without anybody's help. */
	readonly usersOutage: UsersOutage | null;
	/** `null` if the design has no shared storage. */
	readonly storage: ServiceEffect | null;
	/** `null` if the design has no floating address. */
	readonly addresses: ServiceEffect | null;
	/** The most that a guest loses when it starts from a replica. */
	readonly dataLost: DataLost;
	/** The longest outage of anything, or `null` if one lasts until the repair. */
	readonly longestOutageMs: number | null;
};

type QuorumEffect = {
	/** `split`: both sides of a partition keep quorum and go on. `awaits-fence`: both keep it, but neither can fence the other. */
	readonly state: 'holds' | 'lost' | 'split' | 'awaits-fence';
	readonly resetsNodes: boolean;
	/** Whether no guest can be started, moved or changed. In a split that damages data, both sides can. */
	readonly isFrozen: boolean;
};

/** Each guest that notices the failure is in the first of these groups that fits it. An empty group is `null`. */
export type GuestGroups = {
	/** They are down until somebody acts, or they run twice. */
	readonly stopped: GuestGroup | null;
	/** They run, but the cluster's network keeps their users from them until somebody acts. */
	readonly unreachable: GuestGroup | null;
	readonly restarted: GuestGroup | null;
	/** They keep running, and wait for their disks or their network. */
	readonly paused: GuestGroup | null;
};

export type GuestGroup = GuestInterruption &
	DataLost & {
		/** It is 0 in the results of the first releases, which counted no guests. */
		readonly count: number;
		/** Each guest by name, with its own cause and lost data. Results before 0.9.0 name none. */
		readonly members: readonly CostShare[];
	};

export type GuestInterruption = {
	/** The longest time until users have a guest back, or `null` if it has no known end. */
	readonly lastsMs: number | null;
	/** What that time rests on. A forecast knows only the least that it can be. */
	readonly evidence?: Evidence | undefined;
	/** Whether guests boot again, or only pause. The earliest results do not say. */
	readonly restarts?: boolean | undefined;
	/** No model covers a part of the time, so it may be longer. */
	readonly unknown?: true | undefined;
};

export type UsersOutage = {
	/**
	 * `stopped`: users lose only guests that stop. `unreachable`: they also lose running ones. `too-slow`: guests come back by themselves,
	 * but later than the requirements allow.
	 */
	readonly kind: 'stopped' | 'unreachable' | 'too-slow';
	/** How many guests they lose. It is `all` in a cold start, where no guest was running, and 0 in results without counts. */
	readonly count: number | 'all';
	/** Whether some of these guests keep running. */
	readonly guestsRun: boolean;
	/** Whether the users' own switch has failed, which is not the cluster's fault. */
	readonly isOwnSwitch: boolean;
	/** Whether it rests on a guess of where the users are. */
	readonly isAssumed: boolean;
};

/** What becomes of the shared stores, or of the floating addresses. */
export type ServiceEffect = {
	readonly state: 'up' | 'paused' | 'down' | 'damaged';
	/** Whether it is lost until somebody acts, or for longer than the requirements allow. */
	readonly isLost: boolean;
	/** The longest pause, even one too short for anybody to notice. */
	readonly lastsMs: number | null;
	/** Whether the pause may be longer, because no model covers a part of it. */
	readonly isPauseUnknown: boolean;
	readonly evidence: Evidence | undefined;
};
