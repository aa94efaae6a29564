/** Each edit of a pull request is judged by itself, and by its effective value. */
import test from 'ava';
import {intersection} from 'es-toolkit/array';
import {range} from 'es-toolkit/math';
import {attempt} from 'es-toolkit/util';
import {listEffectiveEdits} from '../../../src/app/compare/edits.ts';
import {listMovedMargins} from '../../../src/app/compare/margins.ts';
import {listChanges} from '../../../src/judge/compare/changes.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {type Changes, withKeys} from '../../_support/key-edits.ts';
import {shippedText} from '../../_support/networks.ts';
import {forecast, gate} from '../../_support/pull-requests.ts';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {sampled} from '../../rooms/halves.ts';

const CLINIC = `schemaVersion: 2
name: clinic
power: {ups1..2: {}, wall1..2: {kind: mains}}
sharedRisks: {rack1..3: {kind: rack, devices: [n$n]}}
servers:
  n1..3:
    resources: {cpuCores: 24, memory: 192GiB}
    power: [ups1, wall1]
    interfaces:
      ens1: {}
      ens2: {}
      eno1: {address: 10.20.0.$n/24}
      bond0: {kind: bond, ports: [ens1, ens2], mode: 802.3ad, lacpRate: fast}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.21.0.$n/24}
switches: {core1..2: {mlag: core, keepalive: true, spanningTree: rstp}, ring: {}}
cables:
  n1..3-a: {ends: [n$n.ens1, core1], rate: 25Gbit}
  n1..3-b: {ends: [n$n.ens2, core2], rate: 25Gbit}
  peer1..2: {ends: [core1, core2], lag: peer, lacpRate: fast, rate: 100Gbit}
  n1..3-ring: {ends: [n$n.eno1, ring], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  haScheduler: static
  corosync: {links: [{over: eno1}, {over: vmbr0}]}
  ceph: {over: vmbr0, monitors: [n1..3], osds: {n1..3: 2}, election_strategy: connectivity}
services:
  records: {server: n1, memory: 32GiB, highlyAvailable: true, storage: ceph}
  images: {server: n2, memory: 24GiB, highlyAvailable: true, storage: ceph}
traffic: {migration: {over: vmbr0, limit: 1000MB/s}}
requirements: {purpose: company-ha}
`;

const answerTo = (before: Changes, after: Changes, design = CLINIC) =>
	gate(withKeys(design, before), withKeys(design, after));

const blockersOf = (before: Changes, after: Changes, design = CLINIC): readonly string[] =>
	answerTo(before, after, design).blockers.map(({id}) => id);

const MORE_MEMORY = {'services/images/memory': '40GiB'};
const PEER_RATE = (rate: string | null) => ({
	'cables/peer1/lacpRate': rate,
	'cables/peer2/lacpRate': rate,
});

test('only the weaker direction of a key that nothing has tried is a lost answer, written or not (long)', t => {
	for (const weak of [
		{'stack/ceph/election_strategy': 'classic'},
		{'stack/ceph/election_strategy': null},
		PEER_RATE('slow'),
		PEER_RATE(null),
	]) {
		const name = JSON.stringify(weak);
		t.deepEqual(blockersOf({}, weak), ['not-judged:edits'], name);
		t.deepEqual(blockersOf({}, {...weak, ...MORE_MEMORY}), ['not-judged:edits'], name);
		t.deepEqual(blockersOf(weak, {}), [], name);
	}
});

test('a timer is weaker if it grows or is switched off', t => {
	const design = shippedText('gallery/rented-wireguard');
	const keepalive = (time: string | null) => ({'overlays/vpn/persistentKeepalive': time});
	t.deepEqual(blockersOf(keepalive(null), keepalive('25s'), design), []);
	t.deepEqual(blockersOf(keepalive('25s'), keepalive(null), design), ['not-judged:edits']);
	t.deepEqual(blockersOf(keepalive('25s'), keepalive('5min'), design), ['not-judged:edits']);
});

test('writing a default down, or taking it out, is no edit', t => {
	const written = withKeys(CLINIC, {
		'stack/ceph/size': 3,
		'stack/corosync/totem': {link_mode: 'passive'},
		'switches/ring/spanningTree': 'none',
	});
	t.deepEqual(listEffectiveEdits({designText: CLINIC}, written).edits, []);
	t.deepEqual(listEffectiveEdits({designText: written}, CLINIC).edits, []);
	t.is(gate(written, CLINIC).exitCode, 0);
});

test('a copied line is a lost answer only if nobody knows what it does (long)', t => {
	const lines = (...all: string[]) => ({'servers/n1/interfaces/bond0/extraLines': all});
	const stanza = (ports: string) => ({
		'servers/n1/extraStanzas': [
			`auto vmbr9\niface vmbr9 inet manual\n  bridge-ports ${ports}\n  bridge-fd 0`,
		],
	});
	t.deepEqual(blockersOf({}, lines('bond-xmit-hash-policy layer3+4')), []);
	t.deepEqual(blockersOf({}, stanza('none')), []);
	t.deepEqual(blockersOf({}, stanza('eno1')), ['not-judged:edits']);
	t.deepEqual(blockersOf({}, lines('post-up iptables -A INPUT -p udp -j DROP')), [
		'not-judged:edits',
	]);
});

test('a drain that becomes far slower is worse, and one with more to move is not', t => {
	t.deepEqual(blockersOf({}, {'traffic/migration/limit': '1000kB/s'}), ['protection:evacuation']);
	t.deepEqual(blockersOf({}, {'traffic/migration/limit': '100MB/s'}), []);
	const slow = {'traffic/migration/limit': '30MB/s'};
	t.deepEqual(blockersOf(slow, {...slow, 'services/records/memory': '80GiB'}), []);
});

test('a node that leaves its UPS is worse, and one that leaves its rack is a lost answer (long)', t => {
	t.deepEqual(blockersOf({}, {'servers/n2/power': ['wall2', 'wall1']}), ['protection:ups']);
	t.deepEqual(blockersOf({}, {'power/ups1/kind': 'mains'}), ['protection:ups']);
	t.deepEqual(blockersOf({}, {'servers/n2/power': ['ups2', 'wall1']}), []);
	const shared = {'sharedRisks/rack2/devices': ['n2', 'ring']};
	t.deepEqual(blockersOf(shared, {'sharedRisks/rack2/devices': ['ring']}), ['not-judged:failures']);
	t.deepEqual(blockersOf(shared, {}), []);
});

test('a guest that loses HA while it is renamed and resized is a lost answer', t => {
	const archive = {server: 'n2', memory: '8GiB', storage: 'ceph'};
	const replaced = (more: object) => ({
		'services/images': null,
		'services/archive': {...archive, ...more},
	});
	t.true(blockersOf({}, replaced({})).includes('not-judged:guests'));
	t.deepEqual(blockersOf({}, replaced({highlyAvailable: true})), []);
	t.false(
		blockersOf({'services/images/vmid': 101}, replaced({vmid: 102})).includes('not-judged:guests'),
	);
});

test('a green comparison shows the margins that moved', t => {
	const [before, after] = [
		forecast(CLINIC),
		forecast(withKeys(CLINIC, {'services/records/memory': '96GiB'})),
	];
	const margins = listMovedMargins(before.result, after.result);
	t.deepEqual(
		margins.map(({subject}) => subject),
		['Spare memory after a failure', 'Evacuating a node'],
	);
	const [was = NaN, is = NaN] = [margins[0]?.before, margins[0]?.after].map(text =>
		Number.parseFloat(text ?? ''),
	);
	t.true(was - is >= 64);
	t.deepEqual(listMovedMargins(before.result, before.result), []);
});

/** Edits of a drawn design. Many of them are harmful in some designs. */
function listEditsOf(design: string): readonly Changes[] {
	const {services = {}, cables = {}, switches = {}} = specOf(design);
	const [guest, cable, device] = [services, cables, switches].map(parts => Object.keys(parts)[0]);
	return [
		{'stack/corosync/totem/token': 60_000},
		{'stack/corosync/totem/secauth': false},
		{'stack/haScheduler': 'basic'},
		{'traffic/migration/limit': '1MB/s'},
		...(guest === undefined
			? []
			: [{[`services/${guest}/highlyAvailable`]: false}, {[`services/${guest}/memory`]: '900GiB'}]),
		...(cable === undefined ? [] : [{[`cables/${cable}/rate`]: '10Mbit'}]),
		...(device === undefined ? [] : [{[`switches/${device}/spanningTree`]: 'none'}]),
	];
}

const UNRELATED: readonly Changes[] = [
	{'stack/clusterName': 'renamed', 'stack/corosync/totem/join': 60},
	{'times/guestDiskTimeout': '5min', 'switches/spare': {}},
];

for (const seed of sampled(range(1, 9))) {
	const design = (changes: Changes) => withKeys(realisticDesign(seed), changes);
	const isValid = (changes: Changes): boolean =>
		attempt(() => forecast(design(changes)))[0] === null;

	test(`design ${seed}: an unrelated harmless edit never turns red into green (long)`, t => {
		const exitOf = (changes: Changes) => gate(design({}), design(changes)).exitCode;
		const red = listEditsOf(design({})).filter(edit => isValid(edit) && exitOf(edit) !== 0);
		t.true(red.length > 0);
		for (const edit of red) {
			for (const other of UNRELATED.filter(isValid)) {
				t.not(exitOf({...edit, ...other}), 0, JSON.stringify([edit, other]));
			}
		}
	});

	test(`design ${seed}: no figure is worse both after an edit and after its reverse (long)`, t => {
		for (const edit of listEditsOf(design({})).filter(isValid)) {
			const changes = listChanges(forecast(design({})), forecast(design(edit)));
			const [worse = [], better = []] = ['worse', 'better'].map(wanted =>
				changes
					.filter(({direction}) => direction === wanted)
					.flatMap(
						({id, costs}) =>
							costs?.map(({subject, measure}) => `${id} ${subject} ${measure}`) ?? id,
					),
			);
			t.deepEqual(intersection(worse, better), [], JSON.stringify(edit));
		}
	});
}
