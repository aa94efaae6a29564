/**
 * Which NICs hang together. No report names a switch, but machines that use one subnet reach each other in it, so that the
 * NICs below those addresses lead to one layer-2 network:
 *
 *   pve1  vmbr0 10.0.0.1/24 ─ bond0 ─ eno1, eno2 ┐
 *   pve2  vmbr0 10.0.0.2/24 ─ eno1 ───────────── ┴ one network
 */
import {difference, uniq, uniqBy} from 'es-toolkit/array';
import {intersects} from '../../../core/lists.ts';
import {isInAny, subnetsOf} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {isCard} from '../formats/_interface.ts';
import {namesOf} from '../named.ts';
import type {ImportedNode} from './cluster.types.ts';
import {stackOf} from './stack.ts';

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
		isInAny(address, subnets);

/** `subnet`: also the name of a guests' bridge, which is one network on all nodes. */
type Use = {readonly subnet: string; readonly node: string; readonly nics: readonly ImportedNic[]};

export function findLayer2Networks(nodes: readonly ImportedNode[]): readonly Layer2Network[] {
	return connectedGroups(nodes.flatMap(usesOf), touches).map(uses => ({
		nics: uniqBy(
			uses.flatMap(({nics}) => nics),
			endOf,
		),
		subnets: uniq(uses.map(({subnet}) => subnet).filter(text => text.includes('/'))),
		nodes: uniq(uses.map(({node}) => node)),
	}));
}

/** Groups the items that touch each other, directly or through others. A group has the place of its first item. */
export function connectedGroups<Item>(
	items: readonly Item[],
	touch: (item: Item, other: Item) => boolean,
): readonly (readonly Item[])[] {
	let groups: (readonly Item[])[] = [];
	for (const item of items) {
		const related = groups.filter(group => group.some(other => touch(item, other)));
		const place = related[0] === undefined ? groups.length : groups.indexOf(related[0]);
		groups = difference(groups, related).toSpliced(place, 0, [...related.flat(), item]);
	}
	return groups;
}

/** Names a NIC as the end of a cable: `pve1.eno1`. */
export const endOf = ({node, name}: ImportedNic): string => `${node}.${name}`;

const touches = (use: Use, other: Use): boolean =>
	use.subnet === other.subnet || intersects(use.nics.map(endOf), other.nics.map(endOf));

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
): readonly string[] => namesOf(stackOf(iface, interfaces).filter(isNic));

export const isNic = (iface: Interface): boolean => isCard(iface) && iface.ports.length === 0;

export const hasNic = (iface: Interface, interfaces: readonly Interface[]): boolean =>
	nicNamesBelow(iface, interfaces).length > 0;
