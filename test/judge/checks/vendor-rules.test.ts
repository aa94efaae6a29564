/** The written rules of Proxmox VE (pvecm, pveceph) and Ceph (Hardware Recommendations, Stretch Clusters), each with a design that breaks it. */
import {readFileSync} from 'node:fs';

import test from 'ava';

import {check} from '../../../src/app/check/check.ts';
import {CHECKS} from '../../../src/judge/checks/index.ts';
import {listOpenFindings, UNTESTED} from '../../../src/judge/scoring/findings/read.ts';
import type {Finding} from '../../../src/judge/scoring/findings/schema.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {networkOf} from '../../_support/networks.ts';
import {blockingChecks} from '../../_support/worse-checks.ts';
import type {CheckId} from '../../../src/model/network/check-id.types.ts';

const BY_THE_BOOK = `
schemaVersion: 1
name: by-the-book
servers:
  pve1..3:
    interfaces:
      eno1: {address: 10.1.0.$n/24}
      eno2: {address: 10.2.0.$n/24}
      eno3..4: {}
      bond0: {kind: bond, ports: [eno3, eno4], mode: 802.3ad, lacpRate: fast}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.$n/24}
switches: {ring1..2: {}, lan1..2: {mlag: lan, keepalive: true}}
cables:
  pve1..3-ring1: {ends: [pve$n.eno1, ring1], rate: 1Gbit}
  pve1..3-ring2: {ends: [pve$n.eno2, ring2], rate: 1Gbit}
  pve1..3-a: {ends: [pve$n.eno3, lan1], rate: 10Gbit}
  pve1..3-b: {ends: [pve$n.eno4, lan2], rate: 10Gbit}
  peer1..2: {ends: [lan1, lan2], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}, {over: eno2}]}
  ceph: {monitors: [pve1..3], over: vmbr0, osds: {pve1..3: 4}}
services:
  vm1..3: {server: pve1..3, storage: ceph, highlyAvailable: true}
requirements: {purpose: company-ha}
`;

const STRETCHED = readFileSync('topology/gallery/stretched-ceph.yaml', 'utf8');

type Edit = readonly [from: string, to: string];

function edited(text: string, ...edits: readonly Edit[]): string {
	return edits.reduce((design, [from, to]) => {
		if (!design.includes(from)) {
			throw new Error(`The design has no ${from}`);
		}
		return design.replaceAll(from, () => to);
	}, text);
}

const book = (...edits: readonly Edit[]): string => edited(BY_THE_BOOK, ...edits);
const judged = (text: string) => judge({network: networkOf(text), runs: []});

const LINKS = 'links: [{over: eno1}, {over: eno2}]';
const links = (...overs: readonly string[]): Edit => [
	LINKS,
	`links: [${overs.map(over => `{over: ${over}}`).join(', ')}]`,
];
const corosync = (keys: string): Edit => [LINKS, `${LINKS}, ${keys}`];
/** The token of three nodes is 125 ms longer than this, and the consensus is 1.2 times that. */
const token = (tokenMs: number): Edit => corosync(`totem: {token: ${tokenMs}}`);
const ceph = (keys: string): Edit => ['over: vmbr0, osds', `${keys}, over: vmbr0, osds`];
const SLOW_LACP: Edit = [', lacpRate: fast', ''];
const AT_HOME: Edit = ['company-ha', 'home-ha'];
const GIGABIT: Edit = ['10Gbit', '1Gbit'];
const UNEVEN: Edit = ['{pve1..3: 4}', '{pve1..2: 8, pve3: 1}'];
const NO_CEPH: readonly Edit[] = [
	['  ceph: {monitors: [pve1..3], over: vmbr0, osds: {pve1..3: 4}}\n', ''],
	['storage: ceph', 'replication: {to: [pve1..3]}'],
];
const TWO_NODES: readonly Edit[] = [...NO_CEPH, ['pve1..3', 'pve1..2']];
const QDEVICE: readonly Edit[] = [
	['switches:', '  vote: {role: arbiter, interfaces: {eth0: {address: 10.0.0.9/24}}}\nswitches:'],
	['stack:', '  vote: {ends: [vote.eth0, lan1]}\nstack:'],
	corosync('quorum: {device: {net: {host: vote}}}'),
];
const ONE_MONITOR_A_SITE = edited(STRETCHED, ['[node1..5]', '[node1, node3, node5]']);
const ONE_HOST_A_SITE = edited(
	STRETCHED,
	['node1..2', 'node1..1'],
	['node3..4', 'node2..2'],
	['node1..4', 'node1..2'],
	['node1..5', 'node1..2, node5'],
	['vm1..24', 'vm1..8'],
);

/** Each rule, a design that breaks it, the check that reports the breach, and the state of its finding. */
const RULES: readonly (readonly [string, string, CheckId, Finding['state']])[] = [
	[
		'round trips stay below 5 ms',
		book(['rate: 1Gbit', 'rate: 1Gbit, oneWayDelay: 3ms']),
		'ring-latency',
		'blocks',
	],
	[
		'corosync uses the storage network only as a fallback',
		book(links('vmbr0', 'eno1')),
		'ring-and-storage',
		'to-decide',
	],
	['corosync has a second link', book(links('eno1')), 'redundant-ring-links', 'blocks'],
	[
		'the second link is on another physical network',
		book(
			[
				'eno2: {address: 10.2.0.$n/24}',
				'eno2: {}\n      vlan2: {kind: vlan, of: eno1, tag: 2, address: 10.2.0.$n/24}',
			],
			links('eno1', 'vlan2'),
		),
		'redundant-ring-links',
		'blocks',
	],
	[
		'the first link has a NIC of its own',
		book(...NO_CEPH, links('vmbr0', 'eno1')),
		'corosync-own-nic',
		'note',
	],
	...['balance-rr', 'balance-xor', 'balance-tlb', 'balance-alb'].map(
		mode =>
			[
				`no bond under corosync has the mode ${mode}`,
				book(links('eno1', 'vmbr0'), ['802.3ad, lacpRate: fast', mode]),
				'corosync-bond-mode',
				'to-decide',
			] as const,
	),
	[
		'LACP is fast under the only link',
		book(links('vmbr0'), SLOW_LACP),
		'corosync-lacp-rate',
		'to-decide',
	],
	[
		'LACP is fast on the switch too',
		book(links('vmbr0'), ['lacpRate: fast', 'lacpRate: fast, switchLacpRate: slow']),
		'corosync-lacp-rate',
		'to-decide',
	],
	[
		'LACP is fast under any link',
		book(links('eno1', 'vmbr0'), SLOW_LACP),
		'corosync-lacp-rate',
		'note',
	],
	...['udp', 'udpu'].map(
		transport =>
			[
				`the transport is not ${transport}`,
				book([LINKS, `links: [{over: eno1}], totem: {transport: ${transport}}`]),
				'redundant-ring-links',
				'blocks',
			] as const,
	),
	['HA has three votes', book(...TWO_NODES), 'even-votes', 'blocks'],
	[
		'an even number of nodes has a QDevice',
		book(['pve1..3', 'pve1..4'], ['[pve1..4], over', '[pve1..3], over']),
		'even-votes',
		'note',
	],
	['an odd number of nodes has no QDevice', book(...QDEVICE), 'even-votes', 'to-decide'],
	[
		'`two_node` is off',
		book(...TWO_NODES, corosync('quorum: {two_node: 1}')),
		'split-brain-never',
		'blocks',
	],
	[
		'migration stays off corosync’s network',
		book(['requirements:', 'traffic: {migration: {over: eno1, limit: 100Mbit}}\nrequirements:']),
		'corosync-own-nic',
		'note',
	],
	[
		'token and consensus stay below 45 s with HA',
		book(token(20_400)),
		'token-vs-watchdog',
		'blocks',
	],
	['they leave a margin', book(token(20_300)), 'token-vs-watchdog', 'to-decide'],
	['they should stay below 30 s', book(token(14_000)), 'token-and-consensus', 'note'],
	[
		'they should do so without HA too',
		book(token(22_000), [', highlyAvailable: true', ''], ['company-ha', 'company']),
		'token-and-consensus',
		'note',
	],
	[
		'Ceph has three servers',
		book(['{pve1..3: 4}', '{pve1..2: 4}']),
		'ceph-writes-with-one-host-down',
		'blocks',
	],
	[
		'Ceph has size 3',
		book(ceph('size: 2, min_size: 2')),
		'ceph-writes-with-one-host-down',
		'blocks',
	],
	['Ceph has min_size 2', book(ceph('min_size: 1')), 'ceph-keeps-two-copies', 'blocks'],
	[
		'Ceph has three monitors',
		book(['monitors: [pve1..3]', 'monitors: [pve1..2]']),
		'monitors-odd',
		'blocks',
	],
	['Ceph has 10 Gbit/s, not 1', book(GIGABIT), 'storage-rate', 'to-decide'],
	['Ceph has 10 Gbit/s, not 2.5', book(['10Gbit', '2.5Gbit']), 'storage-rate', 'to-decide'],
	['Ceph has 10 Gbit/s at home', book(GIGABIT, AT_HOME), 'storage-rate', 'note'],
	['Ceph’s disks are spread evenly', book(UNEVEN), 'ceph-osds-even', 'to-decide'],
	['they are so at home', book(UNEVEN, AT_HOME), 'ceph-osds-even', 'note'],
	[
		'no node has one OSD less',
		book(['{pve1..3: 4}', '{pve1..2: 4, pve3: 3}']),
		'ceph-osds-even',
		'note',
	],
	[
		'stretch mode has two monitors at each site',
		ONE_MONITOR_A_SITE,
		'stretch-sites-redundant',
		'blocks',
	],
	['stretch mode has two hosts at each site', ONE_HOST_A_SITE, 'stretch-sites-redundant', 'blocks'],
];

for (const [rule, design, id, state] of RULES) {
	test(`a breach is reported: ${rule}`, t => {
		const result = judged(design);
		const findings = result.findings;
		const found = JSON.stringify(
			findings.map(finding => [finding.id, finding.state, ...finding.checks]),
		);
		t.is(findings.find(({checks}) => checks.includes(id))?.state, state, found);
		t.is(result.checks.find(candidate => candidate.id === id)?.status, 'fail');
	});
}

test('the checks of these rules cite the vendor', t => {
	// The limit of a round trip has its source in the requirement, and a split brain is judged by its harm.
	const vendorIds = RULES.map(([, , id]) => id).filter(
		id => id !== 'ring-latency' && id !== 'split-brain-never',
	);
	for (const {id, source} of CHECKS.filter(candidate =>
		vendorIds.some(other => other === candidate.id),
	)) {
		t.regex(source, /pve-docs|Ceph/, id);
	}
});

test('migration is not held against corosync’s NIC on a guess, but where the nodes’ gateway shows it', t => {
	const statusOf = (...edits: readonly Edit[]) =>
		judged(book(['vmbr0', 'guests'], ...edits)).checks.find(({id}) => id === 'corosync-own-nic')
			?.status;
	t.is(statusOf(), 'not-applicable');
	t.is(statusOf(['10.1.0.$n/24', '10.1.0.$n/24, gateway: 10.1.0.254']), 'fail');
});

test('a design that follows the book has no finding', t => {
	const ids = judged(BY_THE_BOOK).findings.map(({id}) => id);
	t.deepEqual(ids, [UNTESTED]);
	t.is(judged(STRETCHED).checks.find(({id}) => id === 'stretch-sites-redundant')?.status, 'pass');
});

test('stretch mode without a third site, or with OSDs at it, is refused', t => {
	for (const edit of [
		['site: office', 'site: room1'],
		['node1..4: 4', 'node1..5: 4'],
	] as const) {
		t.throws(() => networkOf(edited(STRETCHED, edit)), {message: /exactly two sites/});
	}
});

test('a note says what to do and costs no points, and only as a risk does it stop a pipeline', t => {
	const sound = judged(book(AT_HOME));
	const noted = judged(book(AT_HOME, UNEVEN));
	t.truthy(noted.findings.find(({id}) => id === 'ceph-osds-even')?.remedy);
	t.is(noted.score, sound.score);
	t.deepEqual(blockingChecks(sound, noted), []);
	t.true(blockingChecks(noted, judged(book(UNEVEN))).some(worse => worse.id === 'ceph-osds-even'));
});

test('Proxmox VE’s rules are not held against another platform', t => {
	const design = book(
		...NO_CEPH,
		links('vmbr0', 'eno1'),
		SLOW_LACP,
		['proxmox-ve-9', 'corosync-3'],
		['replication: {to: [pve1..3]}, highlyAvailable: true', ''],
	);
	const statuses = judged(design).checks.filter(({id}) =>
		['corosync-own-nic', 'corosync-lacp-rate', 'token-and-consensus'].includes(id),
	);
	t.deepEqual(new Set(statuses.map(({status}) => status)), new Set(['not-applicable']));
});

test('a QDevice beside three nodes is not reported to split the votes evenly', t => {
	const titleOf = (design: string) =>
		judged(design).checks.find(({id}) => id === 'even-votes')?.title ?? '';
	t.regex(titleOf(book(...QDEVICE)), /QDevice/);
	t.regex(titleOf(book(...TWO_NODES)), /split evenly/);
});

const repairOf = (design: string, id: CheckId) =>
	listOpenFindings(check(design).result).find(({checks}) => checks.includes(id));

test('stretch mode is repaired by a second monitor, or a second node, at each site (long)', t => {
	t.like(repairOf(ONE_MONITOR_A_SITE, 'stretch-sites-redundant'), {
		repair: ['stretch-sites'],
		toBuy: [],
	});
	t.like(repairOf(ONE_HOST_A_SITE, 'stretch-sites-redundant'), {
		repair: ['stretch-sites'],
		toBuy: ['2 servers', '8 disks for OSDs'],
	});
});

test('slow LACP under the only link is repaired by fast LACP', t => {
	t.true(
		repairOf(book(links('vmbr0'), SLOW_LACP), 'corosync-lacp-rate')?.repair?.includes('lacp-fast'),
	);
});
