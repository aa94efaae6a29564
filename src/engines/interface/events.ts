/** Picks from a history what many readers ask for. */
import type {FaultEvent, HistoryEvent} from './history.types.ts';
import {ofKind} from '../../core/of-kind.ts';
import {WAITED} from './stored-words.ts';

type Events = readonly HistoryEvent[];

export const isFaultStart = (
	event: HistoryEvent,
): event is FaultEvent & {readonly action: 'start'} =>
	event.kind === 'fault' && event.action === 'start';

/** Whether a wait has ended because the cluster had settled. */
export const isSettling = (event: HistoryEvent): boolean =>
	event.kind === 'waited' && event.condition === WAITED.settled && event.outcome === 'met';

export const notesOnTopic = (events: Events, topic: string) =>
	ofKind(events, 'note').filter(note => note.topic === topic);

/** Returns a function for a history that grows. Each call gives `see` only the events that are new. */
export function onNewEvents(see: (event: HistoryEvent) => unknown): (history: Events) => void {
	let next = 0;
	return history => {
		history.slice(next).forEach(see);
		next = history.length;
	};
}

/** Whether the driver recorded this event about its own steps. */
export const isOfDriver = ({kind}: HistoryEvent): boolean =>
	kind === 'scenario' || kind === 'phase' || kind === 'waited' || kind === 'expectation';

/** Whether something became different with this event, and was not only looked at. */
export const isChange = (event: HistoryEvent): boolean =>
	!isOfDriver(event) && event.kind !== 'probe' && event.kind !== 'note';

export const isFirstStep = (event: HistoryEvent): boolean =>
	event.kind === 'phase' && event.phase === 'faults' && event.state === 'begin';
