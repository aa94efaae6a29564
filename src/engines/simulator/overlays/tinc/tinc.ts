/**
 * tinc 1.0 in switch mode: the daemons of a mesh, by message and timer.
 *
 *   meta connections (TCP)   authentication, then edges, keys and pings; a connection whose ping is not answered is closed
 *   graph                    from the edges: whom a node reaches, by whom, and the tree that broadcasts take
 *   probes (UDP)             whether frames can go straight to a node; if not, they go to the next hop towards it; and how
 *                            large they may be
 *
 * So after a cut frames find the way through a third node once both have noticed: the pings that the next hop is another
 * one, the probes that the straight way is dead.
 *
 * Source: tinc 1.0.36, meta.c, net.c, net_socket.c, net_packet.c, graph.c, protocol.c, protocol_auth.c, protocol_edge.c,
 * protocol_key.c. Not modelled: that frames larger than the largest probe answered so far take the connection, keys that expire
 * after an hour, the limit of ten accepted connections a second, the sleep after a hundred contradicted edges,
 * and that a frame to an address from which nobody has heard for 600 s goes to all (MACExpire): it arrives either way.
 */
import type {DeviceId} from '../../../../core/ids.ts';
import type {Overlay} from '../../../../model/network/network.types.ts';
import type {TincOptions} from '../../../../model/overlays/tinc.ts';
import {overlayMemberOf, peersOf} from '../../../../model/overlays/_common.ts';
import {closeSocket, openSocket} from '../../hosts/connection.ts';
import {simulatedHostOf, type World} from '../../world.ts';
import {recordReady, startProcess} from '../daemon.ts';
import type {SimulatedOverlay} from '../overlay.types.ts';
import {connectTunnels, daemonName} from '../tunnels.ts';
import {createBroadcastTree} from './broadcast-tree.ts';
import {agePastRequests} from './edges.ts';
import {createGraph} from './graph.ts';
import {acceptMeta, checkConnections, connectTo, clearTincNode} from './meta.ts';
import {moveProbes, takeProbe} from './probes.ts';
import {canDecryptFrames, straightKey} from './seal.ts';
import {tincPacketBytesMax} from './sizes.ts';
import {invalidateTincRoutes} from './send-meta.ts';
import {runOverdueTimers, setTincTimer} from './timers.ts';
import type {UdpProbe, Tinc, TincNode} from './tinc.types.ts';

/** From starting the daemon to listening: it reads its keys and opens the tap. */
const START_MS = 50;

export function createTinc(world: World, overlay: Overlay, options: TincOptions): SimulatedOverlay {
	const nodes = createNodes(world, overlay);
	// A run's first fault comes soon after the start, so always at about the same point between two pings. A late ping makes the
	// outage longest, but an early one slows the return after the repair. So the seeds take turns, and any two in a row try both.
	const failsAfterPing = world.seed % 2 === 0;
	// Attempts to connect are over a minute apart after a long outage, and how long each one lasts decides when the last one comes.
	// Linux reports a host that fails ARP, but firewalls often drop that report. So the seeds take turns at this too, in pairs.
	const reportsUnreachable = Math.ceil(world.seed / 2) % 2 === 1;
	const tinc: Tinc = {world, overlay, options, nodes, failsAfterPing, reportsUnreachable};
	const alongTree = createBroadcastTree(tinc);
	const works = (id: DeviceId): boolean => {
		const node = nodes.get(id);
		return node?.socket !== undefined && node.socket !== null && !node.frozen;
	};
	world.overlays.set(
		overlay.id,
		connectTunnels({
			world,
			overlay,
			state: {
				sends: from => works(from),
				receives: (from, to) => works(to) && canDecryptFrames(nodes.get(from), nodes.get(to)),
				unfragmentedBytesMax: (from, to) => tincPacketBytesMax(nodes.get(from), to),
			},
			neighbours: (from, kind) => {
				const node = nodes.get(from);
				return node === undefined ? [] : kind === 'unicast' ? straightTo(node) : alongTree(node);
			},
		}),
	);
	for (const node of nodes.values()) {
		node.host.wanted.set(daemonName(overlay), () => {
			start(tinc, node);
		});
	}
	const peerCounts = [...nodes.values()].map(
		node => [node, peersOf(overlay, node.id).length] as const,
	);
	return {
		allTunnelsUp: () => peerCounts.every(([node, count]) => node.active.size === count),
		// Every ping and probe is simulated, so only their worst timing is left to try.
		hearEverybody: () => {
			if (failsAfterPing) {
				moveProbes(tinc);
			}
		},
	};
}

function createNodes(world: World, overlay: Overlay): ReadonlyMap<DeviceId, TincNode> {
	const nodes = new Map<DeviceId, TincNode>();
	for (const {device} of overlay.members) {
		const host = simulatedHostOf(world, device);
		nodes.set(device, {
			world,
			id: device,
			host,
			member: overlayMemberOf(overlay, device),
			draws: world.prng.fork(`tinc ${overlay.id} ${device}`),
			socket: null,
			frozen: false,
			starts: 0,
			overdue: [],
			graph: createGraph(overlay.members.map(member => member.device)),
			hops: new Map(),
			pastRequests: new Map(),
			connections: new Set(),
			active: new Map(),
			unflushed: [],
			backoffMs: new Map(),
			lostMs: new Map(),
			peers: new Map(),
			keysMade: 0,
			keysFor: new Map(),
			frameBytesMax: new Map(),
		});
	}
	return nodes;
}

/** To whom the node itself sends frames: straight over UDP, or over the connection that they share. */
function straightTo({hops, peers}: TincNode): readonly DeviceId[] {
	const straight: DeviceId[] = [];
	hops.forEach((hop, to) => {
		const peer = hop === to ? undefined : peers.get(to);
		if (hop === to || (peer !== undefined && straightKey(peer) !== null)) {
			straight.push(to);
		}
	});
	return straight;
}

function start(tinc: Tinc, node: TincNode): void {
	const {world, options} = tinc;
	const ended = (): void => {
		if (node.socket !== null) {
			closeSocket(node.socket);
			node.socket = null;
		}
		clearTincNode(tinc, node);
		invalidateTincRoutes(tinc);
	};
	const thawed = (): void => {
		runOverdueTimers(node);
	};
	startProcess(tinc, node, {ended, thawed});
	// Two nodes that connect to each other in the same instant would each close the other's connection.
	const spreadMs = node.draws.next() * world.profile.startSpreadMs;
	setTincTimer(node, START_MS + spreadMs, () => {
		listen(tinc, node);
		recordReady(tinc, node.id);
		invalidateTincRoutes(tinc);
		for (const peer of options.connectTo.get(node.id) ?? []) {
			node.backoffMs.set(peer, 0);
			connectTo(tinc, node, peer);
		}
		const tick = (): void => {
			checkConnections(tinc, node);
			agePastRequests(tinc, node);
			setTincTimer(node, options.pingTimeoutMs, tick);
		};
		setTincTimer(node, options.pingTimeoutMs, tick);
	});
}

/** Opens the daemon's port. TCP and UDP share one listener, so every packet that is not a UDP probe is a TCP segment. */
function listen(tinc: Tinc, node: TincNode): void {
	const {world, overlay} = tinc;
	const service = daemonName(overlay);
	node.socket = openSocket({
		world,
		host: node.host,
		service,
		isFrozen: () => node.frozen,
		accept: connection => acceptMeta(tinc, node, connection),
	});
	const takeSegment = node.host.listeners.get(service);
	node.host.listeners.set(service, (body, atMs) => {
		if (isProbe(body)) {
			takeProbe(tinc, node, body);
		} else {
			takeSegment?.(body, atMs);
		}
	});
}

function isProbe(body: unknown): body is UdpProbe {
	const kind = (body as {readonly kind?: unknown}).kind;
	return kind === 'probe' || kind === 'probe-answer';
}
