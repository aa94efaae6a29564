/** Builds the cluster from the machines' facts, including the outside machines that it depends on. */
import type {ConfigSection, MachineFacts} from '../facts.types.ts';
import {sectionAt} from '../formats/_sections.ts';
import {joinFacts, type MachineFiles} from '../input/collect.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {backupTarget, type BackupTarget} from './backup.ts';
import {withBroadcastMeshes} from './broadcast.ts';
import type {RingLink, ImportedNode} from './cluster.types.ts';
import {configuredNodes, newestConfiguration} from './corosync.ts';
import {withGatewaysInside, withRouters, type NeededRoute} from './gateways.ts';
import {withAssumedNics, withOuterNetwork} from './assumed-nics.ts';
import {withNodelist, withoutIdleDevice} from './members.ts';
import {compareMtus} from './mtus.ts';
import {resolved} from './names.ts';
import {buildImportedNodes} from './nodes.ts';
import {withOutsiders, type Outsider} from './outsiders.ts';
import {splitRented, type RentedVlan} from './rented.ts';
import {withProviderRoutes} from './routed-private.ts';
import {addressesOfNode, holderOf, interfaceOn, isMember, nextHopTo, nodeWith} from './stack.ts';
import {importStores, type Stores} from './stores.ts';
import {joinTunnels, type ImportedTunnel} from './tunnels.ts';
import {hasNic} from './networks.ts';

export type ImportedCluster = {
	/** The facts of all machines together: /etc/pve is the same on every node. */
	readonly facts: MachineFacts;
	readonly configuration: ConfigSection | null;
	readonly nodes: readonly ImportedNode[];
	readonly members: readonly ImportedNode[];
	readonly links: readonly RingLink[];
	readonly tunnels: readonly ImportedTunnel[];
	readonly vlans: readonly RentedVlan[];
	readonly stores: Stores;
	readonly backup: BackupTarget | null;
	readonly deviceAddress: string | null;
};

/** Builds the cluster. The storages in `keptStores` stay in the design even if no guest uses them. */
export function buildImportedCluster(
	machines: readonly MachineFiles[],
	notes: Notes,
	keptStores: readonly string[],
): ImportedCluster {
	const facts = joinFacts(machines.map(machine => machine.facts));
	const configuration = withoutIdleDevice(
		withNodelist(newestConfiguration(facts.corosync, notes), machines, notes),
		facts.membership,
		notes,
	);
	const configured = configuredNodes(configuration, {facts, machines}, notes);
	const {remote, places} = importStores(facts, notes, keptStores);
	const device = quorumDevice(configuration, facts);
	const deviceHost = device[0]?.hosts[0] ?? null;
	const {nodes: inside, links} = buildImportedNodes(
		{machines, facts, configured, deviceHost, storageHosts: remote.flatMap(({hosts}) => hosts)},
		notes,
	);
	const servers = remote.map((store): Outsider => ({...store, name: 'storage', role: 'bystander'}));
	const backup = backupTarget(facts, inside, notes);
	const backupServer: readonly Outsider[] =
		backup === null
			? []
			: [{name: 'backup', role: 'bystander', hosts: [backup.address], from: backup.job.from}];
	const outsiders = [...device, ...servers, ...backupServer];
	const {nodes: all, addresses} = withOutsiders(inside, outsiders, notes);
	const connected = withBroadcastMeshes(all, notes).map((node, index) =>
		withOuterNetwork(withAssumedNics(node, links, notes), index, notes),
	);
	const {nodes: joined, tunnels} = joinTunnels(
		withGatewaysInside(withProviderRoutes(connected), notes),
	);
	const {nodes: split, vlans} = splitRented(joined);
	const nodes = withRouters(
		withGuestBridges(split, facts),
		needsOf(split, links, [...addresses.values()]),
		notes,
	);
	const members = nodes.filter(isMember);
	compareMtus(members, notes);
	const stores = {
		places,
		remote: remote.map(store => ({
			...store,
			hosts: store.hosts.flatMap(host => addresses.get(host) ?? []),
		})),
	};
	return {
		facts,
		configuration,
		nodes,
		members,
		links,
		tunnels,
		vlans,
		stores,
		backup,
		deviceAddress: addresses.get(deviceHost ?? '') ?? null,
	};
}

function quorumDevice(
	configuration: ConfigSection | null,
	facts: MachineFacts,
): readonly Outsider[] {
	const host = sectionAt(configuration, 'quorum.device.net')?.entries.get('host');
	return host === undefined
		? []
		: [{name: 'qdevice', role: 'arbiter', hosts: [resolved(facts, host.value)], from: host.from}];
}

/** Lists who has to reach which address: the members each other on every link, and members and outside servers in different subnets. */
function needsOf(
	nodes: readonly ImportedNode[],
	links: readonly RingLink[],
	servers: readonly string[],
): readonly NeededRoute[] {
	const amongMembers = links.flatMap(({addresses}) =>
		[...addresses].flatMap(([node, source]) =>
			[...addresses.values()].map(to => ({node, source, to})),
		),
	);
	const toServers = servers.flatMap(to => {
		const server = nodeWith(nodes, to);
		const isNeighbour = (node: ImportedNode): boolean =>
			interfaceOn(node, to) !== undefined ||
			(server !== undefined && holderOf(server, nextHopTo(node, to)) !== undefined);
		return nodes
			.filter(node => isMember(node) && !isNeighbour(node))
			.flatMap(node => [
				{node: node.name, to},
				{node: server?.name ?? '', to: addressesOfNode(node)[0] ?? to},
			]);
	});
	return [...amongMembers, ...toServers];
}

/** Marks the bridges that guests use. Even without an address they matter, because their cables connect guests to users. */
function withGuestBridges(
	nodes: readonly ImportedNode[],
	{guests}: MachineFacts,
): readonly ImportedNode[] {
	const used = new Set(guests.flatMap(({nics}) => nics.map(({bridge}) => bridge)));
	const bridgesOf = ({interfaces, role}: ImportedNode): readonly string[] =>
		namesOf(
			interfaces
				.filter(iface => role === 'member' && iface.kind === 'bridge' && used.has(iface.name))
				.filter(iface => hasNic(iface, interfaces)),
		);
	const all = nodes.flatMap(bridgesOf);
	return nodes.map(node => ({
		...node,
		// A bridge that only one node has is not a network of the cluster.
		guestBridges: bridgesOf(node).filter(name => all.indexOf(name) !== all.lastIndexOf(name)),
	}));
}
