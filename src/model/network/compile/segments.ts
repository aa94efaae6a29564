/**
 * Broadcast domains. Cables, switches, bonds, bridges and tunnels join ports, one VLAN at a time; a router ends a domain.
 * A segment's ports are the ends that can have addresses: those of servers with no other port above them, and those of
 * routers.
 *
 * Each cable, port and bridge is one point for every VLAN tag that the design knows (0: no tag), and what passes a frame
 * from one point to another makes both points one.
 */
import {uniq} from 'es-toolkit/array';
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import type {PortStack} from '../layer2.types.ts';
import type {Cable, Device, Overlay, PortRef, Segment, Switch} from '../network.types.ts';
import {bridgedPorts} from '../queries/masters.ts';
import {subnetOf} from '../subnet.ts';
import {tagOutside} from '../vlan.ts';
import type {DraftDevice, DraftPort, DraftSwitch} from './draft.types.ts';
import {createUnion, type Union} from './union.ts';
import {portNamed} from './drafts.ts';

/** A finished device, or one that is still being compiled. */
type AnyDevice = Device | DraftDevice;
type AnySwitch = Switch | DraftSwitch;
type AnyPort = Device['ports'][number] | DraftPort;
type Devices = ReadonlyMap<string, AnyDevice>;

type Wiring = {
	readonly devices: Devices;
	readonly cables: readonly Cable[];
	readonly overlays: readonly Overlay[];
};

export function compileSegments(wiring: Wiring): readonly Segment[] {
	const tags = tagsOf(wiring.devices);
	const groups = groupsOf(wiring, joinPoints(wiring, tags), tags);
	const segments = groups.map(group => segmentOf(wiring.devices, group));
	// Segments that consist only of a tunnel are listed after the wired ones.
	const isTunnel = ({id}: Segment): boolean => id.startsWith('overlay:');
	return [...segments.filter(segment => !isTunnel(segment)), ...segments.filter(isTunnel)];
}

/** Returns the design's VLAN tags, and a function that names the broadcast domain of a port's frames with one of these tags. */
export function broadcastDomains(wiring: Wiring) {
	const tags = tagsOf(wiring.devices);
	const union = joinPoints(wiring, tags);
	return {tags, domainOf: (port: PortRef, tag: number): string => union.find(endPoint(port, tag))};
}

function joinPoints({devices, cables, overlays}: Wiring, tags: readonly number[]): Union {
	const union = createUnion();
	for (const tag of tags) {
		for (const device of devices.values()) {
			joinDevice(union, device, tag);
		}
		for (const {id, members} of overlays) {
			members.forEach(({device, port}) => {
				union.join(point('overlay', id, tag), portPoint(device, port, tag));
			});
		}
		for (const cable of cables) {
			union.join(endPoint(cable.a, tag), endPoint(cable.b, tag));
		}
	}
	return union;
}

/** All tags that a design names; the untagged frames come first. */
function tagsOf(devices: Devices): readonly number[] {
	const tags = new Set([0]);
	for (const {ports} of devices.values()) {
		for (const {over, vlans} of ports) {
			if (over?.kind === 'vlan') tags.add(over.tag);
			if (typeof vlans?.untagged === 'number') tags.add(vlans.untagged);
			if (vlans !== null && vlans.tagged !== 'all') vlans.tagged.forEach(tag => tags.add(tag));
		}
	}
	return [...tags];
}

function joinDevice(union: Union, device: AnyDevice, tag: number): void {
	if (device.kind === 'switch') {
		joinBridge(
			union,
			{key: point('switch', device.id, tag), device, names: bridgedPorts(device)},
			tag,
		);
	}
	for (const port of device.ports) {
		if (port.over !== null && port.cable === null) {
			joinStack(union, {device, port, over: port.over}, tag);
		}
	}
}

function joinStack(
	union: Union,
	{device, port, over}: {device: AnyDevice; port: AnyPort; over: PortStack},
	tag: number,
): void {
	const upperPoint = portPoint(device.id, port.name, tag);
	if (over.kind === 'vlan') {
		union.join(portPoint(device.id, port.name, 0), portPoint(device.id, over.port, over.tag));
	} else if (over.kind === 'bond') {
		for (const name of over.ports.filter(nic => !hasVlanInterface(device, nic, tag))) {
			union.join(upperPoint, portPoint(device.id, name, tag));
		}
	} else {
		joinBridge(union, {key: upperPoint, device, names: over.ports}, tag);
	}
}

/** `tag` is the VLAN inside the bridge; at each port it leaves with the tag that the port gives it. */
function joinBridge(
	union: Union,
	{key, device, names}: {key: string; device: AnyDevice; names: readonly string[]},
	tag: number,
): void {
	for (const name of names) {
		const port = portNamed<AnyPort>(device, name);
		const outside = port === undefined ? null : tagOutside(port.vlans, tag);
		if (outside !== null && !hasVlanInterface(device, name, outside)) {
			union.join(key, portPoint(device.id, name, outside));
		}
	}
}

/** Whether a server has a VLAN interface with this tag on `parent`. It takes the tagged frames, so the port's bond or bridge never gets them. */
function hasVlanInterface({kind, ports}: AnyDevice, parent: string, tag: number): boolean {
	return (
		kind === 'server' &&
		ports.some(({over}) => over?.kind === 'vlan' && over.port === parent && over.tag === tag)
	);
}

type Group = {
	readonly ports: PortRef[];
	/** The switches, each with the VLAN that the segment has there. */
	readonly switches: Map<AnySwitch, number>;
	/** The cables, each with the tag that the segment's frames have there. */
	readonly cables: Map<Cable, number>;
	readonly overlays: Set<Overlay>;
};

/** A VLAN that no end takes part in is left out; an unused switch is a segment of its own. */
function groupsOf(wiring: Wiring, union: Union, tags: readonly number[]): readonly Group[] {
	const groups = new Map<string, Group>();
	const groupOf = (key: string): Group => {
		const root = union.find(key);
		const known = groups.get(root);
		const group = known ?? {ports: [], switches: new Map(), cables: new Map(), overlays: new Set()};
		groups.set(root, group);
		return group;
	};
	for (const device of wiring.devices.values()) {
		for (const {name} of device.kind === 'switch' ? [] : endPorts(device)) {
			groupOf(portPoint(device.id, name, 0)).ports.push({device: device.id, port: name});
		}
	}
	for (const tag of tags) {
		for (const device of wiring.devices.values()) {
			if (device.kind === 'switch') {
				groupOf(point('switch', device.id, tag)).switches.set(device, tag);
			}
		}
		wiring.cables.forEach(cable => groupOf(endPoint(cable.a, tag)).cables.set(cable, tag));
		wiring.overlays.forEach(overlay =>
			groupOf(point('overlay', overlay.id, tag)).overlays.add(overlay),
		);
	}
	return [...groups.values()].filter(
		({ports, switches}) => ports.length > 0 || [...switches.values()].includes(0),
	);
}

/** Ports that no bond or bridge has taken. */
function endPorts(device: Exclude<AnyDevice, AnySwitch>): readonly AnyPort[] {
	const taken = new Set(
		device.ports.flatMap(({over}) => (over === null || over.kind === 'vlan' ? [] : over.ports)),
	);
	return device.ports.filter(({name}) => !taken.has(name));
}

function segmentOf(devices: Devices, group: Group): Segment {
	const {ports} = group;
	const switches = [...group.switches.keys()];

	const overlays = [...group.overlays];
	return {
		id: segmentId(group),
		ports,
		switches: switches.map(({id}) => id),
		overlay: overlays[0]?.id ?? null,
		subnets: subnetsOf(devices, ports),
	};
}

/** Names a segment after what holds it together, so that the name is meaningful and stays when other parts change. */
function segmentId({ports, switches, cables, overlays}: Group): string {
	const [firstSwitch] = switches;
	const [firstCable] = cables;
	const [firstOverlay] = overlays;
	const [firstPort] = ports;
	if (firstSwitch !== undefined) {
		const [{id}, vlan] = firstSwitch;
		return `switch:${id}${vlan === 0 ? '' : `/${vlan}`}`;
	}
	if (firstOverlay !== undefined && cables.size === 0) return `overlay:${firstOverlay.id}`;
	if (firstCable !== undefined) {
		const [{kind, id}, tag] = firstCable;
		return `${kind}:${id}${tag === 0 ? '' : `/${tag}`}`;
	}
	return firstPort === undefined ? 'empty' : `port:${firstPort.device}.${firstPort.port}`;
}

function subnetsOf(devices: Devices, ports: readonly PortRef[]): readonly string[] {
	const subnets = ports.flatMap(
		({device, port}) =>
			portNamed<AnyPort>(devices.get(device), port)?.addresses.map(subnetOf) ?? [],
	);
	return uniq(subnets);
}

const point = (kind: string, id: DeviceId | OverlayId, tag: number): string =>
	`${kind} ${id} ${tag}`;

const portPoint = (device: DeviceId, port: string, tag: number): string =>
	`port ${device}.${port} ${tag}`;

const endPoint = ({device, port}: PortRef, tag: number): string => portPoint(device, port, tag);
