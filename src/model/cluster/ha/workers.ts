/**
 * How the LRM shares its workers (LRM.pm, run_workers). Once a second it gives each free worker a command, and the routine check of a running guest
 * is a command too. Up to pve-ha-manager 5.2.5, a waiting command loses its place in every round, so the first ids always win (upstream's bug 8240).
 */
import {HA_ROUND_MS, SLOWEST_TURNS_RATIO} from './times.ts';

export type Workers = {
	/** `max_workers`. */
	readonly count: number;
	/** How often in a round the free workers get commands. */
	readonly passes: number;
	/** Whether the commands that have waited longest come first. */
	readonly isFair: boolean;
	/** The node's stopped HA guests. Their command is queued in every round (queue_resource_command), and their ids are taken to come first. */
	readonly stopped?: number | undefined;
};

export const WORKER_PASS_MS = 1000;

/** A guest that was checked sits out a round, until the master has read the result. */
const ROUNDS_BETWEEN_CHECKS = 2;

/**
 * How much longer an unfair queue takes once it holds more guests than a round serves. While the master's round falls into the LRM's pause, no
 * guest sits out, and the last ones wait until the rounds have drifted apart. An estimate: with upstream's code, it was up to 7.
 */
const SLOWEST_UNFAIR_RATIO = 6 * SLOWEST_TURNS_RATIO;

/** The most HA guests on a node that all get a worker. Those with later ids may never start. */
export const servedGuestsMax = ({count, passes, isFair, stopped = 0}: Workers): number =>
	isFair ? Infinity : ROUNDS_BETWEEN_CHECKS * Math.max(0, passes * count - stopped);

/** The fewest workers with which an unfair queue serves so many running guests. */
export const workersNeededFor = ({passes, stopped = 0}: Workers, guests: number): number =>
	Math.ceil((guests / ROUNDS_BETWEEN_CHECKS + stopped) / passes);

export type StartQueue = {
	/** The node's HA guests that run, and those that have to start. */
	readonly running: number;
	readonly starting: number;
	readonly startMs: number;
};

/** How long the last guest waits for the starts before it. */
export const turnsMs = (
	{count}: Workers,
	{starting, startMs}: Omit<StartQueue, 'running'>,
): number => Math.max(0, Math.ceil(starting / count) - 1) * startMs;

/** The longest that a guest waits for a worker, if it gets one at all. */
export function slowestWaitMs(workers: Workers, queue: StartQueue): number {
	const {count, passes, isFair, stopped = 0} = workers;
	const {starting, startMs} = queue;
	const running = queue.running + stopped;
	const waitMs = turnsMs(workers, queue) + Math.floor(running / count) * WORKER_PASS_MS;
	if (!isFair && running + starting > passes * count) {
		return SLOWEST_UNFAIR_RATIO * waitMs;
	}
	// What a worker takes in a round's last pass is reported only in the next round.
	const fitsRound =
		running + starting * Math.ceil(startMs / WORKER_PASS_MS) <= (passes - 1) * count;
	return SLOWEST_TURNS_RATIO * waitMs + (isFair || fitsRound ? 0 : HA_ROUND_MS);
}
