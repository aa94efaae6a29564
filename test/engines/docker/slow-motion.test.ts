import assert from 'node:assert/strict';
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {init} from '../../../src/app/init/init.ts';
import {deviceId} from '../../../src/core/ids.ts';
import {unorderedPairs} from '../../../src/core/lists.ts';
import {
	gentleIntervalMs,
	openVswitchHops,
} from '../../../src/engines/docker/probes/gentle-interval.ts';
import {handOversUnder} from '../../../src/engines/docker/probes/hand-overs.ts';
import {type HostPace, labWork} from '../../../src/engines/docker/probes/host-pace.ts';
import type {PairRoundTrips} from '../../../src/engines/docker/probes/round-trips.ts';
import {
	calmest,
	contradictsRealSpeed,
	type SlowMotionRound,
	separated,
} from '../../../src/engines/docker/probes/slow-motion-figures.ts';
import {
	certainJitterMs,
	probeFrameBits,
	slowMotionScale,
	tunnelMsUnder,
} from '../../../src/engines/docker/probes/slow-motion-scale.ts';
import {scaledOrder, scaledWire} from '../../../src/engines/docker/traffic/scale.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {effectiveCable} from '../../../src/engines/interface/effective.ts';
import {hostDoubtMs, isDoubtful} from '../../../src/engines/interface/round-trip-bounds.ts';
import {latencyDesign} from '../../_support/latency-design.ts';

const FACTOR = 40;
const LAB_US = 600;
const end = (number: number) => ({
	device: deviceId(`node${number}`),
	port: 'tap0',
	address: `10.1.0.${number}`,
});
const [from, to] = [end(1), end(2)];

function given<Value>(value: Value | null | undefined): Value {
	assert.ok(value !== null && value !== undefined);
	return value;
}

type Samples = {
	readonly cablesUs?: (index: number) => number;
	readonly hostUs?: (index: number) => number;
};

function trips(
	factor: number,
	{cablesUs = () => 1500, hostUs = () => 0}: Samples = {},
): PairRoundTrips {
	const rttsUs = Array.from(
		{length: 200},
		(_, index) => factor * cablesUs(index) + LAB_US + hostUs(index),
	);
	return {from, to, sent: rttsUs.length, rttsUs};
}

const round = (samples?: Samples, lateUs = 0): SlowMotionRound => ({
	trips: [trips(FACTOR, samples)],
	lateUs,
});

/** `lateUs` is how late the lab saw itself at real speed. */
function measurement(real: Samples, rounds: readonly SlowMotionRound[], lateUs = 0) {
	const atRealSpeed = {
		trips: trips(1, real),
		work: {allowedUs: LAB_US, mostUs: 2 * LAB_US},
		lateUs: {p50: 0, p99: lateUs, max: lateUs},
		isOverloaded: false,
	};
	return {atRealSpeed: [atRealSpeed], rounds, factor: FACTOR, jitterMs: 2, tunnelMs: () => 0.2};
}

const figures = (...samples: Parameters<typeof measurement>) =>
	given(separated(measurement(...samples))[0]);

test('the lab’s own work is divided by the factor and not in the lower bound, and the assumed cost of the tunnel is added', t => {
	t.like(figures({}, [round(), round()]), {
		sent: 400,
		minMs: 1.715,
		p99Ms: 1.715,
		slowMotion: {labMs: 0.6, tunnelMs: 0.2, atLeast: {p99Ms: 1.7}},
	});
});

test('jitter of the cables stays in the lower bound', t => {
	const jittery = {cablesUs: (index: number) => 1000 + 5 * index};
	const pair = figures(jittery, [round(jittery), round(jittery)]);
	t.is(pair.p99Ms, 2.2);
	t.true(hostDoubtMs(pair) < 0.05);
});

test('waits for a processor raise the upper bound only, whether or not the lab noticed them', t => {
	const waiting = {hostUs: (index: number) => (index % 10 === 0 ? 40_000 : 0)};
	const cases = {
		'in one round': figures({}, [round(), round(waiting)]),
		'at real speed too': figures(waiting, [round(waiting), round(waiting)], 40_000),
		'with a late panel': figures({}, [round(waiting, 40_000), round(waiting, 40_000)]),
	};
	for (const [name, pair] of Object.entries(cases)) {
		t.like(pair, {p99Ms: 2.715, slowMotion: {atLeast: {p99Ms: 1.7}}}, name);
		t.true(isDoubtful(pair), name);
	}
});

test('a relay that holds every packet counts in full, and beyond the lab’s work it is certain', t => {
	const held = {hostUs: () => 4000};
	const pair = figures(held, [round(held), round(held)]);
	t.like(pair, {
		minMs: 1.5 + 4 + 0.2,
		p99Ms: 1.5 + 4 + 0.2,
		slowMotion: {labMs: 0.6, atLeast: {p50Ms: 5.1}, realSpeed: {p50Ms: 1.5 + 4 + 0.6}},
	});
	t.false(isDoubtful(pair));
});

test('a delay that is no longer than the lab’s work raises the upper bound only', t => {
	const held = {hostUs: () => 400};
	t.like(figures(held, [round(held), round(held)]), {
		p99Ms: 2.1,
		slowMotion: {atLeast: {p99Ms: 1.7}},
	});
});

test('no lateness of the lab excuses the median', t => {
	const queued = {hostUs: (index: number) => (index % 4 === 0 ? 0 : 5000)};
	t.like(figures(queued, [round(), round()], 40_000), {
		p50Ms: 1.5 + 5 + 0.2,
		slowMotion: {atLeast: {p99Ms: 1.7}},
	});
});

test('a queue that is full now and then counts in the slowest round trips, and two strays do not', t => {
	const queuedEvery = (period: number) =>
		figures({hostUs: index => (index % period === 0 ? 5000 : 0)}, [round(), round()]);
	t.like(queuedEvery(10), {p50Ms: 1.715, p99Ms: 1.5 + 5 + 0.2});
	t.like(queuedEvery(100), {p99Ms: 1.715});
});

const pace = (handOverUs: number, lateUs = 20): HostPace => ({
	handOverUs: {min: handOverUs / 2, p50: handOverUs},
	lateUs: {p50: lateUs, p99: lateUs, max: lateUs},
});

test('the lab’s work follows the host’s pace, and is less certain on a slow host', t => {
	const [quick, slow] = [labWork(pace(10), 16), labWork(pace(200), 16)];
	t.true(quick.allowedUs >= 160 && quick.allowedUs < 320);
	t.true(slow.allowedUs > quick.allowedUs && slow.allowedUs < 3200 && slow.mostUs > 3200);
	t.is(labWork(pace(20, 2_000_000), 16).mostUs, Infinity);
});

test('hand-overs that waited for a processor do not pass for work', t => {
	const waiting = {...pace(20), handOverUs: {min: 10, p50: 240}};
	t.is(labWork(waiting, 16).allowedUs, labWork(pace(30), 16).allowedUs);
});

test('a result that is longer than the round trips at real speed is refused', t => {
	const heldBack = {cablesUs: () => 2500};
	t.false(contradictsRealSpeed(measurement({}, [round(), round()])));
	t.true(contradictsRealSpeed(measurement({}, [round(heldBack), round(heldBack)])));
	const mostlyHeld = round({cablesUs: index => (index % 4 === 0 ? 1500 : 2500)});
	t.true(contradictsRealSpeed({...measurement({}, [mostlyHeld, mostlyHeld]), jitterMs: 0}));
});

test('rounds are chosen by how late the lab was, and not by what they measured', t => {
	const [slow, quick] = [round({cablesUs: () => 3000}, 10), round({}, 9000)];
	t.deepEqual(calmest([quick, slow], 1), [slow]);
});

const tinc = loadNetwork(
	latencyDesign({kind: 'tinc', oneWayDelayMs: 0.4, jitterMs: 0.1}),
	'tinc.yaml',
);

test('cables are slowed until a round trip takes 100 ms, and long ones are not slowed', t => {
	const scale = given(slowMotionScale(tinc, [], 2.5));
	t.is(scale.slowdown, 40);
	t.false(scaledOrder(scale).keepsOrder);
	const cable = given(tinc.cables[0]);
	const wire = {...effectiveCable(tinc, cable, []).aToB, rateBps: null};
	t.like(scaledWire(wire, cable.id, scale), {oneWayDelayMs: 16, jitterMs: 4});
	t.is(scaledWire({...wire, oneWayDelayMs: 30}, cable.id, scale).oneWayDelayMs, 30);
	t.is(slowMotionScale(tinc, [], 60), null);
});

test('the time that a probe needs on a slow wire is slowed down too', t => {
	const scale = given(slowMotionScale(tinc, [], 2.5));
	const cable = given(tinc.cables[0]);
	const onWireMs = given(scale.idle).frameBits / 1000;
	const {oneWayDelayMs} = scaledWire(
		{...effectiveCable(tinc, cable, []).aToB, rateBps: 1e6},
		cable.id,
		scale,
	);
	t.true(Math.abs((oneWayDelayMs + onWireMs) / scale.slowdown - (0.4 + onWireMs)) < 1e-9);
});

test('jitter counts only if the cables have it, and never on a starved host', t => {
	const steady = loadNetwork(latencyDesign({kind: 'tinc', oneWayDelayMs: 0.4}), 'steady.yaml');
	const jitter: Effect = {
		kind: 'impair',
		cable: given(steady.cables[0]).id,
		direction: 'both',
		settings: {jitterMs: 0.5},
	};
	t.is(certainJitterMs(steady, [], false), 0);
	// A relay's cable is crossed four times, each time up to 0.5 ms early or late.
	t.is(certainJitterMs(steady, [jitter], false), 4);
	t.is(certainJitterMs(steady, [jitter], true), 0);
});

test('a detour through a third node costs two tunnels', t => {
	const pair = {from, to};
	t.is(tunnelMsUnder(tinc, [])(pair), 0.2);
	t.is(
		tunnelMsUnder(tinc, [{kind: 'part', servers: [pair.from.device, pair.to.device]}])(pair),
		0.4,
	);
});

test('a detour through a third node doubles the lab’s work', t => {
	const count = (...active: readonly Effect[]): number =>
		handOversUnder({network: tinc, missing: new Set(), active: () => active})({from, to});
	t.true(count() > 0);
	t.is(count({kind: 'part', servers: [from.device, to.device]}), 2 * count());
});

test('probes at real speed use a tenth of a slow cable', t => {
	const slow: Effect = {
		kind: 'impair',
		cable: given(tinc.cables[0]).id,
		direction: 'both',
		settings: {rateBps: 1e6},
	};
	const pairs = [[from, to] as const, [from, end(3)] as const];
	const intervalMs = gentleIntervalMs({network: tinc, active: () => [slow]}, pairs);
	t.is(Math.round((1000 * pairs.length * probeFrameBits(tinc)) / intervalMs), 1e5);
});

test('probes are spaced for every Open vSwitch on their longest path, also beneath a relayed tunnel', t => {
	const hopsIn = (answers: Partial<Parameters<typeof init>[0]>) => {
		const common = {nodes: 4, network: 'redundant', storage: 'local', purpose: 'company'} as const;
		const network = loadNetwork(init({...common, ...answers}).text, 'draft.yaml');
		return openVswitchHops(network, unorderedPairs(given(network.cluster?.rings[0]).addresses));
	};
	t.is(openVswitchHops(tinc, [[from, to]]), 0);
	t.is(hopsIn({where: 'room'}), 1);
	t.is(hopsIn({where: 'rooms'}), 2);
	t.is(hopsIn({where: 'sites', vpn: 'openvpn'}), 4);
});
