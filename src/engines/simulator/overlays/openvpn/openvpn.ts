/** OpenVPN in server mode over tap devices: its daemons, and whom each end takes for connected. */
import type {DeviceId} from '../../../../core/ids.ts';
import type {Overlay} from '../../../../model/network/network.types.ts';
import {isRefused, type OpenvpnOptions} from '../../../../model/overlays/openvpn.ts';
import {isWayOpen} from '../../net/way.ts';
import {after, simulatedHostOf, type World} from '../../world.ts';
import {startProcess} from '../daemon.ts';
import type {SimulatedOverlay} from '../overlay.types.ts';
import {connectTunnels, daemonName, underlayRoute} from '../tunnels.ts';
import type {Control, OpenvpnNode, Openvpn, OpenvpnSession} from './openvpn.types.ts';
import {
	connectOpenvpnClient,
	CONTROL_BYTES,
	dropSession,
	isUp,
	keepAlive,
	receive,
	sayReady,
	works,
} from './sessions.ts';

/** From starting the daemon to its first packet. */
const START_MS = 50;

/** Puts the overlay into the world: its daemons, not yet started, and its ways. */
export function createOpenvpn(
	world: World,
	overlay: Overlay,
	options: OpenvpnOptions,
): SimulatedOverlay {
	const nodes = new Map<DeviceId, OpenvpnNode>();
	for (const member of overlay.members) {
		const host = simulatedHostOf(world, member.device);
		const sessions = new Map<DeviceId, OpenvpnSession>();
		nodes.set(member.device, {
			host,
			member,
			sessions,
			running: false,
			frozen: false,
			starts: 0,
			ready: false,
			failures: 0,
		});
	}
	const openvpn: Openvpn = {world, overlay, options, nodes, attempts: 0};
	const state = {
		sends: (from: DeviceId, to: DeviceId) =>
			works(nodes.get(from)) && nodes.get(from)?.sessions.get(to)?.up === true,
		receives: (from: DeviceId, to: DeviceId) => works(nodes.get(to)) && isUp(openvpn, from, to),
	};
	world.overlays.set(overlay.id, connectTunnels({world, overlay, state}));
	for (const node of nodes.values()) {
		node.host.wanted.set(daemonName(overlay), () => {
			start(openvpn, node);
		});
	}
	return {
		allTunnelsUp: () => overlay.tunnels.every(({a, b}) => isUp(openvpn, a, b)),
		hearEverybody: () => {
			hearEverybody(openvpn);
		},
	};
}

/** Restarts the keepalive timeout of each session whose peer can reach it now, as the cluster's traffic would have done. */
function hearEverybody(openvpn: Openvpn): void {
	const {nodes, world} = openvpn;
	for (const [device, node] of nodes) {
		for (const session of node.sessions.values()) {
			const peer = nodes.get(session.peer);
			if (peer === undefined || !works(peer) || !isUp(openvpn, session.peer, device)) {
				continue;
			}
			const way = underlayRoute(openvpn, peer.host.device, device);
			if (isWayOpen(way, CONTROL_BYTES)) {
				session.heardMs = world.nowMs;
			}
		}
	}
}

function start(openvpn: Openvpn, node: OpenvpnNode): void {
	const {world, overlay} = openvpn;
	const name = daemonName(overlay);
	node.ready = false;
	// After a start, OpenVPN counts the first attempt too (see `retryPauseMs`).
	node.failures = 1;
	const ended = (): void => {
		node.running = false;
		node.host.listeners.delete(name);
		for (const peer of [...node.sessions.keys()]) {
			dropSession(openvpn, node, peer);
		}
	};
	// A thawed daemon first reads what its socket has kept. That restarts its timeout, even if the peer has dropped the session since.
	const unreadPings = new Map<DeviceId, Control>();
	const thawed = (): void => {
		unreadPings.forEach(ping => receive(openvpn, node, ping));
		unreadPings.clear();
	};
	// A client opens its tap only once the server has answered.
	const opensPortLater = node.member.role !== 'server';
	const starts = startProcess(openvpn, node, {ended, thawed, opensPortLater});
	after(world, START_MS, () => {
		// A server that refuses its settings never listens, and pushes none to its clients.
		if (node.starts !== starts || isRefused(openvpn.options)) {
			return;
		}
		node.running = true;
		node.host.listeners.set(name, body => {
			const control = body as Control;
			if (works(node)) {
				receive(openvpn, node, control);
			} else if (control.kind === 'ping') {
				unreadPings.set(control.from, control);
			}
		});
		if (node.member.role === 'server') {
			sayReady(openvpn, node);
		} else {
			connectOpenvpnClient(openvpn, node);
		}
		keepAlive(openvpn, node, starts);
	});
}
