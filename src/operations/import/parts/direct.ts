/** Finds networks that need no switch, and NICs that cannot all be on one, judged by how their interfaces are set up. */
import {listed} from '../../../core/text.ts';
import {isPointToPoint} from '../addresses.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {
	endOf,
	type ImportedNic,
	isInLayer2Network,
	type Layer2Network,
	nicNamesBelow,
} from '../cluster/networks.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {ask} from '../notes.ts';

type Pair = readonly [ImportedNic, ImportedNic];

/** Returns the bridges that have several ports in this network, with the NICs of each port. */
export const bridgesIn = ({nics}: Layer2Network, nodes: readonly ImportedNode[]) =>
	nodes.flatMap(({name: node, interfaces}) =>
		interfaces
			.filter(({kind}) => kind === 'bridge')
			.map(bridge => ({
				bridge,
				ports: interfaces
					.filter(({name, kind}) => bridge.ports.includes(name) && kind !== 'vlan')
					.map(port =>
						nics.filter(
							nic => nic.node === node && nicNamesBelow(port, interfaces).includes(nic.name),
						),
					)
					.filter(group => group.length > 0),
			}))
			.filter(({ports}) => ports.length > 1),
	);

/** Whether a network leads outside. One without subnets does, because it is for guests, whose users are outside. */
export const leadsOutside = (wire: Layer2Network, nodes: readonly ImportedNode[]): boolean =>
	wire.subnets.length === 0 ||
	nodes.some(({interfaces}) =>
		interfaces.some(({gateway}) => gateway !== null && isInLayer2Network(wire)(gateway)),
	);

/**
 * Infers direct cables. A /30 between two NICs is one cable. Bridges with spanning tree, two NICs each and no gateway
 * form a ring.
 */
export function directCables(
	wire: Layer2Network,
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly Pair[] {
	const [a, b, third] = wire.nics;
	if (a === undefined || b === undefined || leadsOutside(wire, nodes) || wire.nodes.length < 2)
		return [];
	if (third === undefined) return wire.subnets.every(isPointToPoint) ? [[a, b]] : [];
	const ring = bridgesIn(wire, nodes).filter(
		({bridge, ports}) => bridge.spanningTree !== null && ports.flat().length === 2,
	);
	if (ring.length !== wire.nodes.length) return [];
	ask(
		notes,
		`Is ${listed(wire.subnets)} a ring of direct cables? That is assumed, as each node bridges two NICs with a spanning tree.`,
		{weight: 72, path: ['cables']},
	);
	return ring.flatMap(({ports}, index): Pair[] => {
		const [from, to] = [ports[1]?.[0], ring[(index + 1) % ring.length]?.ports[0]?.[0]];
		return from === undefined || to === undefined ? [] : [[from, to]];
	});
}

/**
 * Returns the NICs that cannot be on the same switch as their bridge's first port, because without spanning tree that
 * would be a loop.
 */
export function loopingNics(
	wire: Layer2Network,
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly ImportedNic[] {
	const nics = bridgesIn(wire, nodes)
		.filter(({bridge}) => bridge.spanningTree === null)
		.flatMap(({ports}) => ports.slice(1).flat());
	if (nics.length > 0) {
		ask(
			notes,
			`What is plugged into ${listed(nics.map(endOf))}? ` +
				'Nothing is assumed: the bridge has no spanning tree, so a second cable to the same network would be a loop.',
			{weight: 84, path: ['cables'], failures: nics.map(({node}) => `cable:${node}-*`)},
		);
	}
	return nics;
}
