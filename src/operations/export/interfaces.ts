/** Writes a server's /etc/network/interfaces for ifupdown2, with Open vSwitch where the design has it. */
import {difference, compact} from 'es-toolkit/array';
import {addressBits} from '../../core/address-family.ts';
import type {ServerSpec} from '../../model/design/design.types.ts';
import {USUAL_MIIMON_MS} from '../../model/network/bond-timing.ts';
import {readCopiedLines} from '../../model/network/copied/lines.ts';
import {interfaceLinesOf, ovsWordsOf, spelledAlike} from '../../model/network/copied/syntax.ts';
import type {BondPort, BridgePort, PortVlans} from '../../model/network/layer2.types.ts';
import type {Network, Port, Server} from '../../model/network/network.types.ts';
import {routedKernel} from '../../model/network/queries/routed-hops.ts';
import {serversWithStrictArp} from '../../model/network/queries/shared-segments.ts';
import {LOOPBACK} from '../../model/network/routing.types.ts';
import {routeCommands} from '../../model/overlays/_common.ts';
import {isProxmoxNode} from '../procedures/servers.ts';
import {addressStanzas, isAddress} from './address-stanzas.ts';
import {lastingSpelling, isOvs} from './proxmox-ports.ts';
import {mainFileStanzas} from './tunnel-stanzas.ts';

/** The line that includes the files of the tunnels and of Proxmox VE's SDN. */
const INCLUDE = 'source /etc/network/interfaces.d/*\n';

export const hasOpenVswitchPorts = ({ports}: Server): boolean =>
	ports.some(({over}) => isOvs(over));

export function interfacesText(
	network: Network,
	server: Server,
	spec: ServerSpec | undefined,
): string {
	const loopback = server.ports.find(({name}) => name === LOOPBACK);
	const mainPorts = server.ports.filter(port => port.overlay === null && port !== loopback);
	const isNode = isProxmoxNode(network, server.id);
	const optionsOf = (port: Port): readonly string[] => [
		...portOptions(asWritten(port, spec), mainPorts).map(option =>
			isNode ? lastingSpelling(port, option) : option,
		),
		...routedOptions(network, server, port),
	];
	const designed = new Map([
		[LOOPBACK, addressOptions(loopback)],
		...mainPorts.map(port => [port.name, optionsOf(port)] as const),
	]);
	const extras = [...new Set(spec?.extraStanzas)].map(text => ({
		text,
		read: interfaceLinesOf(text),
	}));
	const stanzas = [...designed].map(([name, options]) => {
		// In Proxmox VE, a second stanza of an interface would replace the address and commands of the first.
		const extra = spec === undefined ? [] : readCopiedLines(spec, name).lines;
		const merged = withOneOvsOptions(name, withExtraLines(options, extra));
		return addressStanzas({name, start: 'auto', options: merged});
	});
	const others = extras
		.filter(({read}) => read === null || !designed.has(read.name))
		.map(({text, read}) =>
			read !== null && read.options.filter(isAddress).length > 1
				? addressStanzas(read)
				: `${text.trim()}\n`,
		);
	return [...stanzas, ...mainFileStanzas(network, server), ...new Set([...others, INCLUDE])].join(
		'\n',
	);
}

/** Restores the order of a bond's NICs, since ifupdown2 gives the bond the hardware address of the first. */
function asWritten(port: Port, spec: ServerSpec | undefined): Port {
	const ports = spec?.interfaces[port.name]?.ports;
	return port.over?.kind === 'bond' && ports !== undefined
		? {...port, over: {...port.over, ports}}
		: port;
}

/** Returns the options of an interface that is part of a routed mesh, or leads to a static route's next hop. */
function routedOptions(network: Network, server: Server, {name}: Port): readonly string[] {
	const routedAddress =
		network.routing?.servers.find(({device}) => device === server.id)?.address ?? '';
	const hasStrictArp = serversWithStrictArp(network).has(server.id);
	const {borrowing, fixed} = routedKernel(network, server, hasStrictArp);
	return compact([
		borrowing.includes(name) && `address ${routedAddress}/${addressBits(routedAddress)}`,
		...fixed
			.filter(({port}) => port === name)
			.map(
				({address}) =>
					`up ip route replace ${address}/${addressBits(address)} dev ${name} src ${routedAddress}`,
			),
		...routeCommands(network, {device: server.id, port: name}).map(command => `up ${command}`),
	]);
}

const addressOptions = (port: Port | undefined): readonly string[] =>
	(port?.addresses ?? []).map(({address, prefixLength}) => `address ${address}/${prefixLength}`);

function portOptions(port: Port, all: readonly Port[]): readonly string[] {
	const {gateway, mtuBytes} = port;
	const bridge = ovsBridgeOf(port, all);
	const mtu = bridge === undefined ? 'mtu' : 'ovs_mtu';
	return compact([
		...addressOptions(port),
		gateway !== null && `gateway ${gateway}`,
		needsMtu(port, all) && `${mtu} ${mtuBytes}`,
		...(bridge === undefined ? kernelOptions(port, all) : ovsPortOptions(port, bridge)),
	]);
}

/** Options that the export sets though no design asks for their value. */
const DEFAULTS = /^(bond-miimon|bridge-fd|bridge-vlan-aware|bridge-vids(?= 2-4094$))/;

/** Normalizes spellings that mean the same to ifupdown2 and ip(8). */
const canonical = (line: string): string =>
	spelledAlike(line)
		.replace(/^post-up /, 'up ')
		.replace('ip route add ', 'ip route replace ');

/**
 * Returns a key for a setting that a stanza may have only once. An imported design can have it twice: for a gateway
 * outside the subnet, it has a substitute that it can model and also the real line.
 */
function subjectOf(line: string): string {
	if (line.startsWith('gateway ')) {
		return line.includes(':') ? 'gateway 6' : 'gateway 4';
	}
	if (line.startsWith('up ip route ')) {
		return line.replace(/ onlink$/, '').replace(/( via \S+) dev \S+$/, '$1');
	}
	return line.startsWith('address ') ? line.replace(/\/\d+$/, '') : line;
}

function withExtraLines(options: readonly string[], extra: readonly string[]): readonly string[] {
	const lines = extra.map(canonical);
	const isReplaced = (option: string): boolean =>
		lines.some(
			line =>
				subjectOf(line) === subjectOf(canonical(option)) ||
				line.split(' ')[0] === DEFAULTS.exec(option)?.[1],
		);
	// An address keeps its place, because the first one is the source of what the server sends.
	const addresses = options
		.filter(isAddress)
		.map(
			option =>
				extra.find(
					line => line.includes('/') && subjectOf(canonical(line)) === subjectOf(option),
				) ?? option,
		);
	const others = [...options.filter(option => !isReplaced(option)), ...extra];
	return [...addresses, ...difference(others, addresses)];
}

/** ifupdown2 reads only the first `ovs_options` of a stanza (addons/openvswitch_port.py), so they become one. A column's last value counts. */
function withOneOvsOptions(name: string, options: readonly string[]): readonly string[] {
	const lines = options.filter(line => canonical(line).startsWith('ovs-options '));
	const words = lines.flatMap(
		line => ovsWordsOf(line, name)?.[1] ?? line.trim().split(/\s+/).slice(1),
	);
	const columns = new Map(
		words.map((word, index) => [/^[^=]+=/.exec(spelledAlike(word))?.[0] ?? index, word]),
	);
	const merged = `ovs_options ${[...columns.values()].join(' ')}`;
	return lines.length < 2 ? options : [...difference(options, lines), merged];
}

/** Whether a stanza must state its MTU. An interface without one inherits the MTU of the interface below it. */
const needsMtu = ({mtuBytes, over}: Port, all: readonly Port[]): boolean =>
	mtuBytes !== 1500 || (over !== null && all.some(other => other.mtuBytes !== 1500));

/** Returns the bridge of Open vSwitch that the port is plugged into, or that a VLAN is taken from. */
function ovsBridgeOf({name, over}: Port, all: readonly Port[]): string | undefined {
	const below = over?.kind === 'vlan' ? over.port : undefined;
	return all.find(
		other => isOvs(other.over) && (other.name === below || other.over.ports.includes(name)),
	)?.name;
}

function kernelOptions({name, over, vlans}: Port, all: readonly Port[]): readonly string[] {
	const filter = vlans === null ? [] : filterOptions(vlans);
	switch (over?.kind) {
		case undefined:
			return filter;
		case 'vlan':
			return [`vlan-raw-device ${over.port}`, `vlan-id ${over.tag}`, ...filter];
		case 'bond':
			return [...bondOptions(over), ...filter];
		case 'bridge':
			return isOvs(over) ? ovsBridgeOptions(name, over, all) : bridgeOptions(over, all);
	}
}

/** Returns the VLAN options of a bridge port. Without `bridge-vids`, the port would inherit all VLANs from the bridge. */
function filterOptions({untagged, tagged}: PortVlans): readonly string[] {
	if (untagged !== null && tagged.length === 0) {
		return [`bridge-access ${untagged}`];
	}
	return [
		untagged === null ? 'bridge-allow-untagged no' : `bridge-pvid ${untagged}`,
		`bridge-vids ${tagged === 'all' ? '2-4094' : tagged.join(' ')}`,
	];
}

const bondOptions = ({ports, mode, lacpRate, miimonMs, downdelayMs}: BondPort): readonly string[] =>
	compact([
		`bond-slaves ${ports.join(' ')}`,
		`bond-mode ${mode}`,
		`bond-miimon ${miimonMs ?? USUAL_MIIMON_MS}`,
		downdelayMs !== undefined && `bond-downdelay ${downdelayMs}`,
		lacpRate !== null && `bond-lacp-rate ${lacpRate}`,
	]);

export const isVlanAware = ({over}: Pick<Port, 'over'>, all: readonly Port[]): boolean =>
	over?.kind === 'bridge' &&
	over.implementation === 'linux-bridge' &&
	all.some(({name, vlans}) => vlans !== null && over.ports.includes(name));

const bridgeOptions = (over: BridgePort, all: readonly Port[]): readonly string[] =>
	compact([
		over.spanningTree === 'rstp' && '# RSTP needs the package mstpd; without it this is STP.',
		// Without `bridge-vlan-aware`, the kernel ignores the VLAN settings of the ports.
		...(isVlanAware({over}, all) ? ['bridge-vlan-aware yes', 'bridge-vids 2-4094'] : []),
		`bridge-ports ${over.ports.length === 0 ? 'none' : over.ports.join(' ')}`,
		`bridge-stp ${over.spanningTree === 'none' ? 'off' : 'on'}`,
		...(over.spanningTree === 'none' ? ['bridge-fd 0'] : [`bridge-bridgeprio ${over.priority}`]),
		`bridge-mcsnoop ${over.igmpSnooping ? '1' : '0'}`,
		over.igmpQuerier && 'bridge-mcquerier 1',
	]);

/** Returns the options of an Open vSwitch bridge. The server's VLAN interfaces on the bridge count as its ports. */
function ovsBridgeOptions(
	name: string,
	{ports, spanningTree, priority, igmpSnooping}: BridgePort,
	all: readonly Port[],
): readonly string[] {
	const inner = all
		.filter(({over}) => over?.kind === 'vlan' && over.port === name)
		.map(port => port.name);
	const tree = {
		none: null,
		stp: `stp_enable=true other_config:stp-priority=${priority}`,
		rstp: `rstp_enable=true other_config:rstp-priority=${priority}`,
	}[spanningTree];
	return compact([
		'ovs_type OVSBridge',
		`ovs_ports ${[...ports, ...inner].join(' ')}`,
		tree !== null && `ovs_extra set Bridge ${name} ${tree}`,
		igmpSnooping && `ovs_extra set Bridge ${name} mcast_snooping_enable=true`,
	]);
}

/** Returns the options of a NIC, bond or VLAN interface on an Open vSwitch bridge. */
function ovsPortOptions({over, vlans}: Port, bridge: string): readonly string[] {
	const bridged = `ovs_bridge ${bridge}`;
	if (over?.kind === 'vlan') {
		return ['ovs_type OVSIntPort', bridged, `ovs_options tag=${over.tag}`];
	}
	const words = vlanWords(vlans);
	if (over?.kind !== 'bond') {
		const options = words.length === 0 ? [] : [`ovs_options ${words.join(' ')}`];
		return ['ovs_type OVSPort', bridged, ...options];
	}
	const {ports, mode, lacpRate, downdelayMs} = over;
	const delay = downdelayMs === undefined ? [] : [`bond_downdelay=${downdelayMs}`];
	const lacp = lacpRate === null ? [] : ['lacp=active', `other_config:lacp-time=${lacpRate}`];
	return [
		'ovs_type OVSBond',
		bridged,
		`ovs_bonds ${ports.join(' ')}`,
		`ovs_options ${[`bond_mode=${mode}`, ...lacp, ...delay, ...words].join(' ')}`,
	];
}

function vlanWords(vlans: Port['vlans']): readonly string[] {
	if (vlans === null) {
		return [];
	}
	const {untagged, tagged} = vlans;
	const isTrunk = tagged === 'all' || tagged.length > 0;
	return compact([
		untagged !== null && `tag=${untagged}`,
		untagged !== null && isTrunk && 'vlan_mode=native-untagged',
		...(tagged === 'all' || tagged.length === 0 ? [] : [`trunks=${tagged.join(',')}`]),
	]);
}
