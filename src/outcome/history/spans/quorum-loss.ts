/** When nodes were without quorum. */
import {isQuorate} from '../../../engines/interface/beliefs.ts';
import {complement, lengthOf, mergeSpans} from '../../../engines/interface/spans.ts';
import type {NodeTimeline, Span} from '../../../engines/interface/timeline.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {allVotes, memberVotes} from '../../../model/network/queries/votes.ts';

/** Returns the times in which none of these nodes had quorum. */
export const lossesOfQuorum = (
	network: Network,
	nodes: readonly NodeTimeline[],
	within: Span,
): readonly Span[] =>
	complement(mergeSpans(nodes.flatMap(node => spansWithQuorum(network, node))), within).filter(
		span => lengthOf(span) >= HARM_MS.outage,
	);

/**
 * The spans in which a node had quorum. They include a count of votes between two such spans, in which it never left the primary component:
 * a brief one, or one that only waits for a QDevice whose vote it does not need.
 */
const spansWithQuorum = (network: Network, {spans}: NodeTimeline): readonly Span[] =>
	spans.filter(
		(span, index) =>
			isQuorate(span) ||
			(span.quorum === 'counting' &&
				(lengthOf(span) < HARM_MS.recount || isMajorityBesideQdevice(network, span.members)) &&
				isQuorate(spans[index - 1]) &&
				isQuorate(spans[index + 1])),
	);

function isMajorityBesideQdevice({cluster}: Network, nodeids: readonly number[]): boolean {
	if (!cluster?.qdevice) {
		return false;
	}
	const present = cluster.members.filter(({nodeid}) => nodeids.includes(nodeid));
	return 2 * memberVotes(present) > allVotes(cluster);
}
