/** How delay and loss on the cables slow the ring down, and what it bears, against measurements of the real daemons. */
import test from 'ava';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {sendPayload} from '../../../src/engines/simulator/hosts/payload.ts';
import {totemTimers} from '../../../src/model/cluster/totem/timers.ts';
import {runInMainLoop} from '../../../src/engines/simulator/hosts/corosync.ts';
import {cut, formed, isQuorate, lanText, median, type Running} from './_support/lan.ts';

/** Median time between token visits, and the self-delivery of messages on the running ring. */
async function latency(
	running: Running,
	{intervalMs, count}: {readonly intervalMs: number; readonly count: number},
): Promise<{readonly rotationMs: number; readonly deliveryMs: readonly number[]}> {
	const {sim, nodes} = running;
	const corosync = nodes[0] === undefined ? undefined : sim.processes.get(nodes[0]);
	if (corosync === undefined) {
		throw new Error('No corosync runs');
	}
	const visits: number[] = [];
	const deliveryMs: number[] = [];
	const sentMs = new Map<string, number>();
	corosync.watchers.add({
		tokenReceived: atMs => visits.push(atMs),
		delivered: (_from, text, atMs) => deliveryMs.push(atMs - (sentMs.get(text) ?? NaN)),
	});
	for (let index = 0; index < count; index += 1) {
		const text = `m${index}`;
		sentMs.set(text, sim.nowMs());
		runInMainLoop(corosync, sim.nowMs(), () => {
			sendPayload(corosync, {kind: 'application', text});
		});
		// Uneven steps, so that messages do not come in time with the token.
		await sim.pass(intervalMs * (0.5 + ((index * 0.618_034) % 1)));
	}
	const gaps = visits.slice(1).map((atMs, index) => atMs - (visits[index] ?? 0));
	return {rotationMs: median(gaps), deliveryMs};
}

/** Rotation and median self-delivery in ms, by one-way delay; the one delivery that the lab’s own rotation contradicts is left out. */
const LATENCIES: readonly {
	readonly nodeCount: number;
	readonly rows: readonly (readonly [
		delayMs: number,
		rotationMs: number,
		deliveryMs: number | null,
	])[];
}[] = [
	{
		nodeCount: 3,
		rows: [
			[0, 0.63, 0.7],
			[1, 3.8, 1.8],
			[2, 7.0, 3.7],
			[5, 16.5, 8.5],
			[10, 31.8, 16],
			[50, 153, 76],
			[150, 450, 221],
		],
	},
	{
		nodeCount: 16,
		rows: [
			[0, 3.0, 1.9],
			[1, 24, 13],
			[2, 47, 23],
			// Measured 64 ms on a ring that turned in 102: more than half a turn, which no model can give.
			[5, 102, null],
			[10, 190, 88],
			[50, 850, 427],
			[150, 2450, 1269],
		],
	},
];

for (const {nodeCount, rows} of LATENCIES) {
	for (const [delayMs, rotationMs, deliveryMs] of rows) {
		test(`${nodeCount} nodes at ${delayMs} ms: rotation and ordered delivery within 15 %`, async t => {
			const running = await formed(lanText({nodeCount, oneWayDelayMs: delayMs}));
			const intervalMs = Math.max(20, rotationMs * 1.3);
			const measured = await latency(running, {intervalMs, count: 300});
			const near = (value: number, expected: number): boolean =>
				Math.abs(value - expected) <= 0.15 * expected;
			t.true(near(measured.rotationMs, rotationMs), `rotation ${measured.rotationMs} ms`);
			if (deliveryMs !== null) {
				const medianMs = median(measured.deliveryMs);
				t.true(near(medianMs, deliveryMs), `delivery ${medianMs} ms`);
			}
			t.false(running.sim.history().some(event => event.kind === 'retransmit'));
		});
	}
}

/** The cables' delay is raised on a ring that runs; whether a token gets lost then. */
async function losesToken(oneWayDelayMs: number, isBusy: boolean): Promise<boolean> {
	const running = await formed(lanText({nodeCount: 3}));
	const {sim, network} = running;
	const slow = network.cables.map(({id}): Effect => ({
		kind: 'impair',
		cable: id,
		direction: 'both',
		settings: {oneWayDelayMs: oneWayDelayMs / 2},
	}));
	const begin = sim.history().length;
	if (isBusy) {
		// The ring is kept from holding its token, before the change and after it.
		await latency(running, {intervalMs: 50, count: 20});
		await sim.apply('slow', slow);
		await latency(running, {intervalMs: 50, count: 600});
	} else {
		await sim.pass(5000);
		await sim.apply('slow', slow);
		await sim.pass(30_000);
	}
	return sim
		.history()
		.slice(begin)
		.some(({kind}) => kind === 'token-lost');
}

test('A busy ring of three at token 1000 bears 500 ms one way, and breaks at 700 ms', async t => {
	t.false(await losesToken(500, true));
	t.true(await losesToken(700, true));
});

test('An idle ring breaks earlier, because its representative holds the token for a while', async t => {
	const {tokenMs, holdMs} = totemTimers({tokenMs: 1000}, 3);
	const limitMs = (tokenMs - holdMs) / 3;
	t.false(await losesToken(limitMs - 10, false));
	t.true(await losesToken(limitMs + 10, false));
	t.false(await losesToken(limitMs + 10, true));
});

/** Ordered delivery under loss on each uplink, in the direction from the node; what never arrives counts as late. */
async function underLoss(lossRatio: number, seed: number) {
	const running = await formed(lanText({nodeCount: 3}), {seed});
	const {sim, network} = running;
	await sim.apply(
		'loss',
		network.cables.map(({id}): Effect => ({
			kind: 'impair',
			cable: id,
			direction: 'aToB',
			settings: {lossRatio},
		})),
	);
	const begin = sim.history().length;
	const count = 300;
	const {deliveryMs} = await latency(running, {intervalMs: 40, count});
	const missing = Array.from({length: count - deliveryMs.length}, () => Infinity);
	return {
		medianMs: median([...deliveryMs, ...missing]),
		formed: sim
			.history()
			.slice(begin)
			.filter(({kind}) => kind === 'membership').length,
	};
}

test('Loss hurts ordered delivery as measured: 101 ms at 0.5 %, 199 ms at 1 %, with changes of membership', async t => {
	const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9];
	const half = await Promise.all(seeds.map(seed => underLoss(0.005, seed)));
	const atOnePercent = await Promise.all(seeds.map(seed => underLoss(0.01, seed)));
	const five = await Promise.all(seeds.map(seed => underLoss(0.05, seed)));
	const halfMs = median(half.map(({medianMs}) => medianMs));
	const oneMs = median(atOnePercent.map(({medianMs}) => medianMs));
	// One measured run each; so few lost tokens scatter by a third.
	t.true(Math.abs(halfMs - 101) < 101 / 3, `${halfMs} ms at 0.5 %`);
	t.true(Math.abs(oneMs - 199) < 199 / 3, `${oneMs} ms at 1 %`);
	t.true(median(five.map(({medianMs}) => medianMs)) > 1.5 * oneMs);
	t.true(atOnePercent.some(({formed: count}) => count > 0));
});

// Until the last one counts again. Its membership is there some rotations earlier, which is most of the time on such lines.
for (const {nodeCount, runs, measured} of [
	{nodeCount: 3, runs: 9, measured: [3.9, 4.22]},
	{nodeCount: 16, runs: 2, measured: [16.7, 20.2]},
] as const) {
	test(`${nodeCount} nodes at 50 ms: one that was cut off has quorum again ${measured.join(' to ')} s after the repair`, async t => {
		const timesMs: number[] = [];
		for (let seed = 1; seed <= runs; seed += 1) {
			const running = await formed(lanText({nodeCount, oneWayDelayMs: 50}), {seed});
			const {sim, nodes} = running;
			const away = nodes.at(-1);
			if (away === undefined) {
				throw new Error('The cluster is empty');
			}
			await sim.apply('cut', cut(running, away));
			await sim.waitFor(
				{title: 'it has lost quorum', holds: history => !isQuorate(history, away)},
				120_000,
			);
			await sim.pass(5000 + 91.7 * seed);
			const healMs = sim.nowMs();
			await sim.heal('cut');
			await sim.waitFor(
				{title: 'it has quorum', holds: history => isQuorate(history, away)},
				120_000,
			);
			timesMs.push(sim.nowMs() - healMs);
		}
		const [leastS, mostS] = measured;
		const seconds = median(timesMs) / 1000;
		t.true(seconds >= leastS * 0.9 && seconds <= mostS * 1.1, `${seconds} s`);
	});
}
