import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {createSimulator, type Simulator} from '../../../src/engines/simulator/simulator.ts';
import {rankedHolders} from '../../../src/model/network/queries/address-holders.ts';
import {balancersOnPair} from '../../_support/mlag-design.ts';
import {addressDesign, workloadDesign} from '../../_support/workload-designs.ts';
import {twiceIn} from '../../../src/outcome/history/spans/away.ts';
import {longestMsOf} from '../../../src/engines/interface/spans.ts';
import {heldSpans} from '../../../src/engines/interface/guest-spans.ts';
import {HARM_MS} from '../../../src/engines/readings/thresholds.ts';

const KINDS = ['keepalived', 'ucarp'] as const;

/**
 * The last advertisement came up to 1 s before the fault. keepalived then waits for 3 s and its skew. ucarp reads that
 * advertisement up to 1 s late, and waits for three of its own intervals of 1.39 s.
 */
const TAKEOVER_MS = {keepalived: [2000, 4000], ucarp: [3100, 5200]} as const;

function simulated(kind: (typeof KINDS)[number]): Simulator {
	const network = loadNetwork(addressDesign(kind), 'test.yaml');
	return createSimulator({network, seed: 1, onProgress: () => undefined});
}

/** Who has the address by the history so far. */
function holders({history}: Simulator): readonly string[] {
	const held = new Set<string>();
	for (const event of history()) {
		if (event.kind === 'holder') {
			held[event.held ? 'add' : 'delete'](event.node);
		}
	}
	return [...held].sort();
}

async function settled(kind: (typeof KINDS)[number]): Promise<Simulator> {
	const sim = simulated(kind);
	await sim.up();
	await sim.pass(10_000);
	return sim;
}

const power = (name: string, action: 'kill' | 'stop'): Effect => ({
	kind: 'device',
	device: deviceId(name),
	action,
});

for (const kind of KINDS) {
	test(`${kind}: the better server holds the address`, async t => {
		t.deepEqual(holders(await settled(kind)), ['a']);
	});

	test(`${kind}: between equals the own address decides, and \`address-holder\` follows it`, async t => {
		const winner = {keepalived: 'c', ucarp: 'a'}[kind];
		for (const order of ['a: {}, b: {}, c: {}', 'b: {}, c: {}, a: {}', 'c: {}, a: {}, b: {}']) {
			const vip = `{kind: ${kind}, address: 10.0.0.100/24, over: eth0, holders: {${order}}}`;
			const design = workloadDesign({servers: ['a', 'b', 'c'], rest: [`addresses: {vip: ${vip}}`]});
			const network = loadNetwork(design, 'test.yaml');
			const sim = createSimulator({network, seed: 1, onProgress: () => undefined});
			await sim.up();
			await sim.pass(10_000);
			t.deepEqual(holders(sim), [winner], order);
			t.like(network.workload.addresses.flatMap(rankedHolders), [{device: winner}], order);
		}
	});

	test(`${kind}: the other takes over after a power loss, as late as the real one`, async t => {
		const sim = await settled(kind);
		const killedMs = sim.nowMs();
		await sim.apply('dark', [power('a', 'kill')]);
		await sim.pass(10_000);
		t.deepEqual(holders(sim), ['b']);
		const taken = sim
			.history()
			.find(event => event.kind === 'holder' && event.node === 'b' && event.atMs > killedMs);
		const waitedMs = (taken?.atMs ?? Infinity) - killedMs;
		const [leastMs, mostMs] = TAKEOVER_MS[kind];
		t.true(waitedMs > leastMs && waitedMs < mostMs, `${waitedMs}`);
	});

	test(`${kind}: both hold it while no multicast passes, and one after that`, async t => {
		const sim = await settled(kind);
		await sim.apply('block', [{kind: 'block-multicast', device: deviceId('sw')}]);
		await sim.pass(10_000);
		t.deepEqual(holders(sim), ['a', 'b']);
		await sim.heal('block');
		await sim.pass(5000);
		t.deepEqual(holders(sim), ['a']);
	});

	test(`${kind}: a holder that loses its link lets go, and one behind a silent cable does not`, async t => {
		const sim = await settled(kind);
		const cutLine = (mode: 'silent' | 'no-carrier'): readonly Effect[] =>
			sim.world.network.cables
				.filter(({a}) => a.device === 'a')
				.map(({id}) => ({kind: 'cut', cable: id, direction: 'both', mode}));
		await sim.apply('silent', cutLine('silent'));
		await sim.pass(10_000);
		t.deepEqual(holders(sim), ['a', 'b']);
		await sim.heal('silent');
		await sim.pass(10_000);
		await sim.apply('unplugged', cutLine('no-carrier'));
		await sim.pass(10_000);
		t.deepEqual(holders(sim), ['b']);
		await sim.heal('unplugged');
		await sim.pass(20_000);
		t.is(holders(sim).length, 1);
	});

	test(`${kind}: a daemon that is killed leaves the address to its kernel`, async t => {
		const sim = await settled(kind);
		await sim.apply('crash', [
			{kind: 'daemon', device: deviceId('a'), daemon: 'address:vip', action: 'kill'},
		]);
		await sim.pass(10_000);
		t.deepEqual(holders(sim), ['a', 'b']);
		await sim.heal('crash');
		await sim.pass(10_000);
		t.is(holders(sim).length, 1);
	});
}

test('scenarios run on a design without corosync: only holders that are cut apart hold the address twice', async t => {
	const network = loadNetwork(addressDesign('ucarp'), 'test.yaml');
	const engine = createSimulator({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	const longestMs = async (scenario: string): Promise<number> => {
		const plans = planRuns([findShippedScenario(scenario)], {network, seed: 1});
		const runs = await runScenarios(plans, {engine, network});
		return longestMsOf(
			runs.flatMap(run =>
				network.workload.addresses.flatMap(({name}) =>
					twiceIn(heldSpans(run, 'address', name), HARM_MS.addressTwice),
				),
			),
		);
	};
	// One advertisement passes until a master that hears a better one steps down.
	t.true((await longestMs('steady-state')) < 1500);
	t.true((await longestMs('servers-apart')) > 3000);
});

/** The median and the longest of ten takeovers by the real ucarp 1.5.2 behind a silent cable, by the `advskew` of both holders. */
const UCARP_IN_THE_LAB_MS = [
	{advskew: 0, medianMs: 2810, longestMs: 3060},
	{advskew: 20, medianMs: 3360, longestMs: 4050},
	{advskew: 100, medianMs: 3960, longestMs: 4930},
	{advskew: 200, medianMs: 4900, longestMs: 5980},
];

for (const {advskew, medianMs, longestMs} of UCARP_IN_THE_LAB_MS) {
	test(`ucarp with an advskew of ${advskew} takes over as late as in the lab`, async t => {
		const holder = `{advskew: ${advskew}}`;
		const vip = `{kind: ucarp, address: 10.0.0.100/24, over: eth0, holders: {a: ${holder}, b: ${holder}}}`;
		const design = workloadDesign({servers: ['a', 'b'], rest: [`addresses: {vip: ${vip}}`]});
		const network = loadNetwork(design, 'test.yaml');
		const takeoverMs = async (seed: number): Promise<number> => {
			const sim = createSimulator({network, seed, onProgress: () => undefined});
			await sim.up();
			await sim.pass(12_000 + seed * 370);
			const killedMs = sim.nowMs();
			await sim.apply('dark', [power(holders(sim)[0] ?? 'nobody', 'kill')]);
			await sim.pass(10_000);
			const taken = sim.history().findLast(event => event.kind === 'holder' && event.held);
			return (taken?.atMs ?? Infinity) - killedMs;
		};
		const times = await Promise.all(Array.from({length: 41}, (_, seed) => takeoverMs(seed)));
		times.sort((a, b) => a - b);
		t.true(Math.abs((times[20] ?? 0) - medianMs) < 500, times.join(' '));
		t.true(Math.max(...times) > longestMs - 300, times.join(' '));
	});
}

for (const kind of KINDS) {
	for (const over of ['bond0', 'dmz']) {
		test(`${kind} on ${over} notices that LACP has brought its link back`, async t => {
			const network = loadNetwork(balancersOnPair(kind, over), 'test.yaml');
			const sim = createSimulator({network, seed: 1, onProgress: () => undefined});
			const holdersAfter = async (change: Promise<unknown>) => {
				await change;
				await sim.pass(30_000);
				return holders(sim);
			};
			t.deepEqual(await holdersAfter(sim.up()), ['lb2']);
			const switches = [power('sw1', 'kill'), power('sw2', 'kill')];
			t.deepEqual(await holdersAfter(sim.apply('switches', switches)), []);
			t.is((await holdersAfter(sim.heal('switches'))).length, 1);
			t.deepEqual(await holdersAfter(sim.apply('lb2', [power('lb2', 'kill')])), ['lb1']);
			await holdersAfter(sim.heal('lb2'));
			t.deepEqual(await holdersAfter(sim.apply('lb1', [power('lb1', 'kill')])), ['lb2']);
		});
	}
}
