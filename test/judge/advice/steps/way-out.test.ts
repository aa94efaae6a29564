/** Common mistakes get the repair that people would order, and the repairs lead to a design without findings. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {addSecondFirewall} from '../../../../src/model/edit/firewalls.ts';
import {editDesignData} from '../../../../src/model/edit/edit-design.ts';

import {terminalSummary} from '../../../../src/report/terminal.ts';
import {drawn} from '../_support/cases.ts';
import {designOf} from '../_support/remedies-work.ts';
import {followRepairs} from '../_support/way-out.ts';

const idsOf = ({repaired}: ReturnType<typeof followRepairs>) =>
	repaired.flatMap(({repair = []}) => repair);

test('the studio’s opening design ends without findings, and its guests keep their network', t => {
	const end = followRepairs(readFileSync('src/studio/designs/three-servers.yaml', 'utf8'));
	t.deepEqual(idsOf(end), ['second-switch:switch1', 'second-ring-link:own-switch']);
	t.deepEqual(end.left, []);
});

for (const [flaw, shape, id] of [
	['Ceph on two nodes', {nodes: 2, hasQdevice: true}, 'storage-kind:replication'],
	['one NAS for three nodes', {storage: 'nfs'}, 'storage-kind:replication'],
	['one NAS for five nodes', {nodes: 5, storage: 'nfs'}, 'storage-kind:ceph'],
] as const) {
	test(`${flaw} is replaced by other storage`, t => {
		const end = followRepairs(drawn(shape));
		t.true(idsOf(end).includes(id), String(idsOf(end)));
		t.deepEqual(end.deadEnds, []);
		t.is(
			end.network.workload.services.filter(guest => guest.highlyAvailable).length,
			drawn(shape).split('highlyAvailable: true').length - 1,
		);
	});
}

test('the details say how to accept a single NAS that blocks, and that works', t => {
	const text = drawn({storage: 'nfs'});
	t.regex(
		terminalSummary(check(text).result, {
			width: 80,
			colour: false,
			reportPath: null,
			verbose: true,
		}).replaceAll(/\s+/g, ' '),
		/Replace the storage .* To accept it, give `server:filer1` a reason under `requirements.accept`/,
	);
	const accepted = editDesignData(text, draft => {
		(draft.requirements ??= {}).accept = {'server:filer1': 'A spare one is at hand.'};
	});
	t.not(check(accepted).result.verdict, 'not-ready');
});

const FAR_NODE = `
schemaVersion: 1
name: far
title: Two nodes at home and one abroad
sites: {home: {}, abroad: {}}
servers:
  pve1..2: {site: home, interfaces: {eth0: {address: 10.0.0.$n/24}}}
  pve3: {site: abroad, interfaces: {eth0: {address: 10.0.0.3/24}}}
switches: {lan: {site: home}, remote: {site: abroad}}
cables:
  pve1..2-lan: {ends: [pve$n.eth0, lan]}
  pve3-remote: {ends: [pve3.eth0, remote]}
  line: {ends: [lan, remote], oneWayDelay: 32ms}
stack: {preset: proxmox-ve-9}
services:
  web: {server: pve1, highlyAvailable: true, replication: {to: [pve2, pve3]}}
  mail: {server: pve3, users: lan, highlyAvailable: true, replication: {to: [pve1, pve2]}}
requirements: {purpose: home-ha}
`;

test('a far node becomes the QDevice, and its guest moves to its users', t => {
	const end = followRepairs(FAR_NODE);
	t.regex(end.repaired[0]?.remedy ?? '', /^Take pve3 out .* pve3 be the QDevice .* Move “mail” /);
	t.is(String(end.network.cluster?.qdevice?.device), 'pve3');
	t.false(end.network.workload.services.some(({server}) => server === 'pve3'));
	t.deepEqual(end.left, []);
});

test('nodes that alternate between two sites are numbered site by site', t => {
	const findings = listOpenFindings(
		check(drawn({nodes: 5, fabric: 'sites', storage: 'replicated', purpose: 'home'})).result,
	);
	t.deepEqual(findings.find(({id}) => id === 'nodeid-order')?.repair, ['node-ids']);
});

const cephOver = (over: string): string => `
schemaVersion: 1
name: ceph
servers:
  pve1..3:
    interfaces:
      eth0..2: {}
      vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.$n/24}
      bond0: {kind: bond, ports: [eth1, eth2], mode: broadcast, address: 10.1.0.$n/24}
switches: {lan: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eth0, lan], rate: 10Gbit}
  mesh1: {ends: [pve1.eth1, pve2.eth2], rate: 10Gbit}
  mesh2: {ends: [pve2.eth1, pve3.eth2], rate: 10Gbit}
  mesh3: {ends: [pve3.eth1, pve1.eth2], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  ceph: {monitors: [pve1..3], over: ${over}, osds: {pve1..3: 1}}
services: {vm1..3: {server: pve1..3, storage: ceph, highlyAvailable: true}}
requirements: {purpose: company-ha, accept: {'switch:lan': There is a spare one.}}
`;

test('a mesh of broadcast bonds is routed', t => {
	t.deepEqual(listOpenFindings(check(cephOver('bond0')).result)[0]?.repair, ['routed-mesh']);
});

test('Ceph on the only gigabit port gets a port and a small switch for corosync, and no priority queue', t => {
	const text = cephOver('vmbr0')
		.replaceAll(/ +(bond0|mesh\d):.*\n/g, '')
		.replace('eth0..2', 'eth0')
		.replace('10Gbit', '1Gbit');
	t.deepEqual(listOpenFindings(check(text).result)[0]?.repair, ['second-ring-link:own-switch']);
	const end = followRepairs(text.replace('lan: {}', 'lan: {kind: unmanaged}'));
	t.is(idsOf(end)[0], 'second-ring-link:own-switch');
	t.deepEqual(end.deadEnds, []);
});

test('a remedy that moves a bond’s cable to a new switch names that cable’s port', t => {
	const text = cephOver('bond0')
		.replace('broadcast', 'active-backup')
		.replace(
			/( +mesh\d:.*\n)+/,
			'  pve1..3-a: {ends: [pve$n.eth1, san]}\n  pve1..3-b: {ends: [pve$n.eth2, san]}\n',
		)
		.replace('{lan: {}}', '{lan: {}, san: {}}');
	t.regex(listOpenFindings(check(text).result)[0]?.remedy ?? '', /move eth2 to the new one/);
});

test('one NAS under Pacemaker is replaced with an array', t => {
	const end = followRepairs(designOf(2018));
	t.true(idsOf(end).includes('storage-array:filer1'));
	t.deepEqual(end.deadEnds, []);
});

for (const [title, seed, id] of [
	['guests on a NIC that is also an iSCSI path get a bond', 2054, 'second-switch:switch1'],
	['a QDevice is offered although only a run can confirm it', 2138, 'witness'],
	['an array in one of two rooms is mirrored', 1142, 'mirror-array:san'],
	['a spare node gets replicas of guests that are kept apart', 2189, 'another-node:node3'],
] as const) {
	test(title, t => {
		const end = followRepairs(designOf(seed));
		t.true(idsOf(end).includes(id), String(idsOf(end)));
		t.deepEqual(end.deadEnds, []);
	});
}

test('a repair that removes only the cause of a risk says what remains (long)', t => {
	const {repaired, deadEnds} = followRepairs(designOf(2034));
	t.regex(
		repaired.find(({cause}) => cause === 'votes')?.remedy ?? '',
		/Add a QDevice .* Part of the risk remains: .* vm1 and vm3 stay down/,
	);
	t.deepEqual(deadEnds, []);
});

test('a firewall that ends a VPN gets a standby, and the VPN is routed through its own address', t => {
	const spec = specOf(readFileSync('topology/gallery/site-to-site-vpn.yaml', 'utf8'));
	t.regex(addSecondFirewall(spec, 'firewall1'), /The VPN does not fail over/);
	const firewallAddress = spec.servers['firewall1']?.interfaces['lan']?.address?.split('/')[0];
	const routes = {'10.2.0.0/24': firewallAddress, '10.99.0.0/24': firewallAddress};
	t.not(firewallAddress, '10.1.0.1');
	t.like(spec.servers, {node1: {routes}, firewall3: {routes}, node3: {routes: undefined}});
	t.deepEqual(Object.keys(spec.overlays?.['vpn']?.addresses ?? {}), ['firewall1', 'firewall2']);
});

test('a VLAN that is missing on the way to the QDevice is allowed', t => {
	const findings = listOpenFindings(check(designOf(2033)).result);
	t.deepEqual(findings.find(({cause}) => cause === 'qdevice-path')?.repair, [
		'correct-slip:vlan:node2.eth0+node2.eth1',
	]);
});

test('the outage of the only hoster gets no advice', t => {
	const findings = listOpenFindings(
		check(readFileSync('topology/gallery/rented-wireguard.yaml', 'utf8')).result,
	);
	t.is(findings.find(({cause}) => cause === 'users')?.remedy, null);
});

const GUEST_TIE_BREAKER = `
schemaVersion: 1
name: tie
servers:
  pve1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  pi: {role: arbiter, interfaces: {eth0: {address: 10.0.0.8/24}}}
  tie: {role: bystander, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}}
cables:
  pve1..2-lan: {ends: [pve$n.eth0, lan], rate: 10Gbit}
  pi-lan: {ends: [pi.eth0, lan]}
  tie-lan: {ends: [tie.eth0, lan]}
stack:
  preset: proxmox-ve-9
  corosync: {quorum: {device: {net: {host: pi}}}}
  drbd: {guests: {nodes: [pve1, pve2], diskless: [tie], over: eth0, quorum: majority}}
services:
  vm1..2: {server: pve1..2, storage: 'drbd:guests', highlyAvailable: true}
  tiebreaker: {server: pve1, machine: tie}
requirements: {purpose: home-ha}
`;

test('a DRBD tie-breaker that is a guest is named as the cause, and moves to the QDevice’s server', t => {
	const [first] = listOpenFindings(check(GUEST_TIE_BREAKER).result);
	t.regex(first?.text ?? '', /tie is a guest of pve1/);
	t.deepEqual(first?.repair, ['witness:pi']);
});
