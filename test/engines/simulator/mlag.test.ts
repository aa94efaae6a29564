/** MLAG pairs and stacks: the forecast and the simulator against the expected reach, and against each other. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {broadcastLoops, pathTo} from '../../../src/model/network/queries/path.ts';
import {removal} from '../../../src/model/network/queries/removal.ts';
import {fabricDeviceOf} from '../../../src/engines/simulator/net/fabric.ts';
import {isWayOpen} from '../../../src/engines/simulator/net/way.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {outcome} from '../../_support/judged.ts';
import {longUnless} from '../../_support/long.ts';
import {pairWithOrphans as pair} from '../../_support/mlag-design.ts';
import {networkOf} from '../../_support/networks.ts';
import {simulate} from './_support/lan.ts';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';

const FIXTURES = ['three-pairs-in-a-ring', 'stretch-on-a-campus', 'back-to-back-mlag'];
const fixture = (name: string): string => readFileSync(`test/fixtures/mlag/${name}.yaml`, 'utf8');

/** The servers of 10.3.0.0/24 that lose each other when these switches and cables fail; `a1>` fails in one direction. */
async function apart(
	text: string,
	failed: readonly string[],
): Promise<{forecast: string; simulated: string}> {
	const {network, sim} = simulate(text);
	const devices = network.devices.map(({id}) => id).filter(id => failed.includes(id));
	const cables = network.cables.map(({id}) => id).filter(id => failed.includes(id));
	const oneWay = failed.filter(name => name.endsWith('>')).map(name => cableId(name.slice(0, -1)));
	await sim.up();
	await sim.apply('fault', [
		...devices.map((device): Effect => ({kind: 'device', device, action: 'kill'})),
		...cables.map((cable): Effect => ({kind: 'cut', cable, direction: 'both', mode: 'no-carrier'})),
		...oneWay.map((cable): Effect => ({kind: 'cut', cable, direction: 'aToB', mode: 'silent'})),
	]);
	await sim.pass(oneWay.length > 0 ? 100_000 : 10_000);
	const gone = removal({devices, cables, oneWayCuts: oneWay.map(cable => [cable, 'aToB'])});
	const {router, fabric} = sim.world;
	const ends = [...fabric.owners]
		.filter(([address]) => address.startsWith('10.3.'))
		.map(([address, {device}]) => ({address, id: device.device.id}));
	const lost = (reaches: (from: string, address: string) => boolean): string =>
		ends
			.flatMap((a, index) =>
				ends
					.slice(index + 1)
					.filter(b => !reaches(a.id, b.address) || !reaches(b.id, a.address))
					.map(b => `${a.id}/${b.id}`),
			)
			.join(' ');
	return {
		forecast: lost(
			(from, address) => pathTo(network, {from: deviceId(from), address}, gone) !== null,
		),
		simulated: lost((from, address) =>
			isWayOpen(router.unicast(fabricDeviceOf(fabric, deviceId(from)), address), 100),
		),
	};
}

const KEEPALIVE = 'mlag: core, keepalive: true';

for (const [title, settings, failed, expected] of [
	['the peer link carries what a switch cannot deliver itself', 'mlag: core', 'a1 b2', ''],
	['LACP drops a member that fails in one direction', 'mlag: core', 'a1>', ''],
	[
		'with a keepalive a lost peer link strands only the secondary’s orphan ports',
		KEEPALIVE,
		'peer',
		'n1/o2 n2/o2 o1/o2',
	],
	[
		'without a keepalive it strands the orphan ports of both',
		'mlag: core',
		'peer',
		'n1/o1 n1/o2 n2/o1 n2/o2 o1/o2',
	],
	[
		'a suspended port is no help to a server that lost its other one',
		KEEPALIVE,
		'peer a1',
		'n1/n2 n1/o1 n1/o2 n2/o2 o1/o2',
	],
	['the secondary carries on when the primary dies', KEEPALIVE, 'sw1', 'n1/o1 n2/o1 o1/o2'],
	[
		'the secondary carries on when the primary loses all its links',
		KEEPALIVE,
		'peer a1 a2 c1',
		'n1/o1 n2/o1 o1/o2',
	],
	[
		'a pair with RSTP survives its primary',
		'mlag: core, spanningTree: rstp',
		'sw1',
		'n1/o1 n2/o1 o1/o2',
	],
] as const) {
	test(title, async t => {
		t.deepEqual(await apart(pair(settings), failed.split(' ')), {
			forecast: expected,
			simulated: expected,
		});
	});
}

test('the losing part of a stack shuts its orphan ports too, so that active-backup fails over', async t => {
	const backup = (settings: string): string =>
		pair(settings).replace('[eth0, eth1], mode: 802.3ad', '[eth1, eth0], mode: active-backup');
	for (const [settings, expected] of [
		[KEEPALIVE, 'n1/o1 n2/o1 o1/o2'],
		['stack: core, keepalive: true', 'n1/o2 n2/o2 o1/o2'],
	] as const) {
		t.deepEqual(await apart(backup(settings), ['peer']), {forecast: expected, simulated: expected});
	}
});

test('two plain cables between two pairs are a loop', t => {
	const text = fixture('back-to-back-mlag');
	t.deepEqual(broadcastLoops(networkOf(text)), []);
	t.notDeepEqual(broadcastLoops(networkOf(text.replaceAll(', lag: rowa-rowb', ''))), []);
});

for (const name of FIXTURES) {
	test(`${name}: no member of a pair or of an aggregate is needed`, async t => {
		const text = fixture(name);
		const parts = [...text.matchAll(/^ {2}([\w-]+): .*(?:lag: |25Gbit)/gm)].map(
			([, id = '']) => id,
		);
		t.true(parts.length > 15);
		for (const part of parts) {
			t.deepEqual(await apart(text, [part]), {forecast: '', simulated: ''}, part);
		}
	});

	test(`${name} is ready${longUnless(name === 'back-to-back-mlag')}`, async t => {
		const {result} = await proveWithoutAdvice(fixture(name));
		t.deepEqual(
			result.checks
				.filter(({status}) => status === 'fail' || status === 'unknown')
				.map(({reason}) => reason),
			[],
		);
	});
}

test('dual-homed nodes do not need the only peer cable', async t => {
	t.deepEqual(await apart(companyDesign(5, 10, 1), ['peer1']), {forecast: '', simulated: ''});
});

const kill = (name: string): readonly Effect[] => [
	{kind: 'device', device: deviceId(name), action: 'kill'},
];

/** A pair that is up, and the NICs that n1's bond uses after each of some waits. */
async function runningPair(settings: string) {
	const {sim} = simulate(pair(settings));
	await sim.up();
	const usedAfter = async (...waitsMs: number[]): Promise<readonly string[]> => {
		const used: string[] = [];
		for (const waitMs of waitsMs) {
			await sim.pass(waitMs);
			const nics = sim.world.fabric.bonds.get('n1.bond0')?.inUse ?? [];
			used.push(nics.map(({name}) => name).join(' '));
		}
		return used;
	};
	return {sim, usedAfter};
}

test('a switch of a pair keeps its MLAG ports down after a boot, and a stack does not', async t => {
	for (const [settings, expected] of [
		[KEEPALIVE, ['eth0', 'eth0', 'eth0 eth1']],
		[`${KEEPALIVE}, initDelay: 30s`, ['eth0', 'eth0 eth1', 'eth0 eth1']],
		['stack: core', ['eth0 eth1', 'eth0 eth1', 'eth0 eth1']],
	] as const) {
		const {sim, usedAfter} = await runningPair(settings);
		await sim.apply('off', kill('sw2'));
		await sim.heal('off');
		t.deepEqual(await usedAfter(10_000, 169_000, 5000), [...expected], settings);
	}
});

test('after a power cut a switch waits five minutes for its peer, and not at all once that boots', async t => {
	for (const doesPeerReturn of [false, true]) {
		const {sim, usedAfter} = await runningPair(KEEPALIVE);
		await sim.apply('first', kill('sw1'));
		await sim.apply('second', kill('sw2'));
		await sim.heal('first');
		t.deepEqual(await usedAfter(200_000), ['']);
		if (doesPeerReturn) await sim.heal('second');
		t.deepEqual(
			await usedAfter(5000, 100_000),
			doesPeerReturn ? ['eth0 eth1', 'eth0 eth1'] : ['', 'eth0'],
		);
	}
});

test('bonds renegotiate when the secondary falls back to its own LACP id, and when it leaves that', async t => {
	for (const [settings, lost, expected] of [
		[KEEPALIVE, 'sw1', ['eth1', 'eth1']],
		[`${KEEPALIVE}, lacpIdFallback: true`, 'sw1', ['', 'eth1']],
		[`${KEEPALIVE}, lacpIdFallback: true`, 'sw2', ['eth0', 'eth0']],
	] as const) {
		const {sim, usedAfter} = await runningPair(settings);
		await sim.apply('off', kill(lost));
		t.deepEqual(await usedAfter(1500, 1500), [...expected]);
		await sim.heal('off');
		t.deepEqual(await usedAfter(1500, 1500), [...expected]);
	}
});

test('the forecast names the wait for a missing peer, and counts the renegotiation', t => {
	const network = (settings: string) =>
		networkOf(
			pair(settings).replace('corosync-3}', 'corosync-3, corosync: {links: [{over: bond0}]}}'),
		);
	t.regex(outcome('network-before-cluster', network(KEEPALIVE)).reason, /forms 5 min later/);
	t.notRegex(outcome('network-before-cluster', network('stack: core')).reason, /later/);
	t.like(outcome('switching-vs-token', network(`${KEEPALIVE}, lacpIdFallback: true`)).values, {
		carrierMs: 2000,
	});
	t.throws(() => network('stack: core, initDelay: 1min'), {
		message: /Only a switch of an MLAG pair/,
	});
	t.throws(() => network('mlag: core, lacpIdFallback: true'), {message: /needs a keepalive/});
});
