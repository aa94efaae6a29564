/** Shares of one box, mounted over NFS and SMB: who waits while it is gone, and who gets an error. */
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import type {StoreState} from '../../../src/engines/interface/history.types.ts';
import type {Simulator} from '../../../src/engines/simulator/simulator.ts';
import {storageGaps} from '../../../src/model/workload/storage-gaps.ts';
import {networkOf, problemsOf} from '../../_support/networks.ts';
import {shareDesign} from '../../_support/workload-designs.ts';
import {storageUp} from './_support/storage.ts';

const SECOND = 1000;

/** 60 s, three times: nfs(5), timeo and retrans; the SMB client's echo_interval. */
const SILENCE_MS = 180 * SECOND;

const CUT: readonly Effect[] = [
	{kind: 'cut', cable: cableId('c-nas'), direction: 'both', mode: 'silent'},
];
const POWER: readonly Effect[] = [{kind: 'device', device: deviceId('nas'), action: 'kill'}];

/** What the writer on `a` reported from this time on, with the time passed since. */
function writerReports(
	{history}: Simulator,
	sinceMs: number,
): readonly (readonly [StoreState, number])[] {
	return history().flatMap(event =>
		event.kind === 'storage' && event.node === deviceId('a') && event.atMs >= sinceMs
			? [[event.state, event.atMs - sinceMs] as const]
			: [],
	);
}

test('NFS waits for its server as long as that is away, and goes on', async t => {
	for (const effects of [CUT, POWER]) {
		const sim = await storageUp(shareDesign('nfs'));
		await sim.apply('gone', effects);
		const goneMs = sim.nowMs();
		await sim.pass(600 * SECOND);
		await sim.heal('gone');
		// A connection is tried again 32 s after the last try at most.
		await sim.pass(40 * SECOND);
		t.deepEqual(
			writerReports(sim, goneMs).map(([state]) => state),
			['blocked', 'available'],
		);
	}
});

test('TCP notices the repair only when it sends again, which is later the longer the path was away', async t => {
	const sim = await storageUp(shareDesign('nfs'));
	await sim.apply('gone', CUT);
	await sim.pass(60 * SECOND);
	await sim.heal('gone');
	const healedMs = sim.nowMs();
	await sim.pass(SILENCE_MS);
	// 0.2 s doubled nine times: the segments go 51 s and 102 s after the first.
	const [back] = writerReports(sim, healedMs);
	t.is(back?.[0], 'available');
	t.true(back !== undefined && back[1] > 41 * SECOND && back[1] < 44 * SECOND, String(back));
});

test('SMB fails what waits after three minutes, and can be used again later', async t => {
	const sim = await storageUp(shareDesign('smb'));
	await sim.apply('gone', CUT);
	const goneMs = sim.nowMs();
	await sim.pass(SILENCE_MS + 5 * SECOND);
	const [blocked, failed] = writerReports(sim, goneMs);
	t.is(blocked?.[0], 'blocked');
	t.is(failed?.[0], 'failed');
	t.true(failed !== undefined && Math.abs(failed[1] - SILENCE_MS) <= SECOND, String(failed));
	await sim.heal('gone');
	await sim.pass(40 * SECOND);
	t.is(writerReports(sim, goneMs).at(-1)?.[0], 'available');
});

/** Each node has its own cable to the NAS. `holder` is the NIC that also has the share's address. */
const directDesign = (holder: 'eth1' | 'eth2'): string => `schemaVersion: 2
name: direct
title: A cable from each node to the NAS
servers:
  a:
    interfaces: {eth0: {address: 10.0.0.1/24}, eth1: {address: 10.7.1.2/30}}
    routes: {10.7.9.9/32: 10.7.1.1}
  b:
    interfaces: {eth0: {address: 10.0.0.2/24}, eth1: {address: 10.7.2.2/30}}
    routes: {10.7.9.9/32: 10.7.2.1}
  nas:
    role: bystander
    interfaces:
      eth1: {address: 10.7.1.1/30${holder === 'eth1' ? ', moreAddresses: [10.7.9.9/32]' : ''}}
      eth2: {address: 10.7.2.1/30${holder === 'eth2' ? ', moreAddresses: [10.7.9.9/32]' : ''}}
cables:
  lan: {ends: [a.eth0, b.eth0]}
  a-nas: {ends: [a.eth1, nas.eth1]}
  b-nas: {ends: [b.eth1, nas.eth2]}
stack:
  preset: corosync-3
  corosync: {links: [{over: eth0}]}
  nfs: {vms: {server: nas, address: 10.7.9.9, clients: [a, b], over: eth1}}
`;

test('a node reaches a share’s own address over its own cable, whichever NIC has that address', async t => {
	for (const holder of ['eth1', 'eth2'] as const) {
		for (const cable of ['a-nas', 'b-nas']) {
			const sim = await storageUp(directDesign(holder));
			const cutMs = sim.nowMs();
			await sim.apply('cut', [
				{kind: 'cut', cable: cableId(cable), direction: 'both', mode: 'no-carrier'},
			]);
			await sim.pass(30 * SECOND);
			t.deepEqual(
				writerReports(sim, cutMs).map(([state]) => state),
				cable === 'a-nas' ? ['blocked'] : [],
				`${cable} is pulled, and ${holder} has the address`,
			);
		}
	}
});

test('the forecast misses a route to that address, and an address that the server lacks is refused', t => {
	const text = directDesign('eth1');
	const cutOff = (design: string) =>
		storageGaps(networkOf(design)).flatMap(({pairs}) => pairs.map(([{device}]) => device));
	t.deepEqual(cutOff(text), []);
	t.deepEqual(cutOff(text.replace('routes: {10.7.9.9/32: 10.7.2.1}', '')), [deviceId('b')]);
	const codesOf = (design: string) => problemsOf(design).map(({code}) => code);
	t.deepEqual(codesOf(text.replace('address: 10.7.9.9,', 'address: 10.7.9.8,')), [
		'no-address-for-stack',
	]);
	// Only a route to another machine needs the NAS to forward.
	t.deepEqual(codesOf(text.replace('10.7.9.9/32: 10.7.1.1', '10.7.2.2/32: 10.7.1.1')), [
		'gateway-is-a-server',
	]);
});
