/** Undoes changes to and from summer time in timestamps that have no zone. In autumn, the time goes backwards from one line to the next. In
 * spring, all logs are silent for just over an hour on a Sunday. Every time here is local time read as UTC, so `getUTC…` gives the local date.
 */
import type {ClockChange} from './observation.types.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The weeks in which Europe, North America and Australia change their clocks, as `[month from 0, first day]`. `[9, 25]` is 25 to 31 October. */
const SET_BACK_WEEKS = [
	[9, 25],
	[10, 1],
	[3, 1],
] as const;
const SET_FORWARD_WEEKS = [
	[2, 25],
	[2, 8],
	[9, 1],
] as const;

function isInWeek(weeks: typeof SET_BACK_WEEKS | typeof SET_FORWARD_WEEKS, atMs: number): boolean {
	const date = new Date(atMs);
	const day = date.getUTCDate();
	return weeks.some(
		([month, from]) => date.getUTCMonth() === month && day >= from && day < from + 7,
	);
}

/** Whether a time lies between 01:00 and 04:30, on any day of a week in which clocks are changed. */
export const isNearClockChange = (atMs: number): boolean =>
	atMs % DAY_MS >= HOUR_MS &&
	atMs % DAY_MS < 4.5 * HOUR_MS &&
	(isInWeek(SET_BACK_WEEKS, atMs) || isInWeek(SET_FORWARD_WEEKS, atMs));

export type Timed = {atMs: number; lastMs?: number};

/** Moves what was logged after a change onto the clock before it, in place, and returns the changes. Each list is one node’s, in the order of logging. */
export function undoClockChanges(lists: readonly (readonly Timed[])[]): readonly ClockChange[] {
	const minutesByHour = new Map<number, number>();
	for (const list of lists) {
		list.forEach(({atMs}, index) => {
			const beforeMs = list[index - 1]?.atMs ?? atMs;
			if (isSetBack(beforeMs, atMs)) {
				minutesByHour.set(hourOf(atMs), -60);
			} else if (isSetForward(beforeMs, atMs) && hasNoLineInHour(lists, hourOf(atMs) - HOUR_MS)) {
				minutesByHour.set(hourOf(atMs) - HOUR_MS, 60);
			}
		});
	}
	const lastFirst = [...minutesByHour].toSorted(([a], [b]) => b - a);
	for (const [hourMs, minutes] of lastFirst) {
		lists.forEach(list => undoChange(list, hourMs, minutes));
	}
	return lastFirst.map(([hourMs, minutes]) => ({
		atMs: minutes < 0 ? hourMs + HOUR_MS : hourMs,
		minutes,
	}));
}

const hourOf = (atMs: number): number => atMs - (atMs % HOUR_MS);

/**
 * Whether the clock was set back between two lines. A step back of up to two minutes does not count, so that lines may be slightly out of
 * order. The weekday is not checked, because the year is often a guess.
 */
const isSetBack = (beforeMs: number, atMs: number): boolean =>
	beforeMs - atMs > 120_000 &&
	hourOf(beforeMs) === hourOf(atMs) &&
	isNearClockChange(atMs) &&
	isInWeek(SET_BACK_WEEKS, atMs);

/** Whether two lines skip a whole hour of the clock, with less than ten minutes between them apart from that hour, as from 01:58 to 03:01. */
const isSetForward = (beforeMs: number, atMs: number): boolean =>
	hourOf(atMs) - hourOf(beforeMs) === 2 * HOUR_MS &&
	atMs - beforeMs < HOUR_MS + 600_000 &&
	isNearClockChange(atMs) &&
	isInWeek(SET_FORWARD_WEEKS, atMs) &&
	new Date(atMs).getUTCDay() === 0;

const hasNoLineInHour = (lists: readonly (readonly Timed[])[], hourMs: number): boolean =>
	lists.every(list => list.every(({atMs}) => hourOf(atMs) !== hourMs));

/** Subtracts `minutes` from the times after the hour that begins at `hourMs`, and from those of its second pass if it was repeated. */
function undoChange(list: readonly Timed[], hourMs: number, minutes: number): void {
	let [beforeMs, isRepeating] = [-Infinity, false];
	for (const timed of list) {
		const {atMs} = timed;
		const isInHour = hourOf(atMs) === hourMs;
		isRepeating ||= isInHour && isSetBack(beforeMs, atMs);
		beforeMs = atMs;
		const isAfter = atMs >= hourMs + HOUR_MS || (isRepeating && isInHour);
		shiftTime(timed, isAfter ? -minutes * 60_000 : 0);
	}
}

export function shiftTime(timed: Timed, byMs: number): void {
	timed.atMs += byMs;
	if (timed.lastMs !== undefined) timed.lastMs += byMs;
}
