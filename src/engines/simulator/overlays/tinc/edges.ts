/**
 * How a tinc node handles the edges that its peers announce (protocol_edge.c).
 *
 * Every request bears a random number, which stays the same when it is passed on, and a node drops a request that it has seen
 * (protocol.c, seen_request). Without that, the news that an edge has come and gone would chase each other round the mesh.
 * Here the identity of the message stands for that number.
 */
import {wholeSecondsMs} from '../../../../model/cluster/ha/times.ts';
import {addEdge, deleteEdge, edgeOf, type TincEdge} from './graph.ts';
import {forgetEdgeFrom, updateReach} from './reach.ts';
import {sendMeta, broadcastMeta} from './send-meta.ts';
import type {EdgeRequest, Meta, Tinc, TincNode} from './tinc.types.ts';

type Received<Kind> = {readonly meta: Meta; readonly message: EdgeRequest & {readonly kind: Kind}};

/** A node corrects wrong announcements of its own edges. An edge that it knows already goes no further. */
export function takeEdge(tinc: Tinc, node: TincNode, {meta, message}: Received<'add-edge'>): void {
	if (!isFirstSight(tinc, node, message)) {
		return;
	}
	const {edge} = message;
	const {from, to, weight} = edge;
	const known = edgeOf(node.graph, from, to);
	if (known?.weight === weight) {
		return;
	}
	if (from === node.id) {
		sendMeta(
			node,
			meta,
			known === undefined ? {kind: 'del-edge', from, to} : {kind: 'add-edge', edge: known},
		);
		return;
	}
	addEdge(node.graph, edge);
	broadcastMeta(node, message, meta);
	updateReach(tinc, node, edge);
}

/** Most of a new peer's edges are known already. Those requests go no further, so they need not be remembered. */
export function takeListedEdge(
	tinc: Tinc,
	node: TincNode,
	{meta, edge}: {readonly meta: Meta; readonly edge: TincEdge},
): void {
	if (edgeOf(node.graph, edge.from, edge.to)?.weight !== edge.weight) {
		takeEdge(tinc, node, {meta, message: {kind: 'add-edge', edge}});
	}
}

export function takeEdgeAway(
	tinc: Tinc,
	node: TincNode,
	{meta, message}: Received<'del-edge'>,
): void {
	const edge = edgeOf(node.graph, message.from, message.to);
	if (!isFirstSight(tinc, node, message) || edge === undefined) {
		return;
	}
	if (edge.from === node.id) {
		sendMeta(node, meta, {kind: 'add-edge', edge});
		return;
	}
	broadcastMeta(node, message, meta);
	deleteEdge(node.graph, edge);
	updateReach(tinc, node, edge);
	forgetEdgeFrom(node, edge.to);
}

/** Remembers the request, and says whether it was new. */
function isFirstSight({world}: Tinc, {pastRequests}: TincNode, request: EdgeRequest): boolean {
	if (pastRequests.has(request)) {
		return false;
	}
	pastRequests.set(request, world.nowMs);
	return true;
}

/** A request is remembered for `PingInterval` (protocol.c, age_past_requests). */
export function agePastRequests({world, options}: Tinc, {pastRequests}: TincNode): void {
	for (const [request, seenMs] of pastRequests) {
		if (wholeSecondsMs(seenMs) + options.pingIntervalMs > wholeSecondsMs(world.nowMs)) {
			return;
		}
		pastRequests.delete(request);
	}
}
