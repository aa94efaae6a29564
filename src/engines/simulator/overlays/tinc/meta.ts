/**
 * tinc's meta connections: the TCP connections over which its daemons exchange pings, keys and edges. An edge is one direction of
 * an active connection, and each node finds its routes in its own graph of all edges.
 *
 *   opening ──TCP connects──▶ authenticating ──both ACKs──▶ active ──closed, replaced, or a ping times out──▶ gone
 *
 * An accepted connection begins at `authenticating`, and any state can end in `gone`. Timers are never cancelled, so each one checks
 * the state when it fires.
 *
 * The functions change a `TincNode` in place, and the other files of this folder share that object:
 * - `connections` has every connection that is not gone, and `active` has the active one for each peer. Only this file changes them.
 * - `backoffMs` has the last pause before a retry, by peer. `tinc.ts` sets it to 0 when the daemon starts.
 * - `graph` gets the node's own edges here, and those of other nodes in `edges.ts`. Call `updateReach` after adding or deleting an
 *   edge: it derives `hops` and `peers` from the graph.
 * - `keysFor`, `frameBytesMax`, `pastRequests` and `overdue` are filled elsewhere, and only cleared here. The first two decide which
 *   frames pass, so `invalidateTincRoutes` has to follow a change of them.
 */
import type {DeviceId} from '../../../../core/ids.ts';
import {wholeSecondsMs} from '../../../../model/cluster/ha/times.ts';
import {connectTcp, type Connection, type ConnectionEvents} from '../../hosts/connection.ts';
import {ARP_FAILS_MS} from '../../hosts/stale-arp.ts';
import {recordTunnel} from '../daemon.ts';
import {daemonName} from '../tunnels.ts';
import {conditionOf, failsArp} from './condition.ts';
import {takeEdge, takeEdgeAway, takeListedEdge} from './edges.ts';
import {addEdge, allEdges, deleteAllEdges, deleteEdge, type TincEdge} from './graph.ts';
import {takeKey, takeKeyRequest} from './keys.ts';
import {forgetEdgeFrom, updateReach} from './reach.ts';
import {invalidateTincRoutes, sendMeta, broadcastMeta} from './send-meta.ts';
import {setTincTimer} from './timers.ts';
import type {Meta, MetaMessage, Tinc, TincNode} from './tinc.types.ts';

/** net_socket.c, retry_outgoing: each attempt waits 5 s longer than the one before, at most `maxtimeout`. */
const RETRY_STEP_MS = 5000;
const RETRY_MS_MAX = 900_000;

/**
 * A retry is due at a whole second, but begins only when the next packet wakes the daemon (net.c, main_loop). This limit on that delay
 * is a guess. Two nodes that connect to each other at once close both connections, and without a random delay they would always do so.
 */
const WAKES_WITHIN_MS = 100;

/**
 * Linux trusts a silent neighbour for 30 s on average, waits 5 s, and asks three times, a second apart. After that, each attempt
 * to connect fails after three such questions (arp(7): base_reachable_time, delay_first_probe_time, ucast_solicit, mcast_solicit).
 */
const NEIGHBOUR_TRUSTED_MS = 38_000;

/** ID, METAKEY, CHALLENGE, CHAL_REPLY and ACK of both ends, in three round trips. */
const LAST_AUTH_STEP = 6;
/** RSA with 2048 bits: making or opening a challenge takes the lab's machine about as long as this. */
const AUTH_STEP_MS = 2;

/** Opens a connection to a peer. If the peer has connected first, that connection is kept, and this node will retry when it ends. */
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
				terminate(tinc, node, {meta, announcesLoss: true});
			}
		},
	};
	const connection = connectTcp(node.socket, address, events);
	meta = newMeta(connection, {peer, isOutgoing: true, nowMs: world.nowMs});
	node.connections.add(meta);
	awaitArpFailure(tinc, node, {meta, target});
}

type Attempt = {readonly meta: Meta; readonly target: TincNode};

/** The kernel ends an attempt with "No route to host", unless `PingTimeout` has ended it before. */
function awaitArpFailure(tinc: Tinc, node: TincNode, {meta, target}: Attempt): void {
	const silentMs = tinc.world.nowMs - (node.lostMs.get(target.id) ?? -Infinity);
	if (tinc.reportsUnreachable && silentMs >= NEIGHBOUR_TRUSTED_MS) {
		setTincTimer(node, ARP_FAILS_MS, () => {
			if (meta.state === 'opening' && failsArp(tinc, node, target)) {
				terminate(tinc, node, {meta, announcesLoss: true});
			}
		});
	}
}

/** Registers an incoming connection, and returns its event handlers. Its peer is unknown until the first `auth` message. */
export function acceptMeta(tinc: Tinc, node: TincNode, connection: Connection): ConnectionEvents {
	const meta = newMeta(connection, {peer: null, isOutgoing: false, nowMs: tinc.world.nowMs});
	meta.state = 'authenticating';
	node.connections.add(meta);
	return {
		connected: () => undefined,
		message: segment => {
			takeSegment(tinc, node, {meta, segment});
		},
		lost: () => {
			terminate(tinc, node, {meta, announcesLoss: true});
		},
	};
}

type NewMetaOptions = {
	readonly peer: DeviceId | null;
	readonly isOutgoing: boolean;
	readonly nowMs: number;
};

function newMeta(connection: Connection, {peer, isOutgoing, nowMs}: NewMetaOptions): Meta {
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

/** Clears a node's state when its daemon has ended. The kernel has closed the connections already, so nothing is sent or retried. */
export function clearTincNode(tinc: Tinc, node: TincNode): void {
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
	forgetAllNodes(tinc, node);
}

/** A node without any connection forgets all other nodes, so it cannot spread their old edges later (net.c, build_fdset and purge). */
function forgetAllNodes(tinc: Tinc, node: TincNode): void {
	deleteAllEdges(node.graph);
	if (node.keysFor.size > 0 || node.frameBytesMax.size > 0) {
		node.keysFor.clear();
		node.frameBytesMax.clear();
		invalidateTincRoutes(tinc);
	}
}

/**
 * Pings idle connections, and ends those whose ping or authentication has timed out (net.c, check_dead_connections). It runs once in
 * every `PingTimeout`, and counts in whole seconds.
 */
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
			terminate(tinc, node, {meta, announcesLoss: true});
		} else if (silentMs >= options.pingIntervalMs) {
			meta.pinged = true;
			meta.lastPingMs = world.nowMs;
			sendMeta(node, meta, {kind: 'ping'});
		}
	}
}

/**
 * Produces the worst case, in which a line fails just after a ping and is noticed last. If a connection has gone silent since the previous
 * check, its last ping counts as answered at that check. This happens once, so that a flapping line is still pinged.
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

type Termination = {readonly meta: Meta; readonly announcesLoss: boolean};

/** Closes a connection, deletes its edge, and retries if it was outgoing. With `announcesLoss`, the other peers get a `del-edge`. */
function terminate(tinc: Tinc, node: TincNode, {meta, announcesLoss}: Termination): void {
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
		if (announcesLoss) {
			broadcastMeta(node, {kind: 'del-edge', ...edge});
		}
		deleteEdge(node.graph, edge);
		updateReach(tinc, node, edge);
		if (announcesLoss) {
			forgetEdgeFrom(node, peer);
		}
	}
	if (node.connections.size === 0) {
		forgetAllNodes(tinc, node);
	}
	if (meta.isOutgoing && peer !== null) {
		scheduleRetry(tinc, node, peer);
	}
}

function scheduleRetry(tinc: Tinc, node: TincNode, peer: DeviceId): void {
	const waitMs = Math.min((node.backoffMs.get(peer) ?? 0) + RETRY_STEP_MS, RETRY_MS_MAX);
	node.backoffMs.set(peer, waitMs);
	const {nowMs} = tinc.world;
	const dueMs = wholeSecondsMs(nowMs) + waitMs + node.draws.next() * WAKES_WITHIN_MS;
	setTincTimer(node, dueMs - nowMs, () => {
		connectTo(tinc, node, peer);
	});
}

type AuthStep = {readonly meta: Meta; readonly step: number};

/** Sends one step of the authentication, after the time that its cryptography takes. */
function authenticate(tinc: Tinc, node: TincNode, {meta, step}: AuthStep): void {
	const {world} = tinc;
	setTincTimer(node, AUTH_STEP_MS, () => {
		if (meta.state === 'authenticating') {
			const weight = Math.floor(world.nowMs - meta.startMs);
			sendMeta(node, meta, {kind: 'auth', from: node.id, step, weight});
		}
	});
}

type Segment = {readonly meta: Meta; readonly segment: unknown};

function takeSegment(tinc: Tinc, node: TincNode, {meta, segment}: Segment): void {
	for (const message of segment as readonly MetaMessage[]) {
		takeMessage(tinc, node, {meta, message});
	}
}

type Received = {readonly meta: Meta; readonly message: MetaMessage};

function takeMessage(tinc: Tinc, node: TincNode, {meta, message}: Received): void {
	if (meta.state === 'gone') {
		return;
	}
	switch (message.kind) {
		case 'auth':
			takeAuth(tinc, node, {meta, message});
			break;
		case 'ping':
			sendMeta(node, meta, {kind: 'pong'});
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

/** Answers a step of the authentication with the next one. Steps 5 and 6 are the ACKs, and an end that receives one activates the connection. */
function takeAuth(tinc: Tinc, node: TincNode, {meta, message}: Authentication): void {
	const {from, step, weight} = message;
	meta.peer = from;
	if (step >= LAST_AUTH_STEP - 1) {
		if (step < LAST_AUTH_STEP) {
			const localWeight = Math.floor(tinc.world.nowMs - meta.startMs);
			sendMeta(node, meta, {kind: 'auth', from: node.id, step: step + 1, weight: localWeight});
		}
		activate(tinc, node, {meta, peer: from, weight});
	} else {
		authenticate(tinc, node, {meta, step: step + 1});
	}
}

type Activation = {readonly meta: Meta; readonly peer: DeviceId; readonly weight: number};

/**
 * Makes a connection active, in place of an earlier one with the same peer. The peer gets all known edges, and all peers get the new
 * one. Its weight is the mean of the milliseconds that the two ends measured for setting the connection up.
 */
function activate(tinc: Tinc, node: TincNode, {meta, peer, weight}: Activation): void {
	const former = node.active.get(peer);
	if (former !== undefined) {
		terminate(tinc, node, {meta: former, announcesLoss: false});
	}
	meta.state = 'active';
	node.active.set(peer, meta);
	recordTunnel(tinc, [node.id, peer], 'up');
	for (const edge of allEdges(node.graph)) {
		sendMeta(node, meta, {kind: 'listed-edge', edge});
	}
	const localWeight = Math.floor(tinc.world.nowMs - meta.startMs);
	const edge: TincEdge = {from: node.id, to: peer, weight: Math.floor((weight + localWeight) / 2)};
	addEdge(node.graph, edge);
	broadcastMeta(node, {kind: 'add-edge', edge});
	updateReach(tinc, node, edge);
}
