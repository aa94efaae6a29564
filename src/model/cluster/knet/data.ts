import {messageBytes, type TotemMessage} from '../totem/messages.ts';
import {dataPacketBytes} from './sizes.ts';
import {
	findKnetPeer,
	isReachable,
	type KnetPacket,
	type KnetPeer,
	type KnetState,
	type KnetTurn,
} from './state.ts';

type DataPacket = Extract<KnetPacket, {kind: 'data'}>;

export type Send = {
	readonly to: number | 'all' | readonly KnetPeer[];
	readonly message: TotemMessage;
};

/**
 * Sends a message to the reachable peers. Others are left out without an error (threads_tx.c:240-330). The caller must
 * loop back packets that a node sends to itself.
 */
export function sendData(state: KnetState, {to, message}: Send, turn: KnetTurn): void {
	state.seq += 1;
	const peers =
		to === 'all' ? state.peers : typeof to === 'number' ? [findKnetPeer(state, to)] : to;
	const {seq, userBytesMax} = state;
	const {nodeid: from, framing} = state.config;
	const bytes = messageBytes(message);
	const fragments = Math.ceil(bytes / userBytesMax);
	for (let fragment = 0; fragment < fragments; fragment += 1) {
		const packetBytes = dataPacketBytes(
			Math.min(userBytesMax, bytes - fragment * userBytesMax),
			framing,
		);
		const packet: DataPacket = {kind: 'data', from, seq, fragment, fragments, message};
		for (const peer of peers) {
			if (peer !== undefined) {
				dispatch(state, {peer, packetBytes, packet}, turn);
			}
		}
	}
}

/** threads_rx.c:435: only from peers that this node reaches, and each message once. */
export function receiveDataPacket(state: KnetState, packet: DataPacket, turn: KnetTurn): void {
	const peer = findKnetPeer(state, packet.from);
	if (peer === undefined || !isReachable(peer)) {
		return;
	}
	const slot = packet.seq & (peer.seen.length - 1);
	if (packet.seq <= peer.highestSeq && peer.seen[slot] === packet.seq) {
		return;
	}
	if (packet.fragments === 1 || isComplete(peer, packet)) {
		peer.seen[slot] = packet.seq;
		peer.highestSeq = Math.max(peer.highestSeq, packet.seq);
		turn.sink.deliver(packet.message, packet.from);
	}
}

type Dispatch = {
	readonly peer: KnetPeer;
	readonly packetBytes: number;
	readonly packet: DataPacket;
};

function dispatch(state: KnetState, {peer, packetBytes, packet}: Dispatch, turn: KnetTurn): void {
	for (const link of peer.active) {
		turn.sink.transmit(packet, {to: peer.nodeid, link: link.number, packetBytes});
		if (state.config.policy === 'rr') {
			break;
		}
	}
	if (state.config.policy === 'rr' && packet.fragment === packet.fragments - 1) {
		peer.active = [...peer.active.slice(1), ...peer.active.slice(0, 1)];
	}
}

function isComplete(peer: KnetPeer, packet: DataPacket): boolean {
	const received = peer.fragments.get(packet.seq) ?? new Set();
	received.add(packet.fragment);
	if (received.size === packet.fragments) {
		peer.fragments.delete(packet.seq);
		return true;
	}
	peer.fragments.set(packet.seq, received);
	return false;
}
