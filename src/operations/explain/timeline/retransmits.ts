/** How many messages corosync asked for again because the network lost them. */
import {maxOf} from '../../../core/lists.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {Observation} from '../reading/observation.types.ts';
import {nodeGroupsOf} from '../reading/lines.ts';

/** The `what` of retransmits that were logged while a node joined. They say nothing about the network. */
export const AT_A_JOIN = 'join';

/** The fewest retransmits that point to a lossy or congested link. A broken link loses everything at once, and causes only a few. */
export const RETRANSMITS_MIN = 5;

/** Counts the retransmits in a period. Every node that the token passes logs the same list, so it takes the highest count of any one node. */
export function countRetransmits(observations: readonly Observation[], span: Span): number {
	const lines = observations.filter(({kind, what}) => kind === 'retransmit' && what !== AT_A_JOIN);
	const counts = nodeGroupsOf(lines).map(nodeLines =>
		nodeLines.reduce((sum, line) => sum + countWithin(line, span), 0),
	);
	return maxOf(counts, 0);
}

/** Returns the share of an observation's lines that falls into the period. Of 60 lines over 60 s, a period that overlaps by 10 s gets 10. */
function countWithin({atMs, lastMs, count}: Observation, {fromMs, toMs}: Span): number {
	const shareMs = Math.min(lastMs, toMs) - Math.max(atMs, fromMs);
	if (shareMs < 0) {
		return 0;
	}
	return lastMs === atMs ? count : (count * shareMs) / (lastMs - atMs);
}
