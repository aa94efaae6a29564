/** A remedy removes its finding, adds none that blocks, keeps the guests and does not lower the score. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {advise, check, init, prove} from '../../../src/app/index.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {drawn} from './_support/cases.ts';
import {withFlaw} from './_support/flaws.ts';
import {tryRemedies} from './_support/remedies-work.ts';

const findingsOf = (text: string) => listOpenFindings(check(text).result);
const repairsOf = (text: string) => findingsOf(text).flatMap(({repair = []}) => repair);
const faultsOf = async (text: string) => (await tryRemedies(text, 'forecast')).faults;

test('one switch gets a second and a bond, and `advise` puts that first', async t => {
	const {text} = init({
		nodes: 2,
		guests: 2,
		network: 'single',
		storage: 'zfs',
		purpose: 'company-ha',
	});
	const [first] = findingsOf(text);
	t.deepEqual(first?.repair, ['second-switch:switch1']);
	const {advice} = await advise(text);
	t.is(advice.turning[0]?.changes[0]?.title, first?.remedy ?? '');
});

const SAN = init({
	nodes: 3,
	guests: 3,
	network: 'redundant',
	storage: 'san',
	purpose: 'company-ha',
	firewall: 'pair',
	uplinks: 'two',
} as const).text;

const COMPANY = readFileSync('topology/gallery/company.yaml', 'utf8').replace('vm1..80', 'vm1..5');

const BACKLOG = init({
	nodes: 3,
	guests: 6,
	guestDisk: '16TiB',
	storage: 'zfs',
	purpose: 'home-ha',
}).text.replace(/^traffic:\n.*/m, 'traffic: {changedPerDay: 100%}');

const SAS = `
schemaVersion: 1
name: sas
title: Both cables of each host end at one controller
servers: {n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}, hba1..2: {kind: hba}}}, n3: {role: arbiter, interfaces: {eth0: {address: 10.0.0.3/24}}}}
arrays: {box: {controllers: {ctl1..2: {interfaces: {p1..2: {kind: hba}}}}}}
switches: {sw: {}}
cables:
  n1..3-lan: {ends: [n$n.eth0, sw]}
  n1..2-hba1: {ends: [n$n.hba1, ctl$n.p1]}
  n1..2-hba2: {ends: [n$n.hba2, ctl$n.p2]}
stack:
  preset: proxmox-ve-9
  corosync: {quorum: {device: {net: {host: n3}}}}
  sas: {vms: {target: box, initiators: [n1, n2], over: [hba1, hba2], protection: cluster-lvm, multipath: {}}}
services: {vm1..2: {server: n1..2, storage: 'sas:vms', highlyAvailable: true}}
requirements: {purpose: home-ha}
`;

const CASES = [
	['hosts that reach one controller each', SAS, 'move-cables:n1+n2'],
	[
		'a firewall pair that does not watch its lines',
		SAN.replaceAll(/ +(track: wan|probe: true)\n/g, ''),
		'track-uplink:vip',
	],
	[
		'both firewalls on one switch',
		SAN.replace('fw2.eth0, switch2', 'fw2.eth0, switch1'),
		'move-cables:fw2',
	],
	[
		'a node with both corosync links on one switch',
		COMPANY.replace(
			/ +node1\.\.5-ring2.*\n/,
			line =>
				line.replace('1..5', '1..2') + line.replace('1..5', '3..5').replace('switch2', 'switch1'),
		),
		/^move-cables:/,
	],
	['a replication that never catches up', BACKLOG, /^faster-jobs:replication:/],
	[
		'a QDevice that is a guest',
		withFlaw(drawn({nodes: 2, hasQdevice: true, storage: 'nfs'}), 'the QDevice as a guest'),
		'witness:filer1',
	],
] as const;

for (const [flaw, text, id] of CASES) {
	test(`${flaw} gets a repair that works`, async t => {
		const repairs = repairsOf(text);
		t.true(
			repairs.some(repairId => (typeof id === 'string' ? repairId === id : id.test(repairId))),
			String(repairs),
		);
		t.deepEqual(await faultsOf(text), []);
	});
}

test('where no repair is known, the advice says that it was not tried', t => {
	const text = withFlaw(drawn({nodes: 4, hasQdevice: true}), 'two nodes on one feed');
	// The remedy of an open question says how to answer it.
	const flaws = findingsOf(text).filter(({unanswered}) => unanswered !== true);
	for (const {remedy, repair} of flaws) {
		t.is(remedy?.startsWith('Not tried: '), repair === undefined);
		t.notRegex(remedy ?? '', /third vote/);
	}
});

const RENTED = readFileSync('topology/tinc-ovs-failover-address.yaml', 'utf8');

test('a change after which users cannot be judged is no remedy for losing them (long)', t => {
	const findings = findingsOf(RENTED);
	t.deepEqual(findings.find(({id}) => id === 'ring-and-storage')?.repair, [
		'private-network:storage',
	]);
	t.like(
		findings.find(({cause}) => cause === 'users'),
		{remedy: null},
	);
});

test('harm that only a run shows does not get the repair of other harm in its failure (long)', async t => {
	// The advertisements run through node3, the root of a slow spanning tree. Two holders block unless the address is a gateway.
	const slowTree = RENTED.replace('ports: [gre13, gre23],', '$& priority: 4096,')
		.replaceAll('spanningTree: rstp', 'spanningTree: stp')
		.replaceAll('gateway: gateway,', '');
	const twoHolders = async (text: string) =>
		listOpenFindings((await prove(text)).result).find(({cause}) => cause === 'address');
	const failures = ['server:node3', 'uplink:uplink3'];
	t.like(await twoHolders(slowTree), {failures, repair: undefined, remedy: null});

	const oneMonitor = slowTree.replace('monitors: [node1, node2, node3]', 'monitors: [node3]');
	t.true(repairsOf(oneMonitor).includes('ceph-monitors'));
	t.like(await twoHolders(oneMonitor), {failures, repair: undefined});
});
