/** tinc's meta connections: how they begin, are pinged and end, and what is said over them. */
import type {DeviceId} from '../../../../core/ids.ts';
import {wholeSecondsMs} from '../../../../model/cluster/ha/times.ts';
import {connect, type Connection, type ConnectionEvents} from '../../hosts/connection.ts';
import {recordTunnel} from '../daemon.ts';
import {daemonName} from '../tunnels.ts';
import {conditionOf, failsArp} from './condition.ts';
import {takeEdge, takeEdgeAway, takeListedEdge} from './edges.ts';
import {addEdge, allEdges, deleteAllEdges, deleteEdge, type Edge} from './graph.ts';
import {takeKey, takeKeyRequest} from './keys.ts';
import {forgetEdgeFrom, updateReach} from './reach.ts';
import {changed, tell, tellAll} from './talk.ts';
import {later} from './timers.ts';
import type {Meta, MetaMessage, Tinc, TincNode} from './tinc.types.ts';

/** net_socket.c, retry_outgoing: each attempt waits 5 s longer than the one before, at most `maxtimeout`. */
const RETRY_STEP_MS = 5000;
const RETRY_MS_MAX = 900_000;

/**
 * An attempt is due at a whole second, and begins when the next packet wakes the daemon (net.c, main_loop). How soon that is, is a
 * guess. Two attempts that cross close each other, and without this chance they would cross again every time.
 */
const WAKES_WITHIN_MS = 100;

/**
 * Linux trusts a silent neighbour for 30 s on average, waits 5 s, and asks three times, a second apart. After that, each attempt
 * to connect fails after three such questions (arp(7): base_reachable_time, delay_first_probe_time, ucast_solicit, mcast_solicit).
 */
const NEIGHBOUR_TRUSTED_MS = 38_000;
const ARP_FAILS_MS = 3000;

/** ID, METAKEY, CHALLENGE, CHAL_REPLY and ACK of both ends, in three round trips. */
const LAST_AUTH_STEP = 6;
/** RSA with 2048 bits: making or opening a challenge takes the lab's machine about as long as this. */
const AUTH_STEP_MS = 2;

/** Unless somebody has connected meanwhile, whose connection then counts as this node's own. */
export function connectTo(tinc: Tinc, node: TincNode, peer: DeviceId): void {
	const {world, overlay, nodes} = tinc;
	const present = node.active.get(peer);
	const target = nodes.get(peer);
	if (node.socket === null || target === undefined) {
		return;
	}
	if (present !== undefined) {
		present.isOutgoing = true;
		return;
	}
	const {host, member} = target;
	const address = {host, service: daemonName(overlay), address: member.underlayAddress};
	let meta: Meta | null = null;
	const events: ConnectionEvents = {
		connected: () => {
			if (meta?.state === 'opening') {
				meta.state = 'authenticating';
				meta.lastPingMs = world.nowMs;
				authenticate(tinc, node, {meta, step: 1});
			}
		},
		message: segment => {
			if (meta !== null) {
				takeSegment(tinc, node, {meta, segment});
			}
		},
		lost: () => {
			if (meta !== null) {
				terminate(tinc, node, {meta, report: true});
			}
		},
	};
	const connection = connect(node.socket, address, events);
	meta = newMeta(connection, {peer, isOutgoing: true, nowMs: world.nowMs});
	node.connections.add(meta);
	awaitArpFailure(tinc, node, {meta, target});
}

type Attempt = {readonly meta: Meta; readonly target: TincNode};

/** The kernel ends an attempt with "No route to host", unless `PingTimeout` has ended it before. */
function awaitArpFailure(tinc: Tinc, node: TincNode, {meta, target}: Attempt): void {
	const silentMs = tinc.world.nowMs - (node.lostMs.get(target.id) ?? -Infinity);
	if (tinc.reportsUnreachable && silentMs >= NEIGHBOUR_TRUSTED_MS) {
		later(node, ARP_FAILS_MS, () => {
			if (meta.state === 'opening' && failsArp(tinc, node, target)) {
				terminate(tinc, node, {meta, report: true});
			}
		});
	}
}

export function accept(tinc: Tinc, node: TincNode, connection: Connection): ConnectionEvents {
	const meta = newMeta(connection, {peer: null, isOutgoing: false, nowMs: tinc.world.nowMs});
	meta.state = 'authenticating';
	node.connections.add(meta);
	return {
		connected: () => undefined,
		message: segment => {
			takeSegment(tinc, node, {meta, segment});
		},
		lost: () => {
			terminate(tinc, node, {meta, report: true});
		},
	};
}

type Beginning = {
	readonly peer: DeviceId | null;
	readonly isOutgoing: boolean;
	readonly nowMs: number;
};

function newMeta(connection: Connection, {peer, isOutgoing, nowMs}: Beginning): Meta {
	return {
		connection,
		buffer: [],
		peer,
		isOutgoing,
		state: 'opening',
		startMs: nowMs,
		lastPingMs: nowMs,
		pinged: false,
		mayMovePing: true,
	};
}

/** The daemon is gone: its kernel has closed everything already. */
export function dropAll(tinc: Tinc, node: TincNode): void {
	for (const meta of node.connections) {
		if (meta.state === 'active' && meta.peer !== null) {
			recordTunnel(tinc, [node.id, meta.peer], 'down');
		}
		meta.state = 'gone';
	}
	for (const peer of node.peers.values()) {
		peer.gone = true;
	}
	node.connections.clear();
	node.active.clear();
	node.overdue.length = 0;
	node.pastRequests.clear();
	node.hops = new Map();
	node.peers.clear();
	node.backoffMs.clear();
	purge(tinc, node);
}

/** A node without any connection forgets all others, and so tells nobody their old edges later (net.c, build_fdset and purge). */
function purge(tinc: Tinc, node: TincNode): void {
	deleteAllEdges(node.graph);
	if (node.keysFor.size > 0 || node.frameBytesMax.size > 0) {
		node.keysFor.clear();
		node.frameBytesMax.clear();
		changed(tinc);
	}
}

/** net.c, check_dead_connections: looked at once in every `PingTimeout`, in whole seconds. */
export function checkConnections(tinc: Tinc, node: TincNode): void {
	const {world, options} = tinc;
	for (const meta of [...node.connections]) {
		if (tinc.failsAfterPing) {
			movePing(tinc, node, meta);
		}
		const silentMs = wholeSecondsMs(world.nowMs) - wholeSecondsMs(meta.lastPingMs);
		if (silentMs < options.pingTimeoutMs) {
			continue;
		}
		if (meta.state !== 'active' || meta.pinged) {
			terminate(tinc, node, {meta, report: true});
		} else if (silentMs >= options.pingIntervalMs) {
			meta.pinged = true;
			meta.lastPingMs = world.nowMs;
			tell(node, meta, {kind: 'ping'});
		}
	}
}

/**
 * If a connection has gone silent since the previous check, its last ping counts as answered at that check. This happens
 * once, so that a flapping line is still pinged.
 */
function movePing(tinc: Tinc, {id}: TincNode, meta: Meta): void {
	const {peer} = meta;
	if (!meta.mayMovePing || meta.state !== 'active' || meta.pinged || peer === null) {
		return;
	}
	if (conditionOf(tinc, id, peer) === 'silent' || conditionOf(tinc, peer, id) === 'silent') {
		meta.mayMovePing = false;
		meta.lastPingMs = Math.max(meta.lastPingMs, tinc.world.nowMs - tinc.options.pingTimeoutMs);
	}
}

type Ending = {readonly meta: Meta; readonly report: boolean};

/** `report`: the others are told that the edge is gone. */
function terminate(tinc: Tinc, node: TincNode, {meta, report}: Ending): void {
	if (meta.state === 'gone') {
		return;
	}
	const wasActive = meta.state === 'active';
	meta.state = 'gone';
	node.connections.delete(meta);
	meta.connection.close();
	const {peer} = meta;
	if (wasActive && peer !== null) {
		node.active.delete(peer);
		node.lostMs.set(peer, meta.lastPingMs);
		recordTunnel(tinc, [node.id, peer], 'down');
		const edge = {from: node.id, to: peer};
		if (report) {
			tellAll(node, {kind: 'del-edge', ...edge});
		}
		deleteEdge(node.graph, edge);
		updateReach(tinc, node, edge);
		if (report) {
			forgetEdgeFrom(node, peer);
		}
	}
	if (node.connections.size === 0) {
		purge(tinc, node);
	}
	if (meta.isOutgoing && peer !== null) {
		retry(tinc, node, peer);
	}
}

function retry(tinc: Tinc, node: TincNode, peer: DeviceId): void {
	const waitMs = Math.min((node.backoffMs.get(peer) ?? 0) + RETRY_STEP_MS, RETRY_MS_MAX);
	node.backoffMs.set(peer, waitMs);
	const {nowMs} = tinc.world;
	const dueMs = wholeSecondsMs(nowMs) + waitMs + node.draws.next() * WAKES_WITHIN_MS;
	later(node, dueMs - nowMs, () => {
		connectTo(tinc, node, peer);
	});
}

type Step = {readonly meta: Meta; readonly step: number};

/** Sends one step of the authentication when it has been worked out. */
function authenticate(tinc: Tinc, node: TincNode, {meta, step}: Step): void {
	const {world} = tinc;
	later(node, AUTH_STEP_MS, () => {
		if (meta.state === 'authenticating') {
			const weight = Math.floor(world.nowMs - meta.startMs);
			tell(node, meta, {kind: 'auth', from: node.id, step, weight});
		}
	});
}

type Segment = {readonly meta: Meta; readonly segment: unknown};

function takeSegment(tinc: Tinc, node: TincNode, {meta, segment}: Segment): void {
	for (const message of segment as readonly MetaMessage[]) {
		take(tinc, node, {meta, message});
	}
}

type Received = {readonly meta: Meta; readonly message: MetaMessage};

function take(tinc: Tinc, node: TincNode, {meta, message}: Received): void {
	if (meta.state === 'gone') {
		return;
	}
	switch (message.kind) {
		case 'auth':
			takeAuth(tinc, node, {meta, message});
			break;
		case 'ping':
			tell(node, meta, {kind: 'pong'});
			break;
		case 'pong':
			meta.pinged = false;
			if (meta.isOutgoing && meta.peer !== null) {
				node.backoffMs.set(meta.peer, 0);
			}
			break;
		case 'add-edge':
			takeEdge(tinc, node, {meta, message});
			break;
		case 'listed-edge':
			takeListedEdge(tinc, node, {meta, edge: message.edge});
			break;
		case 'del-edge':
			takeEdgeAway(tinc, node, {meta, message});
			break;
		case 'ask-key':
			takeKeyRequest(tinc, node, message);
			break;
		case 'key':
			takeKey(tinc, node, message);
			break;
	}
}

type Authentication = {readonly meta: Meta; readonly message: MetaMessage & {kind: 'auth'}};

/** The last two steps are both ends' ACK, after which each takes the connection for active. */
function takeAuth(tinc: Tinc, node: TincNode, {meta, message}: Authentication): void {
	const {from, step, weight} = message;
	meta.peer = from;
	if (step >= LAST_AUTH_STEP - 1) {
		if (step < LAST_AUTH_STEP) {
			const own = Math.floor(tinc.world.nowMs - meta.startMs);
			tell(node, meta, {kind: 'auth', from: node.id, step: step + 1, weight: own});
		}
		activate(tinc, node, {meta, peer: from, weight});
	} else {
		authenticate(tinc, node, {meta, step: step + 1});
	}
}

type Activation = {readonly meta: Meta; readonly peer: DeviceId; readonly weight: number};

/** A second connection with the same node takes the place of the first. */
function activate(tinc: Tinc, node: TincNode, {meta, peer, weight}: Activation): void {
	const former = node.active.get(peer);
	if (former !== undefined) {
		terminate(tinc, node, {meta: former, report: false});
	}
	meta.state = 'active';
	node.active.set(peer, meta);
	recordTunnel(tinc, [node.id, peer], 'up');
	for (const edge of allEdges(node.graph)) {
		tell(node, meta, {kind: 'listed-edge', edge});
	}
	const own = Math.floor(tinc.world.nowMs - meta.startMs);
	const edge: Edge = {from: node.id, to: peer, weight: Math.floor((weight + own) / 2)};
	addEdge(node.graph, edge);
	tellAll(node, {kind: 'add-edge', edge});
	updateReach(tinc, node, edge);
}
