/**
 * OpenVPN between two taps that name each other, without TLS: there is nothing to agree on, so frames pass while both
 * processes run.
 *
 *   waiting ──first packet of the peer──▶ up ──silence of `ping-restart`──▶ a pause, deaf ──▶ waiting
 *
 * An end that waits restarts after the same silence, for ever. Sources: openvpn(8), --ping, --ping-restart,
 * --connect-retry; measured with OpenVPN 2.6.14: "Restart pause, 1 second(s)", and frames before "Initialization
 * Sequence Completed", which comes a second after the first packet.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Overlay, OverlayMember} from '../../../model/network/network.types.ts';
import type {OpenvpnP2pOptions} from '../../../model/overlays/openvpn-p2p.ts';
import {overlayMemberOf} from '../../../model/overlays/_common.ts';
import {retryPauseMs} from '../../../model/overlays/_openvpn-retry.ts';
import {quantised} from '../clock.ts';
import type {Host} from '../hosts/host.ts';
import {isWayOpen} from '../net/way.ts';
import {after, simulatedHostOf, type World} from '../world.ts';
import {
	recordReady,
	recordTunnel,
	sendControl,
	startProcess,
	type TunnelProcess,
} from './daemon.ts';
import type {SimulatedOverlay} from './overlay.types.ts';
import {connectTunnels, daemonName} from './tunnels.ts';

type Tunnel = {
	readonly world: World;
	readonly overlay: Overlay;
	readonly options: OpenvpnP2pOptions;
	readonly ends: ReadonlyMap<DeviceId, End>;
};

type End = TunnelProcess & {
	readonly member: OverlayMember;
	readonly peer: OverlayMember;
	/** An end is `deaf` during the pause of a restart. */
	state: 'off' | 'deaf' | 'waiting' | 'up';
	heardMs: number;
	/** Its restarts since it last heard its peer. OpenVPN 2.5 pauses longer after several. */
	restarts: number;
};

const START_MS = 50;
/** How often a frozen daemon is asked whether it runs again. */
const FROZEN_LOOK_MS = 1000;
/** The size of a ping, which is sixteen bytes plus the IP and UDP headers. */
const PING_BYTES = 28 + 16;

export function createOpenvpnP2p(
	world: World,
	overlay: Overlay,
	options: OpenvpnP2pOptions,
): SimulatedOverlay {
	const ends = new Map<DeviceId, End>();
	for (const {a, b} of overlay.tunnels) {
		for (const [device, peer] of [
			[a, b],
			[b, a],
		] as const) {
			const host = simulatedHostOf(world, device);
			ends.set(device, newEnd(overlay, host, peer));
		}
	}
	const tunnel: Tunnel = {world, overlay, options, ends};
	world.overlays.set(
		overlay.id,
		connectTunnels({
			world,
			overlay,
			state: {sends: from => works(ends.get(from)), receives: (_from, to) => works(ends.get(to))},
		}),
	);
	for (const end of ends.values()) {
		end.host.wanted.set(daemonName(overlay), () => {
			start(tunnel, end);
		});
	}
	return {
		allTunnelsUp: () => [...ends.values()].every(({state}) => state === 'up'),
		hearEverybody: () => {
			for (const end of ends.values()) {
				hearPeer(tunnel, end);
			}
		},
	};
}

function newEnd(overlay: Overlay, host: Host, peer: DeviceId): End {
	return {
		host,
		member: overlayMemberOf(overlay, host.server.id),
		peer: overlayMemberOf(overlay, peer),
		state: 'off',
		frozen: false,
		heardMs: 0,
		restarts: 0,
		starts: 0,
	};
}

function works(end: End | undefined): boolean {
	return end !== undefined && !end.frozen && (end.state === 'waiting' || end.state === 'up');
}

/** Restarts an end's `ping-restart` timeout if its peer can reach it now, as the cluster's traffic would have done. */
function hearPeer({world, ends}: Tunnel, end: End): void {
	const other = ends.get(end.peer.device);
	if (other === undefined || !works(other) || end.state !== 'up') {
		return;
	}
	const way = world.router.unicast(other.host.device, end.member.underlayAddress);
	if (isWayOpen(way, PING_BYTES)) {
		end.heardMs = world.nowMs;
	}
}

function start(tunnel: Tunnel, end: End): void {
	const {world, overlay} = tunnel;
	const name = daemonName(overlay);
	const ended = (): void => {
		end.host.listeners.delete(name);
		setState(tunnel, end, 'off');
	};
	const starts = startProcess(tunnel, end, {ended});
	end.restarts = 0;
	after(world, START_MS, () => {
		if (end.starts !== starts) {
			return;
		}
		end.host.listeners.set(name, () => {
			if (works(end)) {
				hear(tunnel, end);
			}
		});
		beginWaiting(tunnel, end);
		keepPinging(tunnel, end);
		watchForSilence(tunnel, end);
	});
}

/** Makes the end accept packets, and sends its first ping. */
function beginWaiting(tunnel: Tunnel, end: End): void {
	end.heardMs = tunnel.world.nowMs;
	setState(tunnel, end, 'waiting');
	ping(tunnel, end);
}

function hear(tunnel: Tunnel, end: End): void {
	end.heardMs = tunnel.world.nowMs;
	end.restarts = 0;
	if (end.state === 'waiting') {
		setState(tunnel, end, 'up');
		recordReady(tunnel, end.member.device);
		ping(tunnel, end);
	}
}

function keepPinging(tunnel: Tunnel, end: End): void {
	const {starts} = end;
	after(tunnel.world, tunnel.options.pingIntervalMs, () => {
		if (end.starts === starts) {
			ping(tunnel, end);
			keepPinging(tunnel, end);
		}
	});
}

function watchForSilence(tunnel: Tunnel, end: End): void {
	const {world, options} = tunnel;
	const {starts} = end;
	const limitMs = options.pingRestartMs.get(end.member.device) ?? Infinity;
	// Without rounding, a remainder below the clock's resolution would never run out.
	const leftMs = (): number => quantised(end.heardMs + limitMs - world.nowMs);
	after(world, leftMs() > 0 ? leftMs() : FROZEN_LOOK_MS, () => {
		if (end.starts !== starts) {
			return;
		}
		if (leftMs() > 0 || end.frozen) {
			watchForSilence(tunnel, end);
			return;
		}
		setState(tunnel, end, 'deaf');
		// The first attempt after a working tunnel is not counted.
		const failures = Math.max(0, end.restarts - 1);
		end.restarts += 1;
		after(world, retryPauseMs(world.network, options, failures), () => {
			if (end.starts === starts) {
				beginWaiting(tunnel, end);
				watchForSilence(tunnel, end);
			}
		});
	});
}

function setState(tunnel: Tunnel, end: End, state: End['state']): void {
	const was = end.state;
	end.state = state;
	if ((was === 'up') !== (state === 'up')) {
		recordTunnel(tunnel, [end.member.device, end.peer.device], state === 'up' ? 'up' : 'down');
	}
}

function ping({world, overlay, ends}: Tunnel, end: End): void {
	const target = ends.get(end.peer.device);
	const route = world.router.unicast(end.host.device, end.peer.underlayAddress);
	if (works(end) && target !== undefined) {
		sendControl({world, overlay}, route, {to: target.host, packetBytes: PING_BYTES, body: null});
	}
}
