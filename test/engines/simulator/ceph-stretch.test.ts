import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';
import {createSimulator, type Simulator} from '../../../src/engines/simulator/simulator.ts';
import {
	OSD_HEARTBEAT_GRACE_MS,
	SLOWEST_REPORT_MS,
	slowestSiteLossMs,
} from '../../../src/model/cluster/ceph-osd/timing.ts';
import {CEPH_POOL} from '../../../src/model/network/queries/ceph-pool.ts';
import {readDisruptions} from '../../../src/outcome/history/read.ts';
import {networkOf} from '../../_support/networks.ts';
import {twoRoomsDesign} from '../../_support/workload-designs.ts';
import {runDraw} from '../../fidelity/timed/trial.ts';
import {storageUp} from './_support/storage.ts';

const ALL = 'a1 a2 b1 b2';

/** The hosts that a client's writes count on, or `blocked`. */
function writesOf({history}: Simulator, client: string): string | undefined {
	const view = followWorkload().read(history()).stores.get(CEPH_POOL)?.get(deviceId(client));
	return view?.state === 'available' ? view.members.join(' ') : view?.state;
}

const kill = (...names: readonly string[]): readonly Effect[] =>
	names.map(name => ({kind: 'device', device: deviceId(name), action: 'kill'}));

const end = (daemon: 'ceph-mon' | 'ceph-osd', ...names: readonly string[]): readonly Effect[] =>
	names.map(name => ({kind: 'daemon', device: deviceId(name), daemon, action: 'kill'}));

/** Applies a fault, and waits for as long as Ceph may take to get over one. */
async function strike(sim: Simulator, id: string, effects: readonly Effect[]): Promise<void> {
	await sim.apply(id, effects);
	await sim.pass(slowestSiteLossMs('contested'));
}

async function afterFault(effects: readonly Effect[], monitors?: string): Promise<Simulator> {
	const sim = await storageUp(twoRoomsDesign(monitors));
	await strike(sim, 'first', effects);
	return sim;
}

test('writes wait for a lost site until it is given up, and count on it again after its recovery', async t => {
	const sim = await storageUp(twoRoomsDesign());
	await sim.apply('site', kill('a1', 'a2'));
	await sim.pass(OSD_HEARTBEAT_GRACE_MS);
	t.is(writesOf(sim, 'b1'), 'blocked');
	await sim.pass(slowestSiteLossMs('alone') - OSD_HEARTBEAT_GRACE_MS);
	t.is(writesOf(sim, 'b1'), 'b1 b2');
	await sim.heal('site');
	await sim.pass(12_000);
	t.is(writesOf(sim, 'a1'), 'b1 b2');
	await sim.pass(20_000);
	t.is(writesOf(sim, 'a1'), ALL);
});

test('a site that has returned can take over only after its recovery', async t => {
	for (const [backForMs, expected] of [
		[10_000, 'blocked'],
		[40_000, 'a1 a2'],
	] as const) {
		const sim = await afterFault(kill('a1', 'a2'));
		await sim.heal('first');
		await sim.pass(backForMs);
		await strike(sim, 'second', kill('b1', 'b2'));
		await sim.pass(120_000);
		t.is(writesOf(sim, 'a1'), expected);
	}
});

test('a site that returns while the tiebreaker is away stays given up', async t => {
	const sim = await afterFault(kill('a1', 'a2'));
	await sim.apply('office', kill('office'));
	await sim.heal('first');
	await sim.pass(120_000);
	t.is(writesOf(sim, 'a1'), 'b1 b2');
});

test('a site without OSDs is not given up while it has a monitor', async t => {
	const sim = await afterFault(end('ceph-osd', 'a1', 'a2'));
	t.is(writesOf(sim, 'b1'), 'blocked');
	await strike(sim, 'monitors', end('ceph-mon', 'a1', 'a2'));
	t.is(writesOf(sim, 'b1'), 'b1 b2');
});

test('a lost host blocks writes for good if it had the only monitor of its site', async t => {
	t.is(writesOf(await afterFault(kill('a1')), 'b1'), 'a2 b1 b2');
	t.is(writesOf(await afterFault(kill('a1'), 'a1, b1'), 'b1'), 'blocked');
});

test('of two sites that lose each other, one writes', async t => {
	const sim = await afterFault(
		['a1', 'a2'].flatMap(a =>
			['b1', 'b2'].map((b): Effect => ({kind: 'part', servers: [deviceId(a), deviceId(b)]})),
		),
	);
	t.deepEqual([writesOf(sim, 'a1'), writesOf(sim, 'b1')], ['a1 a2', 'blocked']);
});

test('no write waits for the tiebreaker', async t => {
	const sim = await storageUp(twoRoomsDesign());
	const before = sim.history().length;
	await strike(sim, 'office', kill('office'));
	const since = sim.history().slice(before);
	t.is(writesOf(sim, 'a1'), ALL);
	t.false(since.some(event => event.kind === 'storage' && event.store === CEPH_POOL));
});

test('a run with a quick election allows for the slowest that its fault can have', async t => {
	const guests = 'services: {in-a: {server: a2, storage: ceph}, in-b: {server: b2, storage: ceph}}';
	const designText = `${twoRoomsDesign()}${guests}\n`;
	for (const [fault, expectedMs] of [
		['node-kill, target: a1', SLOWEST_REPORT_MS],
		[`site-down, target: 'site:site-a'`, slowestSiteLossMs('alone')],
		[`partition, target: [[a1, a2], [b1, b2]], by: firewall`, slowestSiteLossMs('contested')],
	] as const) {
		const scenarioText = `schemaVersion: 2\nname: lost\nsteps: [{fault: ${fault}}, {wait: 2min}]\n`;
		const run = await runDraw({title: fault, designText, scenarioText}, createSimulator, 2);
		const pause = readDisruptions(networkOf(designText), run).find(
			({state, atMostMs}) => state === 'paused' && atMostMs !== undefined,
		);
		t.is(Math.round((pause?.atMostMs ?? 0) - (pause?.fromMs ?? 0)), expectedMs, fault);
	}
});
