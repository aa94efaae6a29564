/** Outcomes that one choice of a bond's NIC, or a run that ends too soon, would get wrong. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {whatIf, type WhatIf} from '../../src/app/index.ts';
import {idsOf, isLasting} from '../../src/outcome/disruptions.ts';
import {readOutcome} from '../../src/outcome/history/read.ts';
import {smallCluster} from '../_support/small-clusters.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const STACKED = `schemaVersion: 2
name: stacked
servers:
  n1..4:
    interfaces:
      eno1: {}
      eno2: {}
      bond0: {kind: bond, ports: [eno1, eno2], mode: 802.3ad, address: 10.0.0.1$n/24}
  nas:
    role: bystander
    interfaces:
      ix0: {}
      ix1: {}
      lagg0: {kind: bond, ports: [ix0, ix1], mode: 802.3ad, address: 10.0.0.50/24}
switches:
  top: {stack: core}
  bottom: {stack: core}
cables:
  stack1..2: {ends: [top, bottom], lag: stacking}
  n1..4-a: {ends: [n$n.eno1, top]}
  n1..4-b: {ends: [n$n.eno2, bottom]}
  nas-a: {ends: [nas.ix0, top]}
  nas-b: {ends: [nas.ix1, bottom]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: bond0}]}
  nfs:
    tank: {server: nas, clients: [n1..4], over: {n1..4: bond0, nas: lagg0}}
services:
  web1..4: {server: n1..4, memory: 1GiB, storage: 'nfs:tank', highlyAvailable: true}
`;

const disruptionsBySeed = (answer: WhatIf) =>
	[answer, ...answer.otherSeeds].map(({outcome}) => outcome.disruptions);

for (const name of ['top', 'bottom']) {
	test(`some seed sends the token into the hung switch ${name}, and every guest restarts before the repair`, async t => {
		const answer = await whatIf(STACKED, [{fault: 'switch-hang', target: `switch:${name}`}]);
		const all = disruptionsBySeed(answer).flat();
		const resets = all.filter(({state}) => state === 'reset');
		t.deepEqual(idsOf(resets).toSorted(), ['n1', 'n2', 'n3', 'n4']);
		t.false(all.some(entry => entry.subject === 'guest' && isLasting(entry)));
	});
}

test('a guest whose start ends the wait for a cluster that re-formed often is back before the repair', async t => {
	const scenario =
		'schemaVersion: 2\nname: cut\nsteps: [{fault: cable-cut, target: "cable:n1-b"}, {wait: settled}]';
	const {network, runs} = await proveWithoutAdvice(STACKED, {scenario, seed: 1});
	const stops = runs
		.flatMap(run => readOutcome(network, run).disruptions)
		.filter(({state}) => state === 'down');
	t.true(idsOf(stops).includes('web1'));
	t.false(stops.some(isLasting));
});

test('a mount comes back by itself after its server’s restart, however far TCP has backed off', async t => {
	const answer = await whatIf(STACKED, [{fault: 'node-restart', target: 'node:nas'}], {seeds: 2});
	const all = disruptionsBySeed(answer).flat();
	t.true(all.some(({subject, toMs}) => subject === 'store' && (toMs ?? 0) > 100_000));
	t.false(all.some(isLasting));
});

test('DRBD writes again when its fence handler gives up on a peer that cannot be fenced', async t => {
	const design = readFileSync('test/fixtures/what-if/drbd-pair.yaml', 'utf8')
		.replace('  db1..2:\n', '  db1..2:\n    power: pdu$n\n')
		.replace('switches:', 'power: {pdu1..2: {kind: mains}}\nswitches:');
	const answer = await whatIf(design, [{fault: 'shared-risk', target: 'pdu2'}], {seeds: 1});
	const pause = answer.outcome.disruptions.find(({ids}) => ids.includes('postgres'));
	t.is(pause?.state, 'paused');
	t.is(Math.round((pause?.toMs ?? 0) / 10_000), 10);
});

test('a replicated guest that restarts on its own node loses no data', async t => {
	const design = smallCluster({
		nodes: 3,
		rest: `services:\n  vm1: {server: n1, memory: 4GiB, highlyAvailable: true, replication: {to: [n2], every: 5min}}\n`,
	});
	const answer = await whatIf(
		design,
		[{fault: 'node-kill', target: ['node:n1', 'node:n2', 'node:n3'], for: '10min'}],
		{seeds: 3},
	);
	const restarts = disruptionsBySeed(answer)
		.flat()
		.filter(({ids}) => ids.includes('vm1'));
	t.deepEqual(
		restarts.map(({restartsOn, dataLostMs}) => [restartsOn, dataLostMs]),
		[1, 2, 3].map(() => ['n1', undefined]),
	);
});
