/**
 * Tunnels of the kernel or of Open vSwitch, which pass frames whenever both machines run and the way beneath is open.
 *
 * The BFD of a GRE port is its bridge's (`switching/bfd.ts`): frames pass without it.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import {hasKind} from '../../../core/of-kind.ts';
import {effectiveDaemon} from '../../interface/effective.ts';
import {isPowered, type World} from '../world.ts';
import type {SimulatedOverlay} from './overlay.types.ts';
import {connectTunnels, daemonName} from './tunnels.ts';
import {type OverlayInWorld, recordReady, recordTunnel} from './daemon.ts';

/** The hooks of a kind that needs a handshake before frames pass, which is WireGuard. `isOpen` says whether two ends have a session. */
type Sessions = {
	readonly isOpen: (from: DeviceId, to: DeviceId) => boolean;
	/** Called when an end has created its interface after a boot, and so has no session. */
	readonly booted: (id: DeviceId) => void;
};

export function createStateless(
	world: World,
	overlay: Overlay,
	{isOpen, booted}: Sessions = {isOpen: () => true, booted: () => undefined},
): SimulatedOverlay {
	const runs = (id: DeviceId): boolean =>
		isPowered(world, id) && !isTakenDown({world, overlay}, id);
	world.overlays.set(
		overlay.id,
		connectTunnels({
			world,
			overlay,
			state: {
				sends: (from, to) => runs(from) && isOpen(from, to),
				receives: (from, to) => runs(to) && isOpen(from, to),
			},
		}),
	);
	for (const {device} of overlay.members) {
		world.hosts.get(device)?.wanted.set(daemonName(overlay), () => {
			setUp(world, overlay, device);
			booted(device);
		});
	}
	return {
		allTunnelsUp: () =>
			world.switching.bfd
				.filter(session => session.overlay === overlay.id)
				.every(({nodes}) => nodes.every(({wasUp}) => wasUp)),
		hearEverybody: () => undefined,
	};
}

export const isTakenDown = ({world, overlay}: OverlayInWorld, device: DeviceId): boolean =>
	hasKind(world.active, 'daemon') &&
	effectiveDaemon({device, daemon: daemonName(overlay)}, world.active) !== 'running';

function setUp(world: World, overlay: Overlay, node: DeviceId): void {
	recordReady({world, overlay}, node);
	if (overlay.bfd !== null) {
		return;
	}
	for (const {a, b} of overlay.tunnels) {
		if (a === node || b === node) {
			const peer = a === node ? b : a;
			recordTunnel({world, overlay}, [node, peer], 'up');
		}
	}
}
