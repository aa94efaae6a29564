/**
 * The keys of tinc's frames over UDP: each node makes one for each other node and sends it along the meta connections, anew
 * whenever it is asked and whenever a neighbour comes into reach; only the newest opens anything (protocol_key.c,
 * send_ans_key). Nobody says which of two that went different ways is the newer one: the later to arrive is taken for it.
 */
import type {DeviceId} from '../../../../core/ids.ts';
import {startProbing} from './probes.ts';
import {invalidateTincRoutes, passOn} from './send-meta.ts';
import {setTincTimer} from './timers.ts';
import type {MetaMessage, TincPeer, Tinc, TincNode} from './tinc.types.ts';

/** A key that does not come is asked for again after 10 s (net_packet.c, send_udppacket). */
const ASK_AGAIN_MS = 10_000;

/** tinc asks as soon as it has a frame for the other; a ring has one some milliseconds after it could. */
const FIRST_FRAME_MS = 5;

/** Asks a peer for its key shortly, and again every 10 s until one has come. */
export function askForKeySoon(node: TincNode, peer: TincPeer): void {
	setTincTimer(node, FIRST_FRAME_MS, () => {
		askForKey(node, peer);
	});
}

function askForKey(node: TincNode, peer: TincPeer): void {
	if (peer.gone || peer.key !== null) {
		return;
	}
	passOn(node, {kind: 'ask-key', from: node.id, to: peer.id});
	setTincTimer(node, ASK_AGAIN_MS, () => {
		askForKey(node, peer);
	});
}

type KeyRequest = MetaMessage & {readonly kind: 'ask-key'};

export function takeKeyRequest(tinc: Tinc, node: TincNode, message: KeyRequest): void {
	if (message.to === node.id) {
		giveKey(tinc, node, message.from);
	} else {
		passOn(node, message);
	}
}

/** Makes a new key for a peer and sends it there. From then on, the node drops what that peer encrypts with an earlier one. */
export function giveKey(tinc: Tinc, node: TincNode, to: DeviceId): void {
	node.keysMade += 1;
	node.keysFor.set(to, node.keysMade);
	invalidateTincRoutes(tinc);
	passOn(node, {kind: 'key', from: node.id, to, key: node.keysMade});
}

export function takeKey(
	tinc: Tinc,
	node: TincNode,
	message: MetaMessage & {readonly kind: 'key'},
): void {
	if (message.to !== node.id) {
		passOn(node, message);
		return;
	}
	const peer = node.peers.get(message.from);
	if (peer !== undefined) {
		peer.key = message.key;
		invalidateTincRoutes(tinc);
		startProbing(tinc, node, peer);
	}
}
