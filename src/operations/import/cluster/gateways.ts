/** The cluster runs, so its machines reach each other. This adds the gateways and routers which that takes and no file describes. */
import {difference, uniq} from 'es-toolkit/array';
import {addressBits} from '../../../core/address-family.ts';
import {listed} from '../../../core/text.ts';
import {
	freeAddress,
	isOnLink,
	isSameFamily,
	isSingle,
	networkOf,
	prefixOf,
	withPrefixLength,
	withUsualPrefix,
} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {addressesOn, emptyInterface, hasGateway} from '../formats/_interface.ts';
import {noteBroken, type Notes} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import type {ImportedNode} from './cluster.types.ts';
import {outsideNode} from './outsiders.ts';
import {
	addressesOfNode,
	heldAddresses,
	holderOf,
	interfaceOn,
	mapInterfaces,
	nextHopTo,
	takenAddresses,
	wireTag,
} from './stack.ts';
import {isInLayer2Network, findLayer2Networks} from './networks.ts';

/**
 * Hosters give a server a /32 and an on-link gateway elsewhere, or fe80::1. A design takes that only on an uplink, which the
 * files need not show, so a small subnet stands in for it. The real lines are kept for the export.
 */
export function withGatewaysInside(
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly ImportedNode[] {
	const owned = new Set(nodes.flatMap(addressesOfNode));
	const inTwoHostSubnet = (held: string): string => withPrefixLength(held, addressBits(held) - 1);
	const singles = addressesOn(
		nodes.flatMap(({interfaces}) => interfaces.filter(hasGateway)),
	).filter(isSingle);
	// If a /31 has no room for the stand-in because another node has its second address, all get a subnet of the usual size.
	const areAdjacent = singles.some(held => freeAddress(inTwoHostSubnet(held), owned) === null);
	const inside = (node: ImportedNode, iface: Interface): Interface => {
		const {gateway, addresses} = iface;
		if (gateway === null || addresses.some(held => isOnLink(gateway, held))) return iface;
		const localAddress = addresses.find(text => isSameFamily(text, gateway));
		if (localAddress === undefined) return {...iface, gateway: null, otherGateway: gateway};
		const widened = areAdjacent ? withUsualPrefix(localAddress) : inTwoHostSubnet(localAddress);
		const address = isSingle(localAddress) ? widened : localAddress;
		const standIn = isOnLink(gateway, address) ? gateway : freeAddress(address, owned);
		if (standIn !== gateway && !node.isAssumed)
			ask(
				notes,
				`${node.name}: the gateway ${gateway} is outside ${localAddress}. In the design, ${standIn ?? 'none'} stands for it.`,
				{
					weight: 10,
					path: ['servers', node.name, 'interfaces', iface.name],
					assumption: 'gateway',
					worstCase: true,
				},
			);
		return {
			...iface,
			addresses: addresses.map(text => (text === localAddress ? address : text)),
			gateway: standIn,
			extraLines: node.isAssumed
				? []
				: [`address ${localAddress}`, `gateway ${gateway}`, ...iface.extraLines],
		};
	};
	return nodes.map(node => mapInterfaces(node, iface => inside(node, iface)));
}

/** A machine, by name, that has to reach an address. `source`: its own address on the same corosync link. */
export type NeededRoute = {readonly node: string; readonly to: string; readonly source?: string};

type Hop = {
	readonly node: ImportedNode;
	readonly iface: Interface;
	readonly via: string;
	readonly isStatic: boolean;
};

/** Adds the gateways that `needs` call for, and a machine named `gateway` where the wiring's own router could not join the subnets. */
export function withRouters(
	given: readonly ImportedNode[],
	needs: readonly NeededRoute[],
	notes: Notes,
): readonly ImportedNode[] {
	const routed = (node: ImportedNode): readonly NeededRoute[] =>
		needs.filter(need => need.node === node.name && isBeyond(node, need, given));
	const nodes = withMissingGateways(given, routed, notes);
	const owned = heldAddresses(nodes);
	const hops = nodes
		.flatMap(node => routed(node).flatMap(({to}) => hopTo(node, to) ?? []))
		.filter(({via}) => !owned.has(via));
	// The wiring adds a provider's router, which joins separate layer-2 networks, untagged and by the default route only.
	const vias = uniq(hops.map(({via}) => via));
	const shareLayer2 =
		vias.length > 1 && findLayer2Networks(nodes).some(wire => vias.every(isInLayer2Network(wire)));
	if (
		!shareLayer2 &&
		!hops.some(({node, iface, isStatic}) => isStatic || wireTag(iface, node.interfaces) !== null)
	)
		return nodes;
	const ports = new Map<string, Interface>();
	for (const {iface, via} of hops) {
		const address = `${via}/${prefixOf(iface.addresses.find(held => isOnLink(via, held)) ?? via)}`;
		const port = ports.get(networkOf(address)) ?? emptyInterface(`eth${ports.size}`, iface.from);
		ports.set(networkOf(address), {...port, addresses: uniq([...port.addresses, address])});
	}
	const router = outsideNode(
		{name: 'gateway', role: 'bystander', interfaces: [...ports.values()]},
		nodes,
	);
	ask(
		notes,
		`What routes between ${listed([...ports.keys()])}? One router without delay is assumed.`,
		{
			weight: 80,
			path: ['servers', router.name],
			failures: [`server:${router.name}`, `cable:${router.name}-*`],
		},
	);
	return [...nodes, router];
}

/** Whether a node needs a gateway to reach another machine's address. Tunnels, meshes and a provider's private network bring their own routes. */
function isBeyond(node: ImportedNode, {to}: NeededRoute, nodes: readonly ImportedNode[]): boolean {
	return (
		(node.providerRoutes ?? []).every(({subnet}) => !isOnLink(to, subnet)) &&
		interfaceOn(node, to) === undefined &&
		nodes.some(other => {
			const holder = holderOf(other, to);
			return holder !== undefined && holder.kind !== 'tunnel' && holder.kind !== 'loopback';
		})
	);
}

function hopTo(node: ImportedNode, to: string): Hop | undefined {
	const route = nextHopTo(node, to);
	const via =
		route ??
		node.interfaces
			.flatMap(({gateway}) => gateway ?? [])
			.find(gateway => isSameFamily(gateway, to));
	if (via === undefined) return undefined;
	const iface = interfaceOn(node, via);
	return iface === undefined ? undefined : {node, iface, via, isStatic: route !== undefined};
}

/** A node whose own files give it no way to another member is at fault. For any other, a gateway is assumed. */
function withMissingGateways(
	nodes: readonly ImportedNode[],
	routed: (node: ImportedNode) => readonly NeededRoute[],
	notes: Notes,
): readonly ImportedNode[] {
	const taken = takenAddresses(nodes);
	const made = nodes.map(node => {
		const need = routed(node).find(({to}) => hopTo(node, to) === undefined);
		if (need === undefined) return node;
		const isOfFamily = (held: string): boolean => isSameFamily(held, need.to) && !isSingle(held);
		const way =
			holderOf(node, need.source) ??
			node.interfaces.find(({addresses}) => addresses.some(isOfFamily));
		const localAddress = way?.addresses.find(isOfFamily);
		if (way === undefined || localAddress === undefined) return node;
		if (need.source !== undefined && !node.isAssumed && way.unknownAddress === null) {
			noteBroken(
				notes,
				`${node.name} has no route to ${need.to}, which corosync uses: it is outside ${networkOf(localAddress)}, and there is no gateway.`,
				way.from,
			);
			return node;
		}
		return mapInterfaces(node, iface =>
			iface === way ? {...iface, gateway: freeAddress(localAddress, taken)} : iface,
		);
	});
	const names = namesOf(difference(made, nodes));
	if (names.length > 0) {
		ask(
			notes,
			`How do packets from ${listed(names)} reach the other subnets? No file has a gateway; one is assumed.`,
			{
				weight: 82,
				assumption: 'gateway',
				path: ['servers', names[0] ?? ''],
				failures: ['provider:*', 'uplink:*'],
				checks: ['ring-on-public-network'],
			},
		);
	}
	return made;
}
