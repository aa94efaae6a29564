/**
 * Rented servers have one NIC for two networks: the hoster's routed one, where each server has a subnet of its own, and a
 * private one that the hoster brings as a VLAN (a vSwitch, a vRack). In a design a NIC leads to one network, so that the
 * VLAN becomes a NIC of its own, and both fail together.
 */
import {isPrivate, networkOf, prefixOf} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {asCard, hasGateway, isAddressed} from '../formats/_interface.ts';
import {namesOf} from '../named.ts';
import type {ImportedNode} from './cluster.types.ts';
import type {ImportedNic} from './networks.ts';
import {mapInterfaces, stackOf} from './stack.ts';

export type RentedVlan = {
	readonly node: string;
	/** The VLAN's interface, now a NIC, and the NIC that it really is on. */
	readonly name: string;
	readonly nic: string;
	readonly tag: number;
	readonly mtu: number;
};

export function splitRented(nodes: readonly ImportedNode[]): {
	readonly nodes: readonly ImportedNode[];
	readonly vlans: readonly RentedVlan[];
} {
	const defaults = nodes.map(defaultNetworkOf);

	// With the files of one node only, no other subnet shows that each server has its own.
	const isAlone =
		nodes.filter(({role}, index) => role === 'member' && defaults[index] !== undefined).length < 2;
	const vlans = nodes.flatMap((node, index) => {
		const {subnet = '', nics = []} = defaults[index] ?? {};
		const isRented =
			nodes.length > 1 && defaults.filter(network => network?.subnet === subnet).length === 1;
		return node.interfaces
			.flatMap(iface => vlanOn(node, iface, nics))
			.filter(vlan => isRented && (!isAlone || isVswitch(vlan) || isHostersSubnet(subnet)));
	});
	return {
		vlans,
		nodes: nodes.map(node =>
			mapInterfaces(node, iface =>
				isVlanOf(vlans)({node: node.name, name: iface.name}) ? asCard(iface) : iface,
			),
		),
	};
}

/** Hetzner's documentation, vSwitch: VLAN 4000 to 4091, MTU 1400. */
export const isVswitch = ({tag, mtu}: RentedVlan): boolean =>
	tag >= 4000 && tag <= 4091 && mtu <= 1400;

const isHostersSubnet = (subnet: string): boolean => !isPrivate(subnet) && prefixOf(subnet) > 24;

/** Where a node's default gateway is: the subnet, and the NICs that lead there. */
function defaultNetworkOf({
	interfaces,
}: ImportedNode): {subnet: string; nics: readonly string[]} | undefined {
	const way = interfaces.find(iface => hasGateway(iface) && isAddressed(iface));
	return (
		way && {subnet: networkOf(way.addresses[0] ?? ''), nics: namesOf(stackOf(way, interfaces))}
	);
}

function vlanOn(
	{name: node}: ImportedNode,
	iface: Interface,
	nics: readonly string[],
): readonly RentedVlan[] {
	const {name, kind, of, tag, mtu} = iface;
	return kind === 'vlan' && of !== null && tag !== null && nics.includes(of)
		? [{node, name, nic: of, tag, mtu: mtu ?? 1500}]
		: [];
}

export const isVlanOf =
	(vlans: readonly RentedVlan[]) =>
	({node, name}: ImportedNic): boolean =>
		vlans.some(vlan => vlan.node === node && vlan.name === name);
