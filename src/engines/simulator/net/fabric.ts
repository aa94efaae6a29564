/** The running network: the compiled one, with the state that changes while it runs. */
import {bug} from '../../../core/errors.ts';
import type {CableId, DeviceId} from '../../../core/ids.ts';
import type {Prng} from '../../../core/prng.ts';
import {
	droppedAddresses,
	effectiveCable,
	effectiveMlag,
	touchedCables,
	mutedTaps,
} from '../../interface/effective.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {pluggedNetwork} from '../../interface/plugged.ts';
import type {Device, Network, PortRef} from '../../../model/network/network.types.ts';
import {portKey, pathAddresses} from '../../../model/network/queries/lookup.ts';
import type {MlagState} from '../../../model/network/queries/mlag.ts';
import {isNic} from '../../../model/network/queries/nics.ts';
import type {RoutedHop} from '../../../model/network/queries/routed-hops.ts';
import {createBonds, type FabricBond} from './bond.ts';
import type {FabricDevice, LiveCable, FabricPlug, PortEnd} from './fabric.types.ts';
import type {AddressHolder} from '../../../model/network/workload.types.ts';
import {noteChangeAt} from './route-versions.ts';
import {createWire, isWireDead, setWire} from './wire.ts';

export type Fabric = {
	readonly network: Network;
	/** The network with its cables where they are plugged now. It differs from `network` only after a `swap` effect. */
	plugged: Network;
	readonly devices: readonly FabricDevice[];
	readonly lines: readonly LiveCable[];
	/** What is plugged into a port, by `device.port`. */
	readonly plugs: Map<string, FabricPlug>;
	/** Bonds, by the `device.port` of the bond and of each of its NICs. */
	readonly bonds: ReadonlyMap<string, FabricBond>;
	mlag: MlagState;
	/** The cables whose ports a switch of an MLAG pair still keeps down after its boot. */
	readonly mlagHolds: Map<DeviceId, ReadonlySet<CableId>>;
	/** Ports that a spanning tree keeps from forwarding, as `device.port`. */
	readonly blockedPorts: Set<string>;
	/** The neighbours that routing servers know, each as a `hopKey`. */
	readonly neighbours: Set<string>;
	/** Who has an address, on which port. Routers are left out: several of their ports may hold one address. */
	readonly owners: ReadonlyMap<string, PortEnd>;
	/** The routers that hold a virtual IP now. The one that announced it last comes first. */
	gatewayHolders: readonly AddressHolder[];
	readonly endOf: (ref: PortRef) => PortEnd;
	/** Pairs of servers that have lost the route to each other, as `pairKey`, both ways round. */
	readonly parted: Set<string>;
	/** The addresses that each server does not reach, because of a firewall rule. */
	readonly dropped: Map<DeviceId, ReadonlySet<string>>;
	/** The interfaces of overlays that pass no multicast, as `device.port`. */
	mutedTaps: ReadonlySet<string>;
	/** Grows whenever routes may have changed. */
	version: number;
	/** How many of those changes concern the routes of one server only. */
	changesAtLeaves: number;
	/** How many of them concern only the routes through tunnels. */
	changesInTunnels: number;
	/** Grows whenever a search for a route may have looked at a tunnel. Caches compare it before and after, to see if a route depends on one. */
	tunnelsAsked: number;
	/** Grows whenever the settings of cables or the power of devices may have changed. */
	settings: number;
};

export function createFabric(network: Network, prng: Prng, seed: number): Fabric {
	const devices = network.devices.map(createDevice);
	const ends = new Map<string, PortEnd>();
	const owners = new Map<string, PortEnd>();
	for (const {device, ends: deviceEnds} of devices) {
		for (const end of deviceEnds.values()) {
			ends.set(end.key, end);
			for (const {address} of device.kind === 'server' ? pathAddresses(end.port) : []) {
				owners.set(address, end);
			}
		}
	}
	const endOf = (ref: PortRef): PortEnd => {
		return ends.get(portKey(ref)) ?? bug(`The network has no port ${portKey(ref)}`);
	};
	const lines = network.cables.map((cable): LiveCable => {
		const design = effectiveCable(network, cable, []);
		const {aToB, bToA} = design;
		return {
			cable,
			design,
			a: endOf(cable.a),
			b: endOf(cable.b),
			aToB: createWire(`${cable.id} aToB`, aToB, prng),
			bToA: createWire(`${cable.id} bToA`, bToA, prng),
		};
	});
	const plugs = new Map<string, FabricPlug>();
	lines.forEach(line => {
		plug(plugs, line);
	});
	const bonds = createBonds([...ends.values()], plugs, seed);
	return {
		network,
		plugged: network,
		devices,
		lines,
		plugs,
		bonds,
		mlag: effectiveMlag(network, []),
		mlagHolds: new Map(),
		blockedPorts: new Set(),
		neighbours: new Set(),
		parted: new Set(),
		mutedTaps: new Set(),
		dropped: new Map(),
		owners,
		gatewayHolders: [],
		endOf,
		version: 0,
		changesAtLeaves: 0,
		changesInTunnels: 0,
		tunnelsAsked: 0,
		settings: 0,
	};
}

function plug(plugs: Map<string, FabricPlug>, line: LiveCable): void {
	plugs.set(line.a.key, {line, wire: line.aToB, far: line.b});
	plugs.set(line.b.key, {line, wire: line.bToA, far: line.a});
}

/** Has every cable end where the active effects say. */
export function setPlugs(fabric: Fabric, active: readonly Effect[]): void {
	fabric.plugged = pluggedNetwork(fabric.network, active);
	fabric.plugged.cables.forEach(({a, b}, index) => {
		const line = fabric.lines[index];
		if (line !== undefined) {
			line.a = fabric.endOf(a);
			line.b = fabric.endOf(b);
			plug(fabric.plugs, line);
		}
	});
	fabric.version += 1;
}

function createDevice(device: Device, index: number): FabricDevice {
	const ends = new Map<string, PortEnd>();
	const created: FabricDevice = {index, device, ends, powered: true, changes: 0};
	for (const port of device.ports) {
		const key = portKey({device: device.id, port: port.name});
		ends.set(port.name, {device: created, port, key});
	}
	return created;
}

/** The device's port of this name. */
export function endAt({device, ends}: FabricDevice, port: string): PortEnd {
	return ends.get(port) ?? bug(`${device.id} has no port ${port}`);
}

/** Applies what is in force to every cable; ways are looked for again when one of them has been cut or mended. */
export function setLines(fabric: Fabric, active: readonly Effect[], nowMs: number): void {
	const {network, lines} = fabric;
	fabric.settings += 1;
	const mlagBefore = fabric.mlag;
	fabric.mlag = effectiveMlag(fabric.plugged, active);
	if (mlagText(mlagBefore) !== mlagText(fabric.mlag)) {
		fabric.version += 1;
	}
	const touched = new Set(touchedCables(network, active));
	const held = new Set([...fabric.mlagHolds.values()].flatMap(cables => [...cables]));
	for (const line of lines) {
		const before = cableState(line);
		const {aToB, bToA, carrier} = touched.has(line.cable)
			? effectiveCable(network, line.cable, active)
			: line.design;
		// A port without power at the other end shows no carrier either.
		const linked =
			carrier && line.a.device.powered && line.b.device.powered && !held.has(line.cable.id);
		setWire(line.aToB, {state: aToB, carrier: linked, nowMs});
		setWire(line.bToA, {state: bToA, carrier: linked, nowMs});
		if (before !== cableState(line)) {
			noteChangeAt(fabric, [line.a.device, line.b.device]);
		}
	}
}

export const mlagText = ({leaders, suspended, isDualActive}: MlagState): string =>
	JSON.stringify([[...leaders], [...suspended], isDualActive]);

/** All that the search for routes reads of a cable: which directions are dead, for other frames and for link-local ones. */
export const cableState = ({aToB, bToA}: LiveCable): number =>
	[aToB, bToA].reduce(
		(state, wire) => 3 * state + Number(isWireDead(wire)) + Number(isWireDead(wire, true)),
		0,
	);

export function fabricDeviceOf(fabric: Fabric, id: DeviceId): FabricDevice {
	return (
		fabric.devices.find(({device}) => device.id === id) ?? bug(`The network has no device ${id}`)
	);
}

/** Whether a port sees a link: that of its cable, of a NIC of the bond, or of the port beneath it. A NIC without a cable has none. */
export function isLinked(fabric: Fabric, end: PortEnd): boolean {
	const {device, port} = end;
	const plug = fabric.plugs.get(end.key);
	if (plug !== undefined) {
		return device.powered && plug.wire.carrier && plug.far.device.powered;
	}
	const {over} = port;
	if (over?.kind === 'vlan') {
		return isLinked(fabric, endAt(device, over.port));
	}
	if (over?.kind === 'bond') {
		return fabric.bonds.get(end.key)?.nics.some(({up}) => up) === true;
	}
	return device.powered && !isNic(port);
}

/** Whether a switch's port is in use in its aggregate: its own bond, or that of the server behind it. */
export function isAggregateMemberUp(fabric: Fabric, end: PortEnd): boolean {
	const far = fabric.plugs.get(end.key)?.far;
	if (far === undefined) {
		return isLinked(fabric, end);
	}
	const bond = fabric.bonds.get(far.key);
	const nic = bond?.nics.find(({name}) => name === far.port.name);
	return nic !== undefined && (nic.isStaleAtSwitch || bond?.inUse.includes(nic) === true);
}

/** Rebuilds `parted` and `dropped` from the active `part` and `drop` effects. */
export function setParted(fabric: Fabric, active: readonly Effect[]): void {
	const pairs = active.flatMap(effect => {
		const [a, b] = effect.kind === 'part' ? effect.servers : [];
		return a === undefined || b === undefined ? [] : [pairKey(a, b), pairKey(b, a)];
	});
	fabric.parted.clear();
	for (const pair of pairs) {
		fabric.parted.add(pair);
	}
	fabric.dropped.clear();
	for (const id of new Set(
		active.flatMap(effect => (effect.kind === 'drop' ? effect.servers : [])),
	)) {
		fabric.dropped.set(id, new Set(droppedAddresses(fabric.network, id, active)));
	}
	fabric.version += 1;
}

export function setMutedTaps(fabric: Fabric, active: readonly Effect[]): void {
	fabric.mutedTaps = new Set(mutedTaps(fabric.network, active).map(portKey));
	fabric.version += 1;
}

export function hopKey({from, to}: RoutedHop): string {
	return `${portKey(from)} ${portKey(to)}`;
}

function pairKey(from: DeviceId, to: DeviceId): string {
	return `${from} ${to}`;
}

export function isDropped({dropped}: Fabric, from: FabricDevice, address: string): boolean {
	return dropped.size > 0 && dropped.get(from.device.id)?.has(address) === true;
}

/** Whether a fault has removed the route between two servers. It applies to the underlay, and not inside tunnels. */
export function isParted({parted}: Fabric, from: FabricDevice, to: FabricDevice): boolean {
	return parted.size > 0 && parted.has(pairKey(from.device.id, to.device.id));
}
