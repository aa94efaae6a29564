/**
 * How corosync's `udp` and `udpu` follow a tunnel's interface that vanishes (totemudp.c, timer_function_netif_check_timeout).
 *
 *   bound ──the interface is gone at a token loss, or at a check while alone──▶ on 127.0.0.1 ──a check each second finds it back──▶ bound
 *
 * Without its address a node cannot even pass the token to itself. So it forms no membership, and keeps reporting its last quorum.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {simulatedHostOf} from '../world.ts';
import type {TransportOptions} from './corosync.types.ts';
import type {TunnelPort} from './host.ts';
import {type ArpCache, resolves} from './stale-arp.ts';

/** corosync's `downcheck`. */
const CHECK_INTERVAL_MS = 1000;

/**
 * The state of the interface that a node has on the ring:
 * - A `TunnelPort`: a tunnel's daemon has created it. Each creation gives a new object, so `===` shows whether it is still the same one.
 * - `null`, "gone": a tunnel's daemon creates it, but it does not exist now.
 * - `undefined`, "permanent": no daemon creates it, so it always exists. A NIC is an example.
 */
type PortState = TunnelPort | null | undefined;

export type RingInterface = {
	readonly exists: () => boolean;
	/** Whether the sockets belong to the interface that exists now. A multicast group is joined on one interface, and ends with it. */
	readonly isBound: () => boolean;
	/** Notes a unicast packet, and returns whether it leaves with the peer's present MAC address. */
	readonly sendsTo: (peer: DeviceId, atMs: number) => boolean;
	/** Binds to the interface as it is now, or to 127.0.0.1 if it is gone. corosync does so when it has lost the token. */
	readonly rebind: (atMs: number) => void;
	/** A node that is the only member checks its tunnel's interface each second, even while it is bound. */
	readonly setAlone: (isAlone: boolean) => void;
	/** The time of the next check, or `Infinity` if none is planned. */
	readonly deadlineMs: () => number;
	/** Runs the check. It notices an interface that has gone or come back, but not one that was replaced between two checks. */
	readonly expire: (atMs: number) => void;
};

export function followRingInterface(
	{world, host, interfaceChanged}: TransportOptions,
	{rings}: Cluster,
): RingInterface {
	const portNames = new Map(rings[0]?.addresses.map(({device, port}) => [device, port]));
	const portOf = (device: DeviceId): PortState =>
		world.hosts.get(device)?.tunnelPorts.get(portNames.get(device) ?? '');
	const currentPort = (): PortState => portOf(host.server.id);
	const prng = world.prng.fork(`arp ${host.server.id} ${host.disk.corosyncStarts}`);
	const arpCache: ArpCache = {entries: new Map(), prng};
	/** The interface as it was when corosync last bound its sockets. While this is `null`, corosync is on 127.0.0.1. */
	let boundPort = currentPort();
	let isAlone = false;
	let nextCheckMs = Infinity;
	const planCheck = (atMs: number): void => {
		const isOnLoopback = boundPort === null;
		const isPermanent = boundPort === undefined;
		nextCheckMs = isOnLoopback || (isAlone && !isPermanent) ? atMs + CHECK_INTERVAL_MS : Infinity;
	};
	const sendsTo = (peer: DeviceId, atMs: number): boolean => {
		const sender = currentPort();
		if (sender?.hasSentArp === false) {
			// A new interface knows no neighbour.
			sender.hasSentArp = true;
			arpCache.entries.clear();
		}
		return (
			sender !== null &&
			resolves(arpCache, {peer: simulatedHostOf(world, peer), port: portOf(peer), atMs})
		);
	};
	planCheck(world.nowMs);
	return {
		exists: () => currentPort() !== null,
		isBound: () => boundPort !== null && boundPort === currentPort(),
		sendsTo,
		rebind: atMs => {
			boundPort = currentPort();
			planCheck(atMs);
		},
		setAlone: alone => {
			isAlone = alone;
			planCheck(world.nowMs);
		},
		deadlineMs: () => nextCheckMs,
		expire: atMs => {
			const hasChanged = (boundPort === null) !== (currentPort() === null);
			if (hasChanged) boundPort = currentPort();
			planCheck(atMs);
			if (hasChanged) interfaceChanged(atMs);
		},
	};
}
