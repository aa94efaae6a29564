/**
 * Records for each scenario how late the patch panel forwarded frames, since that delay is the host's and not the network's. In a
 * scenario that measures round trips, the percentiles cover only the measurements.
 */
import type {Happening} from '../../interface/history.types.ts';
import type {CableId} from '../../../core/ids.ts';
import type {PanelClient} from './panel-client.ts';
import type {PanelStats} from './panel.types.ts';

export type Lateness = {
	/** Forgets what was counted before. */
	readonly restart: () => Promise<void>;
	/** Reads the panel's counters for `note`. */
	readonly refresh: () => Promise<void>;
	/** Runs a measurement. From then on `note` reports the p99 of the worst measurement, and ignores the frames between them. */
	readonly during: <Result>(measure: () => Promise<Result>) => Promise<Watched<Result>>;
	/** Like `during`, but `note` does not single this measurement out. The caller judges its lateness itself. */
	readonly latestDuring: <Result>(measure: () => Promise<Result>) => Promise<Watched<Result>>;
	/** Returns the note for the history, or `null` before the first refresh. */
	readonly note: () => Happening | null;
};

/** A measurement's result, and how late frames were meanwhile. */
type Watched<Result> = {
	readonly result: Result;
	readonly lateUs: {readonly p50: number; readonly p99: number; readonly max: number};
};

type Figures = {
	/** The cable with the worst p99, because one late cable skews the round trips of its whole ring. */
	readonly cable: string;
	readonly frames: number;
	readonly p50Us: number;
	readonly p99Us: number;
	/** The maximum over all cables. */
	readonly maxUs: number;
};

export function latenessOf(
	panel: Pick<PanelClient, 'stats' | 'resetStats'>,
	cables: readonly CableId[],
): Lateness {
	let latest: Figures | null = null;
	/** The figures of the measurement with the worst p99. */
	let measured: Figures | null = null;
	let maxUs = 0;
	const read = async (): Promise<Figures> => {
		latest = figuresOf(await Promise.all(cables.map(cable => panel.stats(cable))));
		maxUs = Math.max(maxUs, latest.maxUs);
		return latest;
	};
	const watched = async <Result>(measure: () => Promise<Result>) => {
		await read();
		await panel.resetStats();
		const result = await measure();
		const figures = await read();
		return {result, figures, lateUs: {p50: figures.p50Us, p99: figures.p99Us, max: figures.maxUs}};
	};
	return {
		restart: async () => {
			latest = null;
			measured = null;
			maxUs = 0;
			await panel.resetStats();
		},
		refresh: async () => {
			await read();
		},
		during: async measure => {
			const {figures, ...seen} = await watched(measure);
			measured = measured !== null && measured.p99Us > figures.p99Us ? measured : figures;
			return seen;
		},
		latestDuring: watched,
		note: () => (latest === null ? null : noteOf({...(measured ?? latest), maxUs})),
	};
}

/**
 * The fewest frames that give a meaningful p99. With fewer, it is just the slowest frame, such as a bond's heartbeat
 * on an idle cable.
 */
const FRAMES_FOR_P99 = 100;

function figuresOf(stats: readonly PanelStats[]): Figures {
	const ways = stats.flatMap(({cable, aToB, bToA}) => [
		{cable, ...aToB.lateness},
		{cable, ...bToA.lateness},
	]);
	const busy = ways.filter(({samples}) => samples >= FRAMES_FOR_P99);
	const worst = (busy.length > 0 ? busy : ways).reduce<(typeof ways)[number] | null>(
		(a, b) => (a === null || (b.p99Us ?? 0) > (a.p99Us ?? 0) ? b : a),
		null,
	);
	return {
		cable: worst?.cable ?? '',
		frames: ways.reduce((sum, {samples}) => sum + samples, 0),
		p50Us: worst?.p50Us ?? 0,
		p99Us: worst?.p99Us ?? 0,
		maxUs: Math.max(0, ...ways.map(way => way.maxUs ?? 0)),
	};
}

const noteOf = (figures: Figures): Happening => ({
	kind: 'note',
	topic: 'panel-lateness',
	text: `Frames left the patch panel later than set: p99 ${figures.p99Us} µs, at most ${figures.maxUs} µs.`,
	values: figures,
});
