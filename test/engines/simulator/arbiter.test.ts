/** What an arbiter's vote does for two nodes: lab-measured outcomes, from the models alone. */
import test from 'ava';
import {deviceId, type DeviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {
	cut,
	cutCable,
	daemon,
	formed,
	isQuorate,
	lanText,
	simulate,
	whoIsQuorate,
	type Running,
} from './_support/lan.ts';

const ARBITER = lanText({nodeCount: 2, arbiter: true});

/** A ring cable between the nodes, and the arbiter over lines of their own. */
const SWITCHED = `
schemaVersion: 1
name: apart
title: Two nodes on a ring cable, an arbiter behind a provider
sites: {dc: {title: Data centre}}
providers: {net: {preset: routed}}
servers:
  n1: {site: dc, nodeid: 1, interfaces: {eth0: {address: 10.0.0.1/24}, eth1: {address: 198.51.100.10/24, gateway: 198.51.100.1}}}
  n2: {site: dc, nodeid: 2, interfaces: {eth0: {address: 10.0.0.2/24}, eth1: {address: 203.0.113.20/24, gateway: 203.0.113.1}}}
  q: {site: dc, role: arbiter, interfaces: {eth0: {address: 192.0.2.30/24, gateway: 192.0.2.1}}}
cables:
  between: {ends: [n1.eth0, n2.eth0], oneWayDelay: 0.5ms}
uplinks:
  r1: {from: n1.eth1, to: net, oneWayDelay: 0.5ms}
  r2: {from: n2.eth1, to: net, oneWayDelay: 0.5ms}
  rq: {from: q.eth0, to: net, oneWayDelay: 0.5ms}
stack:
  preset: corosync-3
  corosync:
    totem: {token: 1000}
    links: [{over: eth0}]
    quorum: {device: {net: {host: q}}}
requirements: {profile: pve-2ms}
`;

async function votes(sim: Running['sim']): Promise<readonly (number | null)[]> {
	const result = await sim.probe({kind: 'quorum'});
	return result.kind === 'quorum' ? result.nodes.map(({totalVotes}) => totalVotes) : [];
}

/** Spans in which both nodes held themselves quorate, in ms, from a moment on. */
function overlapsMs(history: readonly HistoryEvent[], [a, b]: readonly DeviceId[]): number {
	let both = 0;
	let sinceMs = NaN;
	const quorate = new Map<string, boolean>();
	for (const event of history) {
		if (event.kind !== 'quorum') {
			continue;
		}
		quorate.set(event.node, event.quorate);
		const isBoth = quorate.get(a ?? '') === true && quorate.get(b ?? '') === true;
		if (isBoth && Number.isNaN(sinceMs)) {
			sinceMs = event.atMs;
		} else if (!isBoth && !Number.isNaN(sinceMs)) {
			both += event.atMs - sinceMs;
			sinceMs = NaN;
		}
	}
	return both;
}

test('With an arbiter the node that reaches it stays quorate when the other is cut off', async t => {
	const running = await formed(ARBITER);
	const {sim, nodes} = running;
	await sim.pass(20_000);
	t.deepEqual(whoIsQuorate({sim, nodes}), [true, true]);
	const [first] = nodes;
	if (first === undefined) {
		return t.fail();
	}
	await sim.apply('cut', cut(running, first));
	await sim.pass(60_000);
	t.deepEqual(whoIsQuorate({sim, nodes}), [false, true]);
	await sim.heal('cut');
	await sim.pass(60_000);
	t.deepEqual(whoIsQuorate({sim, nodes}), [true, true]);
});

test('With an arbiter the death of either node leaves the other quorate', async t => {
	for (const victimIndex of [0, 1]) {
		const {sim, nodes} = await formed(ARBITER);
		await sim.pass(20_000);
		const [victim, survivor] = [nodes[victimIndex], nodes[1 - victimIndex]];
		if (victim === undefined || survivor === undefined) {
			return t.fail();
		}
		await sim.apply('kill', [{kind: 'device', device: victim, action: 'kill'}]);
		await sim.pass(30_000);
		t.true(isQuorate(sim.history(), survivor), `after the death of ${victim}`);
	}
});

test('The loss of the arbiter leaves both nodes quorate', async t => {
	const {sim, nodes, network} = await formed(ARBITER);
	await sim.pass(20_000);
	const arbiter = network.cluster?.qdevice?.device;
	if (arbiter === undefined) {
		return t.fail();
	}
	await sim.apply('kill', [{kind: 'device', device: arbiter, action: 'kill'}]);
	await sim.pass(60_000);
	t.deepEqual(whoIsQuorate({sim, nodes}), [true, true]);
});

test('A frozen arbiter costs its vote and nothing else, and gives it again when it is thawed', async t => {
	const {sim, nodes, network} = await formed(ARBITER);
	await sim.pass(20_000);
	const arbiter = network.cluster?.qdevice?.device;
	if (arbiter === undefined) {
		return t.fail();
	}
	await sim.apply('freeze', daemon(arbiter, 'freeze', 'corosync-qnetd'));
	await sim.pass(60_000);
	t.deepEqual(await votes(sim), [2, 2]);
	t.deepEqual(whoIsQuorate({sim, nodes}), [true, true]);
	await sim.heal('freeze');
	await sim.pass(60_000);
	t.deepEqual(await votes(sim), [3, 3]);
});

test('When the winner then loses the arbiter, both halves are quorate for seconds', async t => {
	const {sim, nodes, network} = await formed(SWITCHED);
	await sim.pass(20_000);
	const cable = (name: string): Effect => {
		const id = network.cables.find(candidate => candidate.id === name)?.id;
		if (id === undefined) {
			throw new Error(name);
		}
		return {kind: 'cut', cable: id, direction: 'both', mode: 'silent'};
	};
	await sim.apply('apart', [cable('between')]);
	await sim.pass(30_000);
	t.deepEqual(whoIsQuorate({sim, nodes}), [true, false]);
	const begin = sim.history().length;
	await sim.apply('winner', [cable('r1')]);
	await sim.pass(60_000);
	t.deepEqual(whoIsQuorate({sim, nodes}), [false, true]);
	const since = [
		...nodes.map(node =>
			sim
				.history()
				.slice(0, begin)
				.findLast(event => event.kind === 'quorum' && event.node === node),
		),
		...sim.history().slice(begin),
	].filter(event => event !== undefined);
	const bothMs = overlapsMs(since, nodes);
	// Measured: the new winner is quorate 2.6 to 4.0 s before the old one loses its vote.
	t.true(bothMs > 1000 && bothMs < 8000, `${bothMs} ms of two quorate halves`);
});

test('A scenario breaks nothing before the arbiter’s vote counts, nor ends without it', async t => {
	const {network, sim} = simulate(ARBITER);
	const scenario = parseScenario(
		[
			'schemaVersion: 1',
			'name: arbiter-restarts',
			'title: The arbiter is off for a while',
			'purpose: Looks at the votes.',
			'steps:',
			'  - {probe: quorum}',
			'  - {fault: node-kill, target: arbiter}',
			'  - {wait: settled}',
		].join('\n'),
		'arbiter-restarts.yaml',
	);
	await sim.up();
	const [run] = await runScenarios(planRuns([scenario], {network, seed: 1}), {
		engine: sim,
		network,
	});
	const asked = (run?.events ?? []).flatMap(event =>
		event.kind === 'probe' && event.result.kind === 'quorum'
			? [event.result.nodes.map(({totalVotes}) => totalVotes)]
			: [],
	);
	// At the begin nothing runs; then by the scenario's own step, at the end of the faults, and at the end.
	t.deepEqual(asked, [
		[null, null],
		[3, 3],
		[2, 2],
		[3, 3],
	]);
});

test('A member’s device ends with its corosync, so that the arbiter can give the vote to the other', async t => {
	const {sim, nodes} = await formed(ARBITER);
	await sim.pass(20_000);
	const [victim, survivor] = nodes;
	if (victim === undefined || survivor === undefined) {
		return t.fail();
	}
	await sim.apply('kill', daemon(victim, 'kill'));
	// Token and consensus at token 1000, some rounds with the arbiter, and nothing of its dead-peer timer of 12 s.
	await sim.pass(1000 + 1200 + 1500);
	t.true(isQuorate(sim.history(), survivor));
	t.true(
		sim
			.history()
			.some(
				event =>
					event.kind === 'daemon' &&
					event.node === victim &&
					event.daemon === 'corosync-qdevice' &&
					event.state === 'exited',
			),
	);
});

/** The longest time from the end of a long fault until both nodes have the arbiter's vote, over the moments at which it may end. */
async function slowestReturnMs(effects: readonly Effect[]): Promise<number> {
	const waitsMs: number[] = [];
	for (let faultMs = 80_000; faultMs < 88_000; faultMs += 500) {
		const {sim} = await formed(ARBITER);
		await sim.pass(20_000);
		await sim.apply('away', effects);
		await sim.pass(faultMs);
		await sim.heal('away');
		const healedMs = sim.nowMs();
		while ((await votes(sim)).some(count => count !== 3) && sim.nowMs() < healedMs + 60_000) {
			await sim.pass(250);
		}
		waitsMs.push(sim.nowMs() - healedMs);
	}
	return Math.max(...waitsMs);
}

test('An attempt to reach the arbiter ends when ARP fails, and the next waits for the daemon’s timeout', async t => {
	const parted = ['n1', 'n2'].map((node): Effect => ({
		kind: 'part',
		servers: [deviceId(node), deviceId('q')],
	}));
	// While ARP works, Linux sends after 0, 1, 3 and 7 s of each attempt's 8 s. Otherwise it has given up after 3 s.
	const [withArpMs, withoutArpMs] = [
		await slowestReturnMs(parted),
		await slowestReturnMs(cutCable(simulate(ARBITER), 'cq', 'silent')),
	];
	t.true(withArpMs <= 4250, String(withArpMs));
	t.true(withoutArpMs > 4500 && withoutArpMs <= 8000, String(withoutArpMs));
});
