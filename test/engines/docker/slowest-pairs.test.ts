/** Every pair is timed, and the slowest get the rest of the round trips. */
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import type {PairRoundTrips} from '../../../src/engines/docker/probes/round-trips.ts';
import {
	separated,
	type SlowMotionMeasurement,
} from '../../../src/engines/docker/probes/slow-motion-figures.ts';
import {
	countForAll,
	findSlowest,
	withFurtherRounds,
} from '../../../src/engines/docker/probes/slowest-pairs.ts';

const FACTOR = 50;

const end = (name: string) => ({device: deviceId(name), port: 'eth0', address: '10.0.0.1'});

const tripsOf = (us: number, count: number, lost = 0): PairRoundTrips => ({
	from: end('a'),
	to: end(`b${us}`),
	sent: count + lost,
	rttsUs: Array.from({length: count}, () => us),
});

/** Pairs with these round trips. The first loses `lost` of them. */
const measured = (rttsUs: readonly number[], count: number, lost = 0): SlowMotionMeasurement => ({
	factor: FACTOR,
	jitterMs: 0,
	tunnelMs: () => 0,
	atRealSpeed: rttsUs.map(us => ({
		trips: tripsOf(us, 50),
		work: {allowedUs: 0, mostUs: 0},
		lateUs: {p50: 0, p99: 0, max: 0},
		isOverloaded: false,
	})),
	rounds: [
		{lateUs: 0, trips: rttsUs.map((us, at) => tripsOf(FACTOR * us, count, at === 0 ? lost : 0))},
	],
});

const RTTS_US = [100, 900, 200, 700, 800, 600];

test('a few pairs get every round trip, and many enough for a 99th percentile', t => {
	t.is(countForAll({pairCount: 3, count: 2000, intervalMs: 2}), 2000);
	t.is(countForAll({pairCount: 28, count: 2000, intervalMs: 14}), 200);
	t.is(countForAll({pairCount: 28, count: 2000, intervalMs: 56}), 120);
	t.is(countForAll({pairCount: 28, count: 50, intervalMs: 14}), 50);
});

test('the slowest pairs are timed further, and one that loses packets comes first', t => {
	t.deepEqual(findSlowest(separated(measured(RTTS_US, 200))), [1, 4, 3, 5]);
	t.deepEqual(findSlowest(separated(measured(RTTS_US, 200, 1))), [0, 1, 4, 3]);
});

test('each pair keeps its own figures, and all of its round trips count', t => {
	const all = withFurtherRounds(measured(RTTS_US, 200), measured([900, 800], 1800), [1, 4]);
	t.deepEqual(
		separated(all).map(({received, p99Ms}) => [received, p99Ms]),
		[
			[200, 0.1],
			[2000, 0.9],
			[200, 0.2],
			[200, 0.7],
			[2000, 0.8],
			[200, 0.6],
		],
	);
});
