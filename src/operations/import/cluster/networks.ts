/**
 * Which NICs hang together. No report names a switch, but machines that use one subnet reach each other in it, so that the
 * NICs below those addresses lead to one layer-2 network:
 *
 *   pve1  vmbr0 10.0.0.1/24 ─ bond0 ─ eno1, eno2 ┐
 *   pve2  vmbr0 10.0.0.2/24 ─ eno1 ───────────── ┴ one network
 */
import {isInSubnet} from '../../../model/network/subnet.ts';
import {subnetsOf} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import type {ImportedNode} from './cluster.types.ts';
import {partsBelow} from './stack.ts';

export type ImportedNic = {readonly node: string; readonly name: string};

/** One layer-2 network: the subnets in it, and the NICs that lead to it. */
export type Layer2Network = {
	readonly nics: readonly ImportedNic[];
	readonly subnets: readonly string[];
	readonly nodes: readonly string[];
};

export const isInLayer2Network =
	({subnets}: Layer2Network) =>
	(address: string): boolean =>
		subnets.some(subnet => isInSubnet(address, subnet));

/** `subnet`: also the name of a guests' bridge, which is one network on all nodes. */
type Use = {readonly subnet: string; readonly node: string; readonly nics: readonly ImportedNic[]};

export function findLayer2Networks(nodes: readonly ImportedNode[]): readonly Layer2Network[] {
	let groups: (readonly Use[])[] = [];
	for (const use of nodes.flatMap(usesOf)) {
		const related = groups.filter(group => group.some(other => touches(use, other)));
		const joined = [...related.flat(), use];
		const [first] = related;
		groups =
			first === undefined
				? [...groups, joined]
				: groups.flatMap(group =>
						group === first ? [joined] : related.includes(group) ? [] : [group],
					);
	}
	return groups.map(uses => ({
		nics: unique(uses.flatMap(({nics}) => nics)),
		subnets: [...new Set(uses.map(({subnet}) => subnet).filter(text => text.includes('/')))],
		nodes: [...new Set(uses.map(({node}) => node))],
	}));
}

const touches = (use: Use, other: Use): boolean =>
	use.subnet === other.subnet || use.nics.some(nic => other.nics.some(same(nic)));

const same =
	(nic: ImportedNic) =>
	(other: ImportedNic): boolean =>
		nic.node === other.node && nic.name === other.name;

const unique = (nics: readonly ImportedNic[]): readonly ImportedNic[] =>
	nics.filter((nic, index) => nics.findIndex(same(nic)) === index);

function usesOf({name: node, interfaces, guestBridges = []}: ImportedNode): readonly Use[] {
	return interfaces.flatMap(iface => {
		// Each NIC below a loopback leads to another machine.
		const nics =
			iface.kind === 'loopback' ? [] : nicNamesBelow(iface, interfaces).map(name => ({node, name}));
		const subnets = subnetsOf(iface.addresses);
		const keys = [
			...subnets,
			...(guestBridges.includes(iface.name) && subnets.length === 0 ? [iface.name] : []),
		];
		return nics.length === 0 ? [] : keys.map(subnet => ({subnet, node, nics}));
	});
}

/** Returns the names of the NICs under an interface. A tunnel has none, and neither has a bridge without ports, which only local guests see. */
export const nicNamesBelow = (
	iface: Interface,
	interfaces: readonly Interface[],
): readonly string[] =>
	[...partsBelow(iface, interfaces), iface]
		.filter(({kind, ports}) => (kind ?? 'card') === 'card' && ports.length === 0)
		.map(({name}) => name);
