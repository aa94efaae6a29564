/**
 * How a frame spreads on layer 2: from one port over cables, switches, bridges, bonds, tunnels and relaying members to every
 * end of the broadcast domain, by the fewest hops. Every bridge passes it on once.
 *
 *   out:  address → VLAN → bond or bridge → NIC → cable, or → tunnel
 *   in:   cable or tunnel → NIC → bond or bridge (and out of its other ports) → VLAN → address
 *
 * On the way in, a VLAN interface gets the frames with its tag before the bond or bridge that its parent belongs to
 * (Linux, net/core/dev.c, __netif_receive_skb_core: vlan_do_receive runs before the rx_handler).
 *
 * The caller's `Ground` decides what the frame meets: the design without its failed parts, or the simulator's network at this moment.
 */
import {bug} from '../../../core/errors.ts';
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import {keyJoiner} from '../../../core/key-joiner.ts';
import type {BondPort, BridgePort} from '../layer2.types.ts';
import type {Device, Port, Switch} from '../network.types.ts';
import {tagOutside, vlanInside} from '../vlan.ts';
import type {Lookup} from './lookup.ts';
import type {MlagState} from './mlag.ts';

export type Snooper = Pick<Switch | BridgePort, 'implementation' | 'igmpSnooping' | 'igmpQuerier'>;

/** A port, with access to the other ports of its device. */
export type AtPort<End> = {
	/** The port's key, written as `device.port`. */
	readonly key: string;
	readonly port: Port;
	readonly device: {readonly device: Device; readonly ends: ReadonlyMap<string, End>};
};

/** The network that a frame walks through. `Spot` is the caller's own record of how the frame reached a device. */
export type Ground<End, Spot> = {
	readonly lookup: Pick<Lookup, 'masters' | 'overlays' | 'vlanPorts'>;
	/** Ports that a spanning tree keeps from forwarding, as `device.port`. */
	readonly blockedPorts: ReadonlySet<string>;
	readonly isMulticast: boolean;
	/** Whether the frame is a message of a spanning tree. */
	readonly isBpdu: boolean;
	readonly mlag: MlagState;
	/** Returns the ports that a switch or router floods. It may leave out those that lead to no wanted receiver. */
	readonly portsOf: (device: Device) => readonly string[];
	/** Whether a switch's port is in use as a member of its aggregate. */
	readonly isMemberUp: (port: End) => boolean;
	/** Crosses the cable at this port. Returns `null` if nothing gets through, and `undefined` if there is no cable. */
	readonly cross: (out: End, from: Spot) => Reached<End, Spot> | null | undefined;
	/** Crosses the overlay's tunnels that begin at this port, except those to the given members. */
	readonly tunnel: (
		overlay: OverlayId,
		out: Reached<End, Spot>,
		except: ReadonlySet<DeviceId>,
	) => readonly Reached<End, Spot>[];
	/** Whether a frame that was sent into a tunnel fails to reach its other end. The sender does not know, so no relay makes up for it. */
	readonly isLostInTunnel?: (reached: Reached<End, Spot>, from: End) => boolean;
	/** Whether this member passes on what came out of one tunnel into its others. */
	readonly relays: (overlay: OverlayId, member: End) => boolean;
	/** Whether the frame is dropped at a member's own interface of an overlay. Its daemon still relays. */
	readonly isMuteTap?: (tap: End) => boolean;
	/**
	 * Picks the NIC through which a frame leaves a bond. Returns `null` if there is none, or if it has already sent the
	 * frame through several.
	 */
	readonly nicOf: (bond: End, from: Spot, so: SoFar) => string | null;
	/** Whether the bond accepts the copy that arrives on this NIC. */
	readonly takes: (bond: End, nic: End, tag: number) => boolean;
	/** Whether the frame is consumed at this port of a bridge. */
	readonly hears: (end: End) => boolean;
	/** Whether the device drops this kind of frame. */
	readonly isMute: (device: Device) => boolean;
	/** Called when a bridge floods the frame. */
	readonly onFlood: (entry: End, bridge: Snooper | null) => void;
	/** Called when the frame passes through a bridge. */
	readonly onPass: (spot: Spot, entry: End) => void;
	readonly land: (spot: Spot, end: End) => void;
};

export type Reached<End, Spot> = {readonly end: End; readonly spot: Spot};

/** A frame at a port, with its tag there. */
type Frame<End, Spot> = Reached<End, Spot> & {readonly tag: number};

/** The state of a walk at the point where its frame leaves through a bond. */
export type SoFar = {
	readonly tag: number;
	/** The bridges and bonds that have forwarded the frame, for each VLAN. */
	readonly passed: ReadonlySet<string>;
	/** By overlay and VLAN. */
	readonly meshes: ReadonlyMap<string, Mesh>;
};

/** The members of an overlay that have sent the frame into their tunnels, and all that have it. */
type Mesh = {readonly senders: Set<DeviceId>; readonly holders: Set<DeviceId>};

const NOBODY: ReadonlySet<DeviceId> = new Set();

type Walk<End, Spot> = {
	readonly ground: Ground<End, Spot>;
	readonly passed: Set<string>;
	readonly meshes: Map<string, Mesh>;
	/** The queue of frames, which grows during the walk. */
	readonly pending: Frame<End, Spot>[];
	readonly loops: Set<DeviceId>;
};

const spaced = keyJoiner(' ');
const bondKey = keyJoiner(' bond ');
const groupKey = keyJoiner(' group ');

/** Walks a frame through the network. Returns the devices that would forward it twice, which shows a loop. */
export function walkFrom<End extends AtPort<End>, Spot>(
	ground: Ground<End, Spot>,
	start: Reached<End, Spot>,
	soFar?: SoFar,
): ReadonlySet<DeviceId> {
	const passed = new Set(soFar?.passed);
	const meshes = new Map<string, Mesh>();
	soFar?.meshes.forEach(({senders, holders}, key) => {
		meshes.set(key, {senders: new Set(senders), holders: new Set(holders)});
	});
	const walk: Walk<End, Spot> = {ground, passed, meshes, pending: [], loops: new Set()};
	leave(walk, tagged(start, soFar?.tag ?? 0));
	for (const next of walk.pending) {
		arrive(walk, next);
	}
	return walk.loops;
}

function leave<End extends AtPort<End>, Spot>(
	walk: Walk<End, Spot>,
	frame: Frame<End, Spot>,
): void {
	const {ground, pending} = walk;
	const {end, tag, spot} = frame;
	const reached = ground.cross(end, spot);
	if (reached !== undefined) {
		if (reached !== null && !isEcho(walk, frame, reached.end)) {
			pending.push(tagged(reached, tag));
		}
		return;
	}
	const {over, overlay} = end.port;
	if (overlay !== null) {
		enterTunnels(walk, frame, {overlay, isRelayed: false});
	} else if (over?.kind === 'vlan' && tag === 0) {
		leave(walk, {end: beside(end, over.port), tag: over.tag, spot});
	} else if (over?.kind === 'bond') {
		leaveBond(walk, over, frame);
	} else if (over?.kind === 'bridge') {
		flood(walk, {key: end.key, ports: over.ports, settings: over}, frame);
	}
}

/**
 * Whether a port would send the frame back into the bond that it came from. A design has no bond for a switch's side of a server's
 * aggregate, so those ports flood one by one. Between two bonds there is no echo, and a frame that comes back has gone round a loop.
 */
function isEcho<End extends AtPort<End>, Spot>(
	{ground, passed}: Walk<End, Spot>,
	{end: out, tag}: Frame<End, Spot>,
	far: End,
): boolean {
	const bond = bondAbove(ground, far);
	return bond !== null && passed.has(bondKey(bond.key, tag)) && bondAbove(ground, out) === null;
}

function bondAbove<End extends AtPort<End>, Spot>(
	{lookup}: Ground<End, Spot>,
	nic: End,
): End | null {
	const master = lookup.masters.get(nic.key);
	return master?.over?.kind === 'bond' ? beside(nic, master.name) : null;
}

function leaveBond<End extends AtPort<End>, Spot>(
	walk: Walk<End, Spot>,
	{mode, ports}: BondPort,
	{end, tag, spot}: Frame<End, Spot>,
): void {
	const {ground, passed, meshes} = walk;
	passed.add(bondKey(end.key, tag));
	for (const nic of mode === 'broadcast'
		? ports
		: [ground.nicOf(end, spot, {tag, passed, meshes})]) {
		if (nic !== null) {
			leave(walk, {end: beside(end, nic), tag, spot});
		}
	}
}

/**
 * Sends a frame into an overlay. Relays forward a broadcast along a tree, so that each member gets it once (tinc 1.0,
 * graph.c, mst_kruskal).
 */
function enterTunnels<End extends AtPort<End>, Spot>(
	{ground, meshes, pending}: Walk<End, Spot>,
	frame: Frame<End, Spot>,
	{overlay, isRelayed}: {readonly overlay: OverlayId; readonly isRelayed: boolean},
): void {
	const {end, tag} = frame;
	const {senders, holders} = meshOf(meshes, spaced(overlay, tag));
	const member = end.device.device.id;
	if (senders.has(member) || (!isRelayed && ground.isMuteTap?.(end) === true)) {
		return;
	}
	senders.add(member);
	holders.add(member);
	if (isRelayed && holders.size === ground.lookup.overlays.get(overlay)?.members.length) {
		return;
	}
	for (const reached of ground.tunnel(overlay, frame, isRelayed ? holders : NOBODY)) {
		holders.add(reached.end.device.device.id);
		if (ground.isLostInTunnel?.(reached, end) !== true) {
			pending.push(tagged(reached, tag));
		}
	}
}

function meshOf(meshes: Map<string, Mesh>, key: string): Mesh {
	let mesh = meshes.get(key);
	if (mesh === undefined) {
		mesh = {senders: new Set(), holders: new Set()};
		meshes.set(key, mesh);
	}
	return mesh;
}

function arrive<End extends AtPort<End>, Spot>(
	walk: Walk<End, Spot>,
	frame: Frame<End, Spot>,
): void {
	const {ground} = walk;
	const {end, tag, spot} = frame;
	const {device} = end.device;
	if (device.kind === 'server') {
		const {overlay} = end.port;
		if (overlay !== null && ground.relays(overlay, end)) {
			enterTunnels(walk, frame, {overlay, isRelayed: true});
		}
		if (overlay === null || ground.isMuteTap?.(end) !== true) {
			rise(walk, frame);
		}
	} else if (device.kind === 'switch') {
		const entry = ontoBond(walk, frame);
		if (entry !== null) {
			enterBridge(walk, {key: device.id, ports: ground.portsOf(device), settings: device}, entry);
		}
	} else if (tag === 0) {
		ground.land(spot, end);
		if (ground.isMulticast && device.carriesMulticast) {
			// A router forwards no frames, but one that carries multicast sends the packet out of every other port.
			enterBridge(walk, {key: device.id, ports: ground.portsOf(device), settings: null}, frame);
		}
	}
}

/** Passes a frame from a NIC to its bond, if it has one. Returns `null` for a copy that the bond drops. */
function ontoBond<End extends AtPort<End>, Spot>(
	{ground}: Walk<End, Spot>,
	frame: Frame<End, Spot>,
): Frame<End, Spot> | null {
	const {end, tag, spot} = frame;
	const bond = bondAbove(ground, end);
	if (bond === null) {
		return frame;
	}
	return ground.takes(bond, end, tag) ? {end: bond, tag, spot} : null;
}

/** Passes a frame up through the server's stacked interfaces to the topmost one. */
function rise<End extends AtPort<End>, Spot>(walk: Walk<End, Spot>, frame: Frame<End, Spot>): void {
	const {ground} = walk;
	const {masters, vlanPorts} = ground.lookup;
	const {end, tag, spot} = frame;
	const vlan = tag === 0 ? undefined : vlanPorts.get(spaced(end.key, tag));
	const master = masters.get(end.key);
	if (vlan !== undefined) {
		rise(walk, {end: beside(end, vlan.name), tag: 0, spot});
	} else if (master?.over?.kind === 'bond') {
		const atBond = ontoBond(walk, frame);
		if (atBond !== null) {
			rise(walk, atBond);
		}
	} else if (master?.over?.kind === 'bridge') {
		const {name, over} = master;
		const bridgeEnd = beside(end, name);
		enterBridge(
			walk,
			{key: bridgeEnd.key, ports: over.ports, settings: over, hostEnd: bridgeEnd},
			frame,
		);
	} else if (tag === 0) {
		ground.land(spot, end);
	}
}

/** A switch, a router that carries multicast, or a bridge in a server. */
type Bridge<End> = {
	readonly key: string;
	readonly ports: readonly string[];
	readonly settings: Snooper | null;
	/** The server's own interface on its bridge. */
	readonly hostEnd?: End;
};

function enterBridge<End extends AtPort<End>, Spot>(
	walk: Walk<End, Spot>,
	bridge: Bridge<End>,
	frame: Frame<End, Spot>,
): void {
	const {ground} = walk;
	const {end, tag, spot} = frame;
	if (ground.hears(end)) {
		ground.land(spot, end);
		return;
	}
	const vlan = ground.blockedPorts.has(end.key) ? null : vlanInside(end.port.vlans, tag);
	if (vlan !== null && flood(walk, bridge, {end, tag: vlan, spot})) {
		ground.onPass(spot, end);
		if (bridge.hostEnd !== undefined) {
			rise(walk, {end: bridge.hostEnd, tag: vlan, spot});
		}
	}
}

/** Sends a frame out of every other port of a bridge. Returns `false` if the bridge drops it or has already forwarded it. */
function flood<End extends AtPort<End>, Spot>(
	walk: Walk<End, Spot>,
	{key, ports, settings}: Bridge<End>,
	{end: entry, tag: vlan, spot}: Frame<End, Spot>,
): boolean {
	const {ground, loops, passed} = walk;
	const {device} = entry.device;
	if (dropsFrame(ground, device, settings)) {
		return false;
	}
	const leader = ground.mlag.leaders.get(device.id);
	const group = leader === undefined ? null : groupKey(leader, vlan);
	const isFromPeer = ground.mlag.peerPorts.has(entry.key);
	const passedKey = spaced(key, vlan);
	if (passed.has(isFromPeer ? passedKey : (group ?? passedKey))) {
		// Members of a group never loop among themselves, however they are cabled.
		if (!isFromPeer) {
			loops.add(device.id);
		}
		return false;
	}
	passed.add(passedKey).add(group ?? passedKey);
	ground.onFlood(entry, settings);
	const open = ports
		.map(name => beside(entry, name))
		.filter(end => end !== entry && !ground.blockedPorts.has(end.key));
	for (const end of group === null ? open : oncePerAggregate(walk, open, {group, entry})) {
		const tag = tagOutside(end.port.vlans, vlan);
		if (tag !== null) {
			leave(walk, {end, tag, spot});
		}
	}
	return true;
}

/**
 * Without a spanning tree, a Linux bridge passes BPDUs on, and Open vSwitch does not (ofproto-dpif-xlate.c, is_admissible).
 * A switch that the lab merely runs as Open vSwitch is assumed to pass them on.
 */
function dropsFrame<End, Spot>(
	ground: Ground<End, Spot>,
	device: Device,
	bridge: Snooper | null,
): boolean {
	if (!ground.isBpdu) {
		return ground.isMute(device);
	}
	return device.kind === 'switch'
		? device.dropsBpdus === true
		: bridge?.implementation === 'openvswitch';
}

/** Leaves out the aggregate that the frame came from, and those that another member of the group has served. */
function oncePerAggregate<End extends AtPort<End>, Spot>(
	{ground, passed}: Walk<End, Spot>,
	ports: readonly End[],
	{group, entry}: {readonly group: string; readonly entry: End},
): readonly End[] {
	const {aggregates} = ground.mlag;
	passed.add(spaced(group, aggregates.get(entry.key) ?? ''));
	const servedKeys: string[] = [];
	const served = ports.filter(end => {
		const aggregate = aggregates.get(end.key);
		if (aggregate === undefined) {
			return true;
		}
		const key = spaced(group, aggregate);
		const isServed = !passed.has(key) && ground.isMemberUp(end);
		if (isServed) {
			servedKeys.push(key);
		}
		return isServed;
	});
	for (const key of servedKeys) {
		passed.add(key);
	}
	return served;
}

/** Adds a VLAN tag. It avoids a spread, because V8 would give each result its own shape, which slows down every reader. */
function tagged<End, Spot>({end, spot}: Reached<End, Spot>, tag: number): Frame<End, Spot> {
	return {end, tag, spot};
}

function beside<End extends AtPort<End>>({device}: End, name: string): End {
	return device.ends.get(name) ?? bug(`${device.device.id} has no port ${name}`);
}
