/** Finds the interface over which machines reach a store, and the owner of an address or a name. */
import {intersects} from '../../../core/lists.ts';
import {networkOf, subnetsOf, withoutPrefixLength} from '../addresses.ts';
import type {ClusterSetting, Interface, MachineFacts} from '../facts.types.ts';
import {findNamed} from '../named.ts';
import {recordOf} from '../stated.ts';
import type {ImportedNode} from './cluster.types.ts';
import {resolved, serverNameOfHost} from './names.ts';
import {addressesOfNode, holdingsOf, nodeWith} from './stack.ts';

/** Each node's interface in the network that the addresses belong to. */
export function waysOf(
	nodes: readonly ImportedNode[],
	addresses: readonly string[],
): Record<string, string> {
	const holdings = holdingsOf(nodes).filter(({address}) =>
		addresses.includes(withoutPrefixLength(address)),
	);
	const subnets = holdings.map(({address}) => networkOf(address));
	const isRouted = holdings.some(({iface}) => iface.kind === 'loopback');
	const isWay = (iface: Interface): boolean =>
		intersects(subnetsOf(iface.addresses), subnets) || (isRouted && iface.kind === 'loopback');
	return recordOf(nodes, ({name, interfaces}) => [name, interfaces.find(isWay)?.name]);
}

export const ownerOf = (
	nodes: readonly ImportedNode[],
	facts: MachineFacts,
	host: string,
): ImportedNode | undefined =>
	nodeWith(nodes, resolved(facts, host)) ?? findNamed(nodes, serverNameOfHost(host));

export const cephSubnets = (
	facts: MachineFacts,
	...networks: readonly ('public_network' | 'cluster_network')[]
): readonly string[] =>
	subnetsOf(networks.flatMap(network => settingOf(facts, network)?.value.split(/[\s,]+/) ?? []));

export const settingOf = (
	{settings}: MachineFacts,
	wanted: ClusterSetting['key'],
): ClusterSetting | undefined => settings.find(({key}) => key === wanted);

/** Turns each machine's interface into the design's `over` key, which is a single name if all machines have the same. */
export function formatOverKey(
	ways: Readonly<Record<string, string>>,
): string | Record<string, string> {
	const [only = '', ...others] = new Set(Object.values(ways));
	return others.length === 0 ? only : ways;
}

/** The first address of each node. */
export const firstAddresses = (nodes: readonly ImportedNode[]): readonly string[] =>
	nodes.flatMap(node => addressesOfNode(node).slice(0, 1));
