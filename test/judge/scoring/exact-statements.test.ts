/** An answer or a line gives each figure with its own cause, and claims nothing of what it leaves out. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {init} from '../../../src/app/init/init.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {tells} from '../../_support/tells.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {hiddenRoundTrips} from './_support/hidden-round-trips.ts';
import {worstIn} from '../../_support/topics.ts';
import type {Row} from '../../../src/outcome/row.schema.ts';

const forecast = (name: string) =>
	withoutAdvice(readFileSync(`test/fixtures/statements/${name}.yaml`, 'utf8'));

test('a round trip under load is named with the traffic that causes it', t => {
	const {latency} = forecast('school').answers;
	t.like(latency, {about: 'ring-and-storage', decidingLoad: {traffic: 'guests'}});
	tells(t, latency?.text, [
		'if storage traffic fills the link',
		'Unplanned traffic can raise that to 5.46',
	]);
});

test('the round trip of a kind of traffic is its worst, which may be on a spare line', t => {
	const {latency} = forecast('stretched').answers;
	t.is(latency?.decidingLoad?.highMs, latency?.loaded?.highMs);
	tells(t, latency?.text, ['up to 8.75 ms if Ceph fills']);
});

test('of two risks to latency, the answer gives the one with a figure', t => {
	const {latency} = forecast('two-rooms').answers;
	t.true(latency?.findings.includes('spanning-tree-root'));
	t.is(latency?.about, 'ring-and-storage');
});

test('the cause for which some guests stop is not given for those that run', t => {
	const result = forecast('school');
	tells(t, shortTable(result).lines[0]?.cells.at(-1), [
		'dc, files and moodle stop (no path to storage);',
	]);
	tells(t, result.answers.guests?.text, [
		'dc, files and moodle stop (no path to storage). Also, print and unifi are unreachable',
		'print and unifi are unreachable',
	]);
});

const isForSomeUsers = (row: Row): boolean =>
	worstIn(row, 'users').some(({cause}) => cause.extent === 'some-users');

test('guests that other users still reach are unreachable only for some', t => {
	const result = forecast('gluster');
	const flagged = result.consequences.filter(isForSomeUsers);
	t.true(flagged.some(({id}) => id === 'cable:trunk'));
	tells(t, result.answers.guests?.text, ['all 8 guests are unreachable (for some users)']);
	t.false(forecast('school').consequences.some(isForSomeUsers));
});

test('beside a daemon’s line, the last line does not speak for the other daemons', t => {
	const names = shortTable(forecast('gluster')).lines.map(({cells}) => cells[0]);
	t.deepEqual(names.slice(-2), ['corosync on hv3', 'one of 2 switches or 12 other cables']);
});

test('the failure that takes most guests is named, whatever its mark', t => {
	tells(t, forecast('uneven-san').answers.guests?.text, [
		'If the whole storage array “me5” fails, all 14 stop',
	]);
});

test('a site counts as survived only if guests restart when it fails', t => {
	tells(t, forecast('stretched').answers.guests?.text, ['if their node or site fails']);
	const {text} = init({
		nodes: 2,
		guests: 4,
		network: 'redundant',
		storage: 'zfs',
		purpose: 'company-ha',
	});
	const withFarQDevice = `${text.replace('role: arbiter', 'role: arbiter\n    site: far')}\nsites: {far: {}}\n`;
	const result = withoutAdvice(withFarQDevice);
	t.true(result.consequences.some(({id}) => id === 'site:far'));
	tells(t, result.answers.guests?.text, ['plus boot if their node fails']);
});

test('slower traffic than the one that decides the mark is not kept quiet', t => {
	const {latency} = withoutAdvice(readFileSync('topology/gallery/vswitch.yaml', 'utf8')).answers;
	tells(t, latency?.text, [
		'up to 11.7 ms if a migration',
		'Unplanned traffic can raise that to 22.1',
	]);
	t.notRegex(forecast('stretched').answers.latency?.text ?? '', /traffic can raise/);
});

test('a planned load is named before a slower one that nobody planned', t => {
	const result = forecast('planned-backup');
	const {latency} = result.answers;
	t.like(latency, {plannedLoad: {traffic: 'backup'}, decidingLoad: {traffic: 'guests'}});
	t.regex(latency?.text ?? '', /if backups fill.*Unplanned traffic can raise that to 5\.46/);
	t.deepEqual(hiddenRoundTrips(result), []);
});

test('an unknown answer on latency still gives the figure under load', t => {
	const {latency} = forecast('rented-tinc').answers;
	t.is(latency?.mark, 'unknown');
	tells(t, latency?.text, ['0.09 to 2.44 ms idle', 'Up to 75.2 ms if replication fills']);
});

test('a survivor that ignores its lost quorum is not said to start no guest', t => {
	const {quorum} = withoutAdvice(`
schemaVersion: 2
name: unfenced
servers: {n1..2: {interfaces: {eth0: {address: 10.9.0.$n/24}}}}
cables: {direct: {ends: [n1.eth0, n2.eth0]}}
stack:
  preset: corosync-2
  fencing: {stonith-enabled: false, no-quorum-policy: ignore}
  drbd: {data: {nodes: [n1, n2], over: eth0}}
services: {vm: {server: n1, storage: "drbd:data", highlyAvailable: true}}
`).answers;
	tells(t, quorum?.text, ['Pacemaker is set to ignore that']);
});

test('a spare line of unknown length gets no tick, and no typical figure', t => {
	const latencyWith = (spare: string) =>
		withoutAdvice(`
schemaVersion: 2
name: pair
sites: {plant: {}, depot: {}}
servers:
  db1: {site: plant, interfaces: {eth0: {address: 10.7.0.1/24}, eth1: {address: 10.8.0.1/24}}}
  db2: {site: depot, interfaces: {eth0: {address: 10.7.0.2/24}, eth1: {address: 10.8.0.2/24}}}
cables:
  fibre: {ends: [db1.eth0, db2.eth0], length: 2km}
  leased: {ends: [db1.eth1, db2.eth1]${spare}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}, {over: eth1}]}}
`).answers.latency;
	t.is(latencyWith(', length: 3km')?.mark, 'pass');
	t.is(latencyWith('')?.mark, 'accepted');
	t.regex(latencyWith('')?.text ?? '', /or more on the spare link(?!.*Typically)/);
});
