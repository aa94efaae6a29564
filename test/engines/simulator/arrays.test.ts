/** What a failure in or near an array costs the writer on a host. */
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {arrayDesign, type ArrayShape} from '../../_support/realistic/arrays.ts';
import {storageUp} from './_support/storage.ts';

const unplug = (cable: string): Effect => ({
	kind: 'cut',
	cable: cableId(cable),
	direction: 'both',
	mode: 'no-carrier',
});

const powerOff = (device: string): Effect => ({
	kind: 'device',
	device: deviceId(device),
	action: 'kill',
});

/** For node1 and node2: seconds from the fault until they write again; 0 where they never waited long enough to say so. */
async function waits(shape: Partial<ArrayShape>, ...faults: readonly (readonly Effect[])[]) {
	const sim = await storageUp(arrayDesign({nodes: 2, ...shape}));
	// NVMe connects again after 10 s where the array was not up yet.
	await sim.pass(5000);
	let faultMs = 0;
	for (const [index, effects] of faults.entries()) {
		await sim.apply(`fault ${index}`, effects);
		faultMs = sim.nowMs();
		await sim.pass(60_000);
	}
	return ['node1', 'node2'].map(node => {
		const reports = sim.history().filter(event => event.kind === 'storage');
		const nodeReports = reports.filter(event => event.node === deviceId(node));
		const last = nodeReports.findLastIndex(({state}) => state !== 'available');
		const backMs = nodeReports[last + 1]?.atMs ?? Infinity;
		return Math.max(0, backMs - faultMs) / 1000;
	});
}

/** A write may begin half a second before or after the fault, and the array resumes on a grid of a quarter. */
const isAbout = (actual: number | undefined, expected: number): boolean =>
	Math.abs((actual ?? NaN) - expected) <= 1;

test('a lost path costs its protocol’s timeouts', async t => {
	// Silence, the wait for a keepalive's answer, and then fast_io_fail_tmo. An HBA is notified at once.
	for (const [protocol, expected] of [
		['iscsi', 5 + 5 + 5],
		['nvme', 2.5 + 12],
		['fc', 5],
	] as const) {
		const [first] = await waits({protocol}, [unplug('east1-a')]);
		t.true(isAbout(first, expected), `${protocol}: ${first}`);
	}
});

test('a silent Fibre Channel path takes a SCSI timeout', async t => {
	const silent: Effect = {
		kind: 'cut',
		cable: cableId('node1-a'),
		direction: 'both',
		mode: 'silent',
	};
	const [first, second] = await waits({protocol: 'fc'}, [silent]);
	t.true(isAbout(first, 5 + 30 + 5), String(first));
	t.is(second, 0);
});

test('a controller costs the takeover time, and never less than a lost path', async t => {
	for (const [shape, expected] of [
		[{takeover: '40s'}, 40],
		[{takeover: '5s'}, 15],
		[{protocol: 'sas', wiring: 'direct'}, 20],
		[{protocol: 'nfs', wiring: 'one-subnet'}, 20],
	] as const) {
		const [first] = await waits(shape, [powerOff('east1')]);
		t.true(isAbout(first, expected), `${JSON.stringify(shape)}: ${first}`);
	}
});

test('a controller with two ports in one subnet answers on the one that is left', async t => {
	const faults = [powerOff('east2'), unplug('east1-a')];
	const [first] = await waits({wiring: 'one-subnet'}, faults);
	t.true(isAbout(first, 20), String(first));
});

test('a share’s address stays on a port that has a link, though that leads to nobody', async t => {
	const faults = [unplug('trunk'), unplug('node1-a'), unplug('node2-a')];
	t.deepEqual(await waits({protocol: 'nfs', wiring: 'one-subnet'}, faults), [Infinity, Infinity]);
});

const ZONED = {mirror: 'with-witness', isZoned: true, syncCables: 1} as const;
const EAST = [powerOff('east1'), powerOff('east2')];

test('without the sync link the preferred array continues after the takeover time, and the other stops', async t => {
	const [east, west] = await waits(ZONED, [unplug('east1-sync1')]);
	t.true(isAbout(east, 20), String(east));
	t.is(west, Infinity);
});

test('the other array takes over only with the witness’s consent', async t => {
	const [, west] = await waits(ZONED, EAST);
	t.true(isAbout(west, 20), String(west));
	t.deepEqual(await waits({...ZONED, mirror: 'without-witness'}, EAST), [Infinity, Infinity]);
	t.deepEqual(await waits(ZONED, [unplug('witness-eth0')], EAST), [Infinity, Infinity]);
});

test('an array that has missed writes never takes over', async t => {
	t.deepEqual(await waits(ZONED, [unplug('east1-sync1')], EAST), [Infinity, Infinity]);
});
