/** What the latency answer says of a link that corosync shares, where that is no risk. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';

const ON_ONE_BOND = `
schemaVersion: 1
name: one-bond
title: Ceph, guests and corosync on one bond
servers:
  n1..3:
    interfaces:
      e0: {}
      e1: {}
      bond0: {kind: bond, mode: active-backup, ports: [e0, e1]}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.$n/24}
switches: {a: {}, b: {}}
cables:
  n1..3-a: {ends: [n$n.e0, a], rate: 1Gbit}
  n1..3-b: {ends: [n$n.e1, b], rate: 1Gbit}
  trunk: {ends: [a, b], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  ceph: {monitors: [n1..3], over: vmbr0, osds: {n1..3: 4}}
services: {vm1..3: {server: n1..3, storage: ceph, network: vmbr0}}
requirements: {purpose: company}`;

test('Ceph on the only link is said to delay corosync, and not only after a failure', t => {
	const {latency} = judge({network: loadNetwork(ON_ONE_BOND, 'design.yaml'), runs: []}).answers;
	t.is(latency?.mark, 'accepted');
	t.regex(latency?.text ?? '', /if Ceph fills the link \(/);
});
