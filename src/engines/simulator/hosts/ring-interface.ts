/**
 * How corosync's `udp` and `udpu` follow a tunnel's interface that vanishes (totemudp.c, timer_function_netif_check_timeout).
 *
 *   bound ──token lost, or a look while alone: no interface──▶ on 127.0.0.1 ──a look each second: it is back──▶ bound
 *
 * Without its address a node cannot even pass the token to itself. So it forms no membership, and keeps reporting its last quorum.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {hostOf} from '../world.ts';
import type {TransportOptions} from './corosync.types.ts';
import type {TunnelPort} from './host.ts';
import {type ArpCache, resolves} from './stale-arp.ts';

/** corosync's `downcheck`. */
const LOOK_INTERVAL_MS = 1000;

export type RingInterface = {
	readonly exists: () => boolean;
	/** Whether the sockets belong to the interface that exists now. A multicast group is joined on one interface, and ends with it. */
	readonly isBound: () => boolean;
	/** Notes a unicast packet, and returns whether it leaves with the peer's present MAC address. */
	readonly sendsTo: (peer: DeviceId, atMs: number) => boolean;
	readonly rebind: (atMs: number) => void;
	readonly setAlone: (isAlone: boolean) => void;
	readonly deadlineMs: () => number;
	readonly expire: (atMs: number) => void;
};

export function followRingInterface(
	{world, host, interfaceChanged}: TransportOptions,
	{rings}: Cluster,
): RingInterface {
	const names = new Map(rings[0]?.addresses.map(({device, port}) => [device, port]));
	/** This is `undefined` for an interface that no daemon creates, and that is therefore always there. */
	const portOf = (device: DeviceId): TunnelPort | null | undefined =>
		world.hosts.get(device)?.tunnelPorts.get(names.get(device) ?? '');
	const own = (): TunnelPort | null | undefined => portOf(host.server.id);
	const prng = world.prng.fork(`arp ${host.server.id} ${host.disk.corosyncStarts}`);
	const arpCache: ArpCache = {entries: new Map(), prng};
	let bound = own();
	let isAlone = false;
	let lookMs = Infinity;
	const planLook = (atMs: number): void => {
		lookMs =
			bound === null || (isAlone && bound !== undefined) ? atMs + LOOK_INTERVAL_MS : Infinity;
	};
	const sendsTo = (peer: DeviceId, atMs: number): boolean => {
		const sender = own();
		if (sender?.hasSentArp === false) {
			// A new interface knows no neighbour.
			sender.hasSentArp = true;
			arpCache.entries.clear();
		}
		return (
			sender !== null && resolves(arpCache, {peer: hostOf(world, peer), port: portOf(peer), atMs})
		);
	};
	planLook(world.nowMs);
	return {
		exists: () => own() !== null,
		isBound: () => bound !== null && bound === own(),
		sendsTo,
		rebind: atMs => {
			bound = own();
			planLook(atMs);
		},
		setAlone: alone => {
			isAlone = alone;
			planLook(world.nowMs);
		},
		deadlineMs: () => lookMs,
		expire: atMs => {
			const hasChanged = (bound === null) !== (own() === null);
			if (hasChanged) bound = own();
			planLook(atMs);
			if (hasChanged) interfaceChanged(atMs);
		},
	};
}
