/**
 * ZeroTier and Tailscale: a process on each machine, and frames straight from one to the other while both have found each
 * other. A process that has started is found between at once and the longest time that its kind needs, the same for all
 * of its peers.
 *
 * Each machine has one way to the others here; that the real ones try every NIC, and relays once a path is dead, is left
 * out, so that a lost path parts the two until it is back.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import {after, simulatedHostOf, type World} from '../world.ts';
import {recordReady, recordTunnel, startProcess, type TunnelProcess} from './daemon.ts';
import type {SimulatedOverlay} from './overlay.types.ts';
import {connectTunnels, daemonName} from './tunnels.ts';

type Node = TunnelProcess & {
	state: 'off' | 'looking' | 'found';
};

type Peers = {
	readonly world: World;
	readonly overlay: Overlay;
	readonly nodes: ReadonlyMap<DeviceId, Node>;
	/** What each end reported last, keyed by `node peer`. */
	readonly up: Set<string>;
};

export function createPeerOverlay(world: World, overlay: Overlay): SimulatedOverlay {
	const nodes = new Map<DeviceId, Node>();
	const peers: Peers = {world, overlay, nodes, up: new Set()};
	const works = (id: DeviceId): boolean => {
		const node = nodes.get(id);
		return node?.state === 'found' && !node.frozen;
	};
	for (const {device} of overlay.members) {
		const host = simulatedHostOf(world, device);
		const node: Node = {host, state: 'off', frozen: false, starts: 0};
		nodes.set(device, node);
		host.wanted.set(daemonName(overlay), () => {
			start(peers, device, node);
		});
	}
	const state = {sends: works, receives: (_from: DeviceId, to: DeviceId) => works(to)};
	world.overlays.set(overlay.id, connectTunnels({world, overlay, state}));
	return {
		allTunnelsUp: () => [...nodes.keys()].every(works),
		hearEverybody: () => undefined,
	};
}

function start(peers: Peers, id: DeviceId, node: Node): void {
	const {world, overlay} = peers;
	const name = daemonName(overlay);
	node.state = 'looking';
	const ended = (): void => {
		node.state = 'off';
		loseAll(peers, id, node);
	};
	const starts = startProcess(peers, node, {ended});
	const draws = world.prng.fork(`${name} ${id} ${String(starts)}`);
	after(world, draws.next() * overlay.recovery.restartOutageMsMax, () => {
		if (node.starts === starts) {
			node.state = 'found';
			recordReady(peers, id);
			findAll(peers, id);
		}
	});
}

function findAll(peers: Peers, id: DeviceId): void {
	for (const [peer, {state}] of peers.nodes) {
		if (peer !== id && state === 'found') {
			recordChange(peers, {node: id, peer, state: 'up'});
			recordChange(peers, {node: peer, peer: id, state: 'up'});
		}
	}
}

/** Records the tunnels of an ended daemon as down: its own ends at once, and its peers' ends when they have noticed the silence. */
function loseAll(peers: Peers, id: DeviceId, node: Node): void {
	const {world, overlay, nodes} = peers;
	const {starts} = node;
	for (const peer of nodes.keys()) {
		recordChange(peers, {node: id, peer, state: 'down'});
		after(world, overlay.recovery.peerLossNoticedMsMax, () => {
			if (node.starts === starts) {
				recordChange(peers, {node: peer, peer: id, state: 'down'});
			}
		});
	}
}

type TunnelChange = Pick<HistoryEvent & {readonly kind: 'tunnel'}, 'node' | 'peer' | 'state'>;

function recordChange({world, overlay, up}: Peers, {node, peer, state}: TunnelChange): void {
	const key = `${node} ${peer}`;
	if ((state === 'up') !== up.has(key)) {
		up[state === 'up' ? 'add' : 'delete'](key);
		recordTunnel({world, overlay}, [node, peer], state);
	}
}
