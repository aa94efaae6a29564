/** Lists the cluster's machines: the nodes in corosync.conf, and the machines whose files were given. */
import {difference, uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {DESIGN_LIMITS} from '../../../model/design/limits.ts';
import {isAddress, isSameFamily, networkOf, withoutPrefixLength} from '../addresses.ts';
import type {MachineFacts, Interface} from '../facts.types.ts';
import {type MachineFiles, NO_FACTS} from '../input/collect.ts';
import {
	EVERYTHING,
	noteDropped,
	noteMinor,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {hasNamed} from '../named.ts';
import {withAssumedNodes} from './assumed.ts';
import type {RingLink, ImportedNode} from './cluster.types.ts';
import type {ConfiguredNode} from './corosync.ts';
import {identify} from './identify.ts';
import {combineInterfaces} from './interfaces.ts';
import {addressesOnLinks, inferRingLinks, withUnknownAddresses} from './links.ts';
import {serverNameOfHost} from './names.ts';
import {withLoopbacks} from './routing.ts';
import {holderOf, mapInterfaces} from './stack.ts';
import {cephSubnets} from './ways.ts';
import {hasNic} from './networks.ts';

type Known = {
	readonly machines: readonly MachineFiles[];
	/** The facts of all machines together. */
	readonly facts: MachineFacts;
	readonly configured: readonly ConfiguredNode[];
	/** The QDevice, which may be among the machines. */
	readonly deviceHost: string | null;
	readonly storageHosts: readonly string[];
};

export function buildImportedNodes(
	known: Known,
	notes: Notes,
): {readonly nodes: readonly ImportedNode[]; readonly links: readonly RingLink[]} {
	const {facts, configured, deviceHost, storageHosts} = known;
	const reported = withUnknownAddresses(reportedNodes(known, notes), configured, notes);
	const links = inferRingLinks(configured, reported, notes);

	const clusterAddresses = [
		...addressesOnLinks(links),
		...facts.monitors.flatMap(monitor => monitor.address ?? []),
	];
	const targets = [
		...cephSubnets(facts, 'public_network', 'cluster_network'),
		...facts.settings.flatMap(({key, value}) =>
			key === 'migration_network' || key === 'replication_network' ? value : [],
		),
		...storageHosts,
		deviceHost ?? '',
	].filter(isAddress);
	const all = withAssumedNodes(
		withLoopbacks(reported, clusterAddresses, notes).map(node =>
			withoutOverlaps(node, clusterAddresses, notes),
		),
		{links: [...links, ...monitorLink(facts)], targets},
		notes,
	);
	const nodes = all.map(node => mapInterfaces(node, iface => withFirst(iface, clusterAddresses)));
	return {nodes, links};
}

function reportedNodes(
	{machines, configured, deviceHost}: Known,
	notes: Notes,
): readonly ImportedNode[] {
	const named = identify(machines, configured, notes);
	const others = [...named.keys()].filter(name => !hasNamed(configured, name));
	const all = [
		...configured,
		...others.map(name => ({name, nodeid: null, votes: null, from: null})),
	];
	if (all.length > DESIGN_LIMITS.servers)
		noteDropped(
			notes,
			`A design takes ${DESIGN_LIMITS.servers} of the ${all.length} servers.`,
			EVERYTHING,
		);
	return all.slice(0, DESIGN_LIMITS.servers).map((node): ImportedNode => {
		const facts = named.get(node.name) ?? NO_FACTS;
		const interfaces = combineInterfaces(node.name, facts, notes);
		const made = {...node, role: 'member' as const, facts, interfaces, isAssumed: false};
		if (configured.length === 0 || !others.includes(node.name)) return made;
		if (
			deviceHost !== null &&
			(holderOf(made, deviceHost) !== undefined || serverNameOfHost(deviceHost) === node.name)
		)
			return {...made, role: 'arbiter'};
		// A firewall or a storage server is expected beside the cluster; a machine that runs corosync is not.
		const report = facts.corosync.length === 0 ? noteMinor : noteSerious;
		report(
			notes,
			`corosync.conf does not list ${node.name}: the design has it beside the cluster.`,
		);
		return {...made, role: 'bystander'};
	});
}

/** Treats the addresses of Ceph's monitors like a link. They show the storage addresses of nodes that have no report. */
function monitorLink({monitors}: MachineFacts): readonly RingLink[] {
	const addresses = monitors.flatMap(({name, address}) =>
		name === null || address === null ? [] : [[serverNameOfHost(name), address] as const],
	);
	// The number only has to differ from corosync's, which are 0 to 7.
	return addresses.length === 0 ? [] : [{number: 9, addresses: new Map(addresses)}];
}

/**
 * Keeps one interface for each subnet, as the kernel uses only one and a design allows no second. It prefers the one
 * that the cluster uses.
 */
function withoutOverlaps(
	node: ImportedNode,
	clusterAddresses: readonly string[],
	notes: Notes,
): ImportedNode {
	const rank = (iface: Interface): number =>
		iface.addresses.some(held => clusterAddresses.includes(withoutPrefixLength(held)))
			? 0
			: iface.gateway === null
				? 2
				: 1;
	const owners = new Map(
		node.interfaces
			.filter(iface => hasNic(iface, node.interfaces))
			.toSorted((a, b) => rank(a) - rank(b))
			.toReversed()
			.flatMap(iface => iface.addresses.map(held => [networkOf(held), iface] as const)),
	);
	return mapInterfaces(node, iface => {
		const lost = iface.addresses.filter(
			held => rank(iface) > 0 && (owners.get(networkOf(held)) ?? iface) !== iface,
		);
		if (lost.length === 0) return iface;
		noteDropped(
			notes,
			`${node.name}: ${listed(lost)} of ${iface.name} is left out, as another interface is in the same subnet. Linux sends through only one of them.`,
			{from: iface.from},
		);
		return {...iface, addresses: difference(iface.addresses, lost)};
	});
}

/**
 * Puts the address that the cluster uses first, with the gateway of its family. In a design, daemons use an
 * interface's first address.
 */
function withFirst(iface: Interface, clusterAddresses: readonly string[]): Interface {
	const first =
		clusterAddresses
			.map(address => iface.addresses.find(held => withoutPrefixLength(held) === address))
			.find(Boolean) ?? iface.addresses[0];
	if (first === undefined) return iface;
	const isSwapped = iface.otherGateway !== null && isSameFamily(iface.otherGateway, first);
	return {
		...iface,
		addresses: uniq([first, ...iface.addresses]),
		...(isSwapped && {gateway: iface.otherGateway, otherGateway: iface.gateway}),
	};
}
