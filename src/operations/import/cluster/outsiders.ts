/** Machines that the cluster needs and that are no nodes of it: the QDevice, and servers of shared storage. */
import {
	canonical,
	freeAddress,
	isOnLink,
	prefixOf,
	withPrefixLength,
	withUsualPrefix,
} from '../addresses.ts';
import type {Interface, Origin} from '../facts.types.ts';
import {addressesOn, emptyInterface, hasGateway} from '../formats/_interface.ts';
import {comment, formatOrigin, type Notes} from '../../../model/draft/import-notes.ts';
import {NO_FACTS} from '../input/collect.ts';
import {hasNamed} from '../named.ts';
import {ask} from '../notes.ts';
import type {ImportedNode} from './cluster.types.ts';
import {directNicsOf, withDirectCables} from './direct-share.ts';
import {askAboutMtu} from './mtus.ts';
import {serverNameOfHost} from './names.ts';
import {
	addressesOfNode,
	hasAddressIn,
	holdingsOf,
	isMember,
	nodeWith,
	takenAddresses,
} from './stack.ts';
import type {ImportedStore} from './stores.ts';

export type Outsider = {
	readonly name: string;
	readonly role: 'arbiter' | 'bystander';
	/** Addresses of one machine, or names that no file resolves. */
	readonly hosts: readonly string[];
	/** No file names a server: `hosts` only tells it from others. */
	readonly isStandIn?: boolean;
	/** The kind of its store. Only a share can have an address that is not its NIC's own. */
	readonly kind?: ImportedStore['kind'];
	readonly from: Origin;
};

/** Adds the machines outside the cluster to the nodes. The returned `addresses` gives the address that each of their hosts has in the design. */
export function withOutsiders(
	given: readonly ImportedNode[],
	wanted: readonly Outsider[],
	notes: Notes,
): {readonly nodes: readonly ImportedNode[]; readonly addresses: ReadonlyMap<string, string>} {
	const shares = wanted.filter(({kind}) => kind === 'nfs' || kind === 'smb');
	const nodes = [
		...shares.flatMap(({hosts}) => canonical(hosts[0] ?? '') ?? []).reduce(withDirectCables, given),
	];
	const addresses = new Map<string, string>();
	const taken = new Set([...takenAddresses(given), ...wanted.flatMap(({hosts}) => hosts)]);
	for (const outsider of given.length === 0 ? [] : wanted) {
		const hostAddresses = outsider.hosts.map(host => {
			const address =
				addresses.get(host) ??
				canonical(host) ??
				placeholder(host, {outsider, nodes: given, taken}, notes);
			addresses.set(host, address);
			return address;
		});
		const missing = hostAddresses.filter(address => nodeWith(nodes, address) === undefined);
		const [first] = shares.includes(outsider) ? missing : [];
		const direct = first === undefined ? [] : directNicsOf(first, nodes, outsider.from);
		const controllers =
			direct.length > 0 ? [direct] : controllersFor(missing, {outsider, nodes: given, taken});
		for (const interfaces of controllers) {
			const node = outsideNode({name: outsider.name, role: outsider.role, interfaces}, nodes);
			comment(notes, ['servers', node.name], `from ${formatOrigin(outsider.from)}`);
			nodes.push(node);
			if (outsider.isStandIn !== true) askAboutMtu(node, given, notes);
			if (direct.length > 0) {
				ask(
					notes,
					`Does each node have a cable of its own to ${node.name}? That is assumed, ` +
						`as its route to ${first ?? ''} leads over a subnet with two addresses. If a router is at the far end, add it.`,
					{weight: 72, path: ['servers', node.name], failures: ['cable:*']},
				);
			}
		}
	}
	return {nodes, addresses};
}

/** Returns the NICs of each machine. Two addresses in one subnet are two controllers. */
function controllersFor(
	addresses: readonly string[],
	{outsider, nodes, taken}: PlaceholderContext,
): readonly (readonly Interface[])[] {
	const controllers: Interface[][] = [];
	for (const address of addresses) {
		const free =
			controllers.find(nics => !nics.some(nic => isOnLink(address, nic.addresses[0] ?? ''))) ?? [];
		if (free.length === 0) controllers.push(free);
		free.push({
			...emptyInterface(`eth${free.length}`, outsider.from),
			...placeOf(address, nodes, taken),
		});
	}
	return controllers;
}

export function outsideNode(
	{name, role, interfaces}: Pick<ImportedNode, 'name' | 'role' | 'interfaces'>,
	nodes: readonly ImportedNode[],
): ImportedNode {
	const names = [name, ...nodes.map((_, index) => `${name}${index + 2}`)];
	const free = names.find(candidate => !hasNamed(nodes, candidate)) ?? name;
	return {
		name: free,
		role,
		interfaces,
		nodeid: null,
		votes: null,
		facts: NO_FACTS,
		from: null,
		isAssumed: true,
	};
}

type PlaceholderContext = {
	readonly outsider: Outsider;
	readonly nodes: readonly ImportedNode[];
	readonly taken: Set<string>;
};

function placeholder(
	host: string,
	{outsider, nodes, taken}: PlaceholderContext,
	notes: Notes,
): string {
	const [known] = nodes
		.filter(({name}) => name === serverNameOfHost(host))
		.flatMap(addressesOfNode);
	if (known !== undefined) return known;
	const interfaces = nodes.flatMap(node => node.interfaces);
	const subnets = addressesOn([...interfaces.filter(hasGateway), ...interfaces]);
	const shared = subnets.find(subnet =>
		nodes.every(node => !isMember(node) || hasAddressIn(node, [subnet])),
	);
	const address = freeAddress(shared ?? '198.18.250.1/24', taken) ?? '198.18.250.1';
	taken.add(address);
	if (outsider.isStandIn !== true) {
		ask(
			notes,
			`Which address does \`${host.slice(0, 80)}\` have? It is masked, or a name that no hosts file resolves; ${address} stands for it.`,
			{weight: 86, path: ['servers', outsider.name]},
		);
	}
	return address;
}

/** Places an outside address in a subnet or a VPN of the nodes, or beyond their gateways, with a gateway of its own. */
function placeOf(
	address: string,
	nodes: readonly ImportedNode[],
	taken: ReadonlySet<string>,
): Partial<Interface> {
	// Tailscale gives single addresses out of 100.64.0.0/10.
	const near = holdingsOf(nodes).find(({iface, address: held}) =>
		isOnLink(address, iface.name.startsWith('tailscale') ? withPrefixLength(held, 10) : held),
	);
	if (near === undefined) {
		const withPrefix = withUsualPrefix(address);
		return {kind: 'card', addresses: [withPrefix], gateway: freeAddress(withPrefix, taken)};
	}
	const {name, kind, tunnel, mtu} = near.iface;
	return {
		addresses: [`${address}/${prefixOf(near.address)}`],
		mtu,
		...(kind === 'tunnel' ? {name, kind, tunnel} : {kind: 'card'}),
	};
}
