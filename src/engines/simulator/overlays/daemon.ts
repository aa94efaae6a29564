/** What the simulated daemons of all kinds of tunnel have in common. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import {daemonStarted, promptDaemon} from '../hosts/daemons.ts';
import type {Host} from '../hosts/host.ts';
import {closeTunnelPort, openTunnelPort} from '../hosts/tunnel-ports.ts';
import type {World} from '../world.ts';
import {daemonName, daemonPassMs, type underlayRoute} from './tunnels.ts';
import {quantised} from '../clock.ts';
import {launch} from '../net/frames.ts';

export type OverlayInWorld = {readonly world: World; readonly overlay: Overlay};

export type TunnelProcess = {
	readonly host: Host;
	frozen: boolean;
	/** Counts starts and ends. Scheduled work checks it, so that it does not run after a restart. */
	starts: number;
};

type ProcessOptions = {
	readonly ended: () => void;
	readonly thawed?: () => void;
	readonly opensPortLater?: boolean;
};

/** Starts the daemon, and returns the value that `starts` has until it ends. */
export function startProcess(
	{world, overlay}: OverlayInWorld,
	process: TunnelProcess,
	{ended, thawed, opensPortLater = false}: ProcessOptions,
): number {
	process.starts += 1;
	process.frozen = false;
	(opensPortLater ? closeTunnelPort : openTunnelPort)(process.host, overlay);
	const daemon = promptDaemon({
		end: () => {
			process.starts += 1;
			ended();
			closeTunnelPort(process.host, overlay);
		},
		setFrozen: isFrozen => {
			process.frozen = isFrozen;
			if (!isFrozen) {
				thawed?.();
			}
		},
	});
	daemonStarted(world, process.host, {name: daemonName(overlay), daemon});
	return process.starts;
}

export function recordTunnel(
	{world, overlay}: OverlayInWorld,
	[node, peer]: readonly [DeviceId, DeviceId],
	state: 'up' | 'down',
): void {
	world.journal.record({kind: 'tunnel', node, overlay: overlay.id, peer, state});
}

export function recordReady({world, overlay}: OverlayInWorld, node: DeviceId): void {
	world.journal.record({kind: 'daemon', node, daemon: daemonName(overlay), state: 'ready'});
}

type ControlPacket = {readonly to: Host; readonly packetBytes: number; readonly body: unknown};

/** Sends a packet of the daemon's own to the same daemon on another host, if there is a route. */
export function sendControl(
	{world, overlay}: OverlayInWorld,
	route: ReturnType<typeof underlayRoute>,
	{to, packetBytes, body}: ControlPacket,
): void {
	const sender = daemonName(overlay);
	if (route !== null) {
		launch(
			world.queue,
			{
				sender,
				packetBytes,
				multicast: false,
				body,
				arrive: (_device, sent, atMs) => {
					to.listeners.get(sender)?.(sent, atMs);
				},
			},
			{route, startMs: world.nowMs + quantised(daemonPassMs(overlay))},
		);
	}
}
