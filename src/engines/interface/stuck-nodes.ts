/**
 * Finds the nodes that have long lost their token and form no membership. votequorum counts only after a new membership, so such a node
 * keeps reporting the quorum of its old one, although it can send and write nothing. Both engines record that it has no working quorum.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import {followBeliefs, beliefSubjectOf} from './beliefs.ts';
import type {Happening, HistoryEvent} from './history.types.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

/** A round is a token and a consensus timeout. One failure takes less than one round after the lost token, and a second failure meanwhile less than two. */
const ROUNDS_MAX = 2;

type Recorder = {
	readonly record: (happening: Happening) => void;
	readonly after: (delayMs: number, call: () => void) => void;
};

/** Returns the function that has to see every event of the history as it is recorded. */
export function watchStuckNodes(
	cluster: Cluster | null,
	{record, after}: Recorder,
): (event: Happening) => void {
	if (cluster === null) return () => undefined;
	const {members, totem} = cluster;
	const {see} = followBeliefs(devicesOfEnds(members));
	/** The loss of the token since which each node has formed no membership. */
	const losses = new Map<DeviceId, Happening>();
	const rings = new Map<DeviceId, string>();
	return event => {
		const beliefs = see(event);
		const ended = endsForming(event);
		if (ended !== null) losses.delete(ended);
		if (event.kind === 'membership') {
			rings.set(event.node, `${event.ringId.representative} ${event.ringId.seq}`);
		}
		if (event.kind !== 'token-lost') return;
		// Only the first member to time out need log the loss. Its log may be read after the others' next membership.
		const ring = rings.get(event.node);
		for (const [node, belief] of beliefs) {
			if (belief.state !== 'running' || rings.get(node) !== ring || losses.has(node)) continue;
			losses.set(node, event);
			after(ROUNDS_MAX * (totem.effectiveTokenMs + totem.consensusMs), () => {
				if (losses.get(node) === event && beliefs.get(node)?.quorum !== 'no') {
					record({kind: 'quorum', node, quorate: false, isStuck: true});
				}
			});
		}
	};
}

/** Returns when a node that has formed no membership since then lost its token. Only the events from `sinceMs` on are searched. */
export function formingSinceMs(history: readonly HistoryEvent[], sinceMs: number): number | null {
	const done = new Set<DeviceId | null>();
	const last = history.findLast(event => {
		done.add(endsForming(event));
		return event.atMs < sinceMs || (event.kind === 'token-lost' && !done.has(event.node));
	});
	return last === undefined || last.atMs < sinceMs ? null : last.atMs;
}

/** The node whose search for members ends with this event: it has found them, counts as stuck, or no longer runs. */
function endsForming(event: Happening): DeviceId | null {
	const ends =
		event.kind === 'membership' ||
		(event.kind === 'quorum' && event.isStuck === true) ||
		(event.kind === 'device' && event.state !== 'running') ||
		(event.kind === 'daemon' && event.daemon === 'corosync' && event.state !== 'thawed');
	const node = ends ? beliefSubjectOf(event) : null;
	return node === 'everybody' ? null : node;
}
