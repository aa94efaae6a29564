/** Explains why two nodes do not reach each other on a corosync link, and how to fix it. */
import type {DeviceId} from '../../core/ids.ts';
import type {Ring} from '../../model/network/cluster.types.ts';
import type {Network, Overlay, PortRef} from '../../model/network/network.types.ts';
import {courseOf} from '../../model/network/queries/legs.ts';
import {cableOf, deviceOf, overlayOf, portOf} from '../../model/network/queries/lookup.ts';
import type {Path, PathStep} from '../../model/network/queries/path.types.ts';
import {loopsBeyond} from '../../model/network/queries/path.ts';
import {multicastHearers, ringPath, type RingEnd} from '../../model/network/queries/reach.ts';
import {subnetOf} from '../../model/network/subnet.ts';
import {listed} from '../../core/text.ts';
import {findLossOnRoute} from './_broken-routes.ts';
import {findLostFrames, type LostFrames} from './_lost-frames.ts';
import {findNatCause} from './_nat-cause.ts';
import {OPEN_LOOP} from './_words.ts';
import {workingLinks} from '../../model/network/queries/unjoined-pairs.ts';
import {usesMulticast} from './_network.ts';
import {nameLink} from './_sentences.ts';

export type ReachCause = {
	readonly kind: 'no-client-to-client' | 'no-path' | 'loop' | 'multicast-blocked';
	readonly sentence: string;
	readonly remedy: string;
	/** The sentence only says that there is no path, and names no cause. */
	readonly isPlain?: true;
};

type Pair = readonly [DeviceId, DeviceId];

/** Returns why two nodes do not reach each other on one link, or `null` if they do. */
export function findReachCause(network: Network, ring: Ring, [a, b]: Pair): ReachCause | null {
	const [from, to] = [a, b].map(device => ring.addresses.find(end => end.device === device));
	if (from === undefined || to === undefined) {
		return describeNoPath(ring, [a, b]);
	}
	const path = ringPath(network, {from, to});
	if (path === null || ringPath(network, {from: to, to: from}) === null) {
		return (
			findMissingRelay(network, ring, [a, b]) ??
			findBroadcastLoop(network, from, b) ??
			findRoutingCause(network, from, to) ??
			findLayer2Cause(network, ring, [from, to]) ??
			describeNoPath(ring, [a, b])
		);
	}
	// Only the transport `udp` needs multicast too.
	const hears = (sender: DeviceId, receiver: DeviceId): boolean =>
		!usesMulticast(network) || multicastHearers(network, {ring, from: sender}).has(receiver);
	return hears(a, b) && hears(b, a) ? null : describeBlockedMulticast(network, path, [a, b]);
}

/** Reports a dead leg, NAT that blocks a tunnel, or else a wrong route in either direction. */
function findRoutingCause(network: Network, from: RingEnd, to: RingEnd): ReachCause | null {
	const question = {from: from.device, address: to.address};
	const obstacle = findLossOnRoute(network, question) ?? findNatCause(network, question);
	return obstacle === null
		? (findWrongRoute(network, from, to) ?? findWrongRoute(network, to, from))
		: noPathBecause(from, to, obstacle);
}

const noPathBecause = (from: RingEnd, to: RingEnd, {why, remedy}: LostFrames): ReachCause => ({
	kind: 'no-path',
	sentence: `${from.device} cannot reach ${to.device}, because ${why}`,
	remedy,
});

function findLayer2Cause(
	network: Network,
	ring: Ring,
	ends: readonly [RingEnd, RingEnd],
): ReachCause | null {
	const [from, to] = ends;
	const lost = findLostFrames(network, ends, ring.addresses);
	return lost && noPathBecause(from, to, lost);
}

function findMissingRelay(network: Network, ring: Ring, pair: Pair): ReachCause | null {
	const overlay = overlayBeneath(network, ring);
	const hub = overlay?.members.find(({role}) => role === 'server');
	const clients = (overlay?.members ?? []).filter(({role}) => role === 'client');
	const areClients = pair.every(device => clients.some(client => client.device === device));
	if (overlay === undefined || hub === undefined || !areClients || overlay.relays.length > 0) {
		return null;
	}
	return {
		kind: 'no-client-to-client',
		sentence: `${pair.join(' and ')} are both clients of the ${overlay.kind} server ${hub.device}, which has no client-to-client path`,
		remedy: `Enable clientToClient on the overlay ${overlay.id}, or connect the nodes in a full mesh.`,
	};
}

/** Reports a broadcast loop, which crowds out all other traffic. */
function findBroadcastLoop(network: Network, from: PortRef, to: DeviceId): ReachCause | null {
	const loops = loopsBeyond(network, from);
	return loops.length === 0
		? null
		: {
				kind: 'loop',
				sentence: `${from.device} cannot reach ${to}, because broadcasts loop forever through ${listed(loops)}`,
				remedy: OPEN_LOOP,
			};
}

/** Reports a missing or wrong route, in a network in which servers forward packets. */
function findWrongRoute(network: Network, from: RingEnd, to: RingEnd): ReachCause | null {
	const isRouted = network.devices.some(device => device.kind === 'server' && device.forwards);
	if (!isRouted || ringPath(network, {from, to}) !== null) {
		return null;
	}
	const {legs, drop} = courseOf(network, {from: from.device, address: to.address});
	const last = legs.at(-1);
	const cause = (why: string, at: DeviceId, end: RingEnd): ReachCause =>
		noPathBecause(from, to, {
			why: `${at} ${why}`,
			remedy: `In \`routes\` of ${at}, send ${subnetAt(network, end)} to the next hop towards ${end.device}.`,
		});
	switch (drop?.why) {
		case 'no-route':
			return cause(`has no route to ${to.address}`, drop.at, to);
		case 'loop':
			return cause(`routes ${to.address} back to where it came from`, drop.at, to);
		case 'sender-not-allowed':
			return cause(
				`has no route back to ${from.address} through the same tunnel (AllowedIPs)`,
				drop.at,
				from,
			);
		case undefined:
			return typeof last?.route.gateway !== 'string'
				? null
				: cause(
						`sends packets for ${to.address} to its default gateway, which has no route there`,
						last.from,
						to,
					);
	}
}

function subnetAt(network: Network, end: RingEnd): string {
	const portAddress = portOf(network, end).addresses.find(({address}) => address === end.address);
	return portAddress === undefined ? end.address : subnetOf(portAddress);
}

function describeNoPath(ring: Ring, [a, b]: Pair): ReachCause {
	return {
		kind: 'no-path',
		sentence: `${a} cannot reach ${b} on ${nameLink(ring)}`,
		remedy: `Connect ${a} and ${b} to the same network for link ${ring.linkNumber}.`,
		isPlain: true,
	};
}

function describeBlockedMulticast(network: Network, path: Path, [a, b]: Pair): ReachCause {
	const where = path.steps.flatMap(step => listMulticastBlocks(network, step));
	const routers = path.devices
		.map(id => deviceOf(network, id))
		.filter(device => device.kind !== 'server' && !device.carriesMulticast)
		.map(device =>
			device.kind === 'router' ? `the provider ${device.id}` : `the switch ${device.id}`,
		);
	const gateways = (path.legs ?? []).slice(1).map(({fromPort}) => `the gateway ${fromPort.device}`);
	const [place = 'an unknown place'] = [...gateways, ...routers, ...where];
	return {
		kind: 'multicast-blocked',
		sentence: `multicast from ${a} to ${b} is dropped at ${place}`,
		remedy:
			'Use a transport that needs no multicast, as corosync 3 does by default, or run corosync over a tunnel that forwards it.',
	};
}

function listMulticastBlocks(network: Network, step: PathStep): readonly string[] {
	if (step.kind === 'tunnel') {
		return overlayOf(network, step.overlay).carriesMulticast ? [] : [`the overlay ${step.overlay}`];
	}
	return cableOf(network, step.cable).impairment[step.direction].blocksMulticast
		? [`the cable ${step.cable}`]
		: [];
}

/** The overlay that a ring's ports belong to, or that gateways route it through. */
export function overlayBeneath(network: Network, ring: Ring): Overlay | undefined {
	const [first, ...others] = ring.addresses;
	if (first === undefined) {
		return undefined;
	}
	const legs = others.flatMap(({address}) => courseOf(network, {from: first.device, address}).legs);
	const ports = [portOf(network, first), ...legs.map(({route}) => route.port)];
	const [id] = ports.flatMap(({overlay}) => overlay ?? []);
	return id === undefined ? undefined : overlayOf(network, id);
}

/** The tunnel beneath each working link that has one. */
export const tunnelsOfLinks = (network: Network): readonly Overlay[] =>
	workingLinks(network).flatMap(ring => overlayBeneath(network, ring) ?? []);
