/**
 * The corosync cluster as it will be configured: who is in it, over which rings, by which timers, and who is quorate when.
 * As in the compiled network, every default is resolved and a missing thing is `null`.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {DiskKind} from '../design/storage.ts';
import type {StackEnd} from './workload.types.ts';

export type Cluster = {
	readonly name: string;
	readonly preset: string;
	readonly corosyncVersion: 2 | 3;
	/** The Debian release whose daemons it runs. */
	readonly debian: 11 | 12 | 13;
	/** The nodes, in ascending nodeid order. */
	readonly members: readonly ClusterMember[];
	readonly transport: 'udp' | 'udpu' | 'knet';
	readonly linkMode: 'passive' | 'active' | 'rr';
	/** The largest IP packet that knet sends (`knet_mtu`), or `null` if knet discovers the path's MTU itself. */
	readonly knetMtuBytes: number | null;
	readonly rings: readonly Ring[];
	readonly totem: TotemSettings;
	readonly quorum: QuorumSettings;
	readonly qdevice: Qdevice | null;
	/** Whether HA fences: a node that loses quorum resets itself after its watchdog's time. */
	readonly haFencing: boolean;
	/** `null`: Pacemaker does not manage it, or the design does not say how that fences. */
	readonly fencing: Fencing | null;
	/** Whether HA guests are placed by their number, or by their memory and cores. */
	readonly haScheduler: 'basic' | 'static';
	/** What becomes of a node's guests when it is shut down or rebooted in order. */
	readonly haShutdownPolicy: 'conditional' | 'freeze' | 'failover' | 'migrate';
	readonly secauth: boolean;
	/** The `config_version` of corosync.conf. It is set only if a scenario changes that file. */
	readonly configVersion?: number;
};

/** How Pacemaker has lost nodes powered off before others take their guests. */
export type Fencing = {
	/** The fence agent, or `null` if fencing is off and lost nodes are simply taken for dead. */
	readonly agent: 'fence_ipmilan' | 'fence_sbd' | 'fence_watchdog' | null;
	readonly devices: readonly FenceDevice[];
	/** The store that holds sbd's slots. */
	readonly disk: `${DiskKind}:${string}` | null;
	/** After so long without a sign of life, sbd's watchdog resets its node. */
	readonly watchdogMs: number;
	/** When the others take a node for reset by its watchdog. */
	readonly assumedAfterMs: number;
	/** `priority-fencing-delay`, if it is set. */
	readonly priorityDelayMs?: number;
	/** An attempt that takes longer has failed. */
	readonly timeoutMs: number;
	readonly withoutQuorum: 'stop' | 'freeze' | 'demote' | 'suicide' | 'ignore';
};

export type FenceDevice = {
	/** Whom it powers off. */
	readonly member: DeviceId;
	/** To fence the member, another node has to reach one of these: the switch with its BMC, or a server of sbd's disk. If empty, it needs none. */
	readonly at: readonly DeviceId[];
	/** It draws its power from the member, as a BMC does. */
	readonly sharesPower: boolean;
	/** How long the others wait before they fence this member (`pcmk_delay_base`). */
	readonly delayMs: number;
	/** The end of the range from which that wait is drawn (`pcmk_delay_max`). It is left out if the wait is fixed. */
	readonly delayMsMax?: number;
};

export type ClusterMember = {
	readonly device: DeviceId;
	readonly nodeid: number;
	readonly votes: number;
};

/** One corosync link: the address of every member on it. */
export type Ring = {
	readonly linkNumber: number;
	/** The design's word for what it runs over: an overlay's name or an interface's. */
	readonly over: string;
	readonly addresses: readonly StackEnd[];
	readonly multicastAddress: string;
	readonly udpPort: number;
	readonly knetLinkPriority: number;
	readonly heartbeat: KnetHeartbeat;
};

/** kronosnet's timers of one link; `null`: computed from the token. */
export type KnetHeartbeat = {
	readonly intervalMs: number | null;
	readonly timeoutMs: number | null;
	readonly pongCount: number | null;
	readonly precision: number | null;
};

/** corosync's totem section, in ms as corosync counts; `effectiveTokenMs` includes the coefficient. */
export type TotemSettings = {
	readonly tokenMs: number;
	readonly tokenCoefficientMs: number;
	readonly effectiveTokenMs: number;
	readonly consensusMs: number;
	readonly joinMs: number;
	readonly mergeMs: number;
	readonly sendJoinMs: number;
	readonly tokenRetransmitsBeforeLossConst: number;
};

/** votequorum's keys as in corosync.conf; absent keys of the file are `null`. */
export type QuorumSettings = {
	readonly expectedVotes: number | null;
	readonly twoNode: boolean;
	readonly waitForAll: boolean | null;
	readonly autoTieBreaker: boolean;
	readonly autoTieBreakerNode: 'lowest' | 'highest' | readonly number[];
	readonly lastManStanding: boolean;
	readonly lastManStandingWindowMs: number;
	readonly allowDownscale: boolean;
};

export type Qdevice = {
	readonly device: DeviceId;
	/** The address that the members connect to. */
	readonly address: string;
	readonly algorithm: 'ffsplit' | 'lms';
	readonly votes: number;
	readonly tieBreaker: 'lowest' | 'highest' | number;
	readonly keepActivePartitionTieBreaker: boolean;
	readonly tls: boolean;
};
