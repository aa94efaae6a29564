import test from 'ava';
import {leasedDisk} from '../../../src/model/network/queries/leases.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {CEPH_CLUSTER, chaosTest} from '../../_support/chaos.ts';
import {networkOf} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {leasedDesign} from './_support/leased-design.ts';
import {milderThanRuns} from './_support/seen-harm.ts';
import {consequenceIn, worstIn} from '../../_support/topics.ts';
import {NO_OUTCOME} from '../../../src/outcome/disruptions.ts';

const LEASES = 'hung-storage-vs-watchdog';
const DISKS = 'time:guest-disk-timeout';

const crashes = (design: string, seed = 1) =>
	proveWithoutAdvice(design, {scenario: 'node-crash', seed});

test('guests that sanlock kills on healthy hosts are in the row of that failure', async t => {
	const proofs = await Promise.all([1, 2, 3].map(seed => crashes(leasedDesign(), seed)));
	t.deepEqual(proofs.flatMap(milderThanRuns), []);
	const rows = proofs
		.flatMap(({result}) => result.consequences)
		.filter(({outcome}) => outcome.disruptions.some(({cause}) => cause.kind === 'lease-expires'));
	t.deepEqual([...new Set(rows.map(({status}) => status))], ['violated']);
});

test('the law notices a row that has lost what its run saw', async t => {
	const proof = await crashes(leasedDesign({isHa: true}));
	const consequences = proof.result.consequences.map(row => ({
		...row,
		outcome: NO_OUTCOME,
	}));
	t.deepEqual(milderThanRuns(proof), []);
	t.not(milderThanRuns({...proof, result: {...proof.result, consequences}}).length, 0);
});

test('a pause blocks if no lease outlasts it, and is a risk if an old one does not', t => {
	const stateWith = (options: object) =>
		withoutAdvice(leasedDesign(options)).findings.find(({id}) => id === LEASES)?.state;
	t.deepEqual([{pingS: 42}, {pingS: 35}, {pingS: 29}, {ioTimeoutS: 15}].map(stateWith), [
		'blocks',
		'to-decide',
		undefined,
		undefined,
	]);
});

test('a longer disk timeout is offered only once the leases hold', t => {
	const isOffered = (options: object) =>
		withoutAdvice(leasedDesign(options)).findings.some(({id}) => id === DISKS);
	t.deepEqual([{}, {ioTimeoutS: 15}].map(isOffered), [false, true]);
});

test('a leased guest with HA may run on every host of sanlock, and one without only on its own', t => {
	const hostsWith = (isHa: boolean) =>
		leasedDisk(networkOf(leasedDesign({isHa})).workload)?.guests[0]?.hosts.join();
	t.deepEqual([true, false].map(hostsWith), ['kvm1,kvm2,kvm3', 'kvm1']);
});

test('a pause beyond the disk timeout marks its rows and the answer, beside guests that stop', async t => {
	const {result} = await crashes(leasedDesign({hasLeases: false}));
	t.is(result.consequences.find(({id}) => id === 'server:kvm1')?.warning?.finding, DISKS);
	t.true(result.answers.guests?.findings.includes(DISKS));
	t.regex(
		shortTable(result).lines[0]?.cells.at(-1) ?? '',
		/^2 stay down \(no HA\); others pause for .*time out$/,
	);
	t.regex(
		result.findings.find(({id}) => id === DISKS)?.remedy ?? '',
		/over 14 s can then fail writes/,
	);
});

test('a guest whose writes failed does not count as back with its disk', async t => {
	const steps = [
		{fault: 'cable-cut', target: ['cable:a1', 'cable:b1'], for: '1min'},
		{wait: 'settled'},
	];
	const {summary} = await chaosTest(leasedDesign({hasLeases: false, pingS: 5}), {
		steps,
		expect: {services: 'running'},
	});
	t.regex(summary.happened ?? '', /vm1 and vm4 read-only/);
});

const storyOf = async (design: string) =>
	(await chaosTest(design, 'node-crash')).summary.happened ?? '';

test('a story gives no time for a pause of OSDs that no engine ran', async t => {
	t.regex(await storyOf(CEPH_CLUSTER), /guests paused for \d/);
	t.regex(
		await storyOf(CEPH_CLUSTER.replace(', osds: {node1..5: 1}', '')),
		/guests stalled for an unknown time/,
	);
});

test('a story does not call guests back on a node that lacks their memory', async t => {
	t.regex(await storyOf(CEPH_CLUSTER), /back [^;]+ after the fault/);
	const story = await storyOf(CEPH_CLUSTER.replace('2GiB', '13GiB'));
	t.notRegex(story, /back [^;]+ after the fault/);
	t.regex(story, /down (until|even after) the repair \(too little memory\)/);
});

test('quorum that returns only after every node was reset has not held', async t => {
	const design = `schemaVersion: 2
name: lowered
servers: {n1..4: {interfaces: {eth0: {address: 10.0.0.$n/24}}}}
switches: {left: {}, right: {}}
cables:
  a1..2: {ends: [n$n.eth0, left]}
  b3..4: {ends: [n$n.eth0, right]}
  trunk: {ends: [left, right]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}], quorum: {expected_votes: 2}}}
services: {vm1..4: {server: n1..4, highlyAvailable: true, replication: {to: [n1..4]}}}
`;
	const proof = await proveWithoutAdvice(design, {scenario: 'switch-down', seed: 1});
	t.deepEqual(milderThanRuns(proof), []);
	const row = proof.result.consequences.find(({id}) => id === 'switch:left');
	t.is(consequenceIn(row, 'quorum'), 'frozen');
	t.like(worstIn(row, 'quorum')[0], {evidence: 'simulated'});
});
