import {readdirSync} from 'node:fs';
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {findStore, STORAGE_KINDS} from '../../../src/model/workload/storage/index.ts';
import {networkOf} from '../../_support/networks.ts';
import {CEPH, lanCluster} from './_support/guest-designs.ts';

const cluster = (storage: string) =>
	networkOf(lanCluster({nodes: 3, others: {}, storage, services: ['a: {server: pve1}']}));

const GLUSTER = 'gluster: {over: eth0, volumes: {v: {bricks: [pve1, pve2, pve3], arbiter: true}}}';
const DRBD = 'drbd: {v: {nodes: [pve1, pve2], diskless: [pve3], over: eth0, quorum: majority}}';

test('every kind in the folder is in the registry', t => {
	const files = readdirSync('src/model/workload/storage').filter(
		file => !/^(_|index|kind)/.test(file),
	);
	t.deepEqual(files.sort(), STORAGE_KINDS.map(kind => `${kind}.ts`).sort());
});

test('Ceph does without one host on its cluster network, but not without that network or one path of it', t => {
	const network = cluster(CEPH.replace('over: eth0', 'over: eth0, cluster_network: eth0'));
	const users = (isCut: (pair: readonly string[]) => boolean) =>
		findStore(network, 'ceph')?.availability(network)({
			isPowered: () => true,
			runs: () => true,
			isQuorate: () => true,
			hasLink: () => true,
			connected: (device, other, index) => index !== 1 || !isCut([device, other]),
		}).users.length;
	t.is(
		users(pair => pair.includes('pve1')),
		3,
	);
	t.is(
		users(pair => !pair.includes('pve1')),
		0,
	);
	t.is(
		users(() => true),
		0,
	);
});

test('a distributed Gluster volume needs every replica set', t => {
	const sets = (first: string) =>
		`gluster: {over: eth0, volumes: {v: {bricks: [pve1, pve2]${first}}, w: {bricks: [pve3], clients: [pve1, pve2]}}}`;
	const usersWithoutPve3 = (storage: string) => {
		const network = cluster(storage);
		const isUp = (device: string): boolean => device !== 'pve3';
		return findStore(network, 'gluster:v')?.availability(network)({
			isPowered: isUp,
			runs: isUp,
			isQuorate: isUp,
			hasLink: ({device}) => isUp(device),
			connected: (device, other) => isUp(device) && isUp(other),
		}).users.length;
	};
	t.is(usersWithoutPve3(sets('')), 2);
	t.is(usersWithoutPve3(sets(', distributedWith: [w]')), 0);
	t.throws(() => cluster(sets(', distributedWith: [v]')), {message: /another volume/});
});

async function started(storage: string) {
	const sim = createSimulator({network: cluster(storage), seed: 1, onProgress: () => undefined});
	await sim.up();
	await sim.pass(20_000);
	const before = sim.history().length;
	const states = () =>
		sim
			.history()
			.slice(before)
			.flatMap(event => (event.kind === 'storage' ? event.state : []));
	return {sim, states};
}

test('a lost write is sent again, by DRBD and by Gluster', async t => {
	for (const storage of [DRBD, GLUSTER]) {
		const {sim, states} = await started(storage);
		await sim.apply('blip', [
			{kind: 'cut', cable: cableId('pve2-lan'), direction: 'both', mode: 'silent'},
		]);
		await sim.pass(600);
		await sim.heal('blip');
		await sim.pass(2000);
		// The wait is recorded as a short stall, which is over by now.
		const soon = states();
		t.is(soon.at(-1) ?? 'available', 'available', storage);
		await sim.pass(30_000);
		t.deepEqual(states(), soon, storage);
	}
});

test('an arbiter keeps two bricks that lose each other from diverging', async t => {
	const {sim, states} = await started(GLUSTER);
	await sim.apply('apart', [{kind: 'part', servers: [deviceId('pve1'), deviceId('pve2')]}]);
	await sim.pass(60_000);
	t.true(states().includes('blocked'));
	await sim.heal('apart');
	// TCP has backed off during the cut, and may wait as long again.
	await sim.pass(80_000);
	t.false(states().includes('split-brain'));
	const views = followWorkload().read(sim.history()).stores.get('gluster:v')?.values() ?? [];
	t.deepEqual(
		[...views].map(({state}) => state),
		['available', 'available'],
	);
});

test('of two DRBD nodes that lose each other and both reach a third, only one is Primary', async t => {
	const {sim, states} = await started(DRBD.replace('], diskless: [', ', '));
	await sim.apply('apart', [{kind: 'part', servers: [deviceId('pve1'), deviceId('pve2')]}]);
	await sim.pass(60_000);
	await sim.heal('apart');
	await sim.pass(20_000);
	t.deepEqual(new Set(states()), new Set(['blocked', 'available']));
});
