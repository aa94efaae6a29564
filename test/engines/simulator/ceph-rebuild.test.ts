import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';
import {CEPH_POOL} from '../../../src/model/network/queries/ceph-pool.ts';
import {simulate} from './_support/lan.ts';

const MINUTE = 60_000;

/** A lost host holds 3/5 of the data, and each of the others sends a quarter of that at 1 Gbit/s. */
const fiveHosts = (guestDisk: string, hostDisk = '8TB'): string => `schemaVersion: 1
name: five
title: Five Ceph hosts
servers:
  n1..5: {resources: {disk: ${hostDisk}}, interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw: {}}
cables:
  c1..5: {ends: [n$n.eth0, sw]}
stack:
  preset: proxmox-ve-9
  ceph: {monitors: [n1..3], over: eth0, osds: {n1..5: 2}}
services:
  vm: {server: n1, storage: ceph, disk: ${guestDisk}}
`;

async function afterSecondLoss(
	text: string,
	apartMs: number,
	waitMs = 2 * MINUTE,
): Promise<string | undefined> {
	const {sim} = simulate(text);
	await sim.up();
	await sim.pass(MINUTE);
	await sim.apply('first', [{kind: 'device', device: deviceId('n5'), action: 'kill'}]);
	await sim.pass(apartMs);
	await sim.apply('second', [{kind: 'device', device: deviceId('n4'), action: 'kill'}]);
	await sim.pass(waitMs);
	return followWorkload().read(sim.history()).stores.get(CEPH_POOL)?.get(deviceId('n1'))?.state;
}

test('a second host may fail once the first one’s copies are rebuilt, and not before', async t => {
	// 10 min until the host is out, then 37.5 GB a cable, which take 5 min 14 s.
	t.is(await afterSecondLoss(fiveHosts('250GB'), 13 * MINUTE), 'blocked');
	t.is(await afterSecondLoss(fiveHosts('250GB'), 16.5 * MINUTE), 'available');
});

test('a whole site is never marked out, but a host of a site that runs on is', async t => {
	const bySite = fiveHosts('25GB')
		.replace('servers:', 'sites: {s1..5: {}}\nservers:')
		.replace(/ {2}n1\.\.5: \{(.*)\n/, `  n1..4: {site: s$$n, $1\n  n5..6: {site: s5, $1\n`)
		.replace('c1..5', 'c1..6')
		.replace('osds: {n1..5: 2}', 'osds: {n1..6: 2}, failure_domain: site');
	t.is(await afterSecondLoss(bySite, 20 * MINUTE), 'available');
	const alone = bySite.replace('osds: {n1..6: 2}', 'osds: {n1..5: 2}');
	t.is(await afterSecondLoss(alone, 20 * MINUTE), 'blocked');
});

test('nothing is rebuilt on hosts that have no room', async t => {
	t.is(await afterSecondLoss(fiveHosts('25GB', '20GB'), 16.5 * MINUTE), 'blocked');
});

test('two hosts that fail together block writes until Ceph has rebuilt from the last copy', async t => {
	t.is(await afterSecondLoss(fiveHosts('25GB'), 0, 9 * MINUTE), 'blocked');
	t.is(await afterSecondLoss(fiveHosts('25GB'), 0, 13 * MINUTE), 'available');
});

test('nothing is rebuilt once an object has lost all its copies', async t => {
	const twoCopies = fiveHosts('25GB').replace('osds:', 'size: 2, min_size: 1, osds:');
	t.is(await afterSecondLoss(twoCopies, 0, 13 * MINUTE), 'blocked');
});
