/**
 * The cables that flows cross in the forecast. A bond's hash picks one member for each flow, and nobody knows which in advance.
 * So routes are found once for each "lane": in lane 0 every bond uses its first member, in lane 1 its second, and so on.
 */
import {isSubset} from 'es-toolkit/array';
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {maxOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Cable, Network} from '../../network/network.types.ts';
import {stepsToArrival} from '../../network/queries/arrival.ts';
import {membersInUse} from '../../network/queries/bond-members.ts';
import {findHearers, findPath} from '../../network/queries/find-path.ts';
import {deviceOf, overlayOf, portKey} from '../../network/queries/lookup.ts';
import type {PathStep} from '../../network/queries/path.types.ts';
import {NOTHING_REMOVED, type CableDirection, type Removal} from '../../network/queries/removal.ts';
import {isServerQueue} from '../../network/queries/server-queue.ts';
import {queuesOf} from '../../network/queries/shared-queues.ts';
import {viewOf, viewWithBonds} from '../../network/queries/view.ts';
import type {View} from '../../network/queries/view.types.ts';
import type {Flow} from '../../network/traffic.types.ts';
import {tunnelChannelsAt, type TunnelChannel} from './tunnel-channels.ts';

export type CableChannel = {
	readonly cable: CableId;
	readonly rateBps: number | null;
	readonly queueBytes: number;
	/** Whether the channel's queue is that of a server's NIC. */
	readonly isServerQueue: boolean;
	/** Whether the switches at the cable's ends send corosync's frames first. */
	readonly isPrioritised: boolean;
};

export type RouteChannel = CableChannel | TunnelChannel;

export const isCable = (channel: RouteChannel): channel is CableChannel => channel.cable !== null;
export const isTunnel = (channel: RouteChannel): channel is TunnelChannel => channel.cable === null;

export type ChannelRoute = {
	/** The queues on the way. Cables that share a NIC have one channel. */
	readonly channels: readonly RouteChannel[];
	readonly cables: readonly CableId[];
	readonly tunnelBytes: number;
	/** The cables' delays with their jitter, and what tunnels' daemons add. */
	readonly oneWayDelayMsMax: number;
};

export type FlowEnds = Pick<Flow, 'from' | 'to' | 'address'>;

/** Finds the route of a flow, or `null` if there is none. */
export type Lane = (ends: FlowEnds) => ChannelRoute | null;

export function lanesOf(network: Network, removal: Removal): readonly Lane[] {
	return lanesIn(viewOf(network, removal));
}

/**
 * Whether corosync skips this direction's queue. kronosnet marks its sockets as interactive (libknet, transport_common.c,
 * SO_PRIORITY), but nothing overtakes what a server has already handed to its NIC.
 */
export function skipsQueue(network: Network, cable: Cable, direction: CableDirection): boolean {
	const channel = channelsOf(network)[direction].get(cable.id);
	return channel !== undefined && !delaysCorosync(channel);
}

export const delaysCorosync = (channel: RouteChannel): boolean =>
	channel.isServerQueue || !channel.isPrioritised;

function isPrioritised(network: Network, {a, b}: Cable): boolean {
	const others = [a.device, b.device].filter(id => deviceOf(network, id).kind !== 'server');
	return others.length > 0 && isSubset(network.traffic.prioritySwitches, others);
}

const lanesIn = memoize((view: View): readonly Lane[] => {
	const bonds = [...view.lookup.ends.values()]
		.filter(({port}) => port.over?.kind === 'bond')
		.map(end => ({key: end.key, members: membersInUse(view, end)}));
	const count = maxOf(
		bonds.map(({members}) => members.length),
		1,
	);
	return Array.from({length: count}, (_, lane) => {
		if (lane === 0) {
			return laneIn(view, lane);
		}
		const rotated = bonds.map(({key, members}) => {
			const first = lane % Math.max(1, members.length);
			return [key, [...members.slice(first), ...members.slice(0, first)]] as const;
		});
		return laneIn(viewWithBonds(view, new Map(rotated)), lane);
	});
});

function laneIn(view: View, lane: number): Lane {
	const known = new Map<FlowEnds, ChannelRoute | null>();
	const unchanged = unchangedRoutes(view, lane);
	return ends => {
		let route = unchanged(ends) ?? known.get(ends);
		if (route === undefined) {
			route = findRoute(view, ends);
			known.set(ends, route);
		}
		return route;
	};
}

/** Reuses the route objects that a failure does not touch. It reuses none if spanning tree or tunnels may have moved any route. */
function unchangedRoutes(view: View, lane: number): Lane {
	const {network, removal, mlag, blockedPorts} = view;
	const lost = removal === NOTHING_REMOVED ? null : touchedCables(view);
	if (lost === null) {
		return () => null;
	}
	const healthyView = viewOf(network, NOTHING_REMOVED);
	const healthy = lanesIn(healthyView)[lane];
	const isTreeMoved = [...blockedPorts].some(port => !healthyView.blockedPorts.has(port));
	if (healthy === undefined || isTreeMoved || mlag.isDualActive) {
		return () => null;
	}
	return ends => {
		const route = healthy(ends);
		return route?.cables.some(cable => lost.has(cable)) === false ? route : null;
	};
}

/** Returns the cables whose routes a failure may change, or `null` if it may change any. */
function touchedCables({network, removal, mlag, reusable}: View): ReadonlySet<CableId> | null {
	const cablesOf = (devices: ReadonlySet<DeviceId>): readonly CableId[] =>
		network.cables
			.filter(({a, b}) => devices.has(a.device) || devices.has(b.device))
			.map(({id}) => id);
	if (network.overlays.length === 0) {
		return new Set([...removal.cables, ...mlag.suspended, ...cablesOf(removal.devices)]);
	}
	// A tunnel also dies with its way back, which may take another cable of the same server.
	const losesTunnels = removal.overlays.size + removal.tunnels.size > 0;
	return reusable === null || losesTunnels ? null : new Set(cablesOf(reusable.except));
}

function findRoute(view: View, ends: FlowEnds): ChannelRoute | null {
	const steps = stepsBetween(view, ends);
	return steps === undefined ? null : routeAlong(view, steps);
}

function stepsBetween(view: View, {from, to, address}: FlowEnds): readonly PathStep[] | undefined {
	if (address !== null) {
		return findPath(view, {from: from.device, address})?.steps;
	}
	const arrival = findHearers(view, from).get(portKey(to));
	return arrival && stepsToArrival(arrival);
}

function routeAlong(view: View, steps: readonly PathStep[]): ChannelRoute {
	const channels: RouteChannel[] = [];
	const cables: CableId[] = [];
	let tunnelBytes = 0;
	let oneWayDelayMsMax = 0;
	for (const step of steps) {
		if (step.kind === 'cable') {
			const channel = channelsOf(view.network)[step.direction].get(step.cable);
			if (channel !== undefined) {
				const chosen = chosenChannel(view, channel);
				channels.push(...chosen.queues);
				cables.push(chosen.cable);
				oneWayDelayMsMax += chosen.oneWayDelayMsMax;
			}
		} else {
			const overlay = overlayOf(view.network, step.overlay);
			const beneath = routeAlong(view, step.path.steps);
			channels.push(
				tunnelChannelsAt(overlay, step.from).sending,
				...beneath.channels,
				tunnelChannelsAt(overlay, step.to).receiving,
			);
			cables.push(...beneath.cables);
			tunnelBytes = Math.max(tunnelBytes, overlay.overheadBytes + beneath.tunnelBytes);
			oneWayDelayMsMax += overlay.addedRttMs / 2 + overlay.relayDelayMs + beneath.oneWayDelayMsMax;
		}
	}
	return {channels, cables, tunnelBytes, oneWayDelayMsMax};
}

type PluggedChannel = CableChannel & {
	readonly toKey: string;
	readonly fromKey: string;
	readonly oneWayDelayMsMax: number;
	/** The channels in whose queues its frames wait. */
	readonly queues: CableChannel[];
};

/** Picks the cable by which a switch sends into a server's bond. The lane decides this, too. */
function chosenChannel(view: View, channel: PluggedChannel): PluggedChannel {
	const {masters, ends, plugs} = view.lookup;
	const master = masters.get(channel.toKey);
	const bond = master && ends.get(channel.toKey)?.device.ends.get(master.name);
	if (bond === undefined || masters.get(channel.fromKey)?.over?.kind === 'bond') {
		return channel;
	}
	const sender = plugs.get(channel.toKey)?.to.device;
	const plug = membersInUse(view, bond)
		.map(({key}) => plugs.get(key))
		.find(candidate => candidate?.to.device === sender);
	const towards = plug?.direction === 'aToB' ? 'bToA' : 'aToB';
	return (plug && channelsOf(view.network)[towards].get(plug.cable.id)) ?? channel;
}

const channelsOf = memoize((network: Network) => {
	const along = (direction: CableDirection): ReadonlyMap<CableId, PluggedChannel> =>
		new Map(
			network.cables.map(cable => {
				const {rateBps, queueBytes, oneWayDelayMs, jitterMs} = cable.impairment[direction];
				const [from, to] = direction === 'aToB' ? [cable.a, cable.b] : [cable.b, cable.a];
				const channel = {
					cable: cable.id,
					rateBps,
					queueBytes,
					oneWayDelayMsMax: oneWayDelayMs + jitterMs,
					isServerQueue: isServerQueue(cable.kind, deviceOf(network, from.device), rateBps),
					isPrioritised: isPrioritised(network, cable),
					fromKey: portKey(from),
					toKey: portKey(to),
					queues: [],
				};
				return [cable.id, channel];
			}),
		);
	const channels = {aToB: along('aToB'), bToA: along('bToA')};
	for (const cable of network.cables) {
		for (const direction of ['aToB', 'bToA'] as const) {
			const queues = queuesOf(network, {cable, direction}).flatMap(
				queue => channels[queue.direction].get(queue.cable.id) ?? [],
			);
			channels[direction].get(cable.id)?.queues.push(...queues);
		}
	}
	return channels;
});
