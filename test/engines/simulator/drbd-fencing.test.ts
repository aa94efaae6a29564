/** DRBD's `fencing` policy on the textbook pair: Pacemaker, IPMI, two rings, and no quorum of DRBD's own. */
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import type {Simulator} from '../../../src/engines/simulator/simulator.ts';
import {storageUp} from './_support/storage.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

/** The Primary `db1` loses a fencing race. */
const pair = (
	fencing: string,
	stonith = 'agent: fence_ipmilan, at: bmc, pcmk_delay_base: {db1: 15s, db2: 30s}',
) => `
schemaVersion: 1
name: pair
title: A Pacemaker pair with DRBD
servers:
  db1..2: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.9.9.$n/24}, eth2: {address: 10.3.0.$n/24}}}
switches: {bmc: {}}
cables:
  ring: {ends: [db1.eth0, db2.eth0]}
  replication: {ends: [db1.eth1, db2.eth1]}
  db1..2-bmc: {ends: [db$n.eth2, bmc]}
stack:
  preset: rhel-ha
  corosync: {links: [{over: eth0}]}
  fencing: {${stonith}}
  drbd: {data: {nodes: [db1, db2], over: eth1, fencing: ${fencing}}}
services:
  database: {server: db1, storage: 'drbd:data', highlyAvailable: true}
`;

const cut = (cable: string): Effect => ({
	kind: 'cut',
	cable: cableId(cable),
	direction: 'both',
	mode: 'silent',
});

async function started(text: string): Promise<Simulator> {
	const sim = await storageUp(text);
	await sim.startCluster([deviceId('db1'), deviceId('db2')]);
	await sim.pass(60_000);
	return sim;
}

const statesOf = (sim: Simulator, node: string): readonly string[] =>
	sim
		.history()
		.flatMap(event =>
			event.kind === 'storage' && event.node === deviceId(node) ? event.state : [],
		);

test('only `resource-and-stonith` keeps a Primary that is cut off from writing until it is fenced', async t => {
	for (const [fencing, diverges] of [
		['dont-care', true],
		['resource-only', true],
		['resource-and-stonith', false],
	] as const) {
		const sim = await started(pair(fencing));
		await sim.apply('apart', [cut('ring'), cut('replication')]);
		await sim.pass(90_000);
		t.is(statesOf(sim, 'db2').at(-1), 'available', fencing);
		await sim.heal('apart');
		await sim.pass(90_000);
		t.is(statesOf(sim, 'db2').includes('split-brain'), diverges, fencing);
	}
});

test('the Primary continues without its replication link, and the outdated copy is not written after a failover', async t => {
	const sim = await started(pair('resource-and-stonith'));
	await sim.apply('link', [cut('replication')]);
	await sim.pass(20_000);
	t.is(statesOf(sim, 'db1').at(-1), 'available');
	await sim.apply('crash', [{kind: 'device', device: deviceId('db1'), action: 'kill'}]);
	await sim.pass(120_000);
	t.is(statesOf(sim, 'db2').at(-1), 'blocked');
});

test('the forecast counts on the policy only with a fence device', t => {
	const statusOf = (text: string) =>
		withoutAdvice(text).checks.find(({id}) => id === 'storage-split-brain-never')?.status;
	t.not(statusOf(pair('resource-and-stonith')), 'fail');
	t.is(statusOf(pair('resource-only')), 'fail');
	t.is(statusOf(pair('resource-and-stonith', 'stonith-enabled: false')), 'fail');
});
