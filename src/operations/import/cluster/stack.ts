/** Looks up the interfaces of an imported node, and how its VLANs, bridges and bonds are stacked on its NICs. */
import {isInAny, isOnLink, withoutPrefixLength} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {addressesOn} from '../formats/_interface.ts';
import {NO_FACTS} from '../input/collect.ts';
import {findNamed} from '../named.ts';
import type {ImportedNode} from './cluster.types.ts';
import {serverNameOfHost} from './names.ts';

/** The interface that has exactly this address. */
export const holderOf = (
	{interfaces}: ImportedNode,
	address: string | undefined,
): Interface | undefined =>
	interfaces.find(({addresses}) => addresses.some(held => withoutPrefixLength(held) === address));

/** The interface that has this address as a neighbour, or that has an address in this subnet. */
export const interfaceOn = ({interfaces}: ImportedNode, target: string): Interface | undefined =>
	interfaces.find(({addresses}) => addresses.some(held => isNear(held, target)));

/** Whether the address `held` lies in the subnet `target`, or the plain address `target` lies in the subnet of `held`. */
export const isNear = (held: string, target: string): boolean =>
	target.includes('/') ? isOnLink(held, target) : isOnLink(target, held);

/** The next hop of the node's static route to this address. */
export const nextHopTo = (node: ImportedNode, address: string): string | undefined =>
	(node.assumedRoutes ?? node.facts.subnetRoutes).find(({subnet}) => isOnLink(address, subnet))
		?.via;

export const addressesOfNode = ({interfaces}: ImportedNode): readonly string[] =>
	addressesOn(interfaces).map(withoutPrefixLength);

/** All addresses and gateways in use, which a placeholder address must avoid. */
export const takenAddresses = (nodes: readonly ImportedNode[]): Set<string> =>
	new Set(
		nodes.flatMap(node => [
			...addressesOfNode(node),
			...node.interfaces.flatMap(({gateway}) => gateway ?? []),
		]),
	);

/** The interfaces beneath this one, NICs first: the `ports` of a bond or bridge, and the parent (`of`) of a VLAN. */
export function partsBelow(
	{ports, of}: Interface,
	interfaces: readonly Interface[],
	seen = new Set<string>(),
): readonly Interface[] {
	return [...ports, ...(of === null ? [] : [of])].flatMap(name => {
		const part = findNamed(interfaces, name);
		return part === undefined || seen.has(name)
			? []
			: [...partsBelow(part, interfaces, seen.add(name)), part];
	});
}

/** The VLAN tag that the interface's frames carry on the cable, or `null` if they are untagged. */
export function wireTag(iface: Interface, interfaces: readonly Interface[]): number | null {
	const parts = stackOf(iface, interfaces);
	const tag = parts.find(({kind}) => kind === 'vlan')?.tag ?? null;
	return parts.some(({vlans}) => vlans?.untagged === tag) ? null : tag;
}

/** The nodes' own addresses, and those that move between them. */
export const heldAddresses = (nodes: readonly ImportedNode[]): ReadonlySet<string> =>
	new Set([
		...nodes.flatMap(addressesOfNode),
		...nodes
			.flatMap(({facts}) => facts.vrrp)
			.flatMap(({addresses}) => addresses.map(({address}) => withoutPrefixLength(address))),
	]);

/** The interface and those beneath it, NICs first. */
export const stackOf = (
	iface: Interface,
	interfaces: readonly Interface[],
): readonly Interface[] => [...partsBelow(iface, interfaces), iface];

/** The interface, and the bonds, bridges and VLANs that are built on it. */
export const builtOn = (part: Interface, interfaces: readonly Interface[]): readonly Interface[] =>
	interfaces.filter(iface => stackOf(iface, interfaces).includes(part));

export const bondWith = (nic: string, interfaces: readonly Interface[]): Interface | undefined =>
	interfaces.find(({kind, ports}) => kind === 'bond' && ports.includes(nic));

export const mapInterfaces = (
	node: ImportedNode,
	change: (iface: Interface) => Interface,
): ImportedNode => ({...node, interfaces: node.interfaces.map(change)});

/** The node that has exactly this address. */
export const nodeWith = (
	nodes: readonly ImportedNode[],
	address: string | undefined,
): ImportedNode | undefined => nodes.find(node => holderOf(node, address) !== undefined);

/** An address with its prefix length, and where it is. */
export type Holding = {
	readonly node: ImportedNode;
	readonly iface: Interface;
	readonly address: string;
};

export const holdingsOf = (nodes: readonly ImportedNode[]): readonly Holding[] =>
	nodes.flatMap(node =>
		node.interfaces.flatMap(iface => iface.addresses.map(address => ({node, iface, address}))),
	);

export const hasAddressIn = (node: ImportedNode, subnets: readonly string[]): boolean =>
	addressesOfNode(node).some(address => isInAny(address, subnets));

export const hasNoFiles = ({facts}: ImportedNode): boolean => facts === NO_FACTS;

export const isMember = ({role}: ImportedNode): boolean => role === 'member';

/** The name of the device that LLDP shows at a NIC. */
export function neighbourOf({facts}: ImportedNode, nic: string): string | null {
	const neighbour = facts.neighbours.find(heard => heard.nic === nic);
	return neighbour === undefined ? null : serverNameOfHost(neighbour.device);
}
