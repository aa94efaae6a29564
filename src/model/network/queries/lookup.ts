/** Finding things of a compiled network by name, without walking its lists each time. */
import {bug} from '../../../core/errors.ts';
import type {CableId, DeviceId, OverlayId} from '../../../core/ids.ts';
import type {PortStack} from '../layer2.types.ts';
import type {
	Cable,
	Device,
	InterfaceAddress,
	Network,
	Overlay,
	Port,
	PortRef,
	Segment,
	Server,
	Switch,
} from '../network.types.ts';
import type {CableDirection} from './removal.ts';
import {keyJoiner} from '../../../core/key-joiner.ts';
import {memoize} from '../../../core/memoize.ts';

export type Lookup = {
	readonly devices: ReadonlyMap<DeviceId, Device>;
	readonly cables: ReadonlyMap<CableId, Cable>;
	readonly overlays: ReadonlyMap<OverlayId, Overlay>;
	/** Ports with the others of their device, by `device.port`. */
	readonly ends: ReadonlyMap<string, NetworkEnd>;
	/** Ports by `device.port`. */
	readonly ports: ReadonlyMap<string, Port>;
	/** What is plugged into a port, by `device.port`. */
	readonly plugs: ReadonlyMap<string, Plug>;
	/** The bond or bridge that a server's port belongs to, by `device.port`. */
	readonly masters: ReadonlyMap<string, Port>;
	/** The VLAN interfaces on a port, by `device.port tag`. */
	readonly vlanPorts: ReadonlyMap<string, Port>;
	/** Servers' ports by address. Routers are left out: several of their ports may hold one gateway address. */
	readonly serverPorts: ReadonlyMap<string, PortRef>;
};

export type NetworkEnd = {
	/** `device.port`. */
	readonly key: string;
	readonly port: Port;
	readonly device: {readonly device: Device; readonly ends: ReadonlyMap<string, NetworkEnd>};
};

/** A cable seen from one of its ends: what leaves here travels in `direction` and arrives at `to`. */
export type Plug = {
	readonly cable: Cable;
	readonly direction: CableDirection;
	readonly to: PortRef;
};

/** Returns the network's indexes, which are built once for each network. */
export const lookupOf = memoize(buildLookup);

/** The cluster's nodes in nodeid order; none without a cluster. */
export function memberIds({cluster}: Pick<Network, 'cluster'>): readonly DeviceId[] {
	return cluster?.members.map(({device}) => device) ?? [];
}

export const serversOf = ({devices}: Pick<Network, 'devices'>): Server[] =>
	devices.filter(device => device.kind === 'server');

export const serverIds = (network: Pick<Network, 'devices'>): DeviceId[] =>
	serversOf(network).map(({id}) => id);

export const switchesOf = ({devices}: Pick<Network, 'devices'>): Switch[] =>
	devices.filter(device => device.kind === 'switch');

export function deviceOf(network: Network, id: DeviceId): Device {
	return found(lookupOf(network).devices.get(id), id);
}

export function cableOf(network: Network, id: CableId): Cable {
	return found(lookupOf(network).cables.get(id), id);
}

export function overlayOf(network: Network, id: OverlayId): Overlay {
	return found(lookupOf(network).overlays.get(id), id);
}

export function portOf(network: Network, ref: PortRef): Port {
	return found(lookupOf(network).ports.get(portKey(ref)), portKey(ref));
}

/** Returns what is plugged into a port. */
export const plugAt = (network: Network, port: PortRef): Plug | undefined =>
	lookupOf(network).plugs.get(portKey(port));

/** Returns the bond or bridge that a port belongs to. */
export const masterOf = (network: Network, port: PortRef): Port | undefined =>
	lookupOf(network).masters.get(portKey(port));

export const hasPort = (ports: readonly PortRef[], wanted: PortRef): boolean =>
	ports.some(({device, port}) => device === wanted.device && port === wanted.port);

const dotted = keyJoiner('.');

/** Returns the broadcast domain of a port. A port that belongs to a bond or bridge has none of its own. */
export function segmentAt(network: Network, port: PortRef): Segment | undefined {
	return segmentsByPort(network).get(portKey(port));
}

const segmentsByPort = memoize(
	({segments}: Network) =>
		new Map(segments.flatMap(segment => segment.ports.map(port => [portKey(port), segment]))),
);

/** The names of the ports that a VLAN, bond or bridge is built on. */
export const namesBelow = (over: PortStack | null = null): readonly string[] =>
	over?.kind === 'vlan' ? [over.port] : (over?.ports ?? []);

export function portRefsOf(network: Network, device: DeviceId): readonly PortRef[] {
	return deviceOf(network, device).ports.map(({name}) => ({device, port: name}));
}

export function portKey({device, port}: PortRef): string {
	return dotted(device, port);
}

function buildLookup(network: Network): Lookup {
	const plugs = new Map<string, Plug>();
	for (const cable of network.cables) {
		plugs.set(portKey(cable.a), {cable, direction: 'aToB', to: cable.b});
		plugs.set(portKey(cable.b), {cable, direction: 'bToA', to: cable.a});
	}
	const ends = new Map<string, NetworkEnd>();
	const ports = new Map<string, Port>();
	const serverPorts = new Map<string, PortRef>();
	for (const device of network.devices) {
		const deviceEnds = new Map<string, NetworkEnd>();
		for (const port of device.ports) {
			const ref = {device: device.id, port: port.name};
			const end = {key: portKey(ref), port, device: {device, ends: deviceEnds}};
			deviceEnds.set(port.name, end);
			ends.set(end.key, end);
			ports.set(end.key, port);
			for (const {address} of device.kind === 'server' ? pathAddresses(port) : []) {
				serverPorts.set(address, ref);
			}
		}
	}
	return {
		devices: new Map(network.devices.map(device => [device.id, device])),
		cables: new Map(network.cables.map(cable => [cable.id, cable])),
		overlays: new Map(network.overlays.map(overlay => [overlay.id, overlay])),
		ends,
		ports,
		plugs,
		...stacksOf(network),
		serverPorts,
	};
}

function stacksOf(network: Network): Pick<Lookup, 'masters' | 'vlanPorts'> {
	const masters = new Map<string, Port>();
	const vlanPorts = new Map<string, Port>();
	for (const {id: device, ports} of network.devices) {
		for (const port of ports) {
			if (port.over?.kind === 'vlan') {
				vlanPorts.set(`${portKey({device, port: port.over.port})} ${port.over.tag}`, port);
			} else {
				port.over?.ports.forEach(member => masters.set(portKey({device, port: member}), port));
			}
		}
	}
	return {masters, vlanPorts};
}

/** Ids come from the network itself, so a miss is a bug of the caller. */
function found<Thing>(thing: Thing | undefined, name: string): Thing {
	return thing ?? bug(`The network has no ${name}.`);
}

/** The addresses by which paths lead to the port: its IP addresses, or an HBA's stand-in for one. */
export function pathAddresses({
	addresses,
	fabricAddress,
}: Pick<Port, 'addresses' | 'fabricAddress'>): readonly InterfaceAddress[] {
	return fabricAddress === undefined ? addresses : [fabricAddress];
}
