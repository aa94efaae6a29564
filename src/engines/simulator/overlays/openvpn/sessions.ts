/**
 * The sessions of OpenVPN in server mode: how they begin, what keeps them, and how they end.
 *
 *   client   connecting ──hello, welcome, keys──▶ up ──silence of `timeout`──▶ pauses ──▶ connecting
 *            connecting ──a minute without an answer──▶ pauses, longer from the fifth failure on ──▶ connecting
 *   server   no session ──hello──▶ half open ──keys──▶ up ──silence of 2 × `timeout`, or a new hello──▶ …
 *
 * Sources: openvpn(8), --keepalive, --tls-timeout, --hand-window, --connect-retry; up in 0.2 to 0.3 s as measured.
 */
import type {DeviceId} from '../../../../core/ids.ts';
import {retryPauseMs} from '../../../../model/overlays/_openvpn-retry.ts';
import {hasNoRoute} from '../../../interface/effective.ts';
import {quantised} from '../../clock.ts';
import {openTunnelPort} from '../../hosts/tunnel-ports.ts';
import {activeEffects, after} from '../../world.ts';
import {recordReady, recordTunnel, sendControl} from '../daemon.ts';
import {daemonName, underlayRoute} from '../tunnels.ts';
import type {Control, OpenvpnNode, Openvpn, OpenvpnSession} from './openvpn.types.ts';

/** A client resends its first packet after 2 s, 4 s, 8 s …, and starts over when a minute has passed. */
const RESEND_MS = 2000;
const HANDSHAKE_LIMIT_MS = 60_000;
/** How often a frozen daemon is asked whether it runs again. */
const FROZEN_LOOK_MS = 1000;
/** The time from the server's first answer to exchanged keys: certificates, key exchange, the pushed options. */
const HANDSHAKE_MS = 200;
export const CONTROL_BYTES = 150;

export function works(node: OpenvpnNode | undefined): boolean {
	return node !== undefined && node.running && !node.frozen;
}

export function isUp({nodes}: Openvpn, a: DeviceId, b: DeviceId): boolean {
	const atA = nodes.get(a)?.sessions.get(b);
	const atB = nodes.get(b)?.sessions.get(a);
	return atA?.up === true && atB?.up === true && atA.attempt === atB.attempt;
}

/** Connects a client to its server, and retries until that works. */
export function connectOpenvpnClient(openvpn: Openvpn, node: OpenvpnNode): void {
	const server = openvpn.overlay.members.find(({role}) => role === 'server');
	if (server === undefined || !node.running) {
		return;
	}
	openvpn.attempts += 1;
	const {attempts: attempt, world} = openvpn;
	const {starts} = node;
	const session: OpenvpnSession = {peer: server.device, attempt, up: false, heardMs: world.nowMs};
	node.sessions.set(server.device, session);
	const isStillConnecting = (): boolean =>
		node.starts === starts && node.sessions.get(server.device) === session && !session.up;
	const hello = (waitMs: number, spentMs: number): void => {
		if (!isStillConnecting()) {
			return;
		}
		// Without a route, OpenVPN gives an attempt up at once (forward.c, "Network unreachable, restarting").
		if (spentMs >= HANDSHAKE_LIMIT_MS || hasNoRoute(node.member, activeEffects(world))) {
			// The attempt is over, so an answer that comes during the pause is lost.
			node.sessions.delete(server.device);
			connectAfterPause(openvpn, node, {isCounted: true});
			return;
		}
		send(openvpn, node, {to: server.device, kind: 'hello', attempt});
		after(world, Math.min(waitMs, HANDSHAKE_LIMIT_MS - spentMs), () => {
			hello(waitMs * 2, spentMs + waitMs);
		});
	};
	hello(RESEND_MS, 0);
}

/** Connects again after OpenVPN's retry pause. `isCounted` adds to `failures`; it is false for the first attempt after a working tunnel. */
function connectAfterPause(
	openvpn: Openvpn,
	node: OpenvpnNode,
	{isCounted}: {readonly isCounted: boolean},
): void {
	const {world, options} = openvpn;
	const {starts} = node;
	after(world, retryPauseMs(world.network, options, node.failures), () => {
		if (node.starts === starts) {
			node.failures += isCounted ? 1 : 0;
			connectOpenvpnClient(openvpn, node);
		}
	});
}

export function receive(openvpn: Openvpn, node: OpenvpnNode, control: Control): void {
	const {world} = openvpn;
	const {from, attempt, kind} = control;
	const session = node.sessions.get(from);
	if (kind === 'hello') {
		if (session?.attempt !== attempt) {
			dropSession(openvpn, node, from);
			node.sessions.set(from, {peer: from, attempt, up: false, heardMs: world.nowMs});
		}
		send(openvpn, node, {to: from, kind: 'welcome', attempt});
		return;
	}
	if (session?.attempt !== attempt) {
		return;
	}
	session.heardMs = world.nowMs;
	if (kind === 'welcome' && !session.up) {
		const {starts} = node;
		after(world, HANDSHAKE_MS, () => {
			if (node.starts === starts && node.sessions.get(from) === session && !session.up) {
				send(openvpn, node, {to: from, kind: 'keys', attempt});
				markUp(openvpn, node, session);
				if (!node.ready) {
					openTunnelPort(node.host, openvpn.overlay);
				}
				sayReady(openvpn, node);
			}
		});
	} else if (kind === 'keys' && !session.up) {
		markUp(openvpn, node, session);
	}
}

function markUp(openvpn: Openvpn, node: OpenvpnNode, session: OpenvpnSession): void {
	session.up = true;
	node.failures = 0;
	session.heardMs = openvpn.world.nowMs;
	recordTunnel(openvpn, [node.host.server.id, session.peer], 'up');
	watchForSilence(openvpn, node, session);
}

/** Drops a session when its peer has been silent for too long. */
function watchForSilence(openvpn: Openvpn, node: OpenvpnNode, session: OpenvpnSession): void {
	const {world, options} = openvpn;
	const isServer = node.member.role === 'server';
	const limitMs = options.keepaliveTimeoutMs * (isServer ? 2 : 1) + roundingMs(openvpn, session);
	const look = (): void => {
		if (node.sessions.get(session.peer) !== session) {
			return;
		}
		const leftMs = quantised(session.heardMs + limitMs - world.nowMs);
		if (leftMs > 0 || node.frozen) {
			after(world, leftMs > 0 ? leftMs : FROZEN_LOOK_MS, look);
			return;
		}
		dropSession(openvpn, node, session.peer);
		if (!isServer) {
			connectAfterPause(openvpn, node, {isCounted: false});
		}
	};
	after(world, limitMs, look);
}

/**
 * OpenVPN's timers count whole seconds (interval.c), so a timeout comes up to a second early or late. That decides whether a client's
 * next packet falls before or after a repair, and the one after it can be 30 s away. Even seeds are early, and odd ones late.
 */
function roundingMs({world, overlay, options}: Openvpn, {attempt}: OpenvpnSession): number {
	const share = world.prng.fork(`${daemonName(overlay)} attempt ${attempt}`).next();
	// The cluster's packets keep a real session alive between two pings.
	const earlyMsMax = Math.min(1000, (options.keepaliveTimeoutMs - options.keepaliveIntervalMs) / 2);
	return quantised(share * (world.seed % 2 === 0 ? -earlyMsMax : 1000));
}

/** Sends a ping over every session, as often as `keepalive` says. */
export function keepAlive(openvpn: Openvpn, node: OpenvpnNode, starts: number): void {
	const {world, options} = openvpn;
	after(world, options.keepaliveIntervalMs, () => {
		if (node.starts !== starts) {
			return;
		}
		for (const {peer, attempt, up} of node.sessions.values()) {
			if (up) {
				send(openvpn, node, {to: peer, kind: 'ping', attempt});
			}
		}
		keepAlive(openvpn, node, starts);
	});
}

type Send = {
	readonly to: DeviceId;
	readonly kind: Control['kind'];
	readonly attempt: number;
};

function send(
	{world, overlay, nodes}: Openvpn,
	node: OpenvpnNode,
	{to, kind, attempt}: Send,
): void {
	const target = nodes.get(to);
	if (!works(node) || target === undefined) {
		return;
	}
	const route = underlayRoute({world, overlay}, node.host.device, to);
	const body: Control = {kind, from: node.host.server.id, attempt};
	sendControl({world, overlay}, route, {to: target.host, packetBytes: CONTROL_BYTES, body});
}

export function dropSession(openvpn: Openvpn, node: OpenvpnNode, peer: DeviceId): void {
	const session = node.sessions.get(peer);
	node.sessions.delete(peer);
	if (session?.up === true) {
		recordTunnel(openvpn, [node.host.server.id, peer], 'down');
	}
}

export function sayReady(openvpn: Openvpn, node: OpenvpnNode): void {
	if (node.ready) {
		return;
	}
	node.ready = true;
	recordReady(openvpn, node.host.server.id);
}
