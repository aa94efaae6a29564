/** Draws with one timed fault, whose harm is measured in both engines. */
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';

export type TimedDraw = {
	readonly title: string;
	readonly designText: string;
	readonly scenarioText: string;
};

export type Length = 'short' | 'long';

/** Seconds, by the name of what was measured. */
export type Times = Readonly<Record<string, number>>;

/** One kind of design, with the times that are compared on it. */
export type Subject = {
	readonly name: string;
	/** A draw depends only on its length, the seed and its index. */
	readonly draw: (length: Length, seed: number, index: number) => TimedDraw;
	readonly timesOf: (events: readonly HistoryEvent[], network: Network) => Times;
};
