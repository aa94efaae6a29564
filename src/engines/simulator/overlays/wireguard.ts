/**
 * WireGuard: two ends share a session, and packets pass while it is young enough and the way beneath is open.
 *
 *   handshake ──120 s──▶ whoever began it begins the next one ──60 s without an answer──▶ no session: nothing passes
 *
 * An end without an answer tries again every 5 s. So a cut that outlasts the session ends up to 5 s later for the tunnel,
 * and a cut of one direction then blocks both. A machine that has restarted begins anew
 * with its first packet. A cluster sends all the time, so nobody waits for something to send.
 *
 * Sources: the WireGuard paper, 6.1 to 6.4; wireguard-go, device/constants.go and timers.go.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Prng} from '../../../core/prng.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import {WIREGUARD_TIMES} from '../../../model/overlays/_wireguard.ts';
import {isWayOpen} from '../net/way.ts';
import {after, type World} from '../world.ts';
import type {SimulatedOverlay} from './overlay.types.ts';
import {createStateless, isTakenDown} from './stateless.ts';
import {daemonName, underlayRoute} from './tunnels.ts';

const {rekeyAfterMs, rejectAfterMs, rekeyTimeoutMs, rekeyJitterMs} = WIREGUARD_TIMES;
/** IP and UDP headers around the first message of a handshake (the paper, 5.4.2). */
const HANDSHAKE_BYTES = 28 + 148;

/**
 * A packet for a neighbour that does not answer waits while the kernel asks for it, three times and each second (arp(7),
 * mcast_solicit and retrans_time), so a router delivers what was sent shortly before a repair. Measured after lines had
 * been cut for 186 to 190 s: 14 of 20 tunnels were back within 1.2 s, 4 after 5.2 to 5.4 s, and 2 after more than 9 s.
 */
const NEIGHBOUR_ASKED_MS = 1000;
const NEIGHBOUR_TRIES = 3;

type Session = {
	readonly ends: readonly [DeviceId, DeviceId];
	/** Both ends have its keys, and they are young enough. */
	isValid: boolean;
	/** Counts handshakes and losses, so that what one session planned does not happen in the next. */
	changes: number;
	/** Ends that have begun a handshake and wait for its answer. */
	readonly asking: Set<DeviceId>;
	readonly draws: Prng;
};

type Tunnels = {
	readonly world: World;
	readonly overlay: Overlay;
	/** Each host's `powerCycles` when it created its interface. The interface exists for as long as that count stays the same. */
	readonly upSince: Map<DeviceId, number>;
};

export function createWireguard(world: World, overlay: Overlay): SimulatedOverlay {
	const tunnels: Tunnels = {world, overlay, upSince: new Map()};
	const sessions = overlay.tunnels.map(({a, b}): Session => ({
		ends: [a, b],
		isValid: false,
		changes: 0,
		asking: new Set(),
		draws: world.prng.fork(`${daemonName(overlay)} ${a} ${b}`),
	}));
	return createStateless(world, overlay, {
		isOpen: (from, to) =>
			sessions.some(({ends, isValid}) => isValid && ends.includes(from) && ends.includes(to)) &&
			isUp(tunnels, from) &&
			isUp(tunnels, to),
		booted: id => {
			tunnels.upSince.set(id, world.hosts.get(id)?.powerCycles ?? 0);
			for (const session of sessions.filter(({ends}) => ends.includes(id))) {
				session.isValid = false;
				session.changes += 1;
				session.asking.delete(id);
				beginHandshake(tunnels, session, id);
			}
		},
	});
}

function isUp({world, overlay, upSince}: Tunnels, id: DeviceId): boolean {
	const host = world.hosts.get(id);
	return (
		host?.device.powered === true &&
		upSince.get(id) === host.powerCycles &&
		!isTakenDown({world, overlay}, id)
	);
}

/** Begins a handshake, and another one every five seconds until one is answered. */
function beginHandshake(tunnels: Tunnels, session: Session, id: DeviceId): void {
	const {world} = tunnels;
	const host = world.hosts.get(id);
	if (host === undefined || session.asking.has(id)) {
		return;
	}
	const {powerCycles} = host;
	const {changes} = session;
	session.asking.add(id);
	const attempt = (arpTries = 1): void => {
		if (host.powerCycles !== powerCycles) {
			return;
		}
		if (session.changes !== changes && session.isValid) {
			// The other end was quicker.
			session.asking.delete(id);
		} else if (isAnswered(tunnels, session, id)) {
			session.asking.delete(id);
			renewSession(tunnels, session, id);
		} else if (arpTries < NEIGHBOUR_TRIES) {
			after(world, NEIGHBOUR_ASKED_MS, () => {
				attempt(arpTries + 1);
			});
		} else {
			const passedMs = (arpTries - 1) * NEIGHBOUR_ASKED_MS;
			const againMs = rekeyTimeoutMs + session.draws.next() * rekeyJitterMs - passedMs;
			after(world, againMs, () => {
				attempt();
			});
		}
	};
	attempt();
}

/** Makes the session valid after a handshake. Plans the next handshake, which the same end begins, and the expiry of the keys. */
function renewSession(tunnels: Tunnels, session: Session, asker: DeviceId): void {
	const {world} = tunnels;
	session.isValid = true;
	session.changes += 1;
	const {changes} = session;
	const later = (delayMs: number, call: () => void): void => {
		after(world, delayMs, () => {
			if (session.changes === changes) {
				call();
			}
		});
	};
	later(rekeyAfterMs, () => {
		beginHandshake(tunnels, session, asker);
	});
	later(rejectAfterMs, () => {
		session.isValid = false;
		for (const id of session.ends) {
			// The other end has asked since it heard nothing more, at times of its own.
			later(session.draws.next() * rekeyTimeoutMs, () => {
				beginHandshake(tunnels, session, id);
			});
		}
	});
}

/** Whether its first message gets to the other end, and the answer back. */
function isAnswered(tunnels: Tunnels, {ends: [a, b]}: Session, id: DeviceId): boolean {
	const other = id === a ? b : a;
	return (
		isUp(tunnels, id) &&
		isUp(tunnels, other) &&
		reaches(tunnels, id, other) &&
		reaches(tunnels, other, id)
	);
}

function reaches({world, overlay}: Tunnels, from: DeviceId, to: DeviceId): boolean {
	const host = world.hosts.get(from);
	const way = host === undefined ? null : underlayRoute({world, overlay}, host.device, to);
	return isWayOpen(way, HANDSHAKE_BYTES);
}
