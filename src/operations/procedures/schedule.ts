/** Turns a design's interval into a calendar event of Proxmox VE, for backups and for replication. */
import {bug} from '../../core/errors.ts';

/** A job has to finish within the shortest gap, and a failure loses the data of the longest. */
type Schedule = {
	readonly event: string;
	readonly shortestGapMs: number;
	readonly longestGapMs: number;
};

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

const schedule = (
	event: string,
	shortestGapMs: number,
	longestGapMs = shortestGapMs,
): Schedule => ({
	event,
	shortestGapMs,
	longestGapMs,
});

/** The most frequent comes first. A step that does not divide the hour or the day would leave one short gap at its end. */
const SCHEDULES: readonly Schedule[] = [
	...[1, 2, 3, 4, 5, 6, 10, 12, 15, 20, 30].map(count => schedule(`*/${count}`, count * MINUTE_MS)),
	...[1, 2, 3, 4, 6, 8, 12].map(count => schedule(`*/${count}:00`, count * HOUR_MS)),
	schedule('00:00', DAY_MS),
	schedule('mon,wed,fri 00:00', 2 * DAY_MS, 3 * DAY_MS),
	schedule('wed,sat 00:00', 3 * DAY_MS, 4 * DAY_MS),
	schedule('sat 00:00', 7 * DAY_MS),
	schedule('*-*-01,15 00:00', 14 * DAY_MS, 17 * DAY_MS),
	schedule('*-*-01 00:00', 28 * DAY_MS, 31 * DAY_MS),
];

/** Returns the rarest schedule that leaves no longer gap than the interval. */
export const scheduleOf = (everyMs: number): Schedule =>
	SCHEDULES.findLast(({longestGapMs}) => longestGapMs <= everyMs) ??
	bug('A design has no interval below a minute.');
