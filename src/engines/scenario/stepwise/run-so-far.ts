/** The history of a scenario that is still going on, in the form of a finished run, so that it can be judged and reported. */
import type {Happening, HistoryEvent} from '../../interface/history.types.ts';

/** The part of the history in which all faults were ended for the last time, by the events' numbers. */
export type RepairSpan = {readonly fromSeq: number; readonly toSeq: number};

export type Ending = {
	readonly scenario: string;
	readonly nowMs: number;
	/** The last repair, or `null` if there was none or something was broken after it. */
	readonly repair: RepairSpan | null;
};

/** Adds the events with which the runner would have closed its phases and the scenario. */
export function closedHistory(
	history: readonly HistoryEvent[],
	{scenario, nowMs, repair}: Ending,
): readonly HistoryEvent[] {
	const {fromSeq, toSeq} = repair ?? {fromSeq: history.length, toSeq: history.length};
	const at = (atMs: number, ...happenings: readonly Happening[]): readonly HistoryEvent[] =>
		happenings.map(happening => ({seq: 0, atMs, ...happening}));
	const fromMs = history[fromSeq]?.atMs ?? nowMs;
	const healing = history.slice(fromSeq, toSeq);
	const toMs = healing.reduce((latestMs, {atMs}) => Math.max(latestMs, atMs), fromMs);
	const afterSteps = (): readonly HistoryEvent[] => [
		...at(fromMs, {kind: 'phase', phase: 'heal', state: 'begin'}),
		...healing,
		...at(
			toMs,
			{kind: 'phase', phase: 'heal', state: 'end'},
			{kind: 'phase', phase: 'settle', state: 'begin'},
		),
		...history.slice(toSeq),
		...at(nowMs, {kind: 'phase', phase: 'settle', state: 'end'}),
	];
	return renumbered([
		...history.slice(0, fromSeq),
		...at(fromMs, {kind: 'phase', phase: 'faults', state: 'end'}),
		...(repair === null ? [] : afterSteps()),
		...at(nowMs, {kind: 'scenario', scenario, state: 'end'}),
	]);
}

/** The added events move the later ones, and with them the event at which an expectation starts. */
const renumbered = (events: readonly HistoryEvent[]): readonly HistoryEvent[] =>
	events.map((event, seq) =>
		event.kind === 'expectation' && event.startSeq !== undefined
			? {...event, seq, startSeq: events.findIndex(start => start.seq === event.startSeq)}
			: {...event, seq},
	);
