/** Builds the parts of routes that cross a tunnel, where each frame becomes a packet on the underlay. */
import {blockOn} from '../hosts/firewall.ts';
import {bug} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import {underlayQuestion} from '../../../model/network/queries/nat.ts';
import {overlayMemberOf} from '../../../model/overlays/_common.ts';
import {pieceBytesMax} from '../../../model/overlays/index.ts';
import {tunnelChannelsAt} from '../../../model/workload/traffic/tunnel-channels.ts';
import type {DaemonName} from '../../interface/effect.types.ts';
import type {OverlayRouting, Quest} from '../net/explore.types.ts';
import type {FabricDevice, PortEnd} from '../net/fabric.types.ts';
import {
	type Encapsulation,
	BARE,
	type PacketGate,
	type PacketFacts,
	type RouteNode,
} from '../net/frames.ts';
import {versionOnCables} from '../net/route-versions.ts';
import type {World} from '../world.ts';
import {throughQueue} from './tunnel-wires.ts';

type Ends = {readonly from: FabricDevice; readonly to: FabricDevice};

/** Finds the route on the underlay, with `last` behind it. `around` is what outer tunnels have added to the frame so far. */
type FindRoute = (ends: Ends, around: Encapsulation, last: RouteNode) => RouteNode | null;

/** The limit on the overhead of nested tunnels. It ends the recursion for a tunnel that would carry its own packets. */
const EXTRA_BYTES_MAX = 1000;

const OPEN_END: RouteNode = {kind: 'arrival', place: -1};

/** Caches the routes of a tunnel's packets, because a mesh changes its paths far more often than the cables beneath it change. */
function createUnderlayRoutes(world: World, overlay: Overlay): FindRoute {
	const {fabric} = world;
	const find: FindRoute = ({from, to}, around, last) => {
		const outer = wrap(overlay, from, around);
		const ends = {from: from.device.id, to: to.device.id};
		const {address, via} = underlayQuestion(world.network, overlay, ends);
		return outer.extraBytes > EXTRA_BYTES_MAX
			? null
			: world.router.unicast(from, address, {around: outer, last, via});
	};
	const kept = new Map<number, {readonly version: number; readonly route: RouteNode}>();
	return (ends, around, last) => {
		if (around !== BARE) {
			return find(ends, around, last);
		}
		const key = ends.from.index * fabric.devices.length + ends.to.index;
		const version = versionOnCables(fabric, ends.from, ends.to);
		const known = kept.get(key);
		if (known?.version === version) {
			return continued(known.route, last);
		}
		const {tunnelsAsked} = fabric;
		const route = find(ends, around, OPEN_END);
		if (route !== null && fabric.tunnelsAsked === tunnelsAsked) {
			kept.set(key, {version, route});
		}
		return route && continued(route, last);
	};
}

/** Copies a route, and puts `last` in the place of its end. */
function continued(node: RouteNode, last: RouteNode): RouteNode {
	switch (node.kind) {
		case 'arrival':
			return last;
		case 'wire': {
			const {wire, extraBytes, pieceBytesMax} = node;
			return {kind: 'wire', wire, extraBytes, pieceBytesMax, next: continued(node.next, last)};
		}
		case 'gate':
			return {kind: 'gate', gate: node.gate, next: node.next.map(next => continued(next, last))};
		case 'turns':
			return {kind: 'turns', turns: {taken: 0}, next: node.next.map(next => continued(next, last))};
	}
}

function wrap(overlay: Overlay, from: FabricDevice, around: Encapsulation): Encapsulation {
	const {underlayPort} = overlayMemberOf(overlay, from.device.id);
	const underlay = from.device.ports.find(({name}) => name === underlayPort);
	return {
		extraBytes: around.extraBytes + overlay.overheadBytes,
		pieceBytesMax: Math.min(
			around.pieceBytesMax + overlay.overheadBytes,
			overlay.splitsLargePackets ? (underlay?.mtuBytes ?? Infinity) : Infinity,
			pieceBytesMax(overlay),
		),
	};
}

/** The current state of an overlay's tunnels, which is queried when a frame reaches one. */
export type TunnelState = {
	/** Whether the daemon at `from` sends frames to `to`. */
	readonly sends: (from: DeviceId, to: DeviceId) => boolean;
	/** Whether the daemon at `to` accepts frames from `from`. */
	readonly receives: (from: DeviceId, to: DeviceId) => boolean;
	/** Returns the largest packet that `from` sends to `to` without fragmenting it. By default there is no limit. */
	readonly unfragmentedBytesMax?: (from: DeviceId, to: DeviceId) => number;
};

type Options = {
	readonly world: World;
	readonly overlay: Overlay;
	readonly state: TunnelState;
	/** The peers to which frames currently go. The default is the other ends of the device's tunnels. */
	readonly neighbours?: (from: DeviceId, kind: Quest['kind']) => readonly DeviceId[];
};

/** Returns the name of an overlay's daemon. It is memoized, because every packet of the daemon looks it up. */
export const daemonName = memoize(({id}: Pick<Overlay, 'id'>): DaemonName => `overlay:${id}`);

/** The time of one pass through a tunnel's software. A round trip has four, two at each end. */
export const daemonPassMs = ({addedRttMs}: Overlay): number => addedRttMs / 4;

/** Finds the route of a daemon's own packets, such as handshakes, to the other end of a tunnel. */
export function underlayRoute(
	{world, overlay}: Pick<Options, 'world' | 'overlay'>,
	from: FabricDevice,
	to: DeviceId,
): RouteNode | null {
	const question = underlayQuestion(world.network, overlay, {from: from.device.id, to});
	return isPortOpen({world, overlay}, from.device.id, to)
		? world.router.throughNat(from, question)
		: null;
}

/** Whether no firewall rule stops the tunnel's UDP packets. */
export const isPortOpen = (
	{world, overlay}: Pick<Options, 'world' | 'overlay'>,
	from: DeviceId,
	to: DeviceId,
): boolean =>
	blockOn(world, {from, to, daemon: daemonName(overlay), protocol: 'udp'}) === undefined;

export function connectTunnels(options: Options): OverlayRouting {
	const {world, overlay, state, neighbours = otherEnds(overlay)} = options;
	const {fabric} = world;
	const underlayRoutes = createUnderlayRoutes(world, overlay);
	const ends = new Map(overlay.members.map(member => [member.device, fabric.endOf(member)]));
	const endOf = (id: DeviceId): PortEnd =>
		ends.get(id) ?? bug(`${id} is no member of ${overlay.id}.`);
	const gate = (
		passes: (load: PacketFacts) => boolean,
		delayMs = daemonPassMs(overlay),
	): PacketGate => ({
		delayMs,
		passes: (_atMs, load) => passes(load),
		counts: false,
	});
	return {
		carriesMulticast: overlay.carriesMulticast,
		neighbours: ({device: {id}}, kind) => neighbours(id, kind).map(endOf),
		relays: ({device}) => overlay.relays.includes(device.id),
		tunnel: ({from, to}, around, next) => {
			const [a, b] = [from.device.id, to.device.id];
			const last: RouteNode = {
				kind: 'gate',
				gate: gate(() => state.receives(a, b) && isPortOpen(options, a, b)),
				next: [throughQueue(world, tunnelChannelsAt(overlay, b).receiving, next)],
			};
			const way = underlayRoutes({from, to}, around, last);
			const takes = (load: PacketFacts): boolean =>
				state.sends(a, b) &&
				(!forbidsFragments(load) ||
					load.packetBytes + around.extraBytes <= (state.unfragmentedBytesMax?.(a, b) ?? Infinity));
			const sentAfterMs = daemonPassMs(overlay) + overlay.relayDelayMs;
			const queued = way && throughQueue(world, tunnelChannelsAt(overlay, a).sending, way);
			return queued && {kind: 'gate', gate: gate(takes, sentAfterMs), next: [queued]};
		},
	};
}

function otherEnds({tunnels}: Overlay): (from: DeviceId) => readonly DeviceId[] {
	return from => tunnels.flatMap(({a, b}) => (a === from ? [b] : b === from ? [a] : []));
}

/** Whether a packet must not be fragmented. Multicast packets are exempt. */
function forbidsFragments({dontFragment, multicast}: PacketFacts): boolean {
	return dontFragment === true && !multicast;
}
