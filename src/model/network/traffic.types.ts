/** Bulk traffic: what a design says about it, and the flows that follow from the design. */
import type {DeviceId} from '../../core/ids.ts';
import type {StackEnd} from './workload.types.ts';

/** The default of `max_workers` (pve-ha-manager, Env/PVE2.pm, get_max_workers). */
export const MIGRATIONS_AT_ONCE = 4;

/** The settings that cannot be derived from guests and storage. */
export type Traffic = {
	readonly migration: TransferSettings;
	/** The number of simultaneous migrations on one node. */
	readonly migrationsAtOnce: number;
	/** The most HA guests of one node that are kept stopped. It is left out if there are none. */
	readonly stoppedHaGuests?: number;
	readonly replication: TransferSettings;
	readonly backup: Backup | null;
	/** The rate limit for each guest's NIC, or `null` if there is none. */
	readonly guestLimitBps: number | null;
	/** The share of each guest's disk that is rewritten in a day; `null`: the design does not say. */
	readonly changedPerDayRatio: number | null;
	/** Switches that send corosync's frames ahead of all others. */
	readonly prioritySwitches: readonly DeviceId[];
};

export type TransferSettings = {
	/** The nodes' addresses for it; `null`: the platform's default. */
	readonly ends: readonly StackEnd[] | null;
	/** The rate limit for each transfer, or `null` if there is none. */
	readonly limitBps: number | null;
};

export type Backup = {
	/** The backup server's addresses. Each node uses the first one that it reaches. */
	readonly ends: readonly StackEnd[];
	readonly everyMs: number;
	/** The rate limit for each node, or `null` if there is none. */
	readonly limitBps: number | null;
	readonly isIncremental: boolean;
	/** A container's unchanged files are read each time, though they are not sent. */
	readonly readsContainersWhole: boolean;
};

/** `disks`: guests read and write shared storage. `rebuild`: storage restores lost copies. `guests`: their own NICs. */
export const TRAFFIC_KINDS = [
	'migration',
	'backup',
	'replication',
	'rebuild',
	'disks',
	'guests',
] as const;

export type TrafficKind = (typeof TRAFFIC_KINDS)[number];

type FlowEnd = Pick<StackEnd, 'device' | 'port'>;

/** One TCP connection that sends as fast as it may. */
export type Flow = {
	/** Unique among a design's flows. */
	readonly id: string;
	readonly kind: TrafficKind;
	readonly from: FlowEnd;
	readonly to: FlowEnd;
	/** The receiver's; `null`: the ports are bridges without an address, on one layer-2 network. */
	readonly address: string | null;
	/** The rate limit for TCP's payload, or `null` if there is none. */
	readonly limitBps: number | null;
};
