/** Where a frame gets to while parts of the network are out of order. It crosses a tunnel as a packet of its own on the underlay. */
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import {keyJoiner} from '../../../core/key-joiner.ts';
import type {PortRef} from '../network.types.ts';
import {isBondMemberInUse, membersInUse} from './bond-members.ts';
import {floodedPorts, portsTowards} from './flooded-ports.ts';
import {overlayOf, portKey, type NetworkEnd} from './lookup.ts';
import type {Arrival, PathStep} from './path.types.ts';
import {stepThrough, tunnelsFrom} from './tunnel-steps.ts';
import type {View} from './view.types.ts';
import {walkFrom, type Ground, type Reached} from './walk.ts';

/**
 * Every port of servers and routers that hears the frame, the start left out, by `device.port`; none in a loop. Where that depends
 * on a bond's hash, only those that hear it either way.
 */
export function floodFrom(
	view: View,
	start: PortRef,
	{multicast, towards}: Pick<Flood, 'multicast' | 'towards'>,
): ReadonlyMap<string, Arrival> {
	const heard = floodBy(view, start, {multicast, towards, member: 0});
	if (!view.mlag.isDualActive) {
		return heard;
	}
	const otherwise = floodBy(view, start, {multicast, towards, member: -1});
	return new Map([...heard].filter(([key]) => otherwise.has(key)));
}

type Flood = {
	readonly multicast: boolean;
	readonly isBpdu?: boolean;
	/** Whether bonds send through their first or their last member. */
	readonly member: 0 | -1;
	/** Leaves out the servers that pass nothing on, except this one. `null` leaves out all, which still finds loops, and `undefined` none. */
	readonly towards?: DeviceId | null | undefined;
	readonly onFlood?: Ground<NetworkEnd, Arrival>['onFlood'];
};

export function floodBy(view: View, start: PortRef, flood: Flood): ReadonlyMap<string, Arrival> {
	const {arrivals, loops} = spread(view, start, flood);
	arrivals.delete(portKey(start));
	// What goes round for ever fills the domain, so that nothing else gets through.
	return loops.size > 0 ? new Map() : arrivals;
}

/** Returns the switches and bridging servers that a frame from this port reaches twice, which means that it circles for ever. */
export function loopsFrom(view: View, start: PortRef): ReadonlySet<DeviceId> {
	return spread(view, start, {multicast: false, member: 0, towards: null}).loops;
}

/** The switches that pass on a frame from this port. */
export function switchesReachedFrom(view: View, start: PortRef): ReadonlySet<DeviceId> {
	const switches = new Set<DeviceId>();
	const onFlood = ({device}: NetworkEnd): void => void switches.add(device.device.id);
	const {loops} = spread(view, start, {multicast: false, member: 0, onFlood});
	return loops.size > 0 ? new Set() : switches;
}

function spread(
	view: View,
	start: PortRef,
	flood: Flood,
): {readonly arrivals: Map<string, Arrival>; readonly loops: ReadonlySet<DeviceId>} {
	const arrivals = new Map<string, Arrival>();
	const end = view.lookup.ends.get(portKey(start));
	if (end === undefined || view.removal.devices.has(start.device)) {
		return {arrivals, loops: new Set()};
	}
	const ground = groundOf(view, flood, arrivals);
	return {arrivals, loops: walkFrom(ground, {end, spot: {port: start, from: null, step: null}})};
}

const inVlan = keyJoiner(' ');

function groundOf(
	view: View,
	{multicast, isBpdu = false, member, towards, onFlood = () => undefined}: Flood,
	arrivals: Map<string, Arrival>,
): Ground<NetworkEnd, Arrival> {
	const {lookup, network, removal, mlag} = view;
	const taken = new Map<string, NetworkEnd>();
	const isMute = (device: DeviceId): boolean => multicast && removal.multicastBlockedAt.has(device);
	return {
		lookup,
		blockedPorts: view.blockedPorts,
		isMulticast: multicast,
		isBpdu,
		mlag,
		portsOf:
			towards === undefined ? floodedPorts : device => portsTowards(network, device, towards),
		isMemberUp: end => isBondMemberInUse(view, end),
		cross: ({key}, from) => {
			const plug = lookup.plugs.get(key);
			if (plug === undefined) {
				return undefined;
			}
			const {cable, direction, to} = plug;
			const isCut =
				mlag.suspended.has(cable.id) ||
				removal.cables.has(cable.id) ||
				removal.oneWayCuts.get(cable.id) === direction;
			const isFiltered = multicast && cable.impairment[direction].blocksMulticast;
			return isCut || isFiltered || removal.devices.has(to.device)
				? null
				: reached(view, to, {from, step: {kind: 'cable', cable: cable.id, direction}});
		},
		tunnel: (id, {end, spot: from}, except) =>
			multicast && !overlayOf(network, id).carriesMulticast
				? []
				: throughTunnels(view, {id, from, device: end.device.device.id, except}),
		relays: (id, {device}) =>
			overlayOf(network, id).relays.includes(device.device.id) && !isMute(device.device.id),
		nicOf: bond => membersInUse(view, bond).at(member)?.port.name ?? null,
		takes: (bond, nic, tag) => {
			if (!membersInUse(view, bond).includes(nic)) {
				return false;
			}
			const key = inVlan(bond.key, tag);
			// Of the copies that a switch floods to the NICs of one bond, the bond takes one. Another on the same NIC has gone round a loop.
			const first = taken.get(key) ?? nic;
			taken.set(key, first);
			return first === nic;
		},
		// A blocked port hears the frame, which is how bridges learn of each other.
		hears: ({key}) => view.blockedPorts.has(key),
		isMute: device =>
			isMute(device.id) || (multicast && device.kind !== 'server' && !device.carriesMulticast),
		onFlood,
		onPass: () => undefined,
		land: (arrival, {key, device, port}) => {
			if (!arrivals.has(key)) {
				arrivals.set(key, {
					from: arrival.from,
					step: arrival.step,
					port: {device: device.device.id, port: port.name},
				});
			}
		},
	};
}

function reached(
	{lookup}: View,
	port: PortRef,
	how: {readonly from: Arrival; readonly step: PathStep},
): Reached<NetworkEnd, Arrival> | null {
	const end = lookup.ends.get(portKey(port));
	return end === undefined ? null : {end, spot: {from: how.from, step: how.step, port}};
}

type TunnelEntry = {
	readonly id: OverlayId;
	readonly from: Arrival;
	readonly device: DeviceId;
	readonly except: ReadonlySet<DeviceId>;
};

function throughTunnels(
	view: View,
	{id, from, device, except}: TunnelEntry,
): readonly Reached<NetworkEnd, Arrival>[] {
	const ends: Reached<NetworkEnd, Arrival>[] = [];
	for (const tunnel of tunnelsFrom(overlayOf(view.network, id), device)) {
		const step = except.has(tunnel.to.device) ? null : stepThrough(view, tunnel);
		const end = step && reached(view, tunnel.to, {from, step});
		if (end !== null) {
			ends.push(end);
		}
	}
	return ends;
}
