/** An OSD that is marked down more than five times in ten minutes exits (Ceph's qa/standalone/osd/osd-markdown.sh). */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';
import {CEPH_POOL} from '../../../src/model/network/queries/ceph-pool.ts';
import {CEPH_DESIGN} from '../../_support/ceph-stalls.ts';
import {simulate} from './_support/lan.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const MINUTE = 60_000;
const FIVE_HOSTS = readFileSync(CEPH_DESIGN, 'utf8')
	.replaceAll('n1..3', 'n1..5')
	.replace('monitors: [n1..5]', 'monitors: [n1..3]');

/** n5 loses two of its peers for a while, and the network is repaired. */
async function afterFlapping(durationMs: number) {
	const {sim} = simulate(FIVE_HOSTS);
	await sim.up();
	await sim.pass(MINUTE);
	await sim.apply(
		'apart',
		['n3', 'n4'].map(peer => ({kind: 'part', servers: [deviceId('n5'), deviceId(peer)]})),
	);
	await sim.pass(durationMs);
	await sim.heal('apart');
	await sim.pass(MINUTE);
	const hostsUp = () =>
		followWorkload().read(sim.history()).stores.get(CEPH_POOL)?.get(deviceId('n1'))?.members;
	return {sim, hostsUp};
}

test('OSDs that flap for a minute are all up after the repair', async t => {
	const {hostsUp} = await afterFlapping(MINUTE);
	t.is(hostsUp()?.length, 5);
});

test('OSDs that flap for longer exit, and stay down until the next scenario', async t => {
	const {sim, hostsUp} = await afterFlapping(4 * MINUTE);
	t.is(hostsUp()?.join(' '), 'n1 n2 n3 n4');
	t.true(sim.history().some(event => event.kind === 'note' && event.text.includes('OSDs of n5')));
	sim.record({kind: 'scenario', scenario: 'next', state: 'begin'});
	await sim.pass(MINUTE);
	t.is(hostsUp()?.length, 5);
});

const STATIC_MESH = `schemaVersion: 1
name: mesh
title: Mesh
servers:
  n1..3:
    interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {}, eth2: {}}
switches: {sw: {}}
cables:
  n1..3-sw: {ends: [n$n.eth0, sw]}
  n1-n2: {ends: [n1.eth1, n2.eth1]}
  n2-n3: {ends: [n2.eth2, n3.eth1]}
  n3-n1: {ends: [n3.eth2, n1.eth2]}
stack:
  preset: proxmox-ve-8
  routing: {protocol: static, over: [eth1, eth2], addresses: {n1: 10.15.15.1, n2: 10.15.15.2, n3: 10.15.15.3}}
  corosync: {links: [{over: eth0}]}
  ceph: {monitors: [n1, n2, n3], over: lo, osds: {n1: 2, n2: 2, n3: 2}}
services:
  web: {server: n1, storage: ceph, highlyAvailable: true}
`;

for (const cable of ['n1-n2', 'n2-n3']) {
	test(`without ${cable} of a mesh with static routes, writes hang in simulator and forecast`, async t => {
		const {sim} = simulate(STATIC_MESH);
		await sim.up();
		await sim.pass(MINUTE);
		await sim.apply('cut', [
			{kind: 'cut', cable: cableId(cable), direction: 'both', mode: 'no-carrier'},
		]);
		await sim.pass(5 * MINUTE);
		const clients = followWorkload().read(sim.history()).stores.get(CEPH_POOL);
		t.is(clients?.get(deviceId('n1'))?.state, 'blocked');
		const row = withoutAdvice(STATIC_MESH).consequences.find(({id}) => id === `cable:${cable}`);
		t.is(row?.status, 'violated');
	});
}
