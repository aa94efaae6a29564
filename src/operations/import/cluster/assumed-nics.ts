/**
 * Keeps the cluster connected when the files do not show what is below corosync's bridge or VLAN. Such an interface is
 * treated as a NIC.
 */
import type {Interface} from '../facts.types.ts';
import {asCard, isAddressed, newCard} from '../formats/_interface.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {hasNamed} from '../named.ts';
import {ask} from '../notes.ts';
import type {RingLink, ImportedNode} from './cluster.types.ts';
import {hasNic} from './networks.ts';
import {holderOf, mapInterfaces} from './stack.ts';

/** Adds a placeholder NIC, and asks about it, if a node has a tunnel but its files show no network below it. */
export function withOuterNetwork(node: ImportedNode, index: number, notes: Notes): ImportedNode {
	const {interfaces} = node;
	const hasTunnel = interfaces.some(({kind}) => kind === 'tunnel');
	const isReached = interfaces.some(iface => isAddressed(iface) && hasNic(iface, interfaces));
	const [first] = interfaces;
	if (!hasTunnel || isReached || first === undefined) {
		return node;
	}
	// RFC 2544 reserves this range for tests, so it does not collide with a real network.
	const net = `198.18.${index + 1}`;
	const name = ['eth0', 'eth1', 'eth2'].find(free => !hasNamed(interfaces, free)) ?? 'outer0';
	ask(notes, `Which address does ${node.name} have outside its tunnels? ${net}.2 stands for it.`, {
		weight: 75,
		assumption: 'gateway',
		path: ['servers', node.name, 'interfaces', name],
	});
	const nic: Interface = {
		...newCard(name, first.from),
		addresses: [`${net}.2/24`],
		gateway: `${net}.1`,
	};
	return {...node, interfaces: [nic, ...interfaces]};
}

export function withAssumedNics(
	node: ImportedNode,
	links: readonly RingLink[],
	notes: Notes,
): ImportedNode {
	const lacksNic = (iface: Interface): boolean =>
		iface.kind !== 'tunnel' &&
		!hasNic(iface, node.interfaces) &&
		iface.ports.every(name => !hasNamed(node.interfaces, name));
	const withoutNic = links
		.flatMap(({addresses}) => holderOf(node, addresses.get(node.name)) ?? [])
		.filter(lacksNic);
	for (const {name} of new Set(withoutNic)) {
		ask(notes, `What is ${name} of ${node.name} made of? No file says so; one NIC is assumed.`, {
			weight: 83,
			path: ['servers', node.name, 'interfaces', name],
		});
	}
	return mapInterfaces(node, iface => (withoutNic.includes(iface) ? asCard(iface) : iface));
}
