/**
 * Stamps without a zone repeat an hour in autumn and skip one in spring. The order of the lines shows the first; the second
 * shows as a silence of just over an hour on the Sunday of the change.
 */
import type {ClockChange} from './observation.types.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The weeks in which Europe, North America and Australia change their clocks, as `[month from 0, first day]`. `[9, 25]` is 25 to 31 October. */
const BACK = [
	[9, 25],
	[10, 1],
	[3, 1],
] as const;
const FORWARD = [
	[2, 25],
	[2, 8],
	[9, 1],
] as const;

function isInWeek(weeks: typeof BACK | typeof FORWARD, atMs: number): boolean {
	const date = new Date(atMs);
	const day = date.getUTCDate();
	return weeks.some(
		([month, from]) => date.getUTCMonth() === month && day >= from && day < from + 7,
	);
}

export const isNearClockChange = (atMs: number): boolean =>
	atMs % DAY_MS >= HOUR_MS &&
	atMs % DAY_MS < 4.5 * HOUR_MS &&
	(isInWeek(BACK, atMs) || isInWeek(FORWARD, atMs));

export type Timed = {atMs: number; lastMs?: number};

/** Moves what was logged after a change onto the clock before it. Each list is one node’s, in the order of logging. */
export function undoClockChanges(lists: readonly (readonly Timed[])[]): readonly ClockChange[] {
	const changes = new Map<number, number>();
	for (const list of lists) {
		list.forEach(({atMs}, index) => {
			const beforeMs = list[index - 1]?.atMs ?? atMs;
			if (isSetBack(beforeMs, atMs)) {
				changes.set(hourOf(atMs), -60);
			} else if (isSetForward(beforeMs, atMs) && isEmpty(lists, hourOf(atMs) - HOUR_MS)) {
				changes.set(hourOf(atMs) - HOUR_MS, 60);
			}
		});
	}
	const lastFirst = [...changes].toSorted(([a], [b]) => b - a);
	for (const [hourMs, minutes] of lastFirst) {
		lists.forEach(list => shift(list, hourMs, minutes));
	}
	return lastFirst.map(([hourMs, minutes]) => ({
		atMs: minutes < 0 ? hourMs + HOUR_MS : hourMs,
		minutes,
	}));
}

const hourOf = (atMs: number): number => atMs - (atMs % HOUR_MS);

/** Whether the clock was set back between two lines. The weekday is not checked, because the year is often a guess. */
const isSetBack = (beforeMs: number, atMs: number): boolean =>
	beforeMs - atMs > 120_000 &&
	hourOf(beforeMs) === hourOf(atMs) &&
	isNearClockChange(atMs) &&
	isInWeek(BACK, atMs);

const isSetForward = (beforeMs: number, atMs: number): boolean =>
	hourOf(atMs) - hourOf(beforeMs) === 2 * HOUR_MS &&
	atMs - beforeMs < HOUR_MS + 600_000 &&
	isNearClockChange(atMs) &&
	isInWeek(FORWARD, atMs) &&
	new Date(atMs).getUTCDay() === 0;

const isEmpty = (lists: readonly (readonly Timed[])[], hourMs: number): boolean =>
	lists.every(list => list.every(({atMs}) => hourOf(atMs) !== hourMs));

function shift(list: readonly Timed[], hourMs: number, minutes: number): void {
	let [beforeMs, isRepeating] = [-Infinity, false];
	for (const timed of list) {
		const {atMs, lastMs} = timed;
		const isInHour = hourOf(atMs) === hourMs;
		isRepeating ||= isInHour && isSetBack(beforeMs, atMs);
		beforeMs = atMs;
		const isAfter = atMs >= hourMs + HOUR_MS || (isRepeating && isInHour);
		const byMs = isAfter ? minutes * 60_000 : 0;
		timed.atMs -= byMs;
		if (lastMs !== undefined) {
			timed.lastMs = lastMs - byMs;
		}
	}
}
