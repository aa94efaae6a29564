/** A step is offered where it helps, and claims neither a gain nor a drawback that it does not have. */
import test from 'ava';
import {check} from '../../../../src/app/index.ts';

const stepsOf = (text: string) => check(text).result.nextSteps;

const SWITCHES_ON_ONE_FEED = `schemaVersion: 1
name: sample
power: {ups1: {}, ups2: {}}
servers:
  pve1..3:
    power: ups1
    interfaces:
      eno1: {}
      vmbr0: {kind: bridge, ports: [eno1], address: 192.168.1.1$n/24, gateway: 192.168.1.1}
      eno2: {address: 10.1.0.$n/24}
      eno3: {address: 10.2.0.$n/24}
switches: {main: {power: ups2}, spare: {power: ups2}}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, main], rate: 10Gbit, vlans: {untagged: 1}}
  pve1..3-ring: {ends: [pve$n.eno2, main], rate: 1Gbit, vlans: {untagged: 50}}
  pve1..3-spare: {ends: [pve$n.eno3, spare], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno2}]}
  ceph: {over: vmbr0, monitors: [pve1..3], osds: {pve1..3: 1}}
services:
  vm1..3: {server: pve1..3, storage: ceph, highlyAvailable: true}
requirements: {purpose: home-ha}
`;

test('a free second link is offered, although one feed takes both switches', t => {
	t.like(
		stepsOf(SWITCHES_ON_ONE_FEED).find(({change}) => change === 'second-ring-link:eno3'),
		{isFree: true},
	);
});

const FOURTH_CANNOT_JOIN = `schemaVersion: 1
name: sample
servers:
  pve1..3: {interfaces: {eno1: {}, vmbr0: {kind: bridge, ports: [eno1], address: 192.168.10.1$n/24, gateway: 192.168.10.1}}}
  pve4: {interfaces: {eno1: {}, vmbr0: {kind: bridge, ports: [eno1], address: 10.0.0.14/24, gateway: 10.0.0.1}}}
switches: {sw: {kind: unmanaged}}
cables:
  pve1..4-lan: {ends: [pve$n.eno1, sw], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
services:
  vm1..4: {server: pve1..4, memory: 4GiB}
requirements: {purpose: home}
`;

test('a step that lets the fourth node join does not fix the even votes', t => {
	const [first] = stepsOf(FOURTH_CANNOT_JOIN);
	t.deepEqual(first?.removes, ['cluster-forms']);
});

const TWO_NODE_WITH_THREE = `schemaVersion: 1
name: sample
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {sw: {}}
cables:
  n1..3-lan: {ends: [n$n.eth0, sw], rate: 1Gbit}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}], quorum: {two_node: true}}}
services: {vm: {server: n1}}
requirements: {purpose: home}
`;

test('removing two_node from three nodes has no drawback', t => {
	t.like(
		stepsOf(TWO_NODE_WITH_THREE).find(({change}) => change === 'without-two-node'),
		{drawback: null},
	);
});
