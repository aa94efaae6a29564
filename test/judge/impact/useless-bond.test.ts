/** A bond whose other NIC leads nowhere looks redundant, and is not. */
import test from 'ava';
import {check} from '../../../src/app/index.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const NO_TRUNK = `schemaVersion: 1
name: ha
servers:
  n1..3:
    price: 6000 EUR
    resources: {memory: 128GiB}
    interfaces:
      eth0: {address: 10.0.0.$n/24}
      eth1: {address: 10.0.1.$n/24}
      eth2: {}
      eth3: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: active-backup}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.2.$n/24}
switches:
  r1..2: {price: 150 EUR}
  c1..2: {price: 2000 EUR}
cables:
  n1..3-a: {ends: [n$n.eth0, r1], rate: 1Gbit}
  n1..3-b: {ends: [n$n.eth1, r2], rate: 1Gbit}
  n1..3-c: {ends: [n$n.eth2, c1], rate: 25Gbit}
  n1..3-d: {ends: [n$n.eth3, c2], rate: 25Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph: {over: vmbr0, monitors: [n1..3], osds: {n1..3: 4}}
services:
  vm1..9: {server: n1..3, memory: 16GiB, highlyAvailable: true, storage: ceph}
requirements: {purpose: company-ha, maxRtt: 2ms}
`;

const stateOf = (text: string) =>
	withoutAdvice(text).findings.find(({failures}) => failures.includes('cable:n1-c'))?.state;

const withTrunk = (keys: string): string =>
	NO_TRUNK.replace('stack:', `  trunk: {ends: [c1, c2], rate: 25Gbit${keys}}\nstack:`);

test('a missing trunk blocks HA, and is the step', t => {
	const {verdict, nextSteps} = check(NO_TRUNK).result;
	t.is(verdict, 'not-ready');
	t.like(nextSteps[0], {need: 'needed', change: 'second-trunk:c1–c2'});
	t.is(stateOf(withTrunk('')), undefined);
});

test('it blocks if only one node has its NICs on switches that are not joined', t => {
	const cables =
		'  n1-d: {ends: [n1.eth3, c2], rate: 25Gbit}\n  n2..3-d: {ends: [n$n.eth3, c1], rate: 25Gbit}';
	t.is(stateOf(NO_TRUNK.replace(/^ {2}n1\.\.3-d.*/m, () => cables)), 'blocks');
});

test('a node’s only cable stays a risk to decide, and a home accepts its cables', t => {
	t.is(stateOf(NO_TRUNK.replace('[eth2, eth3]', '[eth2]')), 'to-decide');
	t.is(stateOf(NO_TRUNK.replace('company-ha', 'home-ha')), 'accepted');
});
