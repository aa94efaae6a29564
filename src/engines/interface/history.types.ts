/** The types of `history.schema.ts`, which says what each event means. */
import type {historyEventSchema} from './history.schema.ts';
import type {Inferred} from './parts.schema.ts';

export type HistoryEvent = Inferred<typeof historyEventSchema>;

/** An event before the engine has given it its place in the history. */
export type Happening = Untimed<HistoryEvent>;

type Untimed<Event> = Event extends unknown ? Omit<Event, 'seq' | 'atMs'> : never;

export type StoreState = Extract<Happening, {kind: 'storage'}>['state'];
export type RunPhase = Extract<Happening, {kind: 'phase'}>['phase'];

export type FaultEvent = Extract<HistoryEvent, {kind: 'fault'}>;
