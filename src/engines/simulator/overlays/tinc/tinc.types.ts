/** The state of a simulated tinc network. */
import type {DeviceId} from '../../../../core/ids.ts';
import type {Prng} from '../../../../core/prng.ts';
import type {Overlay, OverlayMember} from '../../../../model/network/network.types.ts';
import type {TincOptions} from '../../../../model/overlays/tinc.ts';
import type {Connection, Socket} from '../../hosts/connection.ts';
import type {World} from '../../world.ts';
import type {TunnelProcess} from '../daemon.ts';
import type {TincEdge, TincGraph} from './graph.ts';

export type Tinc = {
	readonly world: World;
	readonly overlay: Overlay;
	readonly options: TincOptions;
	readonly nodes: ReadonlyMap<DeviceId, TincNode>;
	/** Whether a connection's first silence begins just after a ping in this run, which makes it last longest. */
	readonly failsAfterPing: boolean;
	/** Whether the network reports a host that has stopped answering ARP in this run, so that an attempt to connect ends early. */
	readonly reportsUnreachable: boolean;
};

export type TincNode = TunnelProcess & {
	readonly world: World;
	readonly id: DeviceId;
	readonly member: OverlayMember;
	readonly draws: Prng;
	/** `null` while the daemon does not run. */
	socket: Socket | null;
	/** Timers that have run out while the daemon was frozen. */
	readonly overdue: (() => void)[];
	/** All edges that it knows, its own included. */
	readonly graph: TincGraph;
	/** The next hop to each node that it reaches. */
	hops: ReadonlyMap<DeviceId, DeviceId>;
	/** The requests that it has seen lately, with the time of the first sight, oldest first. */
	readonly pastRequests: Map<EdgeRequest, number>;
	readonly connections: Set<Meta>;
	/** The connections that have been authenticated, by their peer. */
	readonly active: Map<DeviceId, Meta>;
	/** The connections with messages in their buffer. */
	readonly unflushed: Meta[];
	/** For each node that it connects to, the pause before the last retry. The next pause is 5 s longer. */
	readonly backoffMs: Map<DeviceId, number>;
	/** When it sent the last ping over a connection that it has lost since, by the peer. */
	readonly lostMs: Map<DeviceId, number>;
	readonly peers: Map<DeviceId, TincPeer>;
	/** Counts the keys that it has made. */
	keysMade: number;
	/** The newest key that it has made for each other node: it drops what is encrypted with any other key. */
	readonly keysFor: Map<DeviceId, number>;
	/** The largest frame that it takes for each other node, once that is not the largest of all (tinc: `mtu`). */
	readonly frameBytesMax: Map<DeviceId, number>;
};

/** A meta connection, as one end sees it. */
export type Meta = {
	readonly connection: Connection;
	readonly buffer: MetaMessage[];
	/** The side that connects knows it from the start. On the other side it is `null` until the first `auth` message. */
	peer: DeviceId | null;
	/** Whether this node tries again when it ends. */
	isOutgoing: boolean;
	state: 'opening' | 'authenticating' | 'active' | 'gone';
	readonly startMs: number;
	lastPingMs: number;
	pinged: boolean;
	/** Whether its ping is yet to be moved to just before a silence. */
	mayMovePing: boolean;
};

/** What a node knows of another one that it reaches, for sending frames straight to it over UDP. */
export type TincPeer = {
	readonly id: DeviceId;
	/** The last key that came from it; `null` as long as none has. */
	key: number | null;
	/** The largest probe that came back, as a frame; 0 as long as none has (tinc: `minmtu`). */
	leastBytes: number;
	/** No larger frame will do (tinc: `maxmtu`). */
	mostBytes: number;
	/** tinc's `mtuprobes`, which is both a count of batches and a state. probes.ts explains its values. */
	probes: number;
	isProbing: boolean;
	/** If set, its present sleep counts from this time. */
	sleepsFromMs?: number | undefined;
	/** Set when the node forgets this peer, so that timers which still hold this object do nothing. */
	gone: boolean;
};

export type EdgeRequest =
	| {readonly kind: 'add-edge'; readonly edge: TincEdge}
	| {readonly kind: 'del-edge'; readonly from: DeviceId; readonly to: DeviceId};

/** What travels on a meta connection, several to a segment. */
export type MetaMessage =
	| {readonly kind: 'auth'; readonly from: DeviceId; readonly step: number; readonly weight: number}
	| EdgeRequest
	/** An `add-edge` of the list with which a connection begins. Only this one peer has it, so it cannot have been seen. */
	| {readonly kind: 'listed-edge'; readonly edge: TincEdge}
	| {readonly kind: 'ask-key'; readonly from: DeviceId; readonly to: DeviceId}
	| {readonly kind: 'key'; readonly from: DeviceId; readonly to: DeviceId; readonly key: number}
	| {readonly kind: 'ping' | 'pong'};

/** What travels over UDP beside the frames. */
export type UdpProbe = {
	readonly kind: 'probe' | 'probe-answer';
	readonly from: DeviceId;
	/** As large as the frames that it stands for. */
	readonly bytes: number;
};
