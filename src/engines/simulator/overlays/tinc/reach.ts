/** What follows when a node's edges have changed: whom it reaches now, and what it forgets of those that are gone. */
import type {DeviceId} from '../../../../core/ids.ts';
import {deleteEdge, edgeOf, hasReverse, nextHops, type TincEdgeEnds} from './graph.ts';
import {askForKeySoon, giveKey} from './keys.ts';
import {FRAME_BYTES_MAX} from './sizes.ts';
import {invalidateTincRoutes, isActive, broadcastMeta} from './send-meta.ts';
import type {Tinc, TincNode} from './tinc.types.ts';

/** tinc's graph(), after an edge has come or gone: nodes that come into reach exchange keys, nodes that leave it are forgotten. */
export function updateReach(tinc: Tinc, node: TincNode, edge: TincEdgeEnds): void {
	if (!hasReverse(node.graph, edge)) {
		return;
	}
	const hops = nextHops(node.graph, node.id);
	node.hops = hops;
	for (const [id, peer] of node.peers) {
		if (!hops.has(id)) {
			peer.gone = true;
			node.peers.delete(id);
		}
	}
	for (const id of hops.keys()) {
		if (!node.peers.has(id)) {
			const peer = {
				id,
				key: null,
				leastBytes: 0,
				mostBytes: FRAME_BYTES_MAX,
				probes: 0,
				isProbing: false,
				gone: false,
			};
			node.peers.set(id, peer);
			if (isActive(node, id)) {
				giveKey(tinc, node, id);
			}
			askForKeySoon(node, peer);
		}
	}
	invalidateTincRoutes(tinc);
}

/** Deletes the edge from an unreachable peer to this node, and announces that. Its owner cannot withdraw it any more. */
export function forgetEdgeFrom(node: TincNode, peer: DeviceId): void {
	const edge = edgeOf(node.graph, peer, node.id);
	if (edge !== undefined && !node.peers.has(peer)) {
		deleteEdge(node.graph, edge);
		broadcastMeta(node, {kind: 'del-edge', from: peer, to: node.id});
	}
}
