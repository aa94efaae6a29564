/** Each corosync link is active, spare or dead, and the answers and findings follow from that. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {terminalSummary} from '../../../src/report/terminal.ts';
import {tells} from '../../_support/tells.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

type Parts = {links?: string; third?: string; all?: string; totem?: string; rest?: string};

/** Three nodes with two NICs on two switches. `third` describes the second cable of n3, and `all` those of the others. */
function twoLinks(parts: Parts = {}): Result {
	const {links = '{over: eth0}, {over: eth1}', third = '', all = '', totem = ''} = parts;
	return check(`
schemaVersion: 1
name: links
servers:
  n1..3:
    interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}
switches: {left: {}, right: {}}
cables:
  n1..3-left: {ends: [n$n.eth0, left], rate: 10Gbit}
  n1..2-right: {ends: [n$n.eth1, right], ${all}}
  n3-right: {ends: [n3.eth1, right], ${third}}
stack: {preset: proxmox-ve-9, corosync: {links: [${links}], totem: {${totem}}}}
requirements: {purpose: home, ${parts.rest ?? ''}}
`).result;
}

const usesOf = ({answers}: Result) => answers.latency?.links.map(({use}) => use);
const findingOf = ({findings}: Result, id: string) => findings.find(finding => finding.id === id);
const screenOf = (result: Result): string =>
	terminalSummary(result, {width: 400, colour: false, reportPath: null});

const WRONG_VLAN = {all: 'vlans: {untagged: 20}', third: 'vlans: {untagged: 21}'};

test('the link of the highest priority is active, and the other is spare', t => {
	t.deepEqual(usesOf(twoLinks()), ['active', 'spare']);
	const links = '{over: eth0}, {over: eth1, knet_link_priority: 9}';
	t.deepEqual(usesOf(twoLinks({links})), ['spare', 'active']);
});

test('a link that misses one node is dead, and one finding names the link and that node', t => {
	const result = twoLinks(WRONG_VLAN);
	const finding = findingOf(result, 'spare-links');
	t.deepEqual(usesOf(result), ['active', 'dead']);
	t.like(finding, {state: 'to-decide', checks: ['spare-links', 'redundant-ring-links']});
	tells(t, finding?.text ?? '', ['link 1', 'eth1', 'n3']);
	t.is(result.answers.latency?.state, 'yes');
});

test('where the preferred link is dead, the answer is about the next one too', t => {
	const links = '{over: eth1}, {over: eth0}';
	t.deepEqual(usesOf(twoLinks({...WRONG_VLAN, links})), ['dead', 'active']);
	const slow = {all: `${WRONG_VLAN.all}, oneWayDelay: 1ms`, third: WRONG_VLAN.third, links};
	t.is(twoLinks(slow).answers.latency?.state, 'no', 'n1 and n2 still use the slow link');
});

test('a slow spare link is a note, and blocks only against a demanded limit', t => {
	const slow = twoLinks({third: 'oneWayDelay: 4ms'});
	t.deepEqual(slow.answers.latency?.idle, twoLinks().answers.latency?.idle);
	t.like(slow.answers.latency, {state: 'partly', mark: 'accepted'});
	t.is(slow.findings.find(({id}) => id === 'spare-links')?.state, 'note');
	const demanded = twoLinks({third: 'oneWayDelay: 1.2ms', rest: 'maxRtt: 2ms'});
	t.like(demanded, {verdict: 'not-ready', answers: {latency: {mark: 'fail'}}});
});

test('a spare link above 2 ms is an exception in the answer, but no finding', t => {
	const {answers, findings} = twoLinks({third: 'oneWayDelay: 1.2ms'});
	t.like(answers.latency, {state: 'partly', mark: 'accepted', belowTarget: 'no'});
	tells(t, answers.latency?.text, ['on the spare link']);
	t.false(findings.some(({id}) => id === 'spare-links'));
});

test('with link_mode active, the fastest link decides', t => {
	const links = '{over: eth1}, {over: eth0}';
	const result = twoLinks({links, third: 'medium: wifi', totem: 'link_mode: active'});
	t.deepEqual(result.answers.latency?.idle, twoLinks().answers.latency?.idle);
});

const withCeph = (queue: string): Result =>
	check(`
schemaVersion: 1
name: fallback
servers:
  n1..3:
    interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}
switches: {ring: {}, storage: {}}
cables:
  n1..3-ring: {ends: [n$n.eth0, ring]}
  n1..3-storage: {ends: [n$n.eth1, storage], rate: 10Gbit, ${queue}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph: {monitors: [n1, n2, n3], over: eth1, osds: {n1: 2, n2: 2, n3: 2}}
traffic: {migration: {over: eth1}}
services: {vm1..3: {server: n$n, storage: ceph, network: eth1}}
requirements: {purpose: company}
`).result;

test('a loaded fallback link has a range that covers every plausible buffer', t => {
	const [guessed, deep] = [withCeph(''), withCeph('queue: 6MB')].map(
		({answers}) => answers.latency,
	);
	const [range, stated] = [guessed, deep].map(latency => latency?.links[1]?.loaded);
	const {typicalMs = NaN, highMs} = range ?? {};
	const deepMs = Number(stated?.typicalMs);
	t.true(typicalMs < 2 && deepMs > 4 && deepMs <= Number(highMs));
	t.is(guessed?.mark, 'pass');
});

for (const [kind, lower, cables] of [
	['NIC', 'eno1', 'n1..3-a: {ends: [n$n.eno1, s1], vlans: {tagged: [41, 42]}}'],
	[
		'bond',
		'bond0',
		`n1..3-a: {ends: [n$n.eno1, s1], vlans: {tagged: [41, 42]}}
  n1..3-b: {ends: [n$n.eno2, s1], vlans: {tagged: [41, 42]}}`,
	],
] as const) {
	test(`a home is warned that two links on one ${kind} are not independent`, t => {
		const result = withoutAdvice(`
schemaVersion: 1
name: vlans
servers:
  n1..3:
    interfaces:
      eno1: {}
      ${kind === 'bond' ? 'eno2: {}\n      bond0: {kind: bond, ports: [eno1, eno2], mode: active-backup}' : ''}
      ring0: {kind: vlan, of: ${lower}, tag: 41, address: 10.41.0.$n/24}
      ring1: {kind: vlan, of: ${lower}, tag: 42, address: 10.42.0.$n/24}
switches: {s1: {}}
cables:
  ${cables}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: ring0}, {over: ring1}]}}
requirements: {purpose: home}
`);
		t.like(findingOf(result, 'redundant-ring-links'), {state: 'to-decide'});
		tells(t, screenOf(result), [`${kind} ${lower}`, 'not independent']);
	});
}
