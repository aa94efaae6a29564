/**
 * Which machine is which server of the design, and which of its NICs is which. NICs are found by the address above them, since
 * a design is written before their names are known.
 */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../core/text.ts';
import {usage} from '../../core/errors.ts';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {designedNames} from '../audit/cables.ts';
import {nicsUnderPort} from '../audit/machines.ts';
import type {CommandResults} from '../collect/script.ts';
import {isCard} from '../import/formats/_interface.ts';
import {namesOf} from '../import/named.ts';
import {configurableServersOf, serversWithoutHbas} from '../procedures/servers.ts';
import type {Cable, Device, Network, Port, Server} from '../../model/network/network.types.ts';
import {deviceOf, lookupOf, portKey, memberIds} from '../../model/network/queries/lookup.ts';
import {type FarEnd, farEndFinder} from './far-ends.ts';
import {
	hasAddress,
	holdersOf,
	interfaceNamed,
	interfaceNamesBelow,
	stackFrom,
} from './read/machine.ts';
import type {Machine} from './read/machine.ts';

/** A server that is to be accepted: every member of the cluster, and any other that was named. */
export type MatchedNode = {readonly server: Server; readonly machine: Machine | null};

type DesignedNic = {readonly port: Port; readonly cable: Cable; readonly peer: Device};

export type MatchedNic = DesignedNic & {
	readonly node: MatchedNode;
	/** The NIC's real name, or `null` if it was not found. */
	readonly name: string | null;
	/** The neighbours that LLDP shows. */
	readonly farEnds: readonly FarEnd[];
};

export type Matched = {
	readonly network: Network;
	readonly nodes: readonly MatchedNode[];
	readonly nics: readonly MatchedNic[];
	/** The design's name for each device that LLDP shows. */
	readonly deviceNames: ReadonlyMap<string, string>;
};

export function matchMachines(network: Network, machines: readonly Machine[]): Matched {
	const nodes = nodesOf(network, machines);
	const farEndsOf = farEndFinder(network, nodes);
	const groups = nodes.flatMap(node =>
		groupsOf(network, node).map(({designed, names}) => {
			const peers = designed.map(({peer}) => peer);
			const found = names.map(name => ({name, farEnds: farEndsOf(node, name, peers)}));
			return {node, designed, found};
		}),
	);
	const deviceNames = designedNames([
		// A device that has a name of the design is that device, whatever is plugged into it.
		...groups
			.flatMap(({found}) => found.flatMap(({farEnds}) => farEnds))
			.filter(({peer}) => network.devices.some(({id}) => id === peer))
			.map(end => ({proven: [end], found: [end]})),
		...groups.map(({designed, found}) => ({
			proven: designed
				.filter(nic => speaksLldp(nic, nodes))
				.map(({peer}) => ({peer: peer.id, isToSwitch: peer.kind !== 'server'})),
			found: found.flatMap(({farEnds}) => (farEnds.length === 1 ? farEnds : [])),
		})),
	]);
	return {network, nodes, deviceNames, nics: groups.flatMap(group => paired(group, deviceNames))};
}

/** Whether the other end of a NIC's cable should send LLDP. Unmanaged switches, a provider's networks and storage arrays are not expected to. */
export const speaksLldp = ({peer, cable}: DesignedNic, nodes: readonly MatchedNode[]): boolean =>
	peer.kind === 'switch'
		? peer.managed && cable.kind === 'cable'
		: nodes.some(({server}) => server.id === peer.id);

export const nodeNamed = ({nodes}: Matched, id: DeviceId): MatchedNode | undefined =>
	nodes.find(({server}) => server.id === id);

export function nicsBelow(
	{nics}: Matched,
	{server}: MatchedNode,
	port: Port,
): readonly MatchedNic[] {
	const below = nicsUnderPort(port, server.ports);
	return nics.filter(nic => below.includes(nic.port));
}

function nodesOf(network: Network, machines: readonly Machine[]): readonly MatchedNode[] {
	const byServer = groupBy(machines, machine => serverOf(network, machine));
	for (const [{id}, same] of byServer) {
		if (same.length > 1) {
			const hosts = listed(same.map(({host}) => `\`${host}\``));
			throw usage('same-node', `${hosts} are the same server, ${id}.`, 'Name each node once.');
		}
	}
	const members = memberIds(network);
	const required = configurableServersOf(network).filter(
		({id}) => members.length === 0 || members.includes(id),
	);
	return serversWithoutHbas(network)
		.filter(server => required.includes(server) || byServer.has(server))
		.map(server => ({server, machine: byServer.get(server)?.[0] ?? null}));
}

function serverOf(network: Network, machine: Machine): Server {
	const servers = serversWithoutHbas(network);
	const addressed = servers.filter(({ports}) =>
		ports.some(({addresses}) => addresses.some(({address}) => hasAddress(machine, address))),
	);
	const server =
		servers.find(({id}) => id.toLowerCase() === machine.hostname) ??
		(addressed.length === 1 ? addressed[0] : undefined);
	if (server === undefined) {
		throw usage(
			'unknown-node',
			`\`${machine.host}\` is no server of the design: neither its host name (${machine.hostname || 'unknown'}) nor its addresses identify one.`,
			`The design has ${listed(servers.map(({id}) => id))}. Nothing was sent.`,
		);
	}
	return server;
}

/** The NICs below one address, or below one interface that has none. */
type Group = {readonly designed: readonly DesignedNic[]; readonly names: readonly string[]};

function groupsOf(network: Network, {server, machine}: MatchedNode): readonly Group[] {
	const [donePorts, doneNames] = [new Set<Port>(), new Set<string>()];
	// Ports with an address claim their NICs first, then bonds and bridges. A NIC that is left is matched by its own name.
	const rank = ({addresses, over}: Port): number =>
		addresses.length > 0 ? 0 : over === null ? 2 : 1;
	return server.ports
		.toSorted((a, b) => rank(a) - rank(b))
		.flatMap(port => {
			const ports = designedBelow(server, port).filter(nic => !donePorts.has(nic));
			const found = machine === null ? [] : foundBelow(machine, server, port);
			const names = found.filter(name => !doneNames.has(name));
			if (ports.length === 0 || (names.length === 0 && port.over !== null)) return [];
			for (const nic of ports) donePorts.add(nic);
			for (const name of names) doneNames.add(name);
			return [{designed: ports.flatMap(nic => designedNic(network, server, nic)), names}];
		});
}

/** Lists the design's NICs that carry a port's address. In a routed mesh several have it. A hoster's VLAN has a cable too, but is no NIC. */
export function designedBelow({ports}: Server, port: Port): readonly Port[] {
	const address = port.addresses[0]?.address;
	return ports
		.filter(other => other === port || other.addresses.some(held => held.address === address))
		.flatMap(holder => nicsUnderPort(holder, ports))
		.filter(({cable, over}) => cable !== null && over === null);
}

/** The names of the machine's NICs below what stands for a port of the design. */
export function foundBelow(machine: Machine, server: Server, port: Port): readonly string[] {
	const holders = port.addresses.flatMap(({address}) => holdersOf(machine, address));
	const tops = holders.length > 0 ? holders : [interfaceNamed(machine, port.name) ?? []].flat();
	const leaves = tops
		.flatMap(({name}) => stackFrom(machine, name))
		.flatMap(name => interfaceNamed(machine, name) ?? [])
		.filter(({name}) => interfaceNamesBelow(machine, name).length === 0);
	// Nothing shows what is below an interface of a driver in user space, so the design's names are tried.
	const isOpaque =
		port.over !== null &&
		leaves.some(
			leaf =>
				tops.includes(leaf) && leaf.name === port.name && (leaf.kind ?? 'tunnel') === 'tunnel',
		);
	const nics = isOpaque
		? designedBelow(server, port).flatMap(({name}) => interfaceNamed(machine, name) ?? [])
		: leaves.filter(isCard);
	return uniq(namesOf(nics));
}

function designedNic(network: Network, {id}: Server, port: Port): readonly DesignedNic[] {
	const plug = lookupOf(network).plugs.get(portKey({device: id, port: port.name}));
	return plug === undefined
		? []
		: [{port, cable: plug.cable, peer: deviceOf(network, plug.to.device)}];
}

type Found = {readonly name: string; readonly farEnds: readonly FarEnd[]};

type Candidates = {
	readonly node: MatchedNode;
	readonly designed: readonly DesignedNic[];
	readonly found: readonly Found[];
};

/** Pairs designed and real NICs by name where the names agree, else by what they are plugged into, else in their order. */
function paired(
	{node, designed, found}: Candidates,
	deviceNames: Matched['deviceNames'],
): MatchedNic[] {
	const pairs = new Map<DesignedNic, Found>();
	const rules: readonly ((nic: DesignedNic, real: Found) => boolean)[] = [
		({port}, {name}) => port.name === name,
		({peer}, {farEnds}) => farEnds.some(end => deviceNames.get(end.peer) === peer.id),
		() => true,
	];
	for (const fits of rules) {
		for (const nic of designed.filter(unpaired => !pairs.has(unpaired))) {
			const real = found.find(
				candidate => ![...pairs.values()].includes(candidate) && fits(nic, candidate),
			);
			if (real !== undefined) pairs.set(nic, real);
		}
	}
	return designed.map(nic => ({...nic, node, name: null, farEnds: [], ...pairs.get(nic)}));
}

export type ByNode = ReadonlyMap<MatchedNode, CommandResults>;

/** A node that was not asked has no answers. */
export const answersOf = (round: ByNode, node: MatchedNode): CommandResults =>
	round.get(node) ?? new Map();
