/** The outcome of simulated runs, held against what their faults have to do. */
import test from 'ava';
import {threeNodes} from './_support/three-nodes.ts';
import {chaos, chaosTest} from '../_support/chaos.ts';
import {bug} from '../../src/core/errors.ts';
import {about, idsOf, isLasting, isRestart} from '../../src/outcome/disruptions.ts';
import {readOutcome} from '../../src/outcome/history/read.ts';
import {isNoticed, keepWorst, worstConsequence} from '../../src/outcome/severity.ts';

async function outcomeAfter(design: string, ...steps: readonly object[]) {
	const {
		network,
		runs: [run],
	} = await chaos(`steps: ${JSON.stringify(steps)}`, {design});
	const {disruptions, unseen} = readOutcome(network, run ?? bug('The test has not run.'));
	const of = (id: string) => disruptions.filter(({ids}) => ids.includes(id));
	return {disruptions, unseen, of};
}

const CRASH = {fault: 'node-kill', target: 'node:n1'};
const WAIT = {wait: '6min'};

test('a crash restarts the node’s guest elsewhere, and only stalls the others’ cluster', async t => {
	const {disruptions, of} = await outcomeAfter(threeNodes(), CRASH, WAIT);
	t.like(of('n1'), [{state: 'off', fromMs: 0, toMs: null, cause: {kind: 'fault'}}]);
	t.like(of('vm1'), [
		{state: 'down', fromMs: 0, cause: {kind: 'node-lost', node: 'n1'}, evidence: 'simulated'},
	]);
	const {restartsOn = '', toMs, atMostMs = 0} = of('vm1')[0] ?? t.fail();
	t.regex(restartsOn, /^n[23]$/);
	// The others wait for the node's lock of 120 s, which it renewed at most 10 s before.
	t.true(toMs !== null && toMs >= 110_000 && toMs <= atMostMs, `${toMs} of ${atMostMs}`);
	t.like(of('cluster'), [{state: 'stalled', cause: {kind: 'new-membership'}}]);
	t.deepEqual(idsOf(disruptions.filter(isNoticed)), ['vm1']);
});

test('a node without its cable loses quorum, and its guest hangs until the watchdog resets it', async t => {
	const {disruptions, of} = await outcomeAfter(
		threeNodes(),
		{fault: 'cable-cut', target: 'cable:lan1'},
		WAIT,
	);
	const find = (id: string, state: string) => of(id).find(entry => entry.state === state);
	const [reset, hang, stop] = [find('n1', 'reset'), find('vm1', 'paused'), find('vm1', 'down')];
	const resetMs = reset?.fromMs ?? NaN;
	t.is(reset?.cause.kind, 'watchdog');
	t.true(resetMs >= 50_000 && resetMs <= 70_000, String(resetMs));
	t.true((find('n1', 'without-quorum')?.fromMs ?? NaN) < resetMs);
	t.like(hang, {toMs: resetMs, cause: {kind: 'no-disk-path', store: 'nfs:disks'}});
	t.like(stop, {fromMs: resetMs, cause: {kind: 'node-lost', node: 'n1', isReset: true}});
	t.regex(stop?.restartsOn ?? '', /^n[23]$/);
	t.deepEqual(idsOf(disruptions.filter(isNoticed)), ['vm1']);
});

test('a freeze that is shorter than the watchdog’s 10 s pauses the node’s guest, and restarts nothing', async t => {
	const {disruptions, of} = await outcomeAfter(
		threeNodes(),
		{fault: 'node-freeze', target: 'node:n1', for: '8s'},
		WAIT,
	);
	t.like(of('n1'), [{state: 'frozen', fromMs: 0, toMs: 8000}]);
	t.like(of('vm1'), [{state: 'paused', fromMs: 0, toMs: 8000, cause: {kind: 'node-frozen'}}]);
	t.deepEqual(
		disruptions.filter(entry => isLasting(entry) || isRestart(entry) || entry.state === 'reset'),
		[],
	);
});

for (const [how, crash] of [
	['lasting', CRASH],
	['passing', {...CRASH, for: '10min'}],
] as const) {
	test(`a guest that fits on no other node stays down after a ${how} crash`, async t => {
		const {disruptions, of} = await outcomeAfter(threeNodes('20GiB'), crash, WAIT);
		const [worst] = keepWorst(of('vm1'));
		t.like(worst, {state: 'down', toMs: null, cause: {kind: 'no-memory'}});
		t.like(
			disruptions.filter(({state}) => state === 'overfilled'),
			[{ids: [of('vm1').find(isRestart)?.restartsOn]}],
		);
		t.deepEqual(idsOf(disruptions.filter(isNoticed)), ['vm1']);
	});
}

const HOLDERS = `schemaVersion: 2
name: holders
servers:
  h1..2: {interfaces: {eth0: {address: 10.4.0.$n/24}}}
  c1..2: {interfaces: {eth0: {address: 10.4.0.1$n/24}}}
switches: {sw1..2: {}}
cables:
  h1..2-lan: {ends: [h$n.eth0, sw$n]}
  c1..2-lan: {ends: [c$n.eth0, sw$n]}
  trunk: {ends: [sw1, sw2]}
stack: {preset: none}
addresses:
  www: {kind: keepalived, address: 10.4.0.100/24, over: eth0, holders: {h1: {priority: 150}, h2: {priority: 100}}}
`;

test('two holders of an address do damage only if somebody hears both', async t => {
	const cut = (cable: string) =>
		outcomeAfter(
			HOLDERS,
			{fault: 'cable-cut', target: `cable:${cable}`, mode: 'silent'},
			{wait: '1min'},
		);
	const [split, alone] = [await cut('trunk'), await cut('h2-lan')];
	t.like(split.of('www'), [
		{state: 'held-twice', toMs: null, cause: {kind: 'two-holders', holders: ['h1', 'h2']}},
	]);
	t.is(worstConsequence(split.disruptions), 'corrupts');
	t.like(alone.of('www'), [{state: 'held-twice', cause: {kind: 'holder-cut-off'}}]);
	t.is(worstConsequence(alone.disruptions), 'unnoticed');
});

test('a holder that hears nothing but still sends does damage, and one that only hears does none', async t => {
	const cut = async (cable: string, direction: string) => {
		const fault = {fault: 'cable-cut', target: `cable:${cable}`, direction};
		return (await outcomeAfter(HOLDERS, fault, {wait: '1min'})).of('www');
	};
	t.like(await cut('h2-lan', 'bToA'), [{state: 'held-twice', cause: {kind: 'two-holders'}}]);
	t.like(await cut('h1-lan', 'bToA'), [{state: 'unheld', toMs: null}]);
	const mute = await cut('h1-lan', 'aToB');
	t.deepEqual(mute.map(({cause}) => cause.kind).toSorted(), ['holder-cut-off', 'no-holder']);
});

test('both nodes of a cut pair with two_node keep quorum, and run the guest twice', async t => {
	const design = `schemaVersion: 2
name: pair
servers: {n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}}
cables: {direct: {ends: [n1.eth0, n2.eth0]}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}], quorum: {two_node: true}}}
services: {vm1..2: {server: n1..2, highlyAvailable: true, replication: {to: [n1..2]}}}
`;
	const {disruptions, of} = await outcomeAfter(
		design,
		{fault: 'cable-cut', target: 'cable:direct'},
		WAIT,
	);
	t.like(keepWorst(of('cluster')), [
		{state: 'split-brain', toMs: null, cause: {kind: 'two-quorums'}},
	]);
	t.like(keepWorst(about(disruptions, 'guests')), [{state: 'runs-twice', toMs: null}]);
	t.deepEqual(about(disruptions, 'nodes'), []);
});

test('a run without a fault has no disruption', async t => {
	const {disruptions, unseen} = await outcomeAfter(threeNodes(), {wait: '1min'});
	t.deepEqual(disruptions, []);
	t.deepEqual(unseen, []);
});

test('the story of a cold start gives no quorum to nodes that have not started', async t => {
	const storyOf = async (scenario: string) =>
		(await chaosTest(threeNodes(), scenario)).summary.happened ?? '';
	t.regex(await storyOf('cold-start-one-node'), /^there was no quorum from the start/);
	t.regex(await storyOf('cold-start-one-missing'), /^n\d and n\d kept quorum/);
});
