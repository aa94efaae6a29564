/** Records a live run's history on the lab's clock, and waits for conditions on it. */
import {roundedToUs} from '../../core/units.ts';
import type {Condition} from '../interface/engine.types.ts';
import type {Happening, HistoryEvent} from '../interface/history.types.ts';
import {watchStuckNodes} from '../interface/stuck-nodes.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';

export type LiveJournal = {
	/** Returns the milliseconds since the journal was opened, on a monotonic clock. */
	readonly nowMs: () => number;
	/** Appends an event that happens now, or that happened at `atMs`. */
	readonly record: (happening: Happening, atMs?: number) => void;
	/** Converts a daemon's wall-clock timestamp to the lab's clock. */
	readonly atUnixMs: (unixMs: number) => number;
	/** The current time on the wall clock of the Docker host, which stamps the daemons' logs. */
	readonly unixMs: () => number;
	/** Tells the journal by how much that clock is ahead of this process's. */
	readonly followClock: (aheadMs: () => number) => void;
	readonly history: () => readonly HistoryEvent[];
	readonly waitFor: (condition: Condition, limitMs: number) => Promise<'met' | 'limit'>;
	/** Marks the lab as broken. All current and future waits then fail with this error. */
	readonly fail: (error: Error) => void;
	readonly pass: (durationMs: number) => Promise<void>;
};

/** The interval at which a timed condition, such as "quorate for 2 s", is checked when no event arrives. */
const RECHECK_MS = 50;

/**
 * The largest shift of the wall clock that counts as rounding. Following such shifts would reorder simultaneous
 * events. A larger one means that the clock was set.
 */
const CLOCK_STEP_MS = 2;

export function openLiveJournal(cluster: Cluster | null = null): LiveJournal {
	const startMs = performance.now();
	/** The wall-clock time at which the lab's clock was zero. */
	let zeroUnixMs = Date.now();
	let aheadMs = (): number => 0;
	const events: HistoryEvent[] = [];
	const watchers = new Set<() => void>();
	let failure: Error | null = null;
	const nowMs = (): number => performance.now() - startMs;
	const wake = (): void => {
		for (const watcher of [...watchers]) {
			watcher();
		}
	};
	const record: LiveJournal['record'] = (happening, atMs = nowMs()) => {
		events.push({seq: events.length, atMs: roundedToUs(atMs), ...happening});
		watchStuck(happening);
		wake();
	};
	const watchStuck = watchStuckNodes(cluster, {record, after});
	const throwFailure = (): void => {
		if (failure !== null) {
			throw failure;
		}
	};
	const waitFor: LiveJournal['waitFor'] = async (condition, limitMs) => {
		const endMs = nowMs() + limitMs;
		for (;;) {
			throwFailure();
			if (condition.holds(events, nowMs())) {
				return 'met';
			}
			const leftMs = endMs - nowMs();
			if (leftMs <= 0) {
				return 'limit';
			}
			await eventOr(watchers, condition.isTimed === true ? Math.min(leftMs, RECHECK_MS) : leftMs);
		}
	};
	return {
		nowMs,
		record,
		// The stamp's age is the same on both clocks, however the wall clock was set in the meantime.
		atUnixMs: unixMs => {
			const beforeMs = nowMs();
			const nowZeroMs = Date.now() - beforeMs;
			// On a busy host, time can pass between reading the two clocks. The readings are then not comparable.
			const isOneMoment = nowMs() - beforeMs < CLOCK_STEP_MS / 2;
			if (isOneMoment && Math.abs(nowZeroMs - zeroUnixMs) > CLOCK_STEP_MS) {
				zeroUnixMs = nowZeroMs;
			}
			return Math.max(0, unixMs - aheadMs() - zeroUnixMs);
		},
		unixMs: () => Date.now() + aheadMs(),
		followClock: ahead => {
			aheadMs = ahead;
		},
		history: () => events,
		waitFor,
		fail: error => {
			failure ??= error;
			wake();
		},
		pass: async durationMs => {
			const endMs = nowMs() + durationMs;
			for (let leftMs = durationMs; leftMs > 0; leftMs = endMs - nowMs()) {
				throwFailure();
				// Each event wakes this loop, so that a failure of the lab ends it at once.
				await eventOr(watchers, leftMs);
			}
			throwFailure();
		},
	};
}

/** Calls back later, without keeping the process alive for that. */
function after(delayMs: number, call: () => void): void {
	setTimeout(call, delayMs).unref();
}

/** Resolves at the next event, or when the time is over. */
function eventOr(watchers: Set<() => void>, timeMs: number): Promise<void> {
	return new Promise(resolve => {
		const done = (): void => {
			clearTimeout(timer);
			watchers.delete(done);
			resolve();
		};
		const timer = setTimeout(done, timeMs);
		watchers.add(done);
	});
}
