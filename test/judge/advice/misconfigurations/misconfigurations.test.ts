/** A misconfiguration in one port of one node of a sound design is corrected by the first step, and not built around. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {NO_PROBLEM} from '../../../../src/judge/advice/_problems.ts';
import {correctMisconfiguration} from '../../../../src/judge/advice/misconfigurations/correct-slip.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {editDesignData} from '../../../../src/model/edit/edit-design.ts';
import {networkOf, shippedNetwork, shippedText} from '../../../_support/networks.ts';
import {graderFor, withMisconfiguration} from '../_support/misconfigurations.ts';

const SOUND = `
schemaVersion: 1
name: sound
servers:
  node1..3:
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
      eth2..5: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: active-backup, address: 10.3.0.$n/24}
      bond1: {kind: bond, ports: [eth4, eth5], mode: active-backup}
      vmbr0: {kind: bridge, ports: [bond1], address: 10.0.0.$n/24}
switches: {switch1..2: {}}
cables:
  node1..3-ring1: {ends: [node$n.eth0, switch1], vlans: {untagged: 11}}
  node1..3-ring2: {ends: [node$n.eth1, switch2], vlans: {untagged: 12}}
  node1..3-ceph1: {ends: [node$n.eth2, switch1], rate: 25Gbit, vlans: {untagged: 13}}
  node1..3-ceph2: {ends: [node$n.eth3, switch2], rate: 25Gbit, vlans: {untagged: 13}}
  node1..3-lan1: {ends: [node$n.eth4, switch1], rate: 25Gbit, vlans: {untagged: 1}}
  node1..3-lan2: {ends: [node$n.eth5, switch2], rate: 25Gbit, vlans: {untagged: 1}}
  peer1..2: {ends: [switch1, switch2], rate: 25Gbit, lag: peer}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph: {over: bond0, monitors: [node1..3], osds: {node1..3: 4}}
services:
  vm1..3: {server: node1..3, storage: ceph, highlyAvailable: true}
requirements: {purpose: company-ha}
`;

const grade = graderFor(SOUND);

for (const [misconfiguration, node, nic] of [
	['a wrong VLAN', 'node2', 'eth3'],
	['a missing cable', 'node1', 'eth3'],
	['a wrong switch', 'node3', 'eth2'],
	['swapped cables', 'node2', 'eth0'],
	['a small MTU on the switch port', 'node3', 'eth2'],
	['another bond mode', 'node1', 'eth4'],
	['a NIC that is left out of its bond', 'node2', 'eth2'],
	['a mistyped subnet', 'node1', 'eth1'],
] as const) {
	test(`the first step corrects ${misconfiguration} at ${nic} of ${node}`, t => {
		const {grade: found, step} = grade(withMisconfiguration(SOUND, misconfiguration, {node, nic}), {
			node,
			nic,
		});
		t.is(found, 'corrected', step);
	});
}

test('a misconfiguration is found where the odd node’s NICs have other names', t => {
	const text = withMisconfiguration(SOUND, 'a wrong VLAN', {node: 'node3', nic: 'eth3'})
		.replace(/node3:\n[^]*?(?=\nswitches:)/, section => section.replaceAll('eth3', 'enp3s0'))
		.replace('node3.eth3', 'node3.enp3s0');
	t.is(check(text).result.nextSteps[0]?.change, 'correct-slip:vlan:node3.enp3s0');
});

test('a difference that no finding depends on gets no step', t => {
	const text = withMisconfiguration(SOUND, 'a small MTU on the switch port', {
		node: 'node2',
		nic: 'eth5',
	});
	t.deepEqual(check(text).result.nextSteps, check(SOUND).result.nextSteps);
});

test('a blade on the switches of its own chassis is no misconfiguration', t => {
	const design = {spec: specOf(shippedText('campus-san')), network: shippedNetwork('campus-san')};
	t.deepEqual(correctMisconfiguration(design, NO_PROBLEM), []);
});

const firstChange = (text: string) =>
	check(text).result.nextSteps.find(({kind}) => kind !== 'question')?.change;

test('swapped cables are swapped back although they hide another blocker', t => {
	const oneMonitor = SOUND.replace('monitors: [node1..3]', 'monitors: [node2]');
	const text = withMisconfiguration(oneMonitor, 'swapped cables', {node: 'node2', nic: 'eth1'});
	t.deepEqual(
		check(text)
			.result.nextSteps.filter(({need}) => need === 'needed')
			.map(({change}) => change),
		['correct-slip:swap:node2.eth1+node2.eth2', 'ceph-monitors'],
	);
});

const PAIR = `
schemaVersion: 1
name: pair
servers:
  node1..2:
    interfaces:
      eth0: {address: 10.0.0.$n/24}
      eth1: {}
      vmbr1: {kind: bridge, ports: [eth1], mtu: 1500, address: 10.1.0.$n/24}
  vote: {role: arbiter, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}}
cables:
  node1..2-lan: {ends: [node$n.eth0, lan]}
  vote-lan: {ends: [vote.eth0, lan]}
  direct: {ends: [node1.eth1, node2.eth1]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr1}, {over: eth0}], quorum: {device: {net: {host: vote}}}}
requirements: {purpose: home}
`;

const TWO_ROOMS = readFileSync('topology/gallery/two-rooms.yaml', 'utf8');

for (const node of ['1', '2']) {
	test(`a direct cable that is swapped at site ${node} is swapped back there`, t => {
		const text = withMisconfiguration(TWO_ROOMS, 'swapped cables', {
			node: `pve${node}`,
			nic: 'eth1',
		});
		t.is(firstChange(text), `correct-slip:swap:pve${node}.eth0+pve${node}.eth1`);
	});

	test(`the bridge shows that the small MTU of node${node} is the wrong one of a pair`, t => {
		const text = editDesignData(PAIR, ({servers}) => {
			Object.assign(servers[`node${node}`]?.interfaces ?? {}, {eth1: {mtu: 1400}});
		});
		t.is(firstChange(text), `correct-slip:mtu:node${node}.eth1`);
	});
}

test('a direct cable gets the MTU of its ends, unless it is a line between sites', t => {
	const narrow = withMisconfiguration(PAIR, 'a small MTU on the switch port', {
		node: 'node1',
		nic: 'eth1',
	});
	t.is(firstChange(narrow), 'correct-slip:mtu:direct');
	const apart = editDesignData(narrow, draft => {
		draft.sites = {node1: {}, node2: {}};
		Object.keys(draft.sites).forEach(site => Object.assign(draft.servers[site] ?? {}, {site}));
	});
	t.deepEqual(
		correctMisconfiguration({spec: specOf(apart), network: networkOf(apart)}, NO_PROBLEM),
		[],
	);
});
