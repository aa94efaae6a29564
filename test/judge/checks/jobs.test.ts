import test from 'ava';
import {compareResults} from '../../../src/app/compare/compare.ts';
import {outcome} from '../../_support/judged.ts';
import {CEPH_ON_ETH0, loadedDesign} from '../../_support/loaded-design.ts';
import {networkOf} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const judged = (options: Parameters<typeof loadedDesign>[0]) =>
	outcome('jobs-finish-in-time', networkOf(loadedDesign(options)));

const sendingMs = (gigabytes: number, gigabits: number): number => (gigabytes * 8000) / gigabits;

const ON_CEPH = {stack: CEPH_ON_ETH0, guest: 'storage: ceph'};

test('emptying a node moves memory, and local disks too', t => {
	t.like(judged(ON_CEPH).values, {
		migrationMs: sendingMs(20, 1),
		migrationLimitedBy: 'cable n1-slow',
	});
	t.is(judged({}).values['migrationMs'], sendingMs(220, 1));
	t.like(judged({...ON_CEPH, more: 'traffic: {migration: {over: eth1, limit: 1Gbit}}'}).values, {
		migrationMs: sendingMs(10, 1),
		migrationLimitedBy: 'its bandwidth limit',
	});
});

test('three Ceph hosts refill a replaced one through its own cable', t => {
	t.is(judged(ON_CEPH).values['rebuildMs'], sendingMs(600, 1));
});

test('a backup that outlasts its interval is a finding, unless it is incremental', t => {
	const backup = (more: string) => judged({more: `traffic: {backup: {to: pbs, ${more}}`});
	t.is(backup('every: 2h}').status, 'pass');
	t.is(backup('every: 1h}').status, 'fail');
	tells(t, backup('every: 1h}').reason, ['1 h 20 min', 'pbs-slow']);
	t.is(backup('every: 1h, incremental: true}').status, 'unknown');
	tells(t, backup('every: 1h, incremental: true}').remedy, ['changedPerDay']);
	t.is(backup('every: 2h, incremental: true}').status, 'pass', 'even a full copy fits');
	t.like(backup('every: 1h, incremental: true}, changedPerDay: 24%'), {
		status: 'pass',
		values: {backupRepeatMs: sendingMs(6, 1)},
	});
});

test('a backup server that no node reaches is a finding', t => {
	const text = loadedDesign({more: 'traffic: {backup: {to: pbs}}'}).replace('10.1.0.9', '10.9.0.9');
	t.is(outcome('jobs-finish-in-time', networkOf(text)).status, 'fail');
});

test('a replication fails when guests change more than its limit lets through', t => {
	const status = (changed: string) => {
		const more = `traffic: {replication: {limit: 10Mbit}, changedPerDay: ${changed}}`;
		const text = loadedDesign({guest: 'replication: {to: [n3]}', more});
		return outcome('jobs-finish-in-time', networkOf(text.replace('server: n1..3', 'server: n1..2')))
			.status;
	};
	// 10 Mbit/s carry 108 GB a day, and a node has 300 GB.
	t.deepEqual([status('34%'), status('37%')], ['pass', 'fail']);
});

test('compare shows what faster cables buy', t => {
	const text = loadedDesign({stack: CEPH_ON_ETH0.replace('eth0', 'eth1'), guest: 'storage: ceph'});
	const {figures} = compareResults(
		withoutAdvice(text),
		withoutAdvice(text.replace('10Gbit', '25Gbit')),
	);
	t.deepEqual(figures.find(({title}) => title.includes('Ceph'))?.ms, [
		sendingMs(600, 10),
		sendingMs(600, 25),
	]);
});

/** Guests of n1 that are replicated to n2. */
const replicated = (count: number, guest: string, more = '') =>
	outcome(
		'jobs-finish-in-time',
		networkOf(`schemaVersion: 2
name: replicas
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {sw: {}}
cables:
  c1..3: {ends: [n$n.eth0, sw], rate: 1Gbit}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services:
  vm1..${count}: {server: n1, ${guest}}
${more}
`),
	);

const every = (interval: string): string => `replication: {to: [n2], every: ${interval}}`;

test('a job that takes longer than its interval fails, whatever is known about its data', t => {
	const statuses = (time: string) =>
		[
			['disk: 100GB, ', 'traffic: {changedPerDay: 5%}'],
			['disk: 100GB, ', ''],
			['', ''],
		].map(
			([disk, traffic]) =>
				replicated(2, `${disk}${every('15min')}`, `${traffic}\ntimes: {replicationJob: ${time}}`)
					.status,
		);
	t.deepEqual(statuses('20min'), ['fail', 'fail', 'fail']);
	t.deepEqual(statuses('7min'), ['pass', 'not-applicable', 'not-applicable']);
});

test('forty jobs do not fit into a minute, and five do', t => {
	const jobs = (count: number) =>
		replicated(count, `disk: 144GB, ${every('1min')}`, 'traffic: {changedPerDay: 1%}');
	// Each job sends 1 MB, which takes 8 ms.
	t.deepEqual([jobs(10).status, jobs(30).status], ['unknown', 'unknown']);
	tells(t, jobs(40).remedy, ['replication.every']);
	t.like(jobs(40), {status: 'fail', gate: false, values: {replicationRepeatMs: 40 * 3008}});
	t.like(jobs(5), {status: 'pass', values: {replicationRepeatMs: 5 * 3008}});
});

test('the jobs’ own time and their sending add up', t => {
	// Each of the two jobs sends for 20 s.
	const status = (time: string) =>
		replicated(
			2,
			`disk: 3600GB, ${every('1min')}`,
			`traffic: {changedPerDay: 100%}\ntimes: {replicationJob: ${time}}`,
		).status;
	t.deepEqual([status('9s'), status('11s')], ['pass', 'fail']);
});
