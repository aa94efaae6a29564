/** What the earlier design survived has to be shown again, what an edit itself asks for is a note, and what it loosens is in the title. */
import test from 'ava';
import {decideByBaseline} from '../../../src/app/compare/baseline.ts';
import {listChanges} from '../../../src/judge/compare/changes.ts';
import {headlineOf} from '../../../src/report/pipeline-words.ts';
import {ACTIVE_BACKUP_OFFICE, LACP_OFFICE} from '../../_support/office.ts';
import {accepting, edited, forecast, gate, TARGET_BRANCH} from '../../_support/pull-requests.ts';

type Edit = readonly [string, string];

const CLINIC = `schemaVersion: 2
name: clinic
power: {left: {}, right: {}}
servers:
  n1..5:
    power: [left, right]
    resources: {cpuCores: 32, memory: 256GiB}
    interfaces:
      eno1: {address: 10.5.0.$n/24}
      ens1..4: {}
      bond0: {kind: bond, ports: [ens1, ens2], mode: 802.3ad, lacpRate: fast}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.6.0.$n/24}
      bond1: {kind: bond, ports: [ens3, ens4], mode: 802.3ad, lacpRate: fast, address: 10.7.0.$n/24}
switches:
  top1: {mlag: top, keepalive: true}
  top2: {mlag: top, keepalive: true}
  ring: {multicast: true}
cables:
  n1..5-ring: {ends: [n$n.eno1, ring]}
  n1..5-a: {ends: [n$n.ens1, top1], rate: 10Gbit, vlans: {untagged: 6}}
  n1..5-b: {ends: [n$n.ens2, top2], rate: 10Gbit, vlans: {untagged: 6}}
  n1..5-c: {ends: [n$n.ens3, top1], rate: 25Gbit, vlans: {untagged: 7}}
  n1..5-d: {ends: [n$n.ens4, top2], rate: 25Gbit, vlans: {untagged: 7}}
  peer1..2: {ends: [top1, top2], rate: 100Gbit, lag: peer, lacpRate: fast, vlans: {tagged: [6, 7]}}
sharedRisks: {rack: {devices: [n1, n2]}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}, {over: vmbr0}]}
  ceph: {over: bond1, monitors: [n1, n3, n4], osds: {n1..5: 3}}
services:
  db: {server: n1, memory: 32GiB, storage: ceph, highlyAvailable: true, network: vmbr0, users: [top1, top2]}
  print: {server: n4, memory: 4GiB, storage: ceph, network: vmbr0, users: [top1, top2]}
requirements: {purpose: company-ha}
`;

const NO_SUPPLIES: Edit = ['    power: [left, right]\n', ''];

const HARMFUL: Readonly<Record<string, readonly [exitCode: number, key: RegExp, ...Edit[]]>> = {
	'deleting the power feeds': [
		2,
		/^not-judged:failures => shared-risk:left, shared-risk:right: unknown$/,
		['power: {left: {}, right: {}}\n', ''],
		NO_SUPPLIES,
	],
	'swapping a shared risk for an unrelated one': [
		2,
		/^not-judged:failures => shared-risk:rack: unknown$/,
		['rack: {devices: [n1, n2]}', 'shelf: {devices: [ring]}'],
	],
	'taking a node out of its only shared risk': [
		2,
		/^not-judged:failures => shared-risk:rack: unknown$/,
		['[n1, n2]}}', '[n1]}}'],
	],
	'a line that no model reads': [
		2,
		/^import-confirmed => unknown AND not-judged:edits => servers\.n1\.interfaces\.bond1\.extraLines, /,
		['address: 10.7.0.$n/24', 'address: 10.7.0.$n/24, extraLines: [bond-min-links 2]'],
	],
	'switching off what nothing notices': [
		2,
		/^not-judged:edits => switches\.ring\.multicast: unknown$/,
		['multicast: true', 'multicast: false'],
	],
	'slow LACP on the users’ path, under a new name': [
		1,
		/^silent:switch:top1 .* => db, print: out for 1 min$/,
		['ens2], mode: 802.3ad, lacpRate: fast', 'ens2], mode: 802.3ad'],
		['bond0', 'bond9'],
	],
	'as many hosts as Ceph has copies': [
		1,
		/^protection:ceph-copies => second host: lost$/,
		['n1..5: 3', 'n1: 5, n3: 5, n4: 5'],
	],
};

for (const [name, [exitCode, key, ...edits]] of Object.entries(HARMFUL)) {
	test(`${name} exits with ${exitCode}, and one line accepts it`, t => {
		const after = edited(CLINIC, ...edits);
		const {acceptable = [], ...pipeline} = gate(CLINIC, after);
		t.like(pipeline, {exitCode, causes: {length: 1}});
		t.regex(acceptable.join('\n'), key);
		t.is(gate(CLINIC, accepting(after, acceptable)).exitCode, 0);
	});
}

test('feeds that stay in the design and supply nothing any more are a lost answer', t => {
	const after = edited(CLINIC, NO_SUPPLIES, ['ring: {multi', 'ring: {power: [left, right], multi']);
	t.like(gate(CLINIC, after), {exitCode: 2, blockers: [{id: 'not-judged:failures'}]});
});

test('a failure that is renamed or split has not vanished, and a size or a name loses no answer', t => {
	for (const edit of [
		['left', 'ups-a'],
		['rack: {devices: [n1, n2]}', 'upper: {devices: [n1]}, lower: {devices: [n2]}'],
		['cpuCores: 32', 'cpuCores: 64'],
		['10.7.0.', '10.77.0.'],
		['db: {', 'db: {vmid: 700, '],
		[', lacpRate: fast, vlans: {tagged', ', lacpRate: fast, price: 90 EUR, vlans: {tagged'],
		['{multicast: true}', '{}'],
	] as const) {
		t.deepEqual(gate(CLINIC, edited(CLINIC, edit)).blockers, [], edit[1]);
	}
});

test('a guest whose users are no longer known is a lost answer', t => {
	const [earlier, changed] = [forecast(CLINIC), forecast(CLINIC)];
	const {subjects} = changed.result;
	const guests = subjects.guests.map(guest => ({...guest, isReached: guest.name !== 'db'}));
	const result = {...changed.result, subjects: {...subjects, guests}};
	t.like(decideByBaseline({...changed, result}, {baseline: earlier.result, earlier}), {
		exitCode: 2,
		acceptable: ['not-judged:users => db: unknown'],
	});
});

test('a new node and a watchdog that comes with HA are notes', t => {
	for (const [edit, note] of [
		[['n1..5', 'n1..7'], /^The new nodes n6 and n7 /],
		[['4GiB, storage', '4GiB, highlyAvailable: true, storage'], /watchdog of n4\b/],
		[['print: {server: n4', 'print: {server: n1'], /watchdog of n1\b/],
	] as const) {
		const {blockers, notes = []} = gate(CLINIC, edited(CLINIC, edit));
		t.deepEqual(blockers, []);
		t.regex(notes.join(), note);
	}
	t.is(gate(CLINIC, `${CLINIC}# A comment`).notes, undefined);
});

test('a silent failure that newly takes quorum is worse', t => {
	const onBond = (design: string) => forecast(design.replace('- over: eno3', '- over: vmbr0'));
	const costs = listChanges(onBond(LACP_OFFICE.oneLink), onBond(ACTIVE_BACKUP_OFFICE.oneLink), {
		kinds: ['silent'],
		direction: 'worse',
	}).flatMap(change => change.costs);
	t.true(costs.some(({subject, measure}) => subject === 'quorum' && measure === 'state'));
});

const titleOf = (pipeline: ReturnType<typeof gate>): string =>
	headlineOf({...forecast(TARGET_BRANCH).result, pipeline}).words;

test('a loosened requirement is in the title, and a tightened or renamed one is not', t => {
	for (const edit of [
		['company-ha', 'home'],
		['requirements: {', 'requirements: {maxRtt: 5ms, '],
		['requirements: {', 'requirements: {survive: {component: run}, '],
		['accept: {', "accept: {'switch:back': So is this., "],
	] as const) {
		const looser = edited(TARGET_BRANCH, edit);
		t.is(titleOf(gate(TARGET_BRANCH, looser)), 'A requirement was loosened', edit[1]);
		t.is(gate(looser, TARGET_BRANCH).loosened, undefined, edit[1]);
	}
	t.regex(titleOf(gate(TARGET_BRANCH, edited(TARGET_BRANCH, ['front', 'access']))), /^Nothing got/);
});

test('a loosened test is in the title, and a tightened or extended one is not', t => {
	const before = `schemaVersion: 2
title: A crash
seeds: 8
steps:
  - {fault: node-kill, target: 'each:node'}
  - expect: {quorate: others, within: 15s}
  - expect: {downtimeMax: 4min, reset: none}
`;
	const titleAfter = (edit: Edit): string => {
		const earlier = forecast(TARGET_BRANCH);
		const editedTests = [{file: 'crash.yaml', before, after: edited(before, edit)}];
		return titleOf(decideByBaseline(earlier, {baseline: earlier.result, earlier, editedTests}));
	};
	for (const edit of [
		['15s', '1min'],
		['4min', '10min'],
		[', reset: none', ''],
		['seeds: 8', 'seeds: 2'],
		['seeds: 8', 'seeds: 8\nfailOnHarm: false'],
		['each:node', 'node:n1'],
	] as const) {
		t.is(titleAfter(edit), 'A test was loosened', edit[1]);
	}
	for (const edit of [
		['15s', '10s'],
		[', within: 15s', ''],
		['A crash', 'Any crash'],
		['seeds: 8', 'seeds: 16\nfailOnHarm: true'],
		['steps:\n', 'steps:\n  - expect: {quorate: members}\n'],
	] as const) {
		t.regex(titleAfter(edit), /^Nothing got worse/, edit[1]);
	}
});
