/** A check that fails for one subject hides no other: harming a second one is red, and an acceptance covers only its own. */
import test from 'ava';
import {listGains} from '../../src/app/compare/gains.ts';
import {accepting, forecast, gate} from '../_support/pull-requests.ts';
import {listChanges} from '../../src/judge/compare/changes.ts';
import type {CheckId} from '../../src/model/network/check-id.types.ts';

/** What is wrong with a part, by the check that finds it. */
type Flaws = Readonly<Partial<Record<CheckId, readonly number[]>>>;

/** A cluster in which every node has a room, cables and guests of its own, so that each can have any of the flaws. */
function designWith(flaws: Flaws, nodes = [1, 2, 4]): string {
	const each = (line: (node: number, has: (id: CheckId) => boolean) => string): string =>
		nodes.map(node => line(node, id => flaws[id]?.includes(node) === true)).join('\n');
	return `schemaVersion: 2
name: rooms
servers:
${each(
	(n, has) => `  n${n}:
    resources: {cpuCores: 16, memory: ${has('guests-fit-in-memory') ? 24 : 256}GiB, disk: ${has('disks-fit') ? '50GB' : '4TB'}}
    interfaces:
      eth0: {address: 10.0.0.${n}/24}
      eth1: {}
      eth2: {}
      bond0: {kind: bond, mode: ${has('corosync-bond-mode') ? 'balance-rr' : 'active-backup'}, ports: [eth1, eth2], address: 10.1.0.${n}/24}
      eth3: {address: 10.2.0.${n}/24, mtu: 9000}`,
)}
  nas: {role: bystander, interfaces: {eth3: {address: 10.2.0.99/24, mtu: 9000}}}
switches:
  core: {spanningTree: rstp}
  spare: {}
  san: {mtu: 9000}
${each(n => `  room${n}: {spanningTree: rstp}`)}
cables:
  nas-san: {ends: [nas.eth3, san], rate: 10Gbit, mtu: 9000}
${each((n, has) => {
	const ring = has('ring-latency') ? ', oneWayDelay: 3ms' : has('packet-loss') ? ', loss: 3%' : '';
	const spare = has('spare-links') ? ', oneWayDelay: 4ms' : '';
	const slow = has('storage-latency') ? ', oneWayDelay: 9ms' : '';
	const san = has('storage-loss') ? ', loss: 3%' : slow;
	return `  n${n}-room: {ends: [n${n}.eth0, room${n}]${ring}}
  fibre${n}: {ends: [core, room${n}], rate: 10Gbit, oneWayDelay: 0.02ms}
  line${n}: {ends: [core, room${n}], rate: 1Gbit, oneWayDelay: ${has('figures-after-failure') ? 8 : 0.1}ms}
  n${n}-a: {ends: [n${n}.eth1, spare]${spare}}
  n${n}-b: {ends: [n${n}.eth2, spare]${spare}}
  n${n}-san: {ends: [n${n}.eth3, san], rate: ${has('storage-rate') ? '100Mbit' : '10Gbit'}, mtu: ${has('path-mtu') ? 1500 : 9000}${san}}`;
})}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: bond0}]}
  nfs: {files: {server: nas, clients: [${nodes.map(n => `n${n}`).join(', ')}], over: eth3}}
services:
${each(
	(n, has) => `  local${n}: {server: n${n}, memory: 32GiB, disk: 80GiB}
  vm${n}: {server: n${n}, memory: 1GiB, storage: 'nfs:files', highlyAvailable: true${has('services-can-move') ? `, group: [n${n}]` : ''}}`,
)}
requirements: {purpose: none, maxRtt: 2ms}
`;
}

const CHECKS: readonly CheckId[] = [
	'guests-fit-in-memory',
	'disks-fit',
	'corosync-bond-mode',
	'ring-latency',
	'packet-loss',
	'figures-after-failure',
	'spare-links',
	'storage-latency',
	'storage-loss',
	'storage-rate',
	'path-mtu',
	'services-can-move',
];

const isWorse = (id: CheckId, before: string, after: string): boolean =>
	listChanges(forecast(before), forecast(after), {kinds: ['check'], direction: 'worse'}).some(
		change => change.id === id,
	);

for (const id of CHECKS) {
	const at = (...nodes: readonly number[]) => designWith({[id]: nodes});

	test(`${id}: a second subject is red, even if the first is repaired`, t => {
		for (const after of [at(1, 4), at(4)]) {
			const {exitCode, blockers} = gate(at(1), after);
			t.is(exitCode, 1);
			t.regex(
				blockers.find(blocker => blocker.id === id)?.reason ?? '',
				/^It got worse for [^.]*4/,
			);
		}
		t.false(isWorse(id, at(1, 4), at(4)));
		t.regex(listGains(forecast(at(1, 4)), forecast(at(4))).join(), /got better for [^.]*1/);
	});

	test(`${id}: the whole list of acceptances covers its subject and no other`, t => {
		const {acceptable = []} = gate(at(), at(1));
		t.true(acceptable.some(key => key.includes(id)));
		t.like(gate(at(), accepting(at(1), acceptable)), {exitCode: 0, unusedEntries: []});
		for (const after of [at(1, 4), at(4)]) {
			t.true(gate(at(), accepting(after, acceptable)).blockers.some(one => one.id === id));
		}
	});

	test(`${id}: a subject that is only renamed is no worse`, t => {
		const renamed = at(1).replaceAll(/\b(n|vm|fibre|line)1\b/g, '$1first');
		t.false(isWorse(id, at(1), renamed));
	});
}

test('a part that gets a known flaw of another is worse, also under a new name', t => {
	const id = 'corosync-bond-mode';
	const [before, after] = [designWith({[id]: [1]}), designWith({[id]: [1, 4]})];
	t.true(isWorse(id, before, after.replaceAll('bond0', 'bond1')));
	t.true(isWorse(id, before, after.replaceAll(/\bn4\b/g, 'fourth')));
	t.false(isWorse(id, before, before.replaceAll('bond0', 'bond1')));
});

test('one more node that shares a known flaw is no worse, unless it costs more than the others', t => {
	const id = 'storage-latency';
	const [three, four] = [
		[1, 2, 3],
		[1, 2, 3, 4],
	].map(nodes => designWith({[id]: nodes}, nodes));
	t.false(isWorse(id, three ?? '', four ?? ''));
	t.true(isWorse(id, three ?? '', four?.replace(/(n4-san.*)9ms/, '$120ms') ?? ''));
});

test('a subject that grows is red while a worse one stays the same', t => {
	const withDisks = (size: string) => designWith({'disks-fit': [1, 4]}).replace('50GB', size);
	t.true(isWorse('disks-fit', withDisks('80GB'), withDisks('70GB')));
	t.false(isWorse('disks-fit', withDisks('70GB'), withDisks('69GB')));
	const {acceptable} = gate(withDisks('80GB'), withDisks('70GB'));
	t.is(gate(withDisks('80GB'), accepting(withDisks('75GB'), acceptable)).exitCode, 0);
	t.is(gate(withDisks('80GB'), accepting(withDisks('60GB'), acceptable)).exitCode, 1);
});

test('an entry that names no subject accepts none', t => {
	for (const entry of ['disks-fit', 'disks-fit => overfull: 1; fails']) {
		const pipeline = gate(designWith({}), accepting(designWith({'disks-fit': [4]}), [entry]));
		t.like(pipeline, {exitCode: 1, unusedEntries: [{id: entry}]});
		t.regex(pipeline.acceptable?.join() ?? '', /^disks-fit => n4: /);
	}
});
