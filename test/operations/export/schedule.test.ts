import test from 'ava';
import {range} from 'es-toolkit/math';
import {parseScheduleGaps} from '../../../src/operations/import/formats/_schedule.ts';
import {scheduleOf} from '../../../src/operations/procedures/schedule.ts';

const MINUTE_MS = 60_000;

test('no interval from a minute to a year gets a schedule with a longer gap', t => {
	const everyHalfMinute = range(MINUTE_MS, 32 * 24 * 60 * MINUTE_MS, MINUTE_MS / 2);
	const wrong = [...everyHalfMinute, 365 * 24 * 60 * MINUTE_MS].filter(everyMs => {
		const {event, shortestGapMs} = scheduleOf(everyMs);
		const gaps = parseScheduleGaps(event);
		return (
			gaps === null ||
			gaps.longestMinutes * MINUTE_MS > everyMs ||
			gaps.shortestMinutes * MINUTE_MS !== shortestGapMs
		);
	});
	t.deepEqual(wrong.slice(0, 5), []);
});
