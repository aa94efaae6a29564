/** Each expectation turns red under the faults that it exists to catch, and is green without them. */
import test from 'ava';
import {
	expectSchema,
	type WrittenExpectation,
} from '../../../src/engines/scenario/expect.schema.ts';
import {chaos} from '../../_support/chaos.ts';
import {smallCluster, TWO_NODE} from '../../_support/small-clusters.ts';
import {storedGuests} from '../../_support/stored-guests.ts';

const DESIGN = `schemaVersion: 1
name: three
title: Three nodes with a network for each purpose
servers:
  node1..3:
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24, mtu: 9000}
      eth2: {address: 10.3.0.$n/24}
switches: {ring: {}, storage: {mtu: 9000}, office: {}}
cables:
  ring1..3: {ends: [node$n.eth0, ring]}
  storage1..3: {ends: [node$n.eth1, storage], rate: 25Gbit}
  office1..3: {ends: [node$n.eth2, office]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ceph: {monitors: [node1..3], over: eth1, osds: {node1..3: 1}}
services:
  web: {server: node1, storage: ceph, highlyAvailable: true, users: office, network: eth2}
  mail: {server: node2, storage: ceph, users: office, network: eth2}
addresses:
  front: {kind: keepalived, address: 10.3.0.200/24, over: eth2, holders: {node1: {priority: 150}, node2: {priority: 100}}}
traffic: {migration: {over: eth1}}
times: {guestBoot: 2min, serverBoot: 1min, switchBoot: 1min}
`;

/** These are about commands in containers, which only the live lab runs. */
const COMMAND_KEYS = ['run', 'in', 'job', 'exitCode', 'output', 'outputMatches'] as const;

type Key = Exclude<keyof WrittenExpectation, (typeof COMMAND_KEYS)[number]>;

type Row = {
	readonly expect: string;
	/** Replaces the design, where that rules the harm out. */
	readonly design?: string;
	/** The steps after which it holds. By default there are none. */
	readonly holdsAfter?: string;
	readonly failsAfter: readonly string[];
	/** Steps whose effect the simulator cannot show. */
	readonly isOpenAfter?: readonly string[];
};

const fault = (kind: string, target: string, more = ''): string =>
	`{fault: ${kind}, target: '${target}'${more && `, ${more}`}}`;
const kill = (node: string): string => fault('node-kill', `node:${node}`);
const cut = (cable: string, more = ''): string => fault('cable-cut', `cable:${cable}`, more);
const impair = (cable: string, how: string): string => fault('impairment', `cable:${cable}`, how);
const down = (name: string): string => fault('switch-down', `switch:${name}`);
const briefly = (step: string, length: string): string =>
	`${step.slice(0, -1)}, for: ${length}}, {wait: ${length}}, {wait: settled}`;

const LOSE_STORAGE = [
	cut('storage1'),
	impair('storage1', 'loss: 100%'),
	impair('storage1', 'corrupt: 100%'),
];
const CRIPPLE_STORAGE = [impair('storage1', 'mtu: 1500'), impair('storage1', 'delay: 1s')];
const EDIT = '{editConfig: {totem: {token: 5000}}}';
const LOCAL_EDIT = '{editConfig: {totem: {token: 5000}}, file: local, target: "node:node1"}';
const FIRST_EXPECT = '{expect: {mtu: fits}}';

const ROWS: Readonly<Record<Key, readonly Row[]>> = {
	quorate: [
		{
			expect: 'quorate: members',
			failsAfter: [
				kill('node3'),
				cut('ring3', 'direction: aToB'),
				fault('daemon-freeze', 'node:node3', 'daemon: corosync'),
			],
		},
		{
			expect: 'quorate: others',
			holdsAfter: kill('node3'),
			failsAfter: [`${kill('node2')}, ${kill('node3')}`],
		},
		{expect: 'quorate: none', holdsAfter: down('ring'), failsAfter: [cut('ring3')]},
	],
	services: [
		{
			expect: 'services: running',
			failsAfter: [kill('node2'), down('ring'), ...LOSE_STORAGE],
			isOpenAfter: CRIPPLE_STORAGE,
		},
		{expect: 'services: {web: "node:node1"}', failsAfter: [kill('node1')]},
		{
			expect: 'services: stopped',
			holdsAfter: fault('guests-stop', 'members'),
			failsAfter: [kill('node2')],
		},
	],
	users: [
		{
			expect: 'users: reached',
			failsAfter: [
				down('office'),
				cut('office1'),
				fault('wrong-vlan', 'cable:office2'),
				kill('node2'),
				impair('office2', 'corrupt: 100%'),
			],
			isOpenAfter: [impair('office2', 'corrupt: 50%'), impair('office2', 'delay: 20s')],
		},
		{expect: 'users: cut-off', holdsAfter: down('office'), failsAfter: [cut('office1')]},
	],
	addresses: [
		{
			expect: 'addresses: held',
			failsAfter: [down('office'), fault('multicast-block', 'switch:office')],
		},
		{expect: 'addresses: {front: "node:node1"}', failsAfter: [kill('node1')]},
		{expect: 'addresses: free', holdsAfter: down('office'), failsAfter: [kill('node1')]},
	],
	storage: [
		{
			expect: 'storage: usable',
			failsAfter: [down('storage'), ...LOSE_STORAGE],
			isOpenAfter: CRIPPLE_STORAGE,
		},
		{expect: 'storage: lost', holdsAfter: down('storage'), failsAfter: [cut('storage1')]},
	],
	reset: [
		{expect: 'reset: none', failsAfter: [cut('ring1'), fault('node-freeze', 'node:node1')]},
		{expect: 'reset: "node:node1"', holdsAfter: cut('ring1'), failsAfter: [cut('ring3')]},
	],
	membershipsMax: [
		{expect: 'membershipsMax: 0', failsAfter: [kill('node3'), briefly(cut('ring3'), '20s')]},
	],
	withoutQuorumMax: [
		{
			expect: 'withoutQuorumMax: 10s',
			holdsAfter: kill('node3'),
			failsAfter: [briefly(down('ring'), '30s')],
		},
		{expect: 'withoutQuorumMax: 1h', failsAfter: [down('ring'), fault('node-kill', 'members')]},
	],
	downtimeMax: [
		{expect: 'downtimeMax: 0s', failsAfter: [kill('node1'), briefly(kill('node2'), '5s')]},
		{expect: 'downtimeMax: 1h', holdsAfter: kill('node1'), failsAfter: [kill('node2')]},
	],
	stopMax: [
		{
			expect: 'stopMax: 0s',
			holdsAfter: briefly(down('storage'), '20s'),
			failsAfter: [kill('node1')],
		},
	],
	stallMax: [
		{
			expect: 'stallMax: 30s',
			failsAfter: [briefly(down('storage'), '2min'), ...LOSE_STORAGE],
			isOpenAfter: [briefly(impair('storage1', 'mtu: 1500'), '2min')],
		},
	],
	roundTripMax: [
		{
			expect: 'roundTripMax: 2ms',
			failsAfter: [
				impair('ring3', 'delay: 2ms'),
				impair('ring3', 'loss: 5%'),
				impair('ring3', 'loss: 60%'),
				fault('full-queue', 'cable:ring3', 'queue: 1MB'),
				cut('ring3'),
			],
		},
	],
	config: [
		{
			expect: 'config: applied',
			holdsAfter: EDIT,
			failsAfter: [`${cut('ring3')}, {wait: settled}, ${EDIT}`, LOCAL_EDIT],
		},
		{expect: 'config: pending', holdsAfter: LOCAL_EDIT, failsAfter: [EDIT]},
	],
	links: [
		{
			expect: 'links: connected',
			failsAfter: [cut('ring3'), fault('port-block', 'node:node3', 'port: 5405')],
		},
	],
	mtu: [
		{
			expect: 'mtu: fits',
			failsAfter: [impair('storage1', 'mtu: 1500'), impair('ring1', 'mtu: 1400')],
		},
	],
	splitBrain: [
		{
			expect: 'splitBrain: none',
			design: smallCluster({nodes: 2, corosync: TWO_NODE}),
			holdsAfter: kill('n2'),
			failsAfter: [cut('lan1'), down('lan')],
		},
	],
	within: [
		{expect: 'quorate: others, within: 3s', failsAfter: [kill('node3')]},
		// The guest is started within the limit, and has not booted by then.
		{
			expect: 'services: running, within: 4min',
			holdsAfter: kill('node3'),
			failsAfter: [kill('node1')],
		},
		// These limits end before the cluster has noticed the fault.
		{expect: 'quorate: members, within: 1s', failsAfter: [cut('ring3')]},
		{expect: 'membershipsMax: 0, within: 1s', failsAfter: [cut('ring3')]},
		{expect: 'links: connected, within: 100ms', failsAfter: [cut('ring3')]},
		{expect: 'storage: usable, within: 100ms', failsAfter: [down('storage')]},
		{
			expect: 'services: running, within: 20s',
			holdsAfter: cut('ring3'),
			failsAfter: [cut('ring1')],
		},
		{expect: 'reset: none, within: 20s', holdsAfter: cut('ring3'), failsAfter: [cut('ring1')]},
		{expect: 'downtimeMax: 0s, within: 20s', holdsAfter: cut('ring3'), failsAfter: [cut('ring1')]},
	],
	dataLostMax: [
		{expect: 'dataLostMax: 5min', design: storedGuests('zfs'), failsAfter: [kill('n1')]},
	],
	since: [
		{
			expect: 'membershipsMax: 0, since: first-expect',
			holdsAfter: `${kill('node3')}, ${FIRST_EXPECT}`,
			failsAfter: [`${FIRST_EXPECT}, ${kill('node3')}`],
		},
	],
};

async function outcomeOf(steps: string, expect: string, design = DESIGN): Promise<string> {
	const {result} = await chaos(`steps: [${steps}]\nexpect: {${expect}}\nfailOnHarm: false`, {
		design,
	});
	return result.outcome ?? 'no test';
}

test('every key of an expectation has a fault that turns it red', t => {
	const planted = Object.entries(ROWS).flatMap(([key, rows]) =>
		rows.some(({expect, failsAfter}) => expect.includes(`${key}:`) && failsAfter.length > 0)
			? key
			: [],
	);
	t.deepEqual([...planted, ...COMMAND_KEYS].toSorted(), Object.keys(expectSchema.shape).toSorted());
});

for (const {expect, design, holdsAfter = '', failsAfter, isOpenAfter = []} of Object.values(
	ROWS,
).flat()) {
	test(`\`${expect}\` turns red under its faults`, async t => {
		t.is(await outcomeOf(holdsAfter, expect, design), 'passed');
		for (const steps of failsAfter) {
			t.is(await outcomeOf(steps, expect, design), 'failed', steps);
		}
		for (const steps of isOpenAfter) {
			t.is(await outcomeOf(steps, expect, design), 'could-not-tell', steps);
		}
	});
}

test('what breaks after the limit is the expectation’s failure, and no other harm', async t => {
	const body = `steps: [${cut('ring1')}]\nexpect: {services: running, reset: none, within: 20s}`;
	const [tested] = (await chaos(body, {design: DESIGN})).result.tests ?? [];
	t.like(tested, {claims: [{status: 'fail'}, {status: 'fail'}]});
	t.deepEqual(tested?.harm, []);
});

test('what passed within its limit may end with the next change, but not before it', async t => {
	const early = '{expect: {quorate: members, within: 1s}}';
	t.is(
		await outcomeOf(`${early}, {stopCluster: 'node:node3'}`, 'quorate: "node:node1..2"'),
		'passed',
	);
	t.is(await outcomeOf(`${early}, ${kill('node3')}`, 'reset: none'), 'passed');
	t.is(await outcomeOf(`${cut('ring3')}, ${early}`, 'quorate: "node:node1..2"'), 'failed');
	t.is(await outcomeOf(`${cut('ring3')}, ${early}`, 'reset: none'), 'failed');
	t.is(await outcomeOf(kill('node1'), 'services: {web: stopped}, within: 5s'), 'passed');
});
