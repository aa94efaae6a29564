/** Details of a report name the right figure, part and cause. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {report, whatIf} from '../../src/app/index.ts';
import {deviceId} from '../../src/core/ids.ts';
import {whyUnreached} from '../../src/model/network/queries/users.ts';
import {NOTHING_REMOVED} from '../../src/model/network/queries/removal.ts';
import {viewOf} from '../../src/model/network/queries/view.ts';
import {replicationJob} from '../../src/model/workload/traffic/jobs.ts';
import {failuresText, withoutRepeatedKind} from '../../src/outcome/words/failure-names.ts';
import {describeNeverJudged} from '../../src/report/summary/limits.ts';
import {networkOf} from '../_support/networks.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const fixture = (name: string) => readFileSync(`test/fixtures/statements/${name}.yaml`, 'utf8');
const REROUTED = fixture('rerouted-address');
const NOT_UP = fixture('storage-without-jumbo-frames');

test('the longest downtime includes the time that the address takes to follow', async t => {
	const design = fixture('failover-address');
	const {result} = await proveWithoutAdvice(design, {scenario: 'node-crash'});
	t.regex(
		result.checks.find(({id}) => id === 'services-come-back')?.reason ?? '',
		/longest downtime is at most 4 min \d+ s \(app/,
	);
});

test('a proof of storage that does not come up blames the storage throughout (long)', async t => {
	const text = await report(await proveWithoutAdvice(NOT_UP), 'markdown');
	t.regex(text, /The storage “lun0” did not come up/);
	t.regex(text, /First fix what keeps the storage “lun0” from coming up/);
	t.notRegex(text, /never formed|Uneventful|` to test this/);
});

test('a what-if without an answer says where to look for the cause', async t => {
	await t.throwsAsync(whatIf(NOT_UP, [{fault: 'node-kill', target: 'esx1'}]), {
		message: /did not come up.*ringproof check/s,
	});
});

const risk = (name: string, title: string) => ({id: `shared-risk:${name}`, title});

test('an owner’s title gets no quotes, and two arrays share their words', t => {
	t.is(withoutRepeatedKind(risk('duct', 'the cable duct')), 'the cable duct');
	t.is(withoutRepeatedKind(risk('duct', 'duct')), '“duct”');
	t.is(withoutRepeatedKind(risk('left', 'power feed left')), 'power feed “left”');
	const arrays = [
		risk('a-chassis', 'the whole storage array “a”'),
		risk('b-chassis', 'the whole storage array “b”'),
	] as const;
	t.is(failuresText(arrays, arrays), 'the whole storage array “a” or “b”');
});

test('the loss of the only site is not called untested once it has run', async t => {
	const {result} = await proveWithoutAdvice(REROUTED, {scenario: 'site-down'});
	const notJudged = [{what: 'disks'}, {what: 'site'}];
	const [untested = '', unjudged = ''] = describeNeverJudged({...result, notJudged});
	t.notRegex(untested, /site/);
	t.regex(unjudged, /whole site .* was run, but is not judged/);
	t.regex(describeNeverJudged({notJudged, scenarios: []}).join(), /failure of .*the whole site/);
});

test('a peer link that does not forward yet is not said to lack a VLAN', t => {
	const network = networkOf(`schemaVersion: 2
name: pair
servers:
  n1..3: {interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.$n/24}}}
switches: {leaf1..2: {mlag: leaf}}
cables:
  peer1..2: {ends: [leaf1, leaf2], lag: peer}
  lan1..3: {ends: [n$n.eth0, leaf2], vlans: {untagged: 10}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vmbr0}]}}
services:
  web: {server: n1, network: vmbr0, users: [leaf1, leaf2]}
`);
	const removal = {
		...NOTHING_REMOVED,
		blockedPorts: viewOf(network, NOTHING_REMOVED).mlag.peerPorts,
	};
	const reasons = network.workload.services.map(
		guest => whyUnreached(network, {guest, server: deviceId('n1'), removal})?.reason,
	);
	t.deepEqual(reasons, [{kind: 'no-path', server: 'n1', places: ['leaf1']}]);
});

test('a replication is timed with the interval of the guest that it copies', t => {
	const design = REROUTED.replace('memory: 16GiB', 'disk: 10GB').replace(
		'r2, memory: 8GiB',
		'r2, disk: 900GB',
	);
	const job = replicationJob(networkOf(`${design}traffic: {changedPerDay: 1%}\n`));
	t.is(job?.repeat?.everyMs, 900_000);
	t.is(Math.round(job?.repeat?.durationMs ?? 0), Math.round((job?.durationMs ?? NaN) / 9600));
});
