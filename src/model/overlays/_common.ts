/** What the tunnel kinds share: header sizes, finding members, and the commands that give a tunnel's port its place. */
import * as z from 'zod';
import {bug} from '../../core/errors.ts';
import {reference} from '../../core/fields.ts';
import type {DeviceId} from '../../core/ids.ts';
import {unorderedPairs} from '../../core/lists.ts';
import type {
	Bridges,
	NamedMember,
	OverlayMember,
	StaticRoute,
	TunnelNetwork,
	TunnelQueue,
} from './_overlay.types.ts';

type Overlay = Pick<
	TunnelNetwork<{readonly kind: string}>,
	'id' | 'members' | 'tunnels' | 'subnet'
>;

/** RFC 791 without options, RFC 8200 without extensions. */
export const IP_HEADER_BYTES = {4: 20, 6: 40} as const;
export const UDP_HEADER_BYTES = 8;
/** The header of an inner frame: two addresses and the type. */
export const ETHERNET_HEADER_BYTES = 14;

/**
 * The queue of a daemon with one thread, fitted to tinc: beside a TCP stream in each direction, its round trips took 9 ms on
 * average and 13.6 ms at most (github.com/Qubasa/vpn-bench). The largest is a tap's `txqueuelen` of 500 full packets.
 */
export const daemonQueue = (): TunnelQueue => ({bytes: 350_000, bytesMax: 700_000});

/** A queue that the kernel limits to this many packets. */
export const kernelQueue =
	(packets: number) =>
	(mtuBytes: number): TunnelQueue => ({bytes: packets * mtuBytes, bytesMax: packets * mtuBytes});

/** The packets that wait for a processor to unwrap them in the kernel (`net.core.netdev_max_backlog`). */
export const backlogQueue = kernelQueue(1000);

export const memberList = z
	.array(reference('A server.'))
	.min(2, {error: 'at least two servers'})
	.max(64, {error: 'at most 64 servers'})
	.describe('The members.');

export const twoEnds = z
	.array(reference('A server.'))
	.length(2, {error: 'a list of two servers such as `[serveur1, serveur2]`'})
	.describe('The two servers that it connects.');

export function overlayMemberOf(
	overlay: Pick<Overlay, 'id' | 'members'>,
	device: DeviceId,
): OverlayMember {
	return (
		overlay.members.find(candidate => candidate.device === device) ??
		bug(`${device} is no member of ${overlay.id}.`)
	);
}

/** The members that this one has a tunnel to. */
export function peersOf(overlay: Overlay, device: DeviceId): readonly OverlayMember[] {
	return overlay.tunnels
		.filter(({a, b}) => a === device || b === device)
		.map(({a, b}) => overlayMemberOf(overlay, a === device ? b : a));
}

/** Members that all have the same role, from the list of their names under this key of the overlay's section. */
export function peersFrom(key: string, names: readonly string[]): readonly NamedMember[] {
	return names.map((name, index) => ({name, role: 'peer', path: [key, index]}));
}

/** Every pair of members, each once. */
export function everyPair(members: readonly DeviceId[]): readonly {a: DeviceId; b: DeviceId}[] {
	return unorderedPairs(members).map(([a, b]) => ({a, b}));
}

/** `10.1.0.1/24`, or `null` for a port without address. */
export function innerAddress({subnet}: Overlay, {address}: OverlayMember): string | null {
	return subnet === null || address === null ? null : `${address}/${subnet.split('/')[1] ?? ''}`;
}

export type HostBridge = {
	readonly name: string;
	readonly implementation: 'linux-bridge' | 'openvswitch';
};

/** The bridge of its server that a member's port belongs to; `null`: none. */
export function bridgeOf(network: Bridges, {device, port}: OverlayMember): HostBridge | null {
	const ports = network.devices.find(({id}) => id === device)?.ports ?? [];
	for (const {name, over} of ports) {
		if (over?.kind === 'bridge' && over.ports.includes(port)) {
			return {name, implementation: over.implementation};
		}
	}
	return null;
}

/** Shell words that put the interface in `variable` up and into its bridge. */
export function joinBridgeCommands(
	{name, implementation}: HostBridge,
	variable: string,
): readonly string[] {
	return [
		`ip link set "${variable}" up`,
		implementation === 'openvswitch'
			? `ovs-vsctl --may-exist add-port ${name} "${variable}"`
			: `ip link set "${variable}" master ${name}`,
	];
}

type PortRef = Pick<OverlayMember, 'device' | 'port'>;

export function routesThrough(network: Bridges, {device, port}: PortRef): readonly StaticRoute[] {
	const routes = network.devices.find(({id}) => id === device)?.routes ?? [];
	return routes.filter(route => route.port === port);
}

/** Routes go with their interface, so whoever makes it runs these once it has its address. */
export function routeCommands(network: Bridges, at: PortRef): readonly string[] {
	return routesThrough(network, at).map(
		({subnet, gateway, isOffSubnet}) =>
			`ip route replace ${subnet} via ${gateway}${isOffSubnet === true ? ` dev ${at.port} onlink` : ''}`,
	);
}

export function inSeconds(durationMs: number): string {
	return String(Math.round(durationMs / 1000));
}

type Tap = {
	readonly network: Bridges;
	readonly overlay: Overlay & {readonly innerMtuBytes: number};
	readonly device: DeviceId;
};

/** The script that gives a daemon's new tap its MTU, bridge, address and routes. `variable` holds the tap's name. */
export function tapScript({network, overlay, device}: Tap, variable: string): string {
	const me = overlayMemberOf(overlay, device);
	const bridge = bridgeOf(network, me);
	const address = innerAddress(overlay, me);
	const lines = [
		'#!/bin/sh',
		'set -e',
		`ip link set "${variable}" mtu ${overlay.innerMtuBytes}`,
		...(bridge === null ? [`ip link set "${variable}" up`] : joinBridgeCommands(bridge, variable)),
		...(address === null ? [] : [`ip address replace ${address} dev "${variable}"`]),
		...routeCommands(network, me),
	];
	return `${lines.join('\n')}\n`;
}
