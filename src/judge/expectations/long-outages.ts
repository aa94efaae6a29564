/** When an outage is long, and how its length is told. */
import {lengthOf} from '../../engines/interface/spans.ts';
import type {Span} from '../../engines/interface/timeline.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';

/** Whether an outage is harm: it outlasts the guests' disk timeout, or it is not brief and lasts until the repair. */
export const isLongOutage = (span: Span, repairMs: number): boolean =>
	lengthOf(span) > HARM_MS.diskTimeout ||
	(lengthOf(span) >= HARM_MS.outage && span.fromMs < repairMs && repairMs <= span.toMs);
