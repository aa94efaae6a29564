/** Slow motion takes the lab's own work out of the round trips. It must leave in whatever the network does to them. */
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import {
	atLeast,
	isSlowMotion,
	roundTripsOf,
} from '../../src/engines/interface/round-trip-bounds.ts';
import {noteCouldNotTell, noteIfInconclusive} from '../_support/inconclusive.ts';
import {latencyDesign} from '../_support/latency-design.ts';

/** Four cables and one tunnel make 1.4 ms. */
const DESIGN = {kind: 'tinc', oneWayDelayMs: 0.3, tunnelMs: 0.2} as const;

const scenario = (...steps: readonly string[]): string =>
	`schemaVersion: 1\nname: planted\ntitle: Planted\npurpose: It is found.\nsteps: [${steps.join(', ')}]\n`;

const BELOW_2_MS = '{expect: {roundTripMax: 2ms}}';

test.serial(
	'a detour and a doubled delay are found, and the design alone stays below 2 ms',
	async t => {
		const {result, runs} = await prove(latencyDesign(DESIGN), {
			engine: createDockerEngine,
			scenario: scenario(
				BELOW_2_MS,
				'{fault: impairment, target: "ring:0", delay: 0.6ms, id: doubled}',
				BELOW_2_MS,
				'{heal: doubled}',
				'{fault: route-loss, target: ["node:node1", "node:node3"]}',
				'{wait: settled}',
				BELOW_2_MS,
			),
		});
		noteIfInconclusive(t, result);
		t.deepEqual(
			result.scenarios[0]?.expectations.map(({status}) => status),
			['pass', 'fail', 'fail'],
		);
		const probes = roundTripsOf(runs[0]?.events ?? []);
		if (!probes.every(isSlowMotion)) {
			noteCouldNotTell(t, 'it had to time some round trips at real speed');
		}
		// The detour crosses eight cables and two tunnels, and only one pair takes it. A slow host raises only the upper bounds.
		t.deepEqual(
			probes.map(pairs => pairs.map(pair => Number(atLeast(pair).p50Ms?.toFixed(1)))),
			[
				[1.4, 1.4, 1.4],
				[2.6, 2.6, 2.6],
				[1.4, 2.8, 1.4],
			],
		);
	},
);

test.serial('the lab times a delay while it lasts, and the limit fails after its end', async t => {
	const {result} = await prove(latencyDesign(DESIGN), {
		engine: createDockerEngine,
		scenario: scenario(
			'{fault: impairment, target: "ring:0", delay: 5ms, id: slow}',
			'{wait: 21s}',
			'{heal: slow}',
			BELOW_2_MS,
		),
	});
	const [expectation] = result.scenarios[0]?.expectations ?? [];
	t.is(expectation?.status, 'fail');
	t.regex(expectation?.found ?? '', /^from 0:00 to 0:\d\d, /);
	t.notRegex(expectation?.found ?? '', /forecast/);
});

test.serial('jitter that only the lab’s cables have fails the design', async t => {
	const stated = {kind: 'vxlan', oneWayDelayMs: 0.35, tunnelMs: 0.2} as const;
	// The p99 of four such cables is 2.6 times the jitter above the median: 2.5 ms in all.
	const network = loadNetwork(latencyDesign({...stated, jitterMs: 0.35}), 'planted.yaml');
	const {result, runs} = await prove(latencyDesign(stated), {
		engine: options => createDockerEngine({...options, network}),
		scenario: scenario('{probe: rtt, path: rings, count: 1000, interval: 2ms}'),
	});
	noteIfInconclusive(t, result);
	t.like(
		result.checks.find(({id}) => id === 'ring-latency'),
		{status: 'fail', evidence: 'measured'},
	);
	for (const pair of roundTripsOf(runs[0]?.events ?? []).flat()) {
		t.true(
			(atLeast(pair).p50Ms ?? Infinity) < 2,
			`the median alone would pass: ${JSON.stringify(pair)}`,
		);
	}
});

test.serial('the design’s tunnel counts in round trips that are too long to slow down', async t => {
	const far = {kind: 'vxlan', oneWayDelayMs: 13, tunnelMs: 10} as const;
	const {result, runs} = await prove(latencyDesign(far), {
		engine: createDockerEngine,
		scenario: scenario('{expect: {roundTripMax: 58ms}}'),
	});
	const [pairs = []] = roundTripsOf(runs[0]?.events ?? []);
	t.false(isSlowMotion(pairs));
	// Four cables and the tunnel make 62 ms.
	t.deepEqual(
		pairs.map(pair => (atLeast(pair).minMs ?? 0) <= 62.1 && (pair.p50Ms ?? 0) >= 61.9),
		[true, true, true],
	);
	noteIfInconclusive(t, result);
	t.is(result.scenarios[0]?.expectations[0]?.status, 'fail');
});
