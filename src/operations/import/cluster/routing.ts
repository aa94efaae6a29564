/**
 * Machines that route for each other: each has an address of its own, on the loopback interface, and reaches those of the others
 * over NICs that lead to them.
 *
 *   pve1  lo 10.15.15.1 ─ eth1, eth2 ┐
 *   pve2  lo 10.15.15.2 ─ eth1, eth2 ┤ OpenFabric, OSPF, or a route to each that somebody has written down
 *
 * Machines route for other reasons too, such as BGP to a company's routers. Nothing is concluded from that.
 */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import type {Interface} from '../facts.types.ts';
import {findNamed, hasNamed, namesOf} from '../named.ts';
import type {HostRoute} from '../routing.types.ts';
import {addressesOn, emptyInterface, isAddressed, isCard} from '../formats/_interface.ts';
import {ANY_FAILURE, noteDropped, type Notes} from '../../../model/draft/import-notes.ts';
import {unlessEmpty} from '../stated.ts';
import type {ImportedNode, LoopbackRouting} from './cluster.types.ts';
import {
	canonical,
	isInAny,
	isSameFamily,
	isSingle,
	withoutPrefixLength,
	withPrefixLength,
} from '../addresses.ts';
import {serverNameOfHost} from './names.ts';
import {addressesOfNode, hasNoFiles, interfaceOn, neighbourOf} from './stack.ts';

export type MeshRouter = {
	readonly node: ImportedNode;
	readonly address: string;
	/** The interfaces that lead to the others. */
	readonly ports: readonly string[];
};

/** A router with its protocol and timers, which are in `spoken`. */
type RoutingNode = MeshRouter & {readonly spoken: LoopbackRouting};

/**
 * Adds a loopback interface to each node of a routed mesh, and reports FRR on any other node as left out.
 * `clusterAddresses` are those by which corosync and Ceph reach the nodes.
 */
export function withLoopbacks(
	nodes: readonly ImportedNode[],
	clusterAddresses: readonly string[],
	notes: Notes,
): readonly ImportedNode[] {
	const fromFiles = nodes.map(node => routerFromFiles(node, {nodes, asked: clusterAddresses}));
	const template = fromFiles.find(router => router !== null);
	const candidates = nodes.flatMap(
		(node, index) => fromFiles[index] ?? guessRouter(node, clusterAddresses, template) ?? [],
	);
	const mesh = isMesh(candidates, {nodes, asked: clusterAddresses}) ? candidates : [];
	reportMixedNicNames(mesh, notes);
	const withUnusedFrr = nodes.filter(
		node => node.facts.frr.length > 0 && mesh.every(router => router.node !== node),
	);
	if (withUnusedFrr.length > 0) {
		const configs = withUnusedFrr.flatMap(({facts}) => facts.frr);
		const protocols = uniq(configs.flatMap(config => config.protocols));
		noteDropped(
			notes,
			`FRR on ${listed(namesOf(withUnusedFrr))} is left out${protocols.length === 0 ? '' : ` (${listed(protocols)})`}: ` +
				'a design has routes between servers that are cabled to each other, ' +
				`by OpenFabric or OSPF, each with an address on \`lo\`.`,
			{from: configs[0]?.from, ...ANY_FAILURE},
		);
	}
	return nodes.map(node => {
		const router = mesh.find(candidate => candidate.node === node);
		return router === undefined
			? node
			: {
					...node,
					spoken: router.spoken,
					interfaces: interfacesOf(router).map(iface => withoutRoutes(iface, mesh)),
				};
	});
}

/** Removes the route commands that `stack.routing` replaces. An export would otherwise add each route twice, which fails. */
function withoutRoutes(iface: Interface, mesh: readonly RoutingNode[]): Interface {
	// Matches a line such as `up ip route add 10.15.15.2/32 dev eth1`.
	const isRoute = (line: string): boolean => {
		const [, to] =
			/^\S+ \S*ip (?:-[46] )?r\w* \w+ ([\d.:a-f]+)(?:\/32|\/128)? [^;&|]*$/.exec(line) ?? [];
		return mesh.some(({address, spoken}) => spoken.protocol === 'static' && address === to);
	};
	return {...iface, extraLines: iface.extraLines.filter(line => !isRoute(line))};
}

/**
 * Whether these machines form a mesh. They do not if they share an address, which is then a service's, or have too few
 * NICs to be connected.
 */
function isMesh(
	routers: readonly RoutingNode[],
	{nodes, asked: clusterAddresses}: ClusterContext,
): boolean {
	const [first] = routers;
	if (first === undefined || routers.length === 1) {
		// A single router counts if the cluster uses its address, and its peers may be nodes without files.
		return (
			first !== undefined && clusterAddresses.includes(first.address) && nodes.some(hasNoFiles)
		);
	}
	// Joining n routers takes n - 1 cables with two ports each. Ports with addresses of their own may share a switch instead.
	const portCount = routers.flatMap(({ports}) => ports).length;
	const hasLinkAddress = ({node, ports, address}: RoutingNode): boolean =>
		addressesAt(node, ports)
			.flat()
			.some(held => held !== address);
	return (
		routers.every(({spoken}) => spoken.protocol === first.spoken.protocol) &&
		new Set(routers.map(({address}) => address)).size === routers.length &&
		(portCount >= 2 * (routers.length - 1) || routers.every(hasLinkAddress))
	);
}

/** Reports a NIC name that is part of the mesh on one node but not on another. A design names these NICs once for all servers. */
function reportMixedNicNames(routers: readonly RoutingNode[], notes: Notes): void {
	const all = new Set(routers.flatMap(({ports}) => ports));
	for (const {node, ports} of routers) {
		const wrong = node.interfaces.filter(({name}) => all.has(name) && !ports.includes(name));
		if (wrong.length > 0) {
			const names = listed(namesOf(wrong));
			noteDropped(
				notes,
				`${node.name}: ${names} does not lead to the other servers, but a NIC of this name does on another one. ` +
					`The design has both in \`routing.over\`; rename one of them there.`,
				ANY_FAILURE,
			);
		}
	}
}

/**
 * Returns a mesh node's interfaces with its address on the loopback. NICs may have borrowed that address, for OSPF or
 * for static routes, or because of `arp_ignore`. They keep it as a line for the export.
 */
function interfacesOf({node, address, ports}: RoutingNode): readonly Interface[] {
	const isMeshAddress = (held: string): boolean => withoutPrefixLength(held) === address;
	const from = node.facts.loopbacks.find(({value}) => isMeshAddress(value))?.from;
	const [first] = node.interfaces;
	// The design uses the first address. The others are reached in the same way.
	const addresses = uniq([address, ...loopbackAddresses(node)]).map(held => withPrefixLength(held));
	const loopback: Interface = {
		...emptyInterface(LOOPBACK, from ?? first?.from ?? {what: LOOPBACK, file: '', line: 1}),
		kind: 'loopback',
		addresses,
		ports,
	};
	const others = node.interfaces
		.filter(({name}) => !isDummy(name))
		.map(iface => ({
			...iface,
			addresses: iface.addresses.filter(held => !isMeshAddress(held)),
			extraLines: [
				...iface.extraLines,
				...iface.addresses.filter(isMeshAddress).map(held => `address ${held}`),
			],
		}));
	return [...others, loopback];
}

/** Whether this is a dummy interface, which Proxmox VE's fabrics use instead of the loopback. */
const isDummy = (name: string): boolean => name.startsWith('dummy');

/** `asked` holds the addresses by which corosync and Ceph reach the nodes. */
type ClusterContext = {readonly nodes: readonly ImportedNode[]; readonly asked: readonly string[]};

const loopbackAddresses = ({facts, interfaces}: ImportedNode): readonly string[] =>
	[
		...facts.loopbacks.map(({value}) => value),
		...addressesOn(interfaces.filter(({name}) => isDummy(name))),
	].flatMap(text => canonical(withoutPrefixLength(text)) ?? []);

/**
 * Guesses the mesh if the cluster uses an address on `lo` and no file shows its routing. It takes the NICs that nothing
 * else uses. `template` is a node whose files show its routing; this one is assumed to route like it.
 */
function guessRouter(
	node: ImportedNode,
	clusterAddresses: readonly string[],
	template: RoutingNode | undefined,
): RoutingNode | null {
	const {interfaces} = node;
	const address = loopbackAddresses(node).find(held =>
		template === undefined ? clusterAddresses.includes(held) : isSameFamily(held, template.address),
	);
	const spare = interfaces.filter(
		iface =>
			isCard(iface) &&
			!isAddressed(iface) &&
			interfaces.every(({ports, of}) => of !== iface.name && !ports.includes(iface.name)),
	);
	// Prefer the template's NIC names, or else the NICs that start at boot: a stanza that begins with `iface` has no `auto` line.
	const likely = spare.filter(
		({stanza, name}) => template?.ports.includes(name) ?? stanza?.startsWith('iface') !== true,
	);
	const ports = namesOf(unlessEmpty(likely) ?? spare);
	// Nothing is guessed for a node whose frr.conf was read.
	return node.facts.frr.length > 0 || address === undefined || ports.length === 0
		? null
		: {
				node,
				address,
				ports,
				spoken: {protocol: 'openfabric', timers: [], ...template?.spoken, isGuessed: true},
			};
}

/** Returns the node as a router, or `null` if its files show no address to route or no port that leads to another node. */
function routerFromFiles(
	node: ImportedNode,
	{nodes, asked: clusterAddresses}: ClusterContext,
): RoutingNode | null {
	const loopbacks = loopbackAddresses(node);
	const known = [...clusterAddresses, ...nodes.flatMap(addressesOf)];
	const {spoken, ports: all} = protocolAndPorts(node, {known, nodes});
	const ports = all.filter(name => leadsToNode(node, name, nodes));
	const borrowed =
		spoken.protocol === 'static' && loopbacks.length === 0 ? sharedAddress(node, ports) : null;
	const address =
		loopbacks.find(candidate => clusterAddresses.includes(candidate)) ?? loopbacks[0] ?? borrowed;
	return address === null || ports.length === 0 ? null : {node, spoken, address, ports};
}

const addressesOf = (node: ImportedNode): readonly string[] => [
	...loopbackAddresses(node),
	...addressesOfNode(node),
];

/** Finds a node's routing protocol and its ports, from frr.conf, fabrics.cfg or else from the kernel's routes. */
function protocolAndPorts(
	node: ImportedNode,
	{known, nodes}: {readonly known: readonly string[]; readonly nodes: readonly ImportedNode[]},
): Pick<RoutingNode, 'spoken' | 'ports'> {
	const {facts, interfaces} = node;
	const networks = facts.frr[0]?.ospfNetworks ?? [];
	const {described, from} = routingFileOf(node, nodes);
	const routingPorts = interfaces.flatMap(({name, addresses}) => {
		const stanza = findNamed(described, name);
		const protocol =
			stanza?.protocol ??
			(addresses.some(held => isInAny(held, networks)) ? ('ospf' as const) : null);
		return protocol === null || stanza?.isPassive === true || isDummy(name)
			? []
			: {name, protocol, stanza};
	});
	const [first] = routingPorts;
	if (first !== undefined) {
		const {protocol} = first;
		const ports = routingPorts.filter(iface => iface.protocol === protocol);
		return {
			spoken: {protocol, timers: ports.flatMap(({stanza}) => stanza ?? []), from},
			ports: namesOf(ports),
		};
	}
	// A static route counts only if it leads directly to one of the nodes' addresses, which are in `known`.
	const routes = [
		...facts.hostRoutes.filter(
			({to, protocol, via}) => protocol !== 'static' || (via === null && known.includes(to)),
		),
		...routesToLoopbacks(node, nodes),
	];
	const protocol = routes.find(route => route.protocol !== 'static')?.protocol ?? 'static';
	const devices = routes.filter(route => route.protocol === protocol).map(({device}) => device);
	const ports = namesOf(interfaces).filter(name => devices.includes(name));
	return {spoken: {protocol, timers: []}, ports};
}

/** All nodes share fabrics.cfg. It may have changes that are not applied yet, so a node's frr.conf comes first. */
function routingFileOf({name, facts}: ImportedNode, nodes: readonly ImportedNode[]) {
	const fabrics = nodes
		.flatMap(other => other.facts.fabrics)
		.filter(fabric => serverNameOfHost(fabric.node) === name);
	const frr = facts.frr[0];
	const files = frr === undefined ? fabrics : [frr];
	return {described: files.flatMap(file => file.interfaces), from: files[0]?.from};
}

/**
 * Returns the static routes to another machine's loopback address whose next hop is that machine itself, at the other
 * end of a cable.
 */
function routesToLoopbacks(
	node: ImportedNode,
	nodes: readonly ImportedNode[],
): readonly HostRoute[] {
	const {hostRoutes, subnetRoutes} = node.facts;
	return [
		...hostRoutes,
		...subnetRoutes.map(({subnet, via}) => ({to: withoutPrefixLength(subnet), via})),
	].flatMap(({to, via}) => {
		const owner = nodes.find(other => loopbackAddresses(other).includes(to));
		const port = via === null ? undefined : interfaceOn(node, via);
		const isDirect = owner !== undefined && addressesOf(owner).includes(via ?? '');
		return isDirect && port !== undefined && isCard(port)
			? {to, via: null, device: port.name, protocol: 'static' as const}
			: [];
	});
}

/**
 * Whether a port leads to another node and not to a router. The signs of a router are the default gateway, an unknown
 * LLDP neighbour, or a subnet without another node.
 */
function leadsToNode(node: ImportedNode, port: string, nodes: readonly ImportedNode[]): boolean {
	const neighbour = neighbourOf(node, port);
	const iface = findNamed(node.interfaces, port);
	const subnets = (iface?.addresses ?? []).filter(held => !isSingle(held));
	const mayBeInSubnet = (other: ImportedNode): boolean =>
		hasNoFiles(other) || addressesOf(other).some(address => isInAny(address, subnets));
	return (
		iface?.gateway === null &&
		(neighbour === null || hasNamed(nodes, neighbour)) &&
		(subnets.length === 0 || nodes.some(other => other !== node && mayBeInSubnet(other)))
	);
}

/** Returns the address that all these NICs share, as in the simple mesh of Proxmox’s page “Full Mesh Network for Ceph Server”. */
function sharedAddress(node: ImportedNode, ports: readonly string[]): string | null {
	const [first, ...others] = addressesAt(node, ports);
	return others.length === 0
		? null
		: (first?.find(address => others.every(otherAddresses => otherAddresses.includes(address))) ??
				null);
}

/** Returns the machines that others have a route to, with the address and the interfaces that lead there. */
export const findMeshRouters = (nodes: readonly ImportedNode[]): readonly MeshRouter[] =>
	nodes.flatMap(node => {
		const loopback = node.interfaces.find(({kind}) => kind === 'loopback');
		const address = loopback?.addresses[0];
		return loopback === undefined || address === undefined
			? []
			: [{node, address: withoutPrefixLength(address), ports: loopback.ports}];
	});

/** The addresses of each of these interfaces, without their prefix lengths. */
const addressesAt = (
	{interfaces}: ImportedNode,
	ports: readonly string[],
): readonly (readonly string[])[] =>
	interfaces
		.filter(({name}) => ports.includes(name))
		.map(({addresses}) => addresses.map(withoutPrefixLength));
