/**
 * Machines that route for each other: each has an address of its own, on the loopback interface, and reaches those of the others
 * over NICs that lead to them.
 *
 *   pve1  lo 10.15.15.1 ─ eth1, eth2 ┐
 *   pve2  lo 10.15.15.2 ─ eth1, eth2 ┤ OpenFabric, OSPF, or a route to each that somebody has written down
 *
 * Machines route for other reasons too, such as BGP to a company's routers. Nothing is concluded from that.
 */
import {addressBits} from '../../../core/address-family.ts';
import {listed} from '../../../core/text.ts';
import {isInSubnet, parseAddress, subnetOf} from '../../../model/network/subnet.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import type {Interface} from '../facts.types.ts';
import type {FrrInterface, HostRoute} from '../routing.types.ts';
import {emptyInterface} from '../formats/_interface.ts';
import {ANY_FAILURE, noteDropped, type Notes} from '../../../model/draft/import-notes.ts';
import type {ImportedNode, LoopbackRouting} from './cluster.types.ts';
import {withoutPrefixLength, canonical} from '../addresses.ts';
import {serverNameOfHost} from './names.ts';
import {interfaceOn} from './stack.ts';

export type MeshRouter = {
	readonly node: ImportedNode;
	readonly address: string;
	/** The interfaces that lead to the others. */
	readonly ports: readonly string[];
};

type Speaker = MeshRouter & {readonly spoken: LoopbackRouting};

/**
 * Adds a loopback interface to each node of a routed mesh. `asked` holds the addresses by which corosync and Ceph
 * reach the nodes.
 */
export function withLoopbacks(
	nodes: readonly ImportedNode[],
	asked: readonly string[],
	notes: Notes,
): readonly ImportedNode[] {
	const knownSpeakers = nodes.map(node => speakerOf(node, {nodes, asked}));
	const model = knownSpeakers.find(speaker => speaker !== null);
	const speakers = nodes.flatMap(
		(node, index) => knownSpeakers[index] ?? guessedSpeaker(node, asked, model) ?? [],
	);
	const joined = reachEachOther(speakers, {nodes, asked}) ? speakers : [];
	reportMixedNicNames(joined, notes);
	const others = nodes.filter(
		node => (node.facts?.frr ?? []).length > 0 && joined.every(speaker => speaker.node !== node),
	);
	if (others.length > 0) {
		const protocols = new Set(others.flatMap(routerProtocols));
		noteDropped(
			notes,
			`FRR on ${listed(others.map(({name}) => name))} is left out${protocols.size === 0 ? '' : ` (${listed([...protocols])})`}: ` +
				'a design has routes between servers that are cabled to each other, ' +
				`by OpenFabric or OSPF, each with an address on \`lo\`.`,
			{from: others[0]?.facts?.frr[0]?.from, ...ANY_FAILURE},
		);
	}
	return nodes.map(node => {
		const speaker = joined.find(candidate => candidate.node === node);
		return speaker === undefined
			? node
			: {
					...node,
					spoken: speaker.spoken,
					interfaces: interfacesOf(speaker).map(iface => withoutRoutes(iface, joined)),
				};
	});
}

/** Removes the route commands that `stack.routing` replaces. An export would otherwise add each route twice, which fails. */
function withoutRoutes(iface: Interface, speakers: readonly Speaker[]): Interface {
	const isRoute = (line: string): boolean => {
		const [, to] =
			/^\S+ \S*ip (?:-[46] )?r\w* \w+ ([\d.:a-f]+)(?:\/32|\/128)? [^;&|]*$/.exec(line) ?? [];
		return speakers.some(({address, spoken}) => spoken.protocol === 'static' && address === to);
	};
	return {...iface, extraLines: iface.extraLines.filter(line => !isRoute(line))};
}

/**
 * Whether these machines form a mesh. They do not if they share an address, which is then a service's, or have too few
 * NICs to be connected.
 */
function reachEachOther(speakers: readonly Speaker[], {nodes, asked}: Around): boolean {
	const [first] = speakers;
	if (first === undefined || speakers.length === 1) {
		return first !== undefined && asked.includes(first.address) && nodes.some(isUnknown);
	}
	const ends = speakers.flatMap(({ports}) => ports).length;
	const isNumbered = ({node, ports, address}: Speaker): boolean =>
		node.interfaces.some(
			iface =>
				ports.includes(iface.name) &&
				iface.addresses.some(held => withoutPrefixLength(held) !== address),
		);
	return (
		speakers.every(({spoken}) => spoken.protocol === first.spoken.protocol) &&
		new Set(speakers.map(({address}) => address)).size === speakers.length &&
		(ends >= 2 * (speakers.length - 1) || speakers.every(isNumbered))
	);
}

const isUnknown = ({facts}: ImportedNode): boolean => facts === null;

/** Reports a NIC name that is part of the mesh on one node but not on another. A design names these NICs once for all servers. */
function reportMixedNicNames(speakers: readonly Speaker[], notes: Notes): void {
	const all = new Set(speakers.flatMap(({ports}) => ports));
	for (const {node, ports} of speakers) {
		const wrong = node.interfaces.filter(({name}) => all.has(name) && !ports.includes(name));
		if (wrong.length > 0) {
			const names = listed(wrong.map(({name}) => name));
			noteDropped(
				notes,
				`${node.name}: ${names} does not lead to the other servers, but a NIC of this name does on another one. ` +
					`The design has both in \`routing.over\`; rename one of them there.`,
				ANY_FAILURE,
			);
		}
	}
}

const routerProtocols = ({facts}: ImportedNode): readonly string[] =>
	(facts?.frr ?? []).flatMap(({value}) => value.protocols);

/**
 * Returns a mesh node's interfaces with its address on the loopback. NICs may have borrowed that address, for OSPF or
 * for static routes, or because of `arp_ignore`. They keep it as a line for the export.
 */
function interfacesOf({node, address, ports}: Speaker): readonly Interface[] {
	const isIt = (held: string): boolean => withoutPrefixLength(held) === address;
	const from = node.facts?.loopbacks.find(({value}) => isIt(value))?.from;
	const [first] = node.interfaces;
	// The design uses the first address. The others are reached in the same way.
	const addresses = [...new Set([address, ...loopbackAddresses(node)])].map(
		held => `${held}/${addressBits(held)}`,
	);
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
			addresses: iface.addresses.filter(held => !isIt(held)),
			extraLines: [
				...iface.extraLines,
				...iface.addresses.filter(isIt).map(held => `address ${held}`),
			],
		}));
	return [...others, loopback];
}

/** Whether this is a dummy interface, which Proxmox VE's fabrics use instead of the loopback. */
const isDummy = (name: string): boolean => name.startsWith('dummy');

type Around = {readonly nodes: readonly ImportedNode[]; readonly asked: readonly string[]};

const loopbackAddresses = ({facts, interfaces}: ImportedNode): readonly string[] =>
	[
		...(facts?.loopbacks ?? []).map(({value}) => value),
		...interfaces.filter(({name}) => isDummy(name)).flatMap(({addresses}) => addresses),
	].flatMap(text => canonical(withoutPrefixLength(text)) ?? []);

/**
 * Guesses the mesh if the cluster uses an address on `lo` and no file shows its routing. It takes the NICs that
 * nothing else uses.
 */
function guessedSpeaker(
	node: ImportedNode,
	asked: readonly string[],
	model: Speaker | undefined,
): Speaker | null {
	const {interfaces} = node;
	const address = loopbackAddresses(node).find(held =>
		model === undefined ? asked.includes(held) : addressBits(held) === addressBits(model.address),
	);
	const spare = interfaces.filter(
		iface =>
			(iface.kind ?? 'card') === 'card' &&
			iface.addresses.length === 0 &&
			interfaces.every(({ports, of}) => of !== iface.name && !ports.includes(iface.name)),
	);
	const started = spare.filter(
		({stanza, name}) => model?.ports.includes(name) ?? stanza?.startsWith('iface') !== true,
	);
	const ports = (started.length > 0 ? started : spare).map(({name}) => name);
	return node.facts?.frr.length !== 0 || address === undefined || ports.length === 0
		? null
		: {
				node,
				address,
				ports,
				spoken: {protocol: 'openfabric', timers: null, ...model?.spoken, isGuessed: true},
			};
}

function speakerOf(node: ImportedNode, {nodes, asked}: Around): Speaker | null {
	const loopbacks = loopbackAddresses(node);
	const known = new Set([...asked, ...nodes.flatMap(addressesOf)]);
	const {spoken, ports: all} = spokenBy(node, {known, nodes});
	const ports = all.filter(name => leadsToNode(node, name, nodes));
	const borrowed =
		spoken.protocol === 'static' && loopbacks.length === 0 ? sharedAddress(node, ports) : null;
	const address =
		loopbacks.find(candidate => asked.includes(candidate)) ?? loopbacks[0] ?? borrowed;
	return address === null || ports.length === 0 ? null : {node, spoken, address, ports};
}

const addressesOf = ({facts, interfaces}: ImportedNode): readonly string[] =>
	[
		...(facts?.loopbacks ?? []).map(({value}) => value),
		...interfaces.flatMap(({addresses}) => addresses),
	].map(withoutPrefixLength);

/** Finds a node's routing protocol and its ports, from frr.conf or else from the kernel's routes. */
function spokenBy(
	node: ImportedNode,
	{known, nodes}: {readonly known: ReadonlySet<string>; readonly nodes: readonly ImportedNode[]},
): Pick<Speaker, 'spoken' | 'ports'> {
	const {facts, interfaces} = node;
	const configuration = facts?.frr[0]?.value;
	const networks = configuration?.ospfNetworks ?? [];
	const isOspf = ({name}: Pick<FrrInterface, 'name'>): boolean =>
		interfaces.some(
			iface =>
				iface.name === name &&
				iface.addresses.some(held =>
					networks.some(subnet => isInSubnet(withoutPrefixLength(held), subnet)),
				),
		);
	const speaking = interfaces.flatMap(({name}) => {
		const frrInterface = configuration?.interfaces.find(iface => iface.name === name);
		const protocol = frrInterface?.protocol ?? (isOspf({name}) ? ('ospf' as const) : null);
		return protocol === null || frrInterface?.isPassive === true || isDummy(name)
			? []
			: [{name, protocol, frrInterface: frrInterface ?? null}];
	});
	const [first] = speaking;
	if (first !== undefined) {
		const {protocol, frrInterface} = first;
		const ports = speaking.filter(iface => iface.protocol === protocol).map(({name}) => name);
		return {spoken: {protocol, timers: frrInterface}, ports};
	}
	const routes = (facts?.hostRoutes ?? [])
		.map(({value}) => value)
		.filter(({to, protocol, via}) => protocol !== 'static' || (via === null && known.has(to)))
		.concat(routesToLoopbacks(node, nodes));
	const protocol = routes.find(route => route.protocol !== 'static')?.protocol ?? 'static';
	const devices = routes.filter(route => route.protocol === protocol).map(({device}) => device);
	const ports = interfaces.map(({name}) => name).filter(name => devices.includes(name));
	return {spoken: {protocol, timers: null}, ports};
}

/**
 * Returns the static routes to another machine's loopback address whose next hop is that machine itself, at the other
 * end of a cable.
 */
function routesToLoopbacks(
	node: ImportedNode,
	nodes: readonly ImportedNode[],
): readonly HostRoute[] {
	const {hostRoutes = [], subnetRoutes = []} = node.facts ?? {};
	return [
		...hostRoutes.map(({value: {to, via}}) => ({to, via})),
		...subnetRoutes.map(({value: {subnet, via}}) => ({to: withoutPrefixLength(subnet), via})),
	].flatMap(({to, via}) => {
		const owner = nodes.find(other => loopbackAddresses(other).includes(to));
		const port = via === null ? undefined : interfaceOn(node, via);
		const isDirect = owner !== undefined && addressesOf(owner).includes(via ?? '');
		return isDirect && port !== undefined && (port.kind ?? 'card') === 'card'
			? {to, via: null, device: port.name, protocol: 'static' as const}
			: [];
	});
}

/**
 * Whether a port leads to another node and not to a router. The signs of a router are the default gateway, an unknown
 * LLDP neighbour, or a subnet without another node.
 */
function leadsToNode(node: ImportedNode, port: string, nodes: readonly ImportedNode[]): boolean {
	const neighbour = node.facts?.neighbours.find(({value}) => value.nic === port)?.value.device;
	const iface = node.interfaces.find(({name}) => name === port);
	const subnets = (iface?.addresses ?? [])
		.flatMap(text => parseAddress(text) ?? [])
		.filter(({family, prefixLength}) => prefixLength < (family === 4 ? 32 : 128))
		.map(subnetOf);
	const isNear = (other: ImportedNode): boolean =>
		isUnknown(other) ||
		addressesOf(other).some(address => subnets.some(subnet => isInSubnet(address, subnet)));
	return (
		iface?.gateway === null &&
		(neighbour === undefined || nodes.some(({name}) => name === serverNameOfHost(neighbour))) &&
		(subnets.length === 0 || nodes.some(other => other !== node && isNear(other)))
	);
}

/** Returns the address that all these NICs share, as in the simple mesh of Proxmox’s page “Full Mesh Network for Ceph Server”. */
function sharedAddress({interfaces}: ImportedNode, ports: readonly string[]): string | null {
	const [first, ...others] = interfaces
		.filter(({name}) => ports.includes(name))
		.map(({addresses}) => addresses.map(withoutPrefixLength));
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
