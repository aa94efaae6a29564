/** The segments of TCP connections on their way from one machine's kernel to the other's, and what a kernel answers by itself. */
import {blockOn} from './firewall.ts';
import {answerQuestion} from '../../../model/network/queries/nat.ts';
import {launch, type Packet} from '../net/frames.ts';
import type {World} from '../world.ts';
import type {Host, PortOwner} from './host.ts';

/** The other end of a connection: its machine, the daemon there, and the address that it is called by. */
export type TcpPeer = {
	readonly host: Host;
	readonly service: PortOwner;
	readonly address: string;
	/** The public address of the firewall that it called through. The connection does not outlive a change of that. */
	readonly natAddress?: string | undefined;
};

export type Numbered = {readonly seq: number; readonly message: unknown};

export type TcpSegment = Numbered & {
	readonly kind: 'open' | 'opened' | 'data' | 'confirm' | 'reset';
	readonly connection: number;
	readonly from: TcpPeer;
};

/** Where a segment comes in: a daemon's port, whether or not somebody listens there. */
type Kernel = {readonly world: World; readonly host: Host; readonly service: PortOwner};

/** IP and TCP headers with time stamps, and a small message. */
const SEGMENT_BYTES = 52 + 120;

/** The empty payload of an `open`, `opened` or `reset` segment, which stand for SYN, SYN-ACK and RST. */
export const NOTHING: Numbered = {seq: 0, message: null};

/** Answers a segment with a reset, as a kernel does if it has no such connection. */
export function refuseSegment({world, host, service}: Kernel, to: TcpSegment): void {
	if (to.kind === 'reset') {
		return;
	}
	const address = world.router.sourceAddress(host.device, to.from.address) ?? '';
	const from = {host, service, address};
	transmit(world, {kind: 'reset', connection: to.connection, from, ...NOTHING}, to.from);
}

/** Sends it on the way that there is now; without one it is lost, and its sender's timers must notice. */
export function transmit(world: World, segment: TcpSegment, peer: TcpPeer): void {
	const {device} = segment.from.host;
	// qnetd only answers the connections that nodes have opened.
	const route =
		segment.from.service === 'corosync-qnetd'
			? world.router.throughNat(
					device,
					answerQuestion(world.network, device.device.id, peer.address),
				)
			: world.router.unicast(device, peer.address);
	const hasMoved =
		peer.natAddress !== undefined &&
		peer.natAddress !== world.router.natAddress({from: device.device.id, address: peer.address});
	if (route === null || hasMoved) {
		return;
	}
	const packet: Packet<TcpSegment> = {
		sender: segment.from.service,
		packetBytes: SEGMENT_BYTES,
		multicast: false,
		body: segment,
		arrive: (_device, body, atMs) => {
			const {host, service} = peer;
			const listener = host.listeners.get(service);
			const block = blockOn(world, {
				from: device.device.id,
				to: host.server.id,
				daemon: service,
				protocol: 'tcp',
			});
			if (listener !== undefined && block === undefined) {
				listener(body, atMs);
			} else if (host.device.powered && block !== 'drop') {
				refuseSegment({world, host, service}, body);
			}
		},
	};
	launch(world.queue, packet, {route, startMs: world.nowMs + world.profile.echoMs});
}
