/**
 * corosync's transports without kronosnet, over the first ring's addresses (exec/totemudp.c, exec/totemudpu.c):
 *
 *   udp    the token to the next node alone, everything else to the multicast group
 *   udpu   everything as unicast; messages that are not about membership only to nodes that were heard of lately
 *
 * Both give the sender its own copy over a local socket.
 */
import {blockOn} from './firewall.ts';
import {bug} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {messageBytes, type TotemMessage} from '../../../model/cluster/totem/messages.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {endAt} from '../net/fabric.ts';
import type {FabricDevice, PortEnd} from '../net/fabric.types.ts';
import {launch, type Packet, type RouteNode} from '../net/frames.ts';
import {isWayLossy, isWayOpen} from '../net/way.ts';
import type {World} from '../world.ts';
import type {Transport, TransportOptions} from './corosync.types.ts';
import {createLoopback} from './loopback.ts';
import {followRingInterface} from './ring-interface.ts';

/** The sizes of the iPv4 and UDP headers, and what secauth adds (exec/totemcrypto.c: a salt and a hash). */
const HEADER_BYTES = 28;
const SECAUTH_BYTES = 16 + 32;

type Datagram = {
	readonly message: TotemMessage;
	readonly multicast: boolean;
};

type Peer = {
	readonly nodeid: number;
	readonly device: DeviceId;
	readonly address: string;
	active: boolean;
};

export function createIpTransport(options: TransportOptions, cluster: Cluster): Transport {
	const {world, host, nodeid} = options;
	const peers = peersOf(cluster, nodeid);
	const from = ringEnd(cluster, host.device);
	const routeTo = (peer: Peer): RouteNode | null => routeToPeer(options, peer);
	const arrive = arriveAtCorosync(world);
	const ringInterface = followRingInterface(options, cluster);
	const groupWay = (): RouteNode | null =>
		ringInterface.isBound() && isOpen(world, host.server.id, null)
			? world.router.multicast(from)
			: null;

	listen(options, () => cluster.transport !== 'udp' || ringInterface.isBound());

	const send = (route: RouteNode | null, body: Datagram, startMs: number): void => {
		if (route !== null) {
			const packet = wrap(body, cluster, arrive);
			launch(world.queue, packet, {route, startMs});
		}
	};

	const sendTo = (peer: Peer, body: Datagram, atMs: number): void => {
		if (ringInterface.sendsTo(peer.device, atMs)) {
			send(routeTo(peer), body, atMs);
		}
	};

	const loopBack = createLoopback(options);

	const unicast = (to: number, message: TotemMessage, atMs: number): void => {
		const body = {message, multicast: false};
		const peer = peers.find(candidate => candidate.nodeid === to);
		if (peer !== undefined) {
			sendTo(peer, body, atMs);
		} else if (to === nodeid && ringInterface.exists()) {
			loopBack(body, atMs);
		}
	};

	const multicast = (message: TotemMessage, flush: boolean, atMs: number): void => {
		const body = {message, multicast: true};
		if (cluster.transport === 'udp') {
			send(groupWay(), body, atMs);
		} else {
			for (const peer of peers.filter(({active}) => flush || active)) {
				sendTo(peer, body, atMs);
			}
		}
		// The sender has its own ordered messages already.
		if (message.kind !== 'data') {
			loopBack(body, atMs);
		}
	};

	return {
		unicast,
		multicast,
		deadlineMs: ringInterface.deadlineMs,
		expire: ringInterface.expire,
		membershipChanged: members => {
			ringInterface.setAlone(members.length === 1);
			for (const peer of peers) {
				peer.active = members.includes(peer.nodeid);
			}
		},
		tokenLost: atMs => {
			ringInterface.rebind(atMs);
			// corosync reopens its sockets, and so joins the group again (totemudp.c: timer_function_netif_check_timeout).
			if (cluster.transport === 'udp' && peers.some(({active}) => active)) {
				host.joinedGroupMs = atMs;
			}
		},
		thaw: () => undefined,
		reaches: (to, packetBytes) =>
			peers.some(peer => peer.nodeid === to && isWayOpen(routeTo(peer), packetBytes)),
		loses: to => peers.some(peer => peer.nodeid === to && isWayLossy(routeTo(peer))),
		groupWay,
	};
}

const isOpen = (world: World, from: DeviceId | null, to: DeviceId | null): boolean =>
	blockOn(world, {from, to, daemon: 'corosync', protocol: 'udp'}) === undefined;

const routeToPeer = ({world, host}: TransportOptions, {device, address}: Peer): RouteNode | null =>
	isOpen(world, host.server.id, device) ? world.router.unicast(host.device, address) : null;

function listen({world, host, receive}: TransportOptions, hearsGroup: () => boolean): void {
	host.joinedGroupMs = world.nowMs;
	host.corosyncListener = (body, atMs) => {
		const {message, multicast} = body as Datagram;
		if (!multicast || (hearsGroup() && isOpen(world, null, host.server.id))) {
			receive(message, multicast, atMs);
		}
	};
}

function peersOf({members, rings}: Cluster, nodeid: number): readonly Peer[] {
	return members
		.filter(member => member.nodeid !== nodeid)
		.flatMap((member): Peer[] => {
			const found = rings[0]?.addresses.find(({device}) => device === member.device);
			return found === undefined
				? []
				: [{nodeid: member.nodeid, device: member.device, address: found.address, active: true}];
		});
}

function wrap(body: Datagram, cluster: Cluster, arrive: Arrive): Packet<Datagram> {
	const overhead = HEADER_BYTES + (cluster.secauth ? SECAUTH_BYTES : 0);
	return {
		sender: 'corosync',
		packetBytes: overhead + messageBytes(body.message),
		multicast: body.multicast && cluster.transport === 'udp',
		body,
		arrive,
	};
}

type Arrive = (device: number, body: unknown, atMs: number) => void;

/** Returns the delivery function that all packets to corosync share. */
export function arriveAtCorosync(world: World): Arrive {
	const hosts = world.fabric.devices.map(({device}) => world.hosts.get(device.id));
	return (device, body, atMs) => {
		hosts[device]?.corosyncListener?.(body, atMs);
	};
}

function ringEnd(cluster: Cluster, device: FabricDevice): PortEnd {
	const ringAddress =
		cluster.rings[0]?.addresses.find(address => address.device === device.device.id) ??
		bug(`${device.device.id} has no port on the first ring`);
	return endAt(device, ringAddress.port);
}
