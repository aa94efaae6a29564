/**
 * The bonds, bridges and VLANs of a server, from the NICs up. What belongs to a bridge of Open vSwitch is made by Open
 * vSwitch, everything else by the kernel, or in user space where the kernel cannot:
 *
 *   bond of a bridge      a port of the bridge with several NICs
 *   VLAN of a bridge      an internal port of the bridge
 *   NIC under a GRE port in a bridge of its own, which has its addresses: the userspace datapath sends tunnel packets
 *                         only through bridges (Documentation/howto/userspace-tunneling.rst)
 */
import type {BridgePort, PortStack} from '../../../model/network/layer2.types.ts';
import type {Device, Network, Overlay, Port, Server} from '../../../model/network/network.types.ts';
import {namesBelow} from '../../../model/network/queries/lookup.ts';
import {serversWithStrictArp} from '../../../model/network/queries/shared-segments.ts';
import {isOpenVswitchPort} from '../../../model/overlays/index.ts';
import type {MissingFeatures} from './kernel-features.ts';
import {kernelBond, linuxBridge} from './linux-bridge.ts';
import {ovsBridge, type InternalPort, type OvsPort} from './open-vswitch.ts';
import {plainPortCost, portRateBps, rapidPortCost} from './port-cost.ts';
import {ip} from './steps.ts';
import type {ToolCall} from './steps.types.ts';
import {userSpaceBond, userSpaceVlan} from './user-space.ts';

export type StackedPort = Port & {readonly over: PortStack};
type OvsPart = Port & {readonly over: BridgePort};

export function serverSteps(
	network: Network,
	server: Server,
	missing: MissingFeatures,
): readonly ToolCall[] {
	return [
		...bottomUp(server).flatMap(port => stackedPort(port, {network, server, missing})),
		...tunnelNics(network, server).flatMap(tunnelBridge),
	];
}

/**
 * Returns the interface that holds a port's addresses. That is the port itself, or its bridge if Open vSwitch tunnels
 * leave through it.
 */
export function addressedInterface(network: Network, server: Server, port: Port): string {
	return tunnelNics(network, server).includes(port) ? bridgeName(port) : port.name;
}

export function usesOpenVswitchInLab(
	network: Network,
	device: Network['devices'][number],
): boolean {
	return device.kind === 'switch'
		? device.implementation === 'openvswitch'
		: device.kind === 'server' &&
				(device.ports.some(isOvsBridge) || tunnelNics(network, device).length > 0);
}

/**
 * Whether the device answers ARP only on the interface that has the address. The export sets that where the design needs it. The
 * lab also needs it beside Open vSwitch in user space, because the kernel still sees the frames of its ports.
 */
export function hasStrictArpInLab(network: Network, device: Device): boolean {
	return serversWithStrictArp(network).has(device.id) || usesOpenVswitchInLab(network, device);
}

/** Returns the bonds, bridges and VLANs in the order of creation, each after the ports that it is built on. */
function bottomUp({ports}: Server): readonly StackedPort[] {
	const ordered = new Set<StackedPort>();
	const visit = (name: string): void => {
		const port = ports.find(candidate => candidate.name === name);
		if (port === undefined || !isStacked(port)) {
			return;
		}
		for (const below of namesBelow(port.over)) {
			visit(below);
		}
		ordered.add(port);
	};
	for (const {name} of ports) {
		visit(name);
	}
	return [...ordered];
}

/** Whether a port is built on others. A VLAN with its own uplink to a provider is not, because the lab gives it its own NIC. */
const isStacked = (port: Port): port is StackedPort => port.over !== null && port.cable === null;

export const isOvsBridge = (port: Port): port is OvsPart =>
	port.over?.kind === 'bridge' && port.over.implementation === 'openvswitch';

/** Returns the Open vSwitch bridge that creates this VLAN or bond, or `null`. */
export function ovsOwner({ports}: Pick<Server, 'ports'>, {name, over}: Port): OvsPart | null {
	const bridges = ports.filter(isOvsBridge);
	if (over?.kind === 'vlan') {
		return bridges.find(bridge => bridge.name === over.port) ?? null;
	}
	return over?.kind === 'bond'
		? (bridges.find(bridge => bridge.over.ports.includes(name)) ?? null)
		: null;
}

type Host = {readonly network: Network; readonly server: Server; readonly missing: MissingFeatures};

function stackedPort(port: StackedPort, {network, server, missing}: Host): readonly ToolCall[] {
	if (ovsOwner(server, port) !== null) {
		return port.over.kind === 'vlan' ? [up(port.name)] : [];
	}
	const {name, mac, mtuBytes, over} = port;
	switch (over.kind) {
		case 'vlan':
			return missing.has('vlans')
				? userSpaceVlan(port, over)
				: [
						ip(
							'link',
							'add',
							'link',
							over.port,
							'name',
							name,
							'address',
							mac,
							'mtu',
							String(mtuBytes),
							'type',
							'vlan',
							'id',
							String(over.tag),
						),
						up(name),
					];
		case 'bond':
			return missing.has('bonding') ? userSpaceBond(port, over) : kernelBond(port, over);
		case 'bridge':
			return isOvsBridge(port)
				? [...ovsBridge(openVswitch(network, server, port)), up(name)]
				: linuxBridge(
						{name, mac, mtuBytes, ...over},
						portsWithoutTunnels(server, over).map(below => ({
							...below,
							tagsBeside: tagsOn(server, below),
							cost: plainPortCost(portRateBps(network, {device: server.id, port: below.name})),
						})),
						missing,
					);
	}
}

const tagsOn = ({ports}: Server, {name}: Port): readonly number[] =>
	ports
		.filter(isStacked)
		.flatMap(({over}) => (over.kind === 'vlan' && over.port === name ? over.tag : []));

const up = (name: string): ToolCall => ip('link', 'set', name, 'up');

/** Returns a bridge's ports without its tunnels, which their daemons add later. */
function portsWithoutTunnels(server: Server, {ports}: BridgePort): readonly Port[] {
	return server.ports.filter(({name, overlay}) => ports.includes(name) && overlay === null);
}

function openVswitch(
	network: Network,
	server: Server,
	{name, mac, mtuBytes, over}: OvsPart,
): Parameters<typeof ovsBridge>[0] {
	const internal = server.ports.flatMap((port): InternalPort[] =>
		port.over?.kind === 'vlan' && port.over.port === name
			? [{name: port.name, mac: port.mac, mtuBytes: port.mtuBytes, tag: port.over.tag}]
			: [],
	);
	const ports = portsWithoutTunnels(server, over).map((port): OvsPort => {
		const rateBps = portRateBps(network, {device: server.id, port: port.name});
		return {
			name: port.name,
			vlans: port.vlans,
			costs: {stp: plainPortCost(rateBps), rstp: rapidPortCost(rateBps)},
			bond: port.over?.kind === 'bond' ? port.over : null,
		};
	});
	return {...over, name, mac, mtuBytes, internal, ports};
}

/** Returns the plain NICs through which the packets of GRE ports leave. */
function tunnelNics({overlays}: Network, {id, ports}: Server): readonly Port[] {
	const underlays = overlays
		.filter(isOpenVswitchPort)
		.flatMap(({members}) => members.filter(({device}) => device === id))
		.map(({underlayPort}) => underlayPort);
	return ports.filter(({name, over}) => over === null && underlays.includes(name));
}

/**
 * Returns the commands that move an overlay port's addresses to the bridge that GRE uses. They run after the overlay's
 * daemon has created the port.
 */
export function movedAddresses(
	network: Network,
	server: Server,
	{id, subnet}: Pick<Overlay, 'id' | 'subnet'>,
): readonly ToolCall[] {
	return tunnelNics(network, server)
		.filter(({overlay}) => overlay === id)
		.flatMap(port => [
			ip('address', 'flush', 'dev', port.name),
			...port.addresses.map(({address, prefixLength}) =>
				ip(
					'address',
					'replace',
					`${address}/${subnet?.split('/')[1] ?? prefixLength}`,
					'dev',
					bridgeName(port),
				),
			),
		]);
}

/** Names the bridge of a tunnel's NIC, within the 15 characters that an interface name may have. */
const bridgeName = ({name}: Port): string => `phy-${name}`.slice(0, 15);

function tunnelBridge(port: Port): readonly ToolCall[] {
	const bridging = {
		name: bridgeName(port),
		// The bridge needs another MAC address than its NIC, and the design's all begin with 02:72.
		mac: port.mac.replace(/^02:72/, '02:73'),
		mtuBytes: port.mtuBytes,
		spanningTree: 'none' as const,
		priority: 0,
		igmpSnooping: false,
		igmpQuerier: false,
		internal: [],
	};
	const nic = {name: port.name, vlans: port.vlans, costs: {stp: 0, rstp: 0}, bond: null};
	return [...ovsBridge({...bridging, ports: [nic]}), up(bridging.name)];
}
