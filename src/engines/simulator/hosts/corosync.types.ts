/** The parts of a running corosync and how they hang together. */
import type {SyncState} from '../../../model/cluster/sync/sync.ts';
import type {TotemMessage} from '../../../model/cluster/totem/messages.ts';
import type {TotemState, Turn} from '../../../model/cluster/totem/state.ts';
import type {Votequorum} from '../../../model/cluster/votequorum/state.ts';
import type {
	QuorumRingId,
	VotequorumTimer,
} from '../../../model/cluster/votequorum/votequorum.types.ts';
import type {RunningConfig} from '../../interface/corosync-files.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {QueuedCall, RouteNode} from '../net/frames.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {World} from '../world.ts';
import type {Host} from './host.ts';

export type Corosync = {
	readonly world: World;
	readonly host: Host;
	/** The configuration that it runs. */
	cluster: Cluster;
	hasRefusedReload: boolean;
	/** The highest `config_version` among the members of the first ring that it joins; `null` once that is over. */
	highestConfigVersion: number | null;
	readonly nodeid: number;
	readonly totem: TotemState;
	/** The main loop's own clock, which may be ahead of the world's, and the sink for totem's outputs. */
	readonly turn: Turn;
	readonly transport: Transport;
	readonly sync: SyncState;
	readonly quorum: Votequorum;
	readonly quorumDeadlinesMs: Map<VotequorumTimer, number>;
	/** Whoever wants to know of messages, memberships and quorum besides the history. */
	readonly watchers: Set<Watcher>;
	/** When the main loop is free again. It handles one thing at a time. */
	busyUntilMs: number;
	/** When it last handled a message. */
	activeMs: number;
	/** The earliest event in the queue that will look at this process's timers. */
	wakeMs: number;
	readonly wake: QueuedCall;
	/** Grows whenever a repeated JOIN that the process ignored may have an effect again (repeated-joins.ts). */
	revision: number;
	/** When the process was frozen, or NaN while it runs. */
	frozenSinceMs: number;
	backlog: Backlog[];
	hasSynchronised: boolean;
	gone: boolean;
	/** All running corosyncs, by device. */
	readonly processes: ReadonlyMap<DeviceId, Corosync>;
};

export type Watcher = {
	readonly delivered?: (from: number, text: string, atMs: number) => void;
	readonly quorumChanged?: (quorate: boolean, atMs: number) => void;
	/** Votequorum synchronises for a new ring. */
	readonly ringFormed?: (members: readonly number[], ring: QuorumRingId, atMs: number) => void;
	readonly reloaded?: (nodeids: readonly number[], atMs: number) => void;
	/** A token of this ring that was not seen before. */
	readonly tokenReceived?: (atMs: number) => void;
	/** The process has ended, however it did; its clients' sockets say so. */
	readonly gone?: () => void;
};

/** What came for a frozen process and waits in its sockets. */
export type Backlog = {readonly message: TotemMessage; readonly multicast: boolean};

/** How totem's messages get to other nodes and to the node itself. */
export type Transport = {
	readonly unicast: (to: number, message: TotemMessage, atMs: number) => void;
	readonly multicast: (message: TotemMessage, flush: boolean, atMs: number) => void;
	/** When `expire` must be called at the latest. */
	readonly deadlineMs: () => number;
	readonly expire: (atMs: number) => void;
	readonly membershipChanged: (members: readonly number[]) => void;
	readonly tokenLost: (atMs: number) => void;
	readonly thaw: (atMs: number) => void;
	/** Whether a packet of this size would get to the node now. */
	readonly reaches: (to: number, packetBytes: number) => boolean;
	/** Whether chance takes packets off the way to the node. */
	readonly loses: (to: number) => boolean;
	/** The way of a message to the multicast group; `null`: there is none. */
	readonly groupWay: () => RouteNode | null;
	/** Only kronosnet has links. */
	readonly links?: {
		/** Heartbeats that the file does not set follow from `tokenMs`. */
		readonly reconfigure: (cluster: Cluster, tokenMs: number) => void;
		readonly connected: () => RunningConfig['connected'];
	};
};

/** What a transport is given to work with. */
export type TransportOptions = {
	readonly world: World;
	readonly host: Host;
	readonly nodeid: number;
	readonly processes: Corosync['processes'];
	/** Hands a message to totem when it has come through the network, or back from the node itself. */
	readonly receive: (message: TotemMessage, multicast: boolean, atMs: number) => void;
	readonly isFrozen: () => boolean;
	/** The ring's interface has gone or come back, so totem looks for members anew. */
	readonly interfaceChanged: (atMs: number) => void;
	/** To be called when the transport's deadline may have become earlier. */
	readonly reschedule: () => void;
};
