/** The part of a run that a limit covers. */
import type {Case, ClaimAnswer} from './answer.types.ts';
import type {CountedClaim} from '../../engines/readings/claims.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {type Span, runTimeline} from '../../engines/interface/timeline.ts';
import {orderedEvents, positionOf} from './positions.ts';

/** An expectation, with the part of the history that one of its limits covers. */
export type Covered = Case & {
	readonly covering: readonly HistoryEvent[];
	/** The last of those events. */
	readonly end: HistoryEvent;
	/** The time in which outages count. An outage that has begun by the end counts in full, up to a `heal` or the repair. */
	readonly watched: Span;
};

export function coveredBy(claim: CountedClaim, context: Case): Covered {
	const {network, run, mark, span} = context;
	const covering = [...span.before, mark, ...span.watchOf(claim)];
	const [begin = mark, end = mark] = [covering[0], covering.at(-1)];
	const {repairMs, toMs: runEndMs} = runTimeline(network, run);
	const toMs = span.endsInHeal ? end.atMs : end.atMs <= repairMs ? repairMs : runEndMs;
	return {...context, covering, end, watched: {fromMs: begin.atMs, toMs}};
}

/** Whether something began by this event. The next step starts at the same simulated instant, so the order decides. */
export const hadBegunBy = (
	run: ScenarioRun,
	event: HistoryEvent,
	{fromMs}: Pick<Span, 'fromMs'>,
): boolean =>
	fromMs === event.atMs
		? positionOf(run, fromMs) <= orderedEvents(run).findIndex(({seq}) => seq === event.seq)
		: fromMs < event.atMs;

/** Whether something began in the covered time. */
export const beganIn = ({run, watched, end}: Covered, span: Pick<Span, 'fromMs'>): boolean =>
	span.fromMs >= watched.fromMs && hadBegunBy(run, end, span);

export const statusOf = (isMet: boolean): ClaimAnswer['status'] => (isMet ? 'pass' : 'fail');
