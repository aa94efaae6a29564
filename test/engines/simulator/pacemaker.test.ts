/** Services that Pacemaker moves: who is fenced, by what device, and what comes of it when that cannot be reached. */
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';
import {cut, firstAfterMs, formed, type Running} from './_support/lan.ts';
import {pacemakerText, type PacemakerOptions} from './_support/pacemaker.ts';

const SECOND = 1000;

/** Token 1000 ms and 650 ms for the third node, the consensus 1.2 times that, and a moment for the votes. */
const REFORM_MS = 1650 * 2.2 + SECOND;

async function running(options: PacemakerOptions = {}): Promise<Running> {
	const cluster = await formed(pacemakerText(options));
	await cluster.sim.pass(30 * SECOND);
	return cluster;
}

const holders = ({sim}: Running, service: string): readonly string[] =>
	[...(followWorkload().read(sim.history()).holders.get(`service:${service}`) ?? [])].sort();

const power = (name: string, action: 'kill' | 'stop' | 'freeze'): readonly Effect[] => [
	{kind: 'device', device: deviceId(name), action},
];

const cutCables = (...names: readonly string[]): readonly Effect[] =>
	names.map(name => ({
		kind: 'cut',
		cable: cableId(name),
		direction: 'both',
		mode: 'silent',
	}));

const resets = ({sim}: Running): readonly string[] =>
	sim
		.history()
		.flatMap(event => (event.kind === 'fence' && event.state === 'reset' ? [event.node] : []));

test('a lost node is fenced through its BMC, and its guests start elsewhere within seconds', async t => {
	for (const lose of ['cut', 'dead'] as const) {
		const cluster = await running();
		const {sim} = cluster;
		t.deepEqual([holders(cluster, 's1'), holders(cluster, 's2')], [['n1'], ['n2']]);
		const sinceMs = sim.nowMs();
		await sim.apply('lost', lose === 'cut' ? cut(cluster, deviceId('n2')) : power('n2', 'kill'));
		await sim.pass(30 * SECOND);
		t.deepEqual(holders(cluster, 's2'), ['n3']);
		t.deepEqual(resets(cluster), lose === 'cut' ? ['n2'] : []);
		const awayMs = firstAfterMs(
			sim.history(),
			sinceMs,
			event => event.kind === 'holder' && event.held && event.node === 'n3',
		);
		t.true(awayMs < REFORM_MS + 7 * SECOND, `${awayMs}`);
	}
});

test('what keeps the others from the BMC of a lost node keeps its guests down', async t => {
	const cluster = await running({fencing: 'agent: fence_ipmilan, at: mg'});
	const {sim} = cluster;
	await sim.apply('both', [...power('n2', 'kill'), ...power('mg', 'kill')]);
	await sim.pass(200 * SECOND);
	t.deepEqual(holders(cluster, 's2'), []);
	t.deepEqual(holders(cluster, 's1'), ['n1'], 'what runs goes on');
	await sim.heal('both');
	await sim.pass(60 * SECOND);
	t.is(holders(cluster, 's2').length, 1);
});

const PAIR = {nodeCount: 2, quorum: 'two_node: 1'};

test('two nodes that lose each other shoot each other, unless one of them waits', async t => {
	for (const [delay, survivors] of [
		['', []],
		[', pcmk_delay_base: {n2: 10s}', ['n2']],
	] as const) {
		const cluster = await running({...PAIR, fencing: `agent: fence_ipmilan, at: mg${delay}`});
		const {sim} = cluster;
		await sim.apply('cut', cutCables('c1'));
		await sim.pass(40 * SECOND);
		t.deepEqual(resets(cluster).toSorted(), survivors.length === 0 ? ['n1', 'n2'] : ['n1']);
		t.deepEqual(holders(cluster, 's1'), [...survivors]);
		await sim.heal('cut');
		await sim.pass(120 * SECOND);
		t.is(holders(cluster, 's1').length, 1);
	}
});

test('without fencing both nodes run the guest, until they meet again', async t => {
	const cluster = await running({...PAIR, fencing: 'stonith-enabled: false'});
	const {sim} = cluster;
	await sim.apply('cut', cut(cluster, deviceId('n1')));
	await sim.pass(20 * SECOND);
	t.deepEqual(holders(cluster, 's1'), ['n1', 'n2']);
	await sim.heal('cut');
	await sim.pass(30 * SECOND);
	t.is(holders(cluster, 's1').length, 1);
});

test('sbd without a disk resets who has lost quorum before the others take over, and both of a pair', async t => {
	const cluster = await running({fencing: 'agent: fence_watchdog'});
	await cluster.sim.apply('cut', cut(cluster, deviceId('n2')));
	await cluster.sim.pass(40 * SECOND);
	t.deepEqual(resets(cluster), ['n2']);
	t.deepEqual(holders(cluster, 's2'), ['n3']);
	t.false(everTwice(cluster, 's2'));

	const pair = await running({...PAIR, fencing: 'agent: fence_watchdog'});
	await pair.sim.apply('cut', cut(pair, deviceId('n1')));
	await pair.sim.pass(40 * SECOND);
	t.deepEqual(resets(pair).toSorted(), ['n1', 'n2']);
	t.false(everTwice(pair, 's1'));
});

function everTwice({sim}: Running, service: string): boolean {
	const workload = followWorkload();
	return sim
		.history()
		.some(event => (workload.see(event).holders.get(`service:${service}`)?.size ?? 0) > 1);
}

test('members without quorum stop their guests, let them run, or reset themselves', async t => {
	for (const [policy, at, reset] of [
		['stop', [], []],
		['freeze', ['n1'], []],
		['suicide', [], ['n1', 'n2', 'n3']],
	] as const) {
		const fencing = `agent: fence_ipmilan, at: mg, no-quorum-policy: ${policy}`;
		const cluster = await running({fencing});
		await cluster.sim.apply('apart', cutCables('c1', 'c2', 'c3'));
		await cluster.sim.pass(30 * SECOND);
		t.deepEqual(holders(cluster, 's1'), [...at], policy);
		t.deepEqual(resets(cluster).toSorted(), [...reset], policy);
	}
});

test('a shutdown moves services without fencing anybody', async t => {
	const cluster = await running();
	await cluster.sim.apply('off', power('n2', 'stop'));
	await cluster.sim.pass(10 * SECOND);
	t.deepEqual(holders(cluster, 's2'), ['n3']);
	t.false(cluster.sim.history().some(({kind}) => kind === 'fence'));
});

test('a node that gets the QDevice’s vote first does not fence the peer that is about to join', async t => {
	const design = `schemaVersion: 2
name: pair
servers:
  n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  vote: {role: arbiter, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}}
cables:
  c1..2: {ends: [n$n.eth0, lan]}
  c9: {ends: [vote.eth0, lan]}
stack:
  preset: corosync-3
  corosync: {links: [{over: eth0}], quorum: {device: {net: {host: vote, algorithm: ffsplit}}}}
  fencing: {agent: fence_ipmilan, at: lan}
services:
  s1: {server: n1, highlyAvailable: true}
`;
	const cluster = await formed(design);
	const {sim} = cluster;
	await sim.pass(30 * SECOND);
	// Which comes first, the vote or the membership, depends on the moment of the repair.
	for (let offMs = 60 * SECOND; offMs < 70 * SECOND; offMs += 700) {
		await sim.apply('off', power('lan', 'kill'));
		await sim.pass(offMs);
		await sim.heal('off');
		await sim.pass(60 * SECOND);
	}
	t.deepEqual(resets(cluster), []);
	t.is(holders(cluster, 's1').length, 1);
});
