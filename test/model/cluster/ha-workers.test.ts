import test from 'ava';
import {
	servedGuestsMax,
	slowestWaitMs,
	WORKER_PASS_MS,
} from '../../../src/model/cluster/ha/workers.ts';

/**
 * The queue of upstream's LRM.pm, run on a virtual clock with stand-ins for the master and the guests. The model was fitted to these rows. Each has
 * the workers, the seconds of a start, the running and the starting guests, and the longest wait in 40 runs before and after the fix of bug 8240.
 * The wait is infinite if a guest had not started after 20 min.
 */
const UPSTREAM = [
	[4, 2, 4, 4, 2, 2],
	[4, 2, 8, 4, 3, 3],
	[4, 2, 8, 8, 5, 5],
	[4, 2, 12, 6, 5, 5],
	[4, 2, 20, 10, 16, 10],
	[4, 2, 24, 12, 17, 12],
	[4, 2, 26, 13, 30, 13],
	[4, 2, 30, 15, 53, 15],
	[4, 2, 36, 18, 45, 18],
	[4, 2, 40, 20, 68, 19],
	[4, 2, 44, 22, 77, 23],
	[4, 2, 48, 24, 118, 24],
	[4, 2, 50, 25, 187, 25],
	[4, 2, 53, 26, Infinity, 27],
	[4, 2, 67, 33, Infinity, 34],
	[4, 2, 60, 4, 46, 16],
	[4, 2, 0, 30, 19, 15],
	[4, 2, 0, 70, 128, 35],
	[4, 5, 20, 10, 26, 16],
	[4, 10, 40, 20, 218, 53],
	[8, 2, 67, 33, 26, 18],
	[16, 2, 67, 33, 15, 10],
	[1, 2, 6, 3, 17, 11],
	[2, 2, 30, 15, Infinity, 30],
] as const;

for (const [name, isFair] of [
	['before', false],
	['after', true],
] as const) {
	test(`no guest waited longer for upstream's workers ${name} their fix than the model allows`, t => {
		const tooHopeful = UPSTREAM.filter(([count, startS, running, starting, beforeS, afterS]) => {
			const workers = {count, passes: 9, isFair};
			const allowedMs =
				running + starting > servedGuestsMax(workers)
					? Infinity
					: slowestWaitMs(workers, {running, starting, startMs: 1000 * startS});
			// The slowest failover has room for one pass.
			return 1000 * (isFair ? afterS : beforeS) > allowedMs + WORKER_PASS_MS;
		});
		t.deepEqual(tooHopeful, []);
	});
}

test('a fair queue serves any number of guests, and an unfair one 18 for each worker', t => {
	t.is(servedGuestsMax({count: 4, passes: 9, isFair: true}), Infinity);
	t.is(servedGuestsMax({count: 4, passes: 9, isFair: false}), 72);
});
