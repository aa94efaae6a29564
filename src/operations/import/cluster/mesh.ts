/** Finds which NICs of a routed mesh or of broadcast bonds are cabled together: as routes, subnets and LLDP tell, else in their order. */
import {difference, uniq} from 'es-toolkit/array';
import {isCard} from '../formats/_interface.ts';
import {broadcastGroups} from './broadcast.ts';
import type {ImportedNode} from './cluster.types.ts';
import {subnetsOf} from '../addresses.ts';
import type {ImportedNic} from './networks.ts';
import {findMeshRouters, type MeshRouter} from './routing.ts';
import {hasAddressIn, neighbourOf} from './stack.ts';

export type Mesh = {
	readonly cables: readonly (readonly [ImportedNic, ImportedNic])[];
	/** The number of cables at the end of the list that are assumed, because no file shows them. */
	readonly assumed: number;
};

/** A NIC with the machine at the other end of its cable. `to` is `null` if no file shows that machine. */
type End = ImportedNic & {readonly to: string | null};

export function inferMesh(nodes: readonly ImportedNode[]): Mesh {
	const routers = findMeshRouters(nodes);
	const routed = cabled(
		routers.flatMap(router => endsOf(router, routers)),
		routers.map(({node}) => node.name),
	);
	const bonded = broadcastGroups(nodes).flatMap(group => {
		const ends = group.flatMap(({node, bond}) =>
			bond.ports.map(name => ({node: node.name, name, to: neighbourOf(node, name)})),
		);
		return cabled(ends, uniq(ends.map(({node}) => node))).cables;
	});
	// A broadcast bond sends through all its NICs, so their order changes nothing but names.
	return {cables: [...bonded, ...routed.cables], assumed: routed.assumed};
}

function cabled(ends: readonly End[], names: readonly string[]): Mesh {
	let free = ends;
	const cables: (readonly [ImportedNic, ImportedNic])[] = [];
	const take = (from: string, to: string, fits: (end: End, at: string) => boolean): void => {
		const a = free.find(end => end.node === from && fits(end, to));
		const b = free.find(end => end.node === to && fits(end, from));
		if (a !== undefined && b !== undefined) {
			free = difference(free, [a, b]);
			cables.push([a, b]);
		}
	};
	const pairs = inOrder(names);
	for (const [a, b] of pairs) take(a, b, (end, at) => end.to === at);
	const knownCount = cables.length;
	const isJoined = (a: string, b: string): boolean =>
		cables.some(pair => [a, b].every(name => pair.some(({node}) => node === name)));
	for (const [a, b] of pairs) {
		if (!isJoined(a, b)) take(a, b, (end, at) => end.to === null || end.to === at);
	}
	return {cables, assumed: cables.length - knownCount};
}

/** Lists pairs of nodes, neighbours first, so that few NICs make a ring: 1-2, 2-3, 3-4, 4-1, then 1-3, 2-4. */
const inOrder = (names: readonly string[]): readonly (readonly [string, string])[] =>
	names.flatMap((_, distance) =>
		names.flatMap((name, index) => {
			const other = names[(index + distance + 1) % names.length];
			return other === undefined || other === name ? [] : [[name, other] as const];
		}),
	);

/**
 * Returns the NICs that are cabled directly to another node. Bonds, bridges and subnets of several machines are
 * assumed to lead to a switch.
 */
function endsOf({node, ports}: MeshRouter, routers: readonly MeshRouter[]): readonly End[] {
	return node.interfaces
		.filter(iface => ports.includes(iface.name) && isCard(iface))
		.flatMap((iface): readonly End[] => {
			const subnets = subnetsOf(iface.addresses);
			const near = routers
				.filter(router => router.node !== node && hasAddressIn(router.node, subnets))
				.map(router => router.node.name);
			const to = near[0] ?? neighbourOf(node, iface.name) ?? routedTo(node, iface.name, routers);
			return near.length > 1 ? [] : [{node: node.name, name: iface.name, to}];
		});
}

/** Finds the node behind a NIC from a host route without a next hop. */
function routedTo(
	{facts}: ImportedNode,
	nic: string,
	routers: readonly MeshRouter[],
): string | null {
	const [router] = facts.hostRoutes.flatMap(({device, via, to}) =>
		device === nic && via === null ? routers.filter(({address}) => address === to) : [],
	);
	return router?.node.name ?? null;
}
