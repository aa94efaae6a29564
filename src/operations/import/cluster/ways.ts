/** Finds the interface over which machines reach a store, and the owner of an address or a name. */
import {networkOf} from '../addresses.ts';
import type {MachineFacts} from '../facts.types.ts';
import type {ImportedNode} from './cluster.types.ts';
import {resolved, serverNameOfHost} from './names.ts';
import {holderOf} from './stack.ts';

/** Each node's interface in the network that the addresses belong to. */
export function waysOf(
	nodes: readonly ImportedNode[],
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

export const ownerOf = (
	nodes: readonly ImportedNode[],
	facts: MachineFacts,
	host: string,
): ImportedNode | undefined =>
	nodes.find(node => holderOf(node, resolved(facts, host)) !== undefined) ??
	nodes.find(({name}) => name === serverNameOfHost(host));

export const cephSubnets = (
	{settings}: MachineFacts,
	network: 'public_network' | 'cluster_network',
): readonly string[] =>
	(settings.find(({key}) => key === network)?.value ?? '')
		.split(/[\s,]+/)
		.map(networkOf)
		.filter(Boolean);

/** Turns each machine's interface into the design's `over` key, which is a single name if all machines have the same. */
export function formatOverKey(
	ways: Readonly<Record<string, string>>,
): string | Record<string, string> {
	const [only = '', ...others] = new Set(Object.values(ways));
	return others.length === 0 ? only : ways;
}
