/** The part of a run that is being read. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {clip, lengthOf} from '../../engines/interface/spans.ts';
import {runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Times, Disruption} from '../outcome.types.ts';
import {memoize, memoizePair} from '../../core/memoize.ts';
import {hasResetLoop} from '../../engines/interface/resets.ts';
import {firstStepMs} from '../../engines/readings/faults/fault-words.ts';
import {isChange, isFirstStep} from '../../engines/interface/events.ts';
import {maxOf} from '../../core/lists.ts';

/** It is cached by the run, because an engine adds to its list of events while it runs. */
const isLooping = memoize(({events}: ScenarioRun) => hasResetLoop(events));

/** From the first step to the end of the run, which includes the recovery after the repair. */
export const wholeRun = memoizePair((network: Network, given: ScenarioRun): Reading => {
	const run = withLastInstant(given);
	return {
		network,
		run,
		within: {fromMs: firstStepMs(network, run), toMs: runTimeline(network, run).toMs},
	};
});

/** What became true in a run's last instant has no length, and would not be read. So such a run gets one more millisecond. */
function withLastInstant(run: ScenarioRun): ScenarioRun {
	const {events} = run;
	const atMs = maxOf(
		events.map(event => event.atMs),
		0,
	);
	const end = {
		kind: 'note',
		topic: 'end',
		text: '',
		values: {},
		seq: (events.at(-1)?.seq ?? 0) + 1,
		atMs: atMs + 1,
	} as const;
	return events.some(event => event.atMs === atMs && (isChange(event) || isFirstStep(event)))
		? {...run, events: [...events, end]}
		: run;
}

export type Reading = {readonly network: Network; readonly run: ScenarioRun; readonly within: Span};

/** Returns the parts of these spans that lie in the reading, apart from those that are too short to be an outage. */
export const outagesIn = ({within}: Reading, spans: readonly Span[]): readonly Span[] =>
	clip(spans, within).filter(span => lengthOf(span) >= HARM_MS.outage || span.toMs === within.toMs);

/** Whether nodes are reset again and again at the end of the reading. A repair ends that. */
export const endsInResetLoop = ({network, run, within}: Reading): boolean =>
	isLooping(run) && runTimeline(network, run).faults.some(({toMs}) => toMs >= within.toMs);

type Extra = {
	/** Comes on top of the span, as the boot of a guest does. */
	readonly addedMs?: number;
	/** The latest end of the span with other timing. */
	readonly latestMs?: number;
};

/** Gives a span the times of a disruption, on the run's own clock. What is not over by the end of the reading lasts. */
export function timesOf(
	{run, within}: Reading,
	{fromMs, toMs}: Span,
	{addedMs = 0, latestMs = toMs}: Extra = {},
): Times {
	const isOpen = toMs >= within.toMs;
	return {
		fromMs,
		toMs: isOpen ? null : toMs + addedMs,
		...(!isOpen && latestMs > toMs && {atMostMs: latestMs + addedMs}),
		evidence: run.evidence,
	};
}

/** Counts a disruption's times from this moment of its run, in whole milliseconds. */
export function countedFrom(beginMs: number, entry: Disruption): Disruption {
	const since = (atMs: number): number => Math.round(atMs - beginMs);
	const toMs = entry.toMs === null ? null : since(entry.toMs);
	const counted = {...entry, fromMs: since(entry.fromMs), toMs};
	const {atMostMs, ...withOneEnd} = counted;
	return atMostMs === undefined || since(atMostMs) === toMs
		? withOneEnd
		: {...counted, atMostMs: since(atMostMs)};
}
