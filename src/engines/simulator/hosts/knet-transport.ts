/** Connects a simulated corosync to kronosnet, with one link for each ring. */
import {sendData} from '../../../model/cluster/knet/data.ts';
import {
	createKnet,
	findKnetPeer,
	type KnetConfig,
	type KnetPacket,
	type KnetSink,
	type KnetState,
	type KnetTurn,
} from '../../../model/cluster/knet/state.ts';
import {
	expireKnet,
	nextKnetDeadlineMs,
	receiveKnet,
	thawKnet,
} from '../../../model/cluster/knet/knet.ts';
import {reconfigureKnet} from '../../../model/cluster/knet/links.ts';
import {framingOf} from '../../../model/cluster/knet/sizes.ts';
import {FROM_TOKEN, knetTimers} from '../../../model/cluster/knet/timers.ts';
import type {RunningConfig} from '../../interface/corosync-files.ts';
import type {Cluster, Ring} from '../../../model/network/cluster.types.ts';
import type {Port} from '../../../model/network/network.types.ts';
import {hasDaemon} from '../../../model/overlays/index.ts';
import {mtuOf, type World} from '../world.ts';
import {daemonName} from '../overlays/tunnels.ts';
import type {Transport, TransportOptions} from './corosync.types.ts';
import type {Host} from './host.ts';
import {knetAddressOf, createKnetLinks, type KnetLinks} from './knet-links.ts';
import {createLoopback} from './loopback.ts';
import {createJoinFilter, type JoinFilter} from './repeated-joins.ts';

/** corosync's `knet_pmtud_interval` (exec/totemconfig.c:92). */
const PMTUD_INTERVAL_MS = 30_000;

/** The number of small packets that fit into a frozen process's socket buffer of 8 MiB. */
const BACKLOG_MAX = 4096;

/** The parts of the transport that a reload replaces. */
type Wiring = {readonly links: KnetLinks; readonly whoNeeds: JoinFilter; readonly turn: KnetTurn};

export function createKnetTransport(options: TransportOptions, cluster: Cluster): Transport {
	const {world, host, nodeid, isFrozen, reschedule} = options;
	// The threads have already slept once while the handle was opened, before any link existed.
	const state = createKnet(
		knetConfig(options, cluster, cluster.totem.effectiveTokenMs),
		world.nowMs - world.profile.knetLinksMs,
	);
	let backlog: KnetPacket[] = [];

	const wire = (config: Cluster): Wiring => createWiring(options, {config, state}, () => turn);
	let {links, whoNeeds, turn} = wire(cluster);
	const at = (atMs: number): KnetTurn => {
		turn.nowMs = atMs;
		return turn;
	};

	host.corosyncListener = (body, atMs) => {
		if (isFrozen()) {
			if (backlog.length < BACKLOG_MAX) {
				backlog.push(body as KnetPacket);
			}
			return;
		}
		receiveKnet(state, body as KnetPacket, at(atMs + world.profile.echoMs));
		// Data packets change no timer of kronosnet, and totem reschedules its own.
		if ((body as KnetPacket).kind !== 'data') {
			reschedule();
		}
	};

	const loopBack = createLoopback(options);

	return {
		unicast: (to, message, atMs) => {
			if (to === nodeid) {
				loopBack({message, multicast: false}, atMs);
			} else {
				sendData(state, {to, message}, at(atMs));
			}
		},
		multicast: (message, _flush, atMs) => {
			const needing = message.kind === 'join' ? whoNeeds(message, atMs) : null;
			sendData(state, {to: needing ?? 'all', message}, at(atMs));
			if (message.kind !== 'data') {
				loopBack({message, multicast: true}, atMs);
			}
		},
		deadlineMs: () => nextKnetDeadlineMs(state),
		expire: atMs => {
			expireKnet(state, at(atMs));
		},
		membershipChanged: () => undefined,
		tokenLost: () => undefined,
		thaw: atMs => {
			const waiting = backlog;
			backlog = [];
			for (const packet of waiting) {
				receiveKnet(state, packet, at(atMs));
			}
			thawKnet(state, atMs);
		},
		reaches: (to, packetBytes) =>
			findKnetPeer(state, to)?.active.some(({number}) => links.isOpen(to, number, packetBytes)) ===
			true,
		loses: to =>
			findKnetPeer(state, to)?.active.some(({number}) => links.isLossy(to, number)) === true,
		groupWay: () => null,
		links: {
			reconfigure: (config, tokenMs) => {
				reconfigureKnet(state, knetConfig(options, config, tokenMs), world.nowMs);
				({links, whoNeeds, turn} = wire(config));
			},
			connected: () => connectedLinks(state),
		},
	};
}

function createWiring(
	options: TransportOptions,
	{config, state}: {readonly config: Cluster; readonly state: KnetState},
	currentTurn: () => KnetTurn,
): Wiring {
	const links = createKnetLinks(options, config);
	return {
		links,
		whoNeeds: createJoinFilter(options, config, {peers: state.peers, links}),
		turn: {
			nowMs: options.world.nowMs,
			sink: knetSink(options, {cluster: config, links}, currentTurn),
		},
	};
}

function connectedLinks({peers}: KnetState): RunningConfig['connected'] {
	return peers.flatMap(({nodeid, links}) =>
		links.filter(({connected}) => connected).map(({number}) => ({peer: nodeid, link: number})),
	);
}

function knetSink(
	{world, host, receive}: TransportOptions,
	{cluster, links}: {readonly cluster: Cluster; readonly links: KnetLinks},
	turn: () => KnetTurn,
): KnetSink {
	const node = host.server.id;
	const ports = new Map(cluster.rings.map(ring => [ring.linkNumber, portOn(world, ring, host)]));
	return {
		transmit: (body, way) => {
			links.send(body, way, turn().nowMs);
		},
		certainRttMs: links.certainRttMs,
		deliver: message => {
			receive(message, true, turn().nowMs);
		},
		linkChanged: (peer, link, up) => {
			const state = up ? 'up' : 'down';
			world.journal.record({kind: 'knet-link', node, peer, link, state}, turn().nowMs);
		},
		interfaceMtuBytes: link => interfaceMtu(world, ports.get(link), host),
	};
}

/** Returns the time at which the links begin to work, counted from corosync's start. */
export function knetReadyMs(world: World): number {
	const {corosyncStartMs, knetThreadsMs, knetLinksMs} = world.profile;
	return corosyncStartMs + knetThreadsMs + knetLinksMs;
}

function knetConfig(
	{host, nodeid}: TransportOptions,
	cluster: Cluster,
	effectiveTokenMs: number,
): KnetConfig {
	const ownLinks = cluster.rings
		.filter(ring => knetAddressOf(ring, host.server.id) !== null)
		.map(ring => ({
			ring,
			number: ring.linkNumber,
			priority: ring.knetLinkPriority,
			timers: knetTimers(ring.heartbeat, effectiveTokenMs),
		}));
	const peers = cluster.members
		.filter(member => member.nodeid !== nodeid)
		.map(member => ({
			nodeid: member.nodeid,
			links: ownLinks.filter(({ring}) => knetAddressOf(ring, member.device) !== null),
		}));
	return {
		nodeid,
		incarnation: host.disk.corosyncStarts,
		peers,
		policy: cluster.linkMode,
		...knetTimers(cluster.rings[0]?.heartbeat ?? FROM_TOKEN, effectiveTokenMs),
		pmtudIntervalMs: PMTUD_INTERVAL_MS,
		manualMtuBytes: cluster.knetMtuBytes,
		framing: framingOf(cluster),
	};
}

/** Returns the MTU of a link's interface, or 0 if it is missing. A tunnel's interface disappears with its daemon. */
function interfaceMtu(world: World, port: Port | undefined, host: Host): number {
	return port === undefined || isWithoutDaemon(world, port, host)
		? 0
		: mtuOf(world, host.server.id, port);
}

/** Whether a port belongs to a tunnel whose daemon is not running. Kernel tunnels have no daemon. */
function isWithoutDaemon({network}: World, port: Port, {running}: Host): boolean {
	const overlay = network.overlays.find(({id}) => id === port.overlay);
	return overlay !== undefined && hasDaemon(overlay) && !running.has(daemonName(overlay));
}

function portOn({fabric}: World, ring: Ring, host: Host): Port | undefined {
	const address = knetAddressOf(ring, host.server.id);
	return address === null ? undefined : fabric.owners.get(address)?.port;
}
