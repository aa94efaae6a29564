import test from 'ava';
import {decideByBaseline} from '../../../src/app/compare/baseline.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const KNOWN_FLAW = `schemaVersion: 1
name: prod
title: Production
servers:
  pve1..3:
    resources: {cpuCores: 16, memory: 128GiB}
    interfaces:
      eno1: {}
      eno2: {}
      eno3: {address: 10.0.0.$n/24}
      bond0: {kind: bond, ports: [eno1, eno2], mode: active-backup}
      vmbr0: {kind: bridge, ports: [bond0], address: 192.168.1.1$n/24}
switches:
  switch1: {}
  switch2: {}
  switch3: {}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, switch1], rate: 10Gbit}
  pve1..3-spare: {ends: [pve$n.eno2, switch2], rate: 10Gbit}
  trunk: {ends: [switch1, switch2], rate: 10Gbit}
  pve1..3-ring: {ends: [pve$n.eno3, switch3], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync:
    links:
      - over: eno3
  ceph:
    over: vmbr0
    monitors: [pve1..3]
    osds: {pve1..3: 2}
services:
  vm1..6:
    server: pve1..3
    memory: 8GiB
    highlyAvailable: true
    storage: ceph
requirements:
  purpose: company-ha
`;

function blockersOf(before: string, after: string): readonly string[] {
	const [baseline, result] = [withoutAdvice(before), withoutAdvice(after)];
	return decideByBaseline({result}, {baseline}).blockers.map(({id}) => id);
}

const RENAMED = KNOWN_FLAW.replaceAll('switch3', 'coro');

test('a renamed switch, cable or node is no regression', t => {
	t.deepEqual(blockersOf(KNOWN_FLAW, RENAMED), []);
	t.deepEqual(blockersOf(KNOWN_FLAW, KNOWN_FLAW.replace('-ring:', '-heartbeat:')), []);
	t.deepEqual(blockersOf(KNOWN_FLAW, RENAMED.replaceAll('pve', 'node')), []);
});

test('a rename hides no second single point of failure', t => {
	t.not(
		blockersOf(
			KNOWN_FLAW,
			RENAMED.replace('[pve$n.eno2, switch2]', () => '[pve$n.eno2, switch1]'),
		).length,
		0,
	);
});
