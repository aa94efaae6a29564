/** When nodes were without quorum. */
import {isQuorate} from '../../../engines/interface/beliefs.ts';
import {complement, lengthOf, mergeSpans} from '../../../engines/interface/spans.ts';
import type {NodeTimeline, Span} from '../../../engines/interface/timeline.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';

/** Returns the times in which none of these nodes had quorum. */
export const lossesOfQuorum = (nodes: readonly NodeTimeline[], within: Span): readonly Span[] =>
	complement(mergeSpans(nodes.flatMap(spansWithQuorum)), within).filter(
		span => lengthOf(span) >= HARM_MS.outage,
	);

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
