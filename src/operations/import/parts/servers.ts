/** Builds the design's servers: each node with the interfaces that carry an address of the cluster’s networks. */
import {isIpv6} from '../../../core/address-family.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import type {InterfaceSpec, ServerSpec} from '../../../model/design/design.types.ts';
import type {PortVlans} from '../../../model/network/layer2.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import {nicNamesBelow} from '../cluster/networks.ts';
import {partsBelow} from '../cluster/stack.ts';
import type {Interface, NodeResources, Sourced} from '../facts.types.ts';
import {
	comment,
	noteDropped,
	noteMinor,
	formatOrigin,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {gatewaysAmong} from './gateways.ts';
import {askAboutSwitchRates, switchRateOf} from './lacp-rate.ts';
import {readStrictArp} from './strict-arp.ts';
import {withoutPrefixLength} from '../addresses.ts';

type Known = {
	readonly nodes: readonly ImportedNode[];
	readonly resources: readonly Sourced<NodeResources>[];
	/** Interfaces that the design has as overlays. */
	readonly tunnels: ReadonlySet<string>;
};

export function importServers(
	{nodes, resources, tunnels}: Known,
	notes: Notes,
): Record<string, ServerSpec> {
	const gatewayOf = gatewaysAmong(nodes, notes);
	const servers = Object.fromEntries(
		nodes.map(node => {
			const nodeResources = resources.find(({value}) => serverNameOfHost(value.node) === node.name);
			const path = ['servers', node.name];
			if (nodeResources !== undefined)
				comment(notes, [...path, 'resources'], formatOrigin(nodeResources.from));
			if (node.from !== null) comment(notes, [...path, 'nodeid'], formatOrigin(node.from));
			const server: ServerSpec = {
				...(node.role !== 'member' && {role: node.role}),
				...(node.nodeid !== null && {nodeid: node.nodeid}),
				...(node.votes !== null && node.votes !== 1 && {votes: node.votes}),
				...(nodeResources !== undefined && {resources: resourcesOf(nodeResources.value)}),
				...(readStrictArp(node) === true && {strictArp: true}),
				...interfacesOf(node, {nodes, tunnels}, notes),
				...gatewayOf(node),
			};
			return [node.name, server];
		}),
	);
	askAboutSwitchRates(servers, notes);
	return servers;
}

const GIB = 2 ** 30;

/** Rounds a size to a tenth of a GiB, as a person would write it. */
export const formatRoundedGib = (bytes: number): string =>
	`${Math.max(1, Math.round((bytes / GIB) * 10)) / 10}GiB`;

/** A node's resources. `disk` is left out, because a report shows only the root file system. */
const resourcesOf = ({cpuCores, memoryBytes}: NodeResources) => ({
	cpuCores,
	memory: formatRoundedGib(memoryBytes),
});

function interfacesOf(
	node: ImportedNode,
	{nodes, tunnels}: Pick<Known, 'nodes' | 'tunnels'>,
	notes: Notes,
): Pick<ServerSpec, 'interfaces' | 'extraStanzas'> {
	const {name, interfaces, guestBridges = []} = node;
	const leadsOut = (iface: Interface): boolean =>
		nicNamesBelow(iface, interfaces).length > 0 ||
		partsBelow(iface, interfaces).some(part => tunnels.has(part.name));
	// Bridges of guests that a tunnel joins need no address of their own.
	const used = interfaces.filter(
		iface =>
			((iface.addresses.length > 0 || guestBridges.includes(iface.name)) && leadsOut(iface)) ||
			iface.ports.some(port => tunnels.has(port)),
	);
	const kept = new Set(
		used
			.flatMap(iface => [...partsBelow(iface, interfaces), iface])
			.filter(iface => iface.kind !== 'tunnel' && iface.kind !== 'loopback'),
	);
	const others = interfaces.filter(
		iface => !kept.has(iface) && !tunnels.has(iface.name) && iface.kind !== 'loopback',
	);
	if (others.length > 0) {
		noteMinor(
			notes,
			`${name}: ${listed(others.map(other => other.name))} ${oneOrMany(others, 'is', 'are')} not modelled: no address that other servers reach.`,
		);
	}
	for (const iface of others.filter(({kind}) => kind === 'tunnel')) {
		noteMinor(
			notes,
			`${name}: the other end of the tunnel ${iface.name} is not among the files.`,
			iface.from,
		);
	}
	for (const iface of [...kept].filter(
		({kind, mode}) => kind === 'bond' && modeOf(mode) !== mode,
	)) {
		noteDropped(notes, `The mode of ${iface.name} is unknown; \`active-backup\` stands for it.`, {
			from: iface.from,
		});
	}
	const known = interfaces.filter(iface => iface.kind !== 'tunnel' || tunnels.has(iface.name));
	const extraStanzas = [
		...others.flatMap(({stanza}) => stanza ?? []),
		...loopbackStanzas(node, notes),
		...(node.facts?.otherStanzas ?? []),
	];
	const specs = Object.fromEntries(
		interfaces
			.filter(iface => kept.has(iface))
			.map(iface => {
				comment(notes, ['servers', name, 'interfaces', iface.name], formatOrigin(iface.from));
				return [iface.name, {...interfaceSpec(iface, known), ...switchRateOf(iface, node, nodes)}];
			}),
	);
	return {interfaces: specs, ...(extraStanzas.length > 0 && {extraStanzas})};
}

/** Keeps further loopback addresses as plain stanzas. A design models only one address on `lo`, and only in a mesh. */
function loopbackStanzas({name, interfaces, facts}: ImportedNode, notes: Notes): readonly string[] {
	const [modelled = '', ...further] =
		interfaces.find(({kind}) => kind === 'loopback')?.addresses ?? [];
	const written = [...new Set(facts?.loopbacks.map(({value}) => value))];
	const ofDummies = further.filter(
		address => !written.map(withoutPrefixLength).includes(withoutPrefixLength(address)),
	);
	const others = [...written, ...ofDummies].filter(
		address => withoutPrefixLength(address) !== withoutPrefixLength(modelled),
	);
	if (others.length > 0) noteMinor(notes, `${name}: ${listed(others)} on \`lo\` is not modelled.`);
	return others.map(
		address => `iface lo ${isIpv6(address) ? 'inet6' : 'inet'} static\n\taddress ${address}`,
	);
}

function interfaceSpec(iface: Interface, all: readonly Interface[]): InterfaceSpec {
	const {mtu, gateway, otherGateway} = iface;
	const extraLines = [
		...(otherGateway === null ? [] : [`gateway ${otherGateway}`]),
		...iface.extraLines,
	];
	const [address, ...moreAddresses] = iface.addresses;
	return {
		...shapeOf(iface, all),
		...(address !== undefined && {address, ...(gateway !== null && {gateway})}),
		...(moreAddresses.length > 0 && {moreAddresses}),
		...(mtu !== null && (mtu !== 1500 || inheritedMtu(iface, all) !== 1500) && {mtu}),
		...(extraLines.length > 0 && {extraLines}),
	};
}

/** Returns the MTU that a design gives an interface by default, which is that of the interfaces below it. */
function inheritedMtu(iface: Interface, all: readonly Interface[]): number {
	const mtus = partsBelow(iface, all)
		.filter(({name}) => iface.of === name || iface.ports.includes(name))
		.map(({mtu}) => mtu ?? 1500);
	return mtus.length === 0 ? 1500 : Math.min(...mtus);
}

function shapeOf(iface: Interface, all: readonly Interface[]): InterfaceSpec {
	const {kind, of, tag, lacpRate} = iface;
	const ports = iface.ports.filter(name => all.some(other => other.name === name));
	switch (kind) {
		case 'vlan':
			return {kind, ...(of !== null && {of}), ...(tag !== null && {tag})};
		case 'bond':
			return {kind, ports, mode: modeOf(iface.mode), ...(lacpRate !== null && {lacpRate})};
		case 'bridge':
			return bridgeOf(iface, ports, all);
		case 'card':
		case 'guest':
		case 'loopback':
		case 'tunnel':
		case null:
			return {};
	}
}

function bridgeOf(
	iface: Interface,
	ports: readonly string[],
	all: readonly Interface[],
): InterfaceSpec {
	const {implementation, spanningTree, priority, igmpSnooping, igmpQuerier} = iface;
	const vlans = all.flatMap(({name, vlans: portVlans}) =>
		portVlans === null || !ports.includes(name) ? [] : [[name, vlansOf(portVlans)] as const],
	);
	return {
		kind: 'bridge',
		ports: [...ports],
		...(implementation !== null && {implementation}),
		...(spanningTree !== null && {spanningTree}),
		...(priority !== null && spanningTree !== null && {priority}),
		...(igmpSnooping === true && {igmpSnooping}),
		...(igmpQuerier === true && {igmpQuerier}),
		...(vlans.length > 0 && {vlans: Object.fromEntries(vlans)}),
	};
}

const vlansOf = ({untagged, tagged}: PortVlans) => ({
	...(untagged !== null && {untagged}),
	...(tagged.length > 0 && {tagged: tagged === 'all' ? tagged : [...tagged]}),
});

const MODES = [
	...(['active-backup', 'balance-rr', 'balance-xor', '802.3ad', 'balance-tlb'] as const),
	...(['balance-alb', 'balance-slb', 'balance-tcp', 'broadcast'] as const),
];

const modeOf = (mode: string | null): (typeof MODES)[number] =>
	MODES.find(known => known === mode) ?? 'active-backup';
