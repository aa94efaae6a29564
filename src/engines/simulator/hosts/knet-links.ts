/** Finds the paths of kronosnet's links, and caches them until the network changes. */
import {framingOf, pingPacketBytes} from '../../../model/cluster/knet/sizes.ts';
import type {KnetPacket, KnetDestination} from '../../../model/cluster/knet/state.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Cluster, Ring} from '../../../model/network/cluster.types.ts';
import {type Hop, ruleOnPorts} from '../../interface/port-rules.ts';
import {createExpress, takeEquallyLong, transitOf, type Timing} from '../net/express.ts';
import {launch, type RouteNode} from '../net/frames.ts';
import {certainTransitMs, wireChainOf, delayOf, isWayLossy, isWayOpen} from '../net/way.ts';
import type {World} from '../world.ts';
import type {TransportOptions} from './corosync.types.ts';
import type {Host} from './host.ts';
import {arriveAtCorosync} from './ip-transport.ts';

export type KnetLinks = {
	readonly send: (packet: KnetPacket, way: KnetDestination, startMs: number) => void;
	/** Whether a packet gets through. It must be smaller than any MTU on the path. */
	readonly isOpen: (peer: number, link: number, packetBytes: number) => boolean;
	readonly isLossy: (peer: number, link: number) => boolean;
	/** Whether the peer's corosync listens, and the round trip is within `shortcutRttMsMax`. The path may still lose packets. */
	readonly isNear: (peer: number, link: number) => boolean;
	/** Returns a ping's round trip on a fast, flawless path to a running corosync, and otherwise NaN. */
	readonly certainRttMs: (peer: number, link: number) => number;
};

type Link = {
	readonly peer: Host;
	readonly number: number;
	readonly udpPort: number;
	/** The peer's index among the fabric's devices. */
	readonly place: number;
	readonly address: string;
	readonly ownAddress: string;
	version: number;
	/** The fabric's `settings` that `timing` and `rttMs` were worked out for. */
	settings: number;
	route: RouteNode | null;
	/** The return route. It is also `null` if the outward route is flawed. */
	back: RouteNode | null;
	/** The path's fixed timing. It is `null` on a slow or flawed path, where packets travel hop by hop. */
	timing: Timing | null;
	rttMs: number;
	/** Whether the cables are fast, though they may lose packets. `null` until somebody asks. */
	isFast: boolean | null;
};

/** corosync's INTERFACE_MAX. */
const LINKS_MAX = 8;

type Node = Pick<TransportOptions, 'world' | 'host' | 'processes'>;

export function createKnetLinks(node: Node, cluster: Cluster): KnetLinks {
	const {world} = node;
	const linkTo = followLinks(node, cluster);
	const arrive = arriveAtCorosync(world);
	const express = createExpress(world.queue, arrive);
	return {
		isOpen: (peer, number, packetBytes) => {
			const link = linkTo(peer, number);
			return link !== undefined && (link.timing !== null || isWayOpen(link.route, packetBytes));
		},
		isLossy: (peer, number) => {
			const link = linkTo(peer, number);
			return link?.timing === null && isWayLossy(link.route);
		},
		certainRttMs: (peer, number) => {
			const link = linkTo(peer, number);
			return link?.timing && isListening(link.peer) ? link.rttMs : NaN;
		},
		isNear: (peer, number) => {
			const link = linkTo(peer, number);
			if (link === undefined || !isListening(link.peer)) {
				return false;
			}
			link.isFast ??=
				link.timing !== null ||
				2 * delayOf(wireChainOf(link.route, 0)) <= world.profile.shortcutRttMsMax;
			return link.isFast;
		},
		send: (body, {to, link: number, packetBytes}, startMs) => {
			const link = linkTo(to, number);
			if (link?.timing) {
				const transitMs = transitOf(link.timing, packetBytes);
				if (!Number.isNaN(transitMs)) {
					express(link.place, body, startMs + transitMs);
				}
			} else if (link?.route) {
				// kronosnet's sockets forbid fragmentation (IP_PMTUDISC_PROBE, transport_common.c:322).
				launch(
					world.queue,
					{sender: 'corosync', packetBytes, multicast: false, dontFragment: true, body, arrive},
					{route: link.route, startMs},
				);
			}
		},
	};
}

const isListening = ({corosyncListener, deaf}: Host): boolean =>
	corosyncListener !== null && (deaf.size === 0 || !deaf.has('corosync'));

/** Returns a function that looks up a link in the current state of the network. */
function followLinks(
	{world, host: {device, server}, processes}: Node,
	cluster: Cluster,
): (peer: number, number: number) => Link | undefined {
	const {fabric, router, profile} = world;
	const links = linksOf(world, cluster, server.id);
	const pingBytes = pingPacketBytes(framingOf(cluster));
	let timings: Timing[] = [];
	let timingsVersion = -1;
	const timingOf = (route: RouteNode, version: number): Timing => {
		if (timingsVersion !== version) {
			timingsVersion = version;
			timings = [];
		}
		let timing = timings.find(known => takeEquallyLong(known.route, route));
		if (timing === undefined) {
			timing = {route, packetBytes: 0, transitMs: NaN};
			timings.push(timing);
		}
		return timing;
	};
	const blocks = (hop: Hop, {udpPort}: Link): boolean =>
		ruleOnPorts(world.active, hop, {protocol: 'udp', first: udpPort, last: udpPort}) !== undefined;
	const isUnchanged = (link: Link, route: RouteNode | null): boolean =>
		link.settings === fabric.settings &&
		link.route === route &&
		link.back !== null &&
		link.back === router.unicast(link.peer.device, link.ownAddress);
	const renew = (link: Link, version: number): void => {
		const theirs = processes.get(link.peer.server.id)?.cluster ?? cluster;
		const isAccepted = theirs === cluster || hasLink(theirs, link, server.id);
		const route =
			isAccepted && !blocks({from: server.id, to: link.peer.server.id}, link)
				? router.unicast(device, link.address)
				: null;
		link.version = version;
		link.isFast = null;
		if (isUnchanged(link, route)) {
			return;
		}
		const thereMs = certainTransitMs(route, pingBytes);
		const back =
			Number.isNaN(thereMs) || blocks({from: link.peer.server.id, to: server.id}, link)
				? null
				: router.unicast(link.peer.device, link.ownAddress);
		link.settings = fabric.settings;
		link.route = route;
		link.back = back;
		link.rttMs = thereMs + certainTransitMs(back, pingBytes) + 2 * profile.echoMs;
		link.timing =
			route !== null && link.rttMs <= profile.shortcutRttMsMax ? timingOf(route, version) : null;
	};
	return (peer, number) => {
		const link = links[peer * LINKS_MAX + number];
		const version = fabric.version + fabric.settings;
		if (link !== undefined && link.version !== version) {
			renew(link, version);
		}
		return link;
	};
}

/** Whether the peer's configuration has the same addresses for this link. Its access list refuses any others. */
function hasLink({rings}: Cluster, link: Link, sender: DeviceId): boolean {
	return rings.some(
		ring =>
			ring.linkNumber === link.number &&
			knetAddressOf(ring, link.peer.server.id) === link.address &&
			knetAddressOf(ring, sender) === link.ownAddress,
	);
}

function linksOf(
	{hosts}: World,
	{rings, members}: Cluster,
	localNode: DeviceId,
): readonly (Link | undefined)[] {
	// Every packet looks its link up, and a sparse array is much faster at that than a map.
	const links: (Link | undefined)[] = [];
	for (const ring of rings) {
		const ownAddress = knetAddressOf(ring, localNode);
		for (const {nodeid, device} of members) {
			const peer = hosts.get(device);
			const address = knetAddressOf(ring, device);
			if (peer !== undefined && address !== null && ownAddress !== null) {
				links[nodeid * LINKS_MAX + ring.linkNumber] = {
					peer,
					number: ring.linkNumber,
					udpPort: ring.udpPort,
					address,
					ownAddress,
					version: -1,
					settings: -1,
					route: null,
					back: null,
					timing: null,
					place: peer.device.index,
					rttMs: NaN,
					isFast: null,
				};
			}
		}
	}
	return links;
}

export function knetAddressOf(ring: Ring, device: DeviceId): string | null {
	return addressesOf(ring).get(device) ?? null;
}

const addressesOf = memoize(
	({addresses}: Ring) => new Map(addresses.map(({device, address}) => [device, address])),
);
