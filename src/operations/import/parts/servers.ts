/** Builds the design's servers: each node with the interfaces that carry an address of the cluster’s networks. */
import {uniq} from 'es-toolkit/array';
import {isIpv6} from '../../../core/address-family.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import type {InterfaceSpec, ServerSpec} from '../../../model/design/design.types.ts';
import type {PortVlans} from '../../../model/network/layer2.types.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import {hasNic} from '../cluster/networks.ts';
import {partsBelow, stackOf} from '../cluster/stack.ts';
import type {Interface, NodeResources} from '../facts.types.ts';
import {noteDropped, noteMinor, type Notes} from '../../../model/draft/import-notes.ts';
import {BOND_MODES, isAddressed, mtuOf, STANDARD_MTU} from '../formats/_interface.ts';
import {hasNamed, namesOf} from '../named.ts';
import {cite} from '../notes.ts';
import {oneOf, recordOf, stated, unlessEmpty} from '../stated.ts';
import {gatewaysAmong} from './gateways.ts';
import {askAboutSwitchRates, switchRateOf} from './lacp-rate.ts';
import {readStrictArp} from './strict-arp.ts';
import {withoutPrefixLength} from '../addresses.ts';

type Known = {
	readonly nodes: readonly ImportedNode[];
	/** Interfaces that the design has as overlays. */
	readonly tunnels: ReadonlySet<string>;
};

export function importServers(
	{nodes, facts, tunnels}: ImportedCluster,
	notes: Notes,
): Record<string, ServerSpec> {
	const gatewayOf = gatewaysAmong(nodes, notes);
	const known = {nodes, tunnels: new Set(tunnels.map(({device}) => device))};
	const servers = recordOf(nodes, node => {
		const {name, role, nodeid, votes} = node;
		const resources = facts.resources.find(entry => serverNameOfHost(entry.node) === name);
		cite(notes, ['servers', name, 'resources'], resources?.from);
		cite(notes, ['servers', name, 'nodeid'], node.from);
		return [
			name,
			stated<ServerSpec>({
				role: role === 'member' ? null : role,
				nodeid,
				votes: votes === 1 ? null : votes,
				resources: resources && resourcesOf(resources),
				strictArp: readStrictArp(node) === true || null,
				...interfacesOf(node, known, notes),
				...gatewayOf(node),
			}),
		];
	});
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
	{nodes, tunnels}: Known,
	notes: Notes,
): Pick<ServerSpec, 'interfaces' | 'extraStanzas'> {
	const {name, interfaces, guestBridges = []} = node;
	const leadsOut = (iface: Interface): boolean =>
		hasNic(iface, interfaces) || partsBelow(iface, interfaces).some(part => tunnels.has(part.name));
	// Bridges of guests that a tunnel joins need no address of their own.
	const used = interfaces.filter(
		iface =>
			((isAddressed(iface) || guestBridges.includes(iface.name)) && leadsOut(iface)) ||
			iface.ports.some(port => tunnels.has(port)),
	);
	const kept = new Set(
		used
			.flatMap(iface => stackOf(iface, interfaces))
			.filter(iface => iface.kind !== 'tunnel' && iface.kind !== 'loopback'),
	);
	const others = interfaces.filter(
		iface => !kept.has(iface) && !tunnels.has(iface.name) && iface.kind !== 'loopback',
	);
	if (others.length > 0) {
		noteMinor(
			notes,
			`${name}: ${listed(namesOf(others))} ${oneOrMany(others, 'is', 'are')} not modelled: no address that other servers reach.`,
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
		...node.facts.otherStanzas,
	];
	const specs = recordOf(
		interfaces.filter(iface => kept.has(iface)),
		iface => {
			cite(notes, ['servers', name, 'interfaces', iface.name], iface.from);
			return [
				iface.name,
				stated<InterfaceSpec>({
					...interfaceSpec(iface, known),
					switchLacpRate: switchRateOf(iface, node, nodes),
				}),
			];
		},
	);
	return stated({interfaces: specs, extraStanzas: unlessEmpty(extraStanzas)});
}

/** Keeps further loopback addresses as plain stanzas. A design models only one address on `lo`, and only in a mesh. */
function loopbackStanzas({name, interfaces, facts}: ImportedNode, notes: Notes): readonly string[] {
	const [modelled = '', ...further] =
		interfaces.find(({kind}) => kind === 'loopback')?.addresses ?? [];
	const written = uniq(facts.loopbacks.map(({value}) => value));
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
	return stated({
		...shapeOf(iface, all),
		address,
		gateway: address === undefined ? null : gateway,
		moreAddresses: unlessEmpty(moreAddresses),
		mtu: mtu === STANDARD_MTU && inheritedMtu(iface, all) === STANDARD_MTU ? null : mtu,
		extraLines: unlessEmpty(extraLines),
	});
}

/** Returns the MTU that a design gives an interface by default, which is that of the interfaces below it. */
function inheritedMtu(iface: Interface, all: readonly Interface[]): number {
	const mtus = partsBelow(iface, all)
		.filter(({name}) => iface.of === name || iface.ports.includes(name))
		.map(mtuOf);
	return mtus.length === 0 ? STANDARD_MTU : Math.min(...mtus);
}

function shapeOf(iface: Interface, all: readonly Interface[]): InterfaceSpec {
	const {kind, of, tag, lacpRate} = iface;
	const ports = iface.ports.filter(name => hasNamed(all, name));
	if (kind === 'vlan') return stated({kind, of, tag});
	if (kind === 'bond') return stated({kind, ports, mode: modeOf(iface.mode), lacpRate});
	return kind === 'bridge' ? bridgeOf(iface, ports, all) : {};
}

function bridgeOf(iface: Interface, ports: string[], all: readonly Interface[]): InterfaceSpec {
	const {implementation, spanningTree, priority, igmpSnooping, igmpQuerier} = iface;
	const vlans = recordOf(
		all.filter(({name}) => ports.includes(name)),
		port => [port.name, port.vlans && vlansOf(port.vlans)],
	);
	return stated({
		kind: 'bridge',
		ports,
		implementation,
		spanningTree,
		priority: spanningTree && priority,
		igmpSnooping: igmpSnooping === true || null,
		igmpQuerier: igmpQuerier === true || null,
		vlans: unlessEmpty(vlans),
	});
}

const vlansOf = ({untagged, tagged}: PortVlans): NonNullable<InterfaceSpec['vlans']>[string] =>
	stated({untagged, tagged: tagged === 'all' ? tagged : unlessEmpty([...tagged])});

/** The kernel's, and those of Open vSwitch. */
const MODES = [...BOND_MODES, 'balance-slb', 'balance-tcp'] as const;

const modeOf = (mode: string | null): (typeof MODES)[number] =>
	oneOf(MODES, mode) ?? 'active-backup';
