/** Looks up the interfaces of an imported node, and how its VLANs, bridges and bonds are stacked on its NICs. */
import {withoutPrefixLength, isOnLink} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import type {ImportedNode} from './cluster.types.ts';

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
	(node.assumedRoutes ?? node.facts?.subnetRoutes.map(({value}) => value))?.find(({subnet}) =>
		isOnLink(address, subnet),
	)?.via;

export const addressesOfNode = ({interfaces}: ImportedNode): readonly string[] =>
	interfaces.flatMap(({addresses}) => addresses.map(withoutPrefixLength));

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
		const part = interfaces.find(candidate => candidate.name === name);
		return part === undefined || seen.has(name)
			? []
			: [...partsBelow(part, interfaces, seen.add(name)), part];
	});
}

/** The VLAN tag that the interface's frames carry on the cable, or `null` if they are untagged. */
export function wireTag(iface: Interface, interfaces: readonly Interface[]): number | null {
	const parts = [...partsBelow(iface, interfaces), iface];
	const tag = parts.find(({kind}) => kind === 'vlan')?.tag ?? null;
	return parts.some(({vlans}) => vlans?.untagged === tag) ? null : tag;
}

/** The nodes' own addresses, and those that move between them. */
export const heldAddresses = (nodes: readonly ImportedNode[]): ReadonlySet<string> =>
	new Set([
		...nodes.flatMap(addressesOfNode),
		...nodes
			.flatMap(({facts}) => facts?.vrrp ?? [])
			.flatMap(({value}) => value.addresses.map(({address}) => withoutPrefixLength(address))),
	]);
