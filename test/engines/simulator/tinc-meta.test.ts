/** What the daemons of a tinc mesh tell each other, and when they try again. */
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import type {Simulator} from '../../../src/engines/simulator/simulator.ts';
import {simulate} from './_support/lan.ts';

type Mesh = {readonly nodes: number; readonly pingS: number; readonly timeoutS: number};

async function meshOf({nodes, pingS, timeoutS}: Mesh, seed: number): Promise<Simulator> {
	const design = `
schemaVersion: 2
name: mesh
providers: {public: {preset: routed}}
servers:
  n1..${nodes}: {interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}}
uplinks:
  n1..${nodes}-up: {from: n$n.eth0, to: public, rate: 1Gbit}
overlays:
  vpn:
    {kind: tinc, members: [n1..${nodes}], pingInterval: ${pingS}s, pingTimeout: ${timeoutS}s,
     subnet: 10.2.0.0/24, addresses: {n1..${nodes}: 10.2.0.1..${nodes}}, mtu: 1400}
stack: {preset: corosync-3, corosync: {links: [{over: vpn}]}}
`;
	const {sim} = simulate(design, {seed});
	await sim.up();
	await sim.pass(20_000);
	return sim;
}

/** The ends of connections that were last reported as up. */
function endsUp(sim: Simulator): number {
	const states = sim
		.history()
		.flatMap(event =>
			event.kind === 'tunnel' ? [[`${event.node} ${event.peer}`, event.state] as const] : [],
		);
	return [...new Map(states).values()].filter(state => state === 'up').length;
}

const cut = (node: string, direction: 'both' | 'aToB' | 'bToA' = 'both'): Effect => ({
	kind: 'cut',
	cable: cableId(`${node}-up`),
	direction,
	mode: 'silent',
});

const lossAt = (node: string): Effect => ({
	kind: 'impair',
	cable: cableId(`${node}-up`),
	direction: 'both',
	settings: {lossRatio: 0.3},
});

test('news of edges dies out after any fault, and the mesh is complete again', async t => {
	const faults = [[cut('n1', 'aToB')], [cut('n2', 'bToA')], ['n1', 'n2', 'n3'].map(lossAt)];
	for (const nodes of [4, 6]) {
		for (const [index, fault] of faults.entries()) {
			for (const seed of [1, 2, 3, 4]) {
				const sim = await meshOf({nodes, pingS: 2, timeoutS: 2}, seed);
				await sim.apply('fault', fault);
				await sim.pass(25_000);
				await sim.heal('fault');
				await sim.pass(60_000);
				const title = `${nodes} nodes, fault ${index}, seed ${seed}`;
				t.is(endsUp(sim), nodes * (nodes - 1), title);
				// Pings and probes alone make 10 events a second for each pair. Requests that chase each other make millions.
				t.true(sim.world.eventCount < 105 * 20 * nodes ** 2, `${title}: ${sim.world.eventCount}`);
			}
		}
	}
});

test('a frozen daemon makes no attempt to connect, and makes up for it when it runs again', async t => {
	const sim = await meshOf({nodes: 2, pingS: 2, timeoutS: 2}, 1);
	const daemon = (node: string, action: 'kill' | 'freeze'): Effect => ({
		kind: 'daemon',
		device: deviceId(node),
		daemon: 'overlay:vpn',
		action,
	});
	await sim.apply('killed', [daemon('n2', 'kill')]);
	await sim.pass(1000);
	await sim.apply('frozen', [daemon('n1', 'freeze')]);
	const before = sim.world.connections;
	await sim.pass(60_000);
	t.is(sim.world.connections, before);
	await sim.heal('frozen');
	await sim.pass(1);
	t.is(sim.world.connections, before + 1);
});

test('after a cut of 15 minutes, the seeds cover attempts that ARP ends early and attempts that time out', async t => {
	const healthyAfterS = async (seed: number): Promise<number> => {
		const sim = await meshOf({nodes: 3, pingS: 10, timeoutS: 5}, seed);
		await sim.apply('cut', [cut('n2')]);
		await sim.pass(900_000);
		await sim.heal('cut');
		const healedMs = sim.nowMs();
		await sim.waitFor({title: 'whole', holds: () => endsUp(sim) === 6}, 120_000);
		return (sim.nowMs() - healedMs) / 1000;
	};
	// The pauses add up to 855 s before the 18th attempt, which follows 17 attempts of 3 or 5 s and the 5 to 15 s until the first.
	// In the lab the cluster was healthy after 26 s.
	for (const [seed, leastS, mostS] of [
		[1, 15, 26],
		[2, 15, 26],
		[3, 45, 56],
		[4, 45, 56],
	] as const) {
		const seconds = await healthyAfterS(seed);
		t.true(seconds >= leastS && seconds <= mostS, `seed ${seed}: ${seconds} s`);
	}
});

test('with even seeds, the peers of a node that has restarted keep its old key for a whole ping interval', async t => {
	const rejoinMsWith = async (seed: number): Promise<number> => {
		const sim = await meshOf({nodes: 5, pingS: 60, timeoutS: 5}, seed);
		await sim.startCluster(['n1', 'n2', 'n3', 'n4', 'n5'].map(deviceId));
		await sim.pass(20_000);
		const killedMs = sim.nowMs();
		await sim.apply('off', [{kind: 'device', device: deviceId('n2'), action: 'kill'}]);
		await sim.pass(10_000);
		await sim.heal('off');
		await sim.pass(80_000);
		return (sim.history().findLast(({kind}) => kind === 'membership')?.atMs ?? NaN) - killedMs;
	};
	t.true((await rejoinMsWith(1)) < 45_000);
	t.true((await rejoinMsWith(2)) > 60_000);
});
