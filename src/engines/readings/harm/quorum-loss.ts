/** The one meaning of a loss of quorum, for `withoutQuorumMax`, for harm and for a run's story. */
import {isQuorate} from '../../interface/beliefs.ts';
import {complement, lengthOf, longestOf, mergeSpans} from '../../interface/spans.ts';
import type {NodeTimeline, Span} from '../../interface/timeline.ts';
import {HARM_MS} from '../thresholds.ts';

/** Returns the times in which none of these nodes had quorum. */
export const lossesOfQuorum = (nodes: readonly NodeTimeline[], within: Span): readonly Span[] =>
	complement(mergeSpans(nodes.flatMap(spansWithQuorum)), within).filter(
		span => lengthOf(span) >= HARM_MS.outage,
	);

/** Returns the longest of them. It has no length if there was none. */
export function longestLossOfQuorum(nodes: readonly NodeTimeline[], within: Span): Span {
	return longestOf(lossesOfQuorum(nodes, within)) ?? {fromMs: within.fromMs, toMs: within.fromMs};
}

/** The spans in which a node had quorum. They include a brief count of votes between two such spans, in which it never left the primary component. */
const spansWithQuorum = ({spans}: NodeTimeline): readonly Span[] =>
	spans.filter(
		(span, index) =>
			isQuorate(span) ||
			(span.quorum === 'counting' &&
				lengthOf(span) < HARM_MS.recount &&
				isQuorate(spans[index - 1]) &&
				isQuorate(spans[index + 1])),
	);
