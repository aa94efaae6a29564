/** Follows whether each node's ring still passes its token. Its members report quorum until their next membership, but can write nothing. */
import type {HistoryEvent} from './history.types.ts';
import type {Span} from './timeline.ts';

type Ring = {
	readonly nodeid: number;
	members: readonly number[];
	sinceMs: number;
	/** When its last token passed; `Infinity` while it works. */
	brokenMs: number;
	/** From the last token of each earlier ring to the node's next membership. */
	readonly gaps: Span[];
};

export const openRing = (nodeid: number, members: readonly number[], sinceMs: number): Ring => ({
	nodeid,
	members,
	sinceMs,
	brokenMs: Infinity,
	gaps: [],
});

/** Applies an event to the nodes' rings. Only the first member to time out need log the loss of the token. */
export function applyToRings(
	rings: ReadonlyMap<string, Ring>,
	event: HistoryEvent,
	tokenMs: number,
): void {
	const own = 'node' in event ? rings.get(event.node) : undefined;
	if (own !== undefined && event.kind === 'membership') {
		own.gaps.push({fromMs: own.brokenMs, toMs: event.atMs});
		Object.assign(own, {members: event.members, sinceMs: event.atMs, brokenMs: Infinity});
	} else if (own !== undefined && event.kind === 'token-lost') {
		for (const ring of rings.values()) {
			// In a live lab, one node's log can arrive after later lines of another's.
			if (ring.members.includes(own.nodeid) && ring.sinceMs <= event.atMs) {
				ring.brokenMs = Math.min(ring.brokenMs, Math.max(ring.sinceMs, event.atMs - tokenMs));
			}
		}
	}
}
