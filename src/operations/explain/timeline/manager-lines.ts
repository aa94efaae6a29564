/** What Pacemaker, the HA manager and Proxmox VE’s jobs show of nodes where corosync’s lines are missing. */
import {
	type Follow,
	isAway,
	latestNodeState,
	setNodeState,
	type Sweep,
	type TrackedNode,
	UNKNOWN,
} from './node-states.ts';
import {type ClusterLog, SHUTDOWN_MS, hasSource, loggedBy} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {indexAt, itemsBetween} from '../reading/time-search.ts';
import {namesIn} from '../reading/lines.ts';

/** Updates a peer's state from a line of Pacemaker or the HA manager. They refer to nodes by name, and report a change later than corosync. */
export const followNamed: Follow = (node, observation, {nodes, log}) => {
	const {kind, atMs} = observation;
	const peer = peerOf(node, observation, nodes);
	if (peer === undefined) {
		return;
	}
	const {status} = latestNodeState(peer);
	// A node may be back before its fencing is confirmed.
	const wasAway = peer.states
		.slice(Math.max(0, indexAt(peer.states, atMs - 300_000) - 1))
		.some(state => isAway(state.status));
	if (kind === 'peer-back') {
		setNodeState(
			peer,
			atMs,
			status === 'out' && node.formed.length === 0 ? {status: 'quorate'} : latestNodeState(peer),
		);
	} else if (status === 'unknown' || (kind === 'fenced' && !wasAway)) {
		const isOrderly = kind === 'peer-lost' && wasStopped(peer, atMs, log);
		setNodeState(peer, atMs, {status: 'out', members: null, isOrderly});
	}
};

function peerOf(
	writer: TrackedNode,
	{kind, names = [], nodes: ids = []}: Observation,
	nodes: Sweep['nodes'],
): TrackedNode | undefined {
	const peer =
		nodes.get(names[0] ?? '') ?? [...nodes.values()].find(({nodeid}) => ids.includes(nodeid));
	// A Pacemaker that stops reports its own node as lost.
	return peer === writer && kind === 'peer-lost' ? undefined : peer;
}

/**
 * Whether a node was stopped on purpose. corosync's leave message comes just before the loss. Pacemaker announces a stop, and
 * moves the resources away first.
 */
const wasStopped = ({name}: TrackedNode, atMs: number, log: ClusterLog): boolean =>
	itemsBetween(log.ofKind('peer-stopped'), atMs - SHUTDOWN_MS, atMs).some(stop =>
		stop.names === undefined
			? stop.atMs >= atMs - 30_000
			: stop.names.includes(name) &&
				!namesIn(itemsBetween(log.ofKind('peer-back'), stop.atMs, atMs)).includes(name),
	) || loggedBy(log, name)('pacemaker-stopped', atMs - 30_000, atMs);

export const followPacemakerStop: Follow = (node, {atMs}, sweep) => {
	if (!hasSource(sweep.log, node.name, 'corosync')) {
		setNodeState(node, atMs, UNKNOWN);
		forgetUnwitnessed(node, atMs, sweep);
	}
};

/** Forgets the state of nodes without a log, once the last node that reported on them has stopped. */
export function forgetUnwitnessed(stopped: TrackedNode, atMs: number, {nodes}: Sweep): void {
	const peers = [...nodes.values()].filter(peer => peer !== stopped);
	const hasWitness = peers.some(
		peer => peer.hasLog && peer.untilMs > atMs && latestNodeState(peer).status !== 'down',
	);
	for (const peer of hasWitness ? [] : peers) {
		if (!peer.hasLog && latestNodeState(peer).status === 'out') {
			setNodeState(peer, atMs, UNKNOWN);
		}
	}
}

/**
 * Counts a node that fences another as quorate, even if a peer has reported it lost.
 * Only Pacemaker's lines have a `what`, and it fences only with quorum.
 */
export const followFencing: Follow = (node, observation, sweep) => {
	const {atMs, what, names = []} = observation;
	if (what !== undefined && !names.includes(node.name) && latestNodeState(node).status === 'out') {
		setNodeState(node, atMs, {status: 'quorate', members: [node.nodeid]});
	} else {
		followNamed(node, observation, sweep);
	}
};

/** A node of which nothing else is known counts as without quorum for as long as its commands fail for that reason. */
export const followRefusal: Follow = (node, {atMs, lastMs}, {log}) => {
	const isBrief = loggedBy(log, node.name)('quorum', atMs, atMs + BOOT_WAIT_MS);
	if (latestNodeState(node).status === 'unknown' && !isBrief) {
		setNodeState(node, atMs, {status: 'no-quorum'});
		if (
			node.untilMs > lastMs + BOOT_WAIT_MS &&
			node.formed.every(membership => membership.atMs < lastMs)
		) {
			setNodeState(node, lastMs + REFUSALS_APART_MS, UNKNOWN);
		}
	}
};

/** Jobs that start at boot fail until the node has joined. */
const BOOT_WAIT_MS = 120_000;
/** pvescheduler tries every minute. */
const REFUSALS_APART_MS = 60_000;
