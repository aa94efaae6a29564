/** A NAS with a cable to each node: the nodes reach the address of its share by a route to the far end of their own /30. */
import {isOnLink, isPointToPoint, prefixOf, shifted, withPrefixLength} from '../addresses.ts';
import type {Interface, Origin} from '../facts.types.ts';
import {newCard} from '../formats/_interface.ts';
import {hasNamed} from '../named.ts';
import type {ImportedNode} from './cluster.types.ts';
import {addressesOfNode, heldAddresses, interfaceOn, isMember, nextHopTo} from './stack.ts';

type DirectCable = {readonly iface: Interface; readonly own: string; readonly via: string};

/** Returns the NICs of such a NAS, of which the first also has `address`. There are none if a node has another route to it. */
export function directNicsOf(
	address: string,
	nodes: readonly ImportedNode[],
	from: Origin,
): readonly Interface[] {
	return directCablesTo(address, nodes).map(({iface: {mtu}, own, via}, index) => ({
		...newCard(`eth${index}`, from),
		mtu,
		addresses: [`${via}/${prefixOf(own)}`, ...(index === 0 ? [withPrefixLength(address)] : [])],
	}));
}

function directCablesTo(address: string, nodes: readonly ImportedNode[]): readonly DirectCable[] {
	const held = heldAddresses(nodes);
	const routed = nodes.filter(node => nextHopTo(node, address) !== undefined);
	const cables = routed.flatMap(node => {
		const via = nextHopTo(node, address) ?? '';
		const iface = interfaceOn(node, via);
		const own = iface?.addresses.find(text => isOnLink(via, text));
		// A default gateway is a router.
		const isLeaf = iface?.gateway === null && !held.has(via) && via !== address;
		return isLeaf && own !== undefined && isPointToPoint(own) ? {iface, own, via} : [];
	});
	return cables.length === routed.length ? cables : [];
}

/** Gives each node without files such a cable too, in the next free subnet. */
export function withDirectCables(
	given: readonly ImportedNode[],
	address: string,
): readonly ImportedNode[] {
	const [model] = directCablesTo(address, given);
	if (model === undefined) return given;
	const {iface, own, via} = model;
	const taken = [address, ...given.flatMap(addressesOfNode)];
	let offset = 0n;
	return given.map(node => {
		if (!node.isAssumed || !isMember(node) || hasNamed(node.interfaces, iface.name)) return node;
		const next = (): string => `${shifted(own, offset)}/${prefixOf(own)}`;
		do offset += 4n;
		while (taken.some(other => isOnLink(other, next())));
		const nic: Interface = {
			...newCard(iface.name, iface.from),
			mtu: iface.mtu,
			addresses: [next()],
		};
		const route = {subnet: withPrefixLength(address), via: shifted(via, offset)};
		return {...node, interfaces: [...node.interfaces, nic], assumedRoutes: [route]};
	});
}
