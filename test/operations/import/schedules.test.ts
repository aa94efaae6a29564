import test from 'ava';
import {parseScheduleGaps} from '../../../src/operations/import/formats/_schedule.ts';

const [HOUR, DAY] = [60, 24 * 60];

const GAPS: readonly (readonly [schedule: string, shortest: number, longest: number])[] = [
	['*/30', 30, 30],
	['*/7', 4, 7],
	['*/2:00', 2 * HOUR, 2 * HOUR],
	['21:00', DAY, DAY],
	['2,22:30', 4 * HOUR, 20 * HOUR],
	['mon..fri 00:00', DAY, 3 * DAY],
	['mon..fri */1:00', HOUR, 2 * DAY + HOUR],
	['mon..fri 7..18:00/15', 15, 2 * DAY + 12 * HOUR + 15],
	['sun 01:00', 7 * DAY, 7 * DAY],
	['Saturday..Monday 03:00:30 UTC', DAY, 5 * DAY],
	['hourly', HOUR, HOUR],
	['monthly', 28 * DAY, 31 * DAY],
	['sat *-1..7 15:00', 28 * DAY, 35 * DAY],
	['*-*-1,15 4:00', 14 * DAY, 17 * DAY],
	['*-31', 31 * DAY, 61 * DAY],
	['quarterly', 90 * DAY, 92 * DAY],
	['yearly', 365 * DAY, 366 * DAY],
];

test('a schedule has a shortest and a longest time between two runs', t => {
	for (const [schedule, shortestMinutes, longestMinutes] of GAPS) {
		t.deepEqual(parseScheduleGaps(schedule), {shortestMinutes, longestMinutes}, schedule);
	}
});

test('what is no schedule, or never repeats, has none', t => {
	for (const schedule of [
		'',
		'often',
		'mon,funday',
		'3,25:00',
		'2-30',
		'2025-10-21 01:00',
		'*/0',
	]) {
		t.is(parseScheduleGaps(schedule), null, schedule);
	}
});
