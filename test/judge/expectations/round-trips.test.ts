/** Round trips are part of an outcome, and `roundTripMax` covers every state of the faults. */
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {whatIf} from '../../../src/app/what-if/what-if.ts';
import type {WhatIfFault} from '../../../src/app/what-if/what-if.types.ts';
import {roundTripsOf} from '../../../src/engines/interface/round-trip-bounds.ts';
import {forecastRoundTrips} from '../../../src/engines/readings/measurements/forecast-round-trips.ts';
import {situationAfter} from '../../../src/engines/readings/situation.ts';
import {whatIfText} from '../../../src/report/what-if.ts';
import {CEPH_CLUSTER, chaosTest} from '../../_support/chaos.ts';
import {latencyDesign} from '../../_support/latency-design.ts';
import {networkOf} from '../../_support/networks.ts';

const DESIGN = CEPH_CLUSTER.replace('schemaVersion: 1', 'schemaVersion: 2');
const SLOW = {fault: 'impairment', target: 'cable:ring1', extraDelay: '10ms'};
const FAST = {roundTripMax: '2ms'};

const statusOf = async (steps: readonly object[], keys: object = {expect: FAST}) =>
	(await chaosTest(DESIGN, {steps, ...keys})).claims.at(-1)?.status;

test('a delay that has ended fails the limit, however short it was', async t => {
	for (const length of ['5min', '1s']) {
		const {claims} = await chaosTest(DESIGN, {
			steps: [{...SLOW, for: length}, {wait: '6min'}],
			expect: FAST,
		});
		t.is(claims[0]?.status, 'fail');
		t.is(Math.floor(claims[0]?.measured ?? 0), 20);
	}
});

test('so does a loss, and a delay that no probe waits for', async t => {
	for (const fault of [{loss: '5%'}, {extraDelay: '2s'}]) {
		const impairment = {fault: 'impairment', target: 'cable:ring1', for: '20s', ...fault};
		t.is(await statusOf([impairment, {wait: '2min'}]), 'fail');
	}
});

test('a cut that has ended had no round trip', async t => {
	t.is(
		await statusOf([{fault: 'partition', target: 'node:node1', for: '20s'}, {wait: '2min'}]),
		'pass',
	);
});

test('alone with `within`, or after the repair, it asks about the recovery', async t => {
	const steps = [{...SLOW, id: 'slow'}, {wait: '1min'}, {heal: 'slow'}];
	t.is(await statusOf(steps, {expect: {...FAST, within: '30s'}}), 'pass');
	t.is(await statusOf([SLOW], {expectAfterRepair: FAST}), 'pass');
	t.is(await statusOf(steps, {expect: {quorate: 'members', ...FAST, within: '30s'}}), 'fail');
});

test('the forecast of a state is within a tenth of what the simulator’s probe finds', async t => {
	for (const kind of ['cables', 'tinc', 'vxlan'] as const) {
		const design = latencyDesign({kind, oneWayDelayMs: 0.4, jitterMs: 0.1});
		const {events} = await chaosTest(design, {steps: [{expect: {roundTripMax: '1s'}}]});
		const network = networkOf(design);
		const forecast = forecastRoundTrips(network, situationAfter(network, []));
		const [probed = []] = roundTripsOf(events);
		t.is(forecast.length, probed.length);
		for (const [index, {p99Ms}] of probed.entries()) {
			t.true(Math.abs((forecast[index]?.p99Ms ?? 0) / (p99Ms ?? 0) - 1) < 0.1, kind);
		}
	}
});

async function ask(...faults: readonly WhatIfFault[]) {
	const opened = openDesign(DESIGN);
	const answer = await whatIf(opened, faults, {seeds: 1});
	const text = whatIfText(opened.network, answer, {width: 200, colour: false, verbose: false});
	return {...answer.outcome, text};
}

test('a what-if says between which nodes the limit is missed, by how much, and when', async t => {
	const {roundTrips = [], unseen, text} = await ask({...SLOW, for: '1min'});
	t.like(roundTrips, [
		{fromMs: 0, toMs: 60_000, limitMs: 2, evidence: 'simulated'},
		{toMs: null, slowPairs: []},
	]);
	t.deepEqual(
		roundTrips[0]?.slowPairs,
		[2, 3, 4, 5].map(other => ['node1', `node${other}`]),
	);
	t.regex(
		text,
		/Round trip +20\.4 ms from node1 to the others on link 0, until 1:00; the limit is 2 ms/,
	);
	t.false(unseen.some(({why}) => why === 'not-modelled'));
	t.regex(text, /keep running/);
});

test('a what-if without a delay has the line too', async t => {
	const {text} = await ask({fault: 'node-kill', target: 'node1'});
	t.regex(text, /Round trip +0\.4\d* ms between the others/);
});
