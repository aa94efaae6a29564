/** Finds the interface over which machines reach a store, and the owner of an address or a name. */
import {networkOf} from '../addresses.ts';
import type {Facts} from '../facts.types.ts';
import type {Node} from './cluster.types.ts';
import {resolved, shortName} from './names.ts';
import {holderOf} from './stack.ts';

/** Each node's interface in the network that the addresses belong to. */
export function waysOf(
	nodes: readonly Node[],
	addresses: readonly string[],
): Record<string, string> {
	const subnets = nodes
		.flatMap(({interfaces}) => interfaces.flatMap(iface => iface.addresses))
		.filter(held => addresses.includes(held.split('/')[0] ?? ''))
		.map(networkOf);
	const isRouted = nodes.some(node =>
		addresses.some(address => holderOf(node, address)?.kind === 'loopback'),
	);
	return Object.fromEntries(
		nodes.flatMap(({name, interfaces}) => {
			const way = interfaces.find(
				iface =>
					iface.addresses.some(held => subnets.includes(networkOf(held))) ||
					(isRouted && iface.kind === 'loopback'),
			);
			return way === undefined ? [] : [[name, way.name]];
		}),
	);
}

export const ownerOf = (nodes: readonly Node[], facts: Facts, host: string): Node | undefined =>
	nodes.find(node => holderOf(node, resolved(facts, host)) !== undefined) ??
	nodes.find(({name}) => name === shortName(host));

export const cephSubnets = (
	{settings}: Facts,
	network: 'public_network' | 'cluster_network',
): readonly string[] =>
	(settings.find(({key}) => key === network)?.value ?? '')
		.split(/[\s,]+/)
		.map(networkOf)
		.filter(Boolean);

/** Turns each machine's interface into the design's `over` key, which is a single name if all machines have the same. */
export function overOf(ways: Readonly<Record<string, string>>): string | Record<string, string> {
	const [only = '', ...others] = new Set(Object.values(ways));
	return others.length === 0 ? only : ways;
}
