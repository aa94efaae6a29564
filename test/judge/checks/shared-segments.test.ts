import assert from 'node:assert';
import {readFileSync} from 'node:fs';
import test from 'ava';
import {NO_PROBLEM} from '../../../src/judge/advice/_problems.ts';
import {ownVlans} from '../../../src/judge/advice/switching/own-vlans.ts';
import {subnetsKeptApart} from '../../../src/judge/checks/configuration/subnets-kept-apart.ts';
import {ringAndStorage} from '../../../src/judge/checks/latency/ring-and-storage.ts';
import {redundantRingLinks} from '../../../src/judge/checks/redundancy/redundant-ring-links.ts';
import {parseDesignDraft} from '../../../src/model/design/load-design.ts';
import {networkOf} from '../../_support/networks.ts';

const design = (vlans: readonly [string, string, string]): string => `
schemaVersion: 1
name: three-subnets
title: Two corosync links and Ceph on two joined switches
servers:
  n1..3:
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
      eth2: {address: 10.3.0.$n/24}
switches: {sw1: {}, sw2: {}}
cables:
  n1..3-a: {ends: [n$n.eth0, sw1]${vlans[0]}}
  n1..3-b: {ends: [n$n.eth1, sw2]${vlans[1]}}
  n1..3-c: {ends: [n$n.eth2, sw2]${vlans[2]}}
  trunk: {ends: [sw1, sw2]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph: {monitors: [n1..3], over: eth2, osds: {n1..3: 2}}
`;
const FLAT = design(['', '', '']);
const vlan = (id: number): string => `, vlans: {untagged: ${id}}`;

const outcomesOf = (text: string) =>
	[subnetsKeptApart, redundantRingLinks, ringAndStorage].map(({judge}) =>
		judge({network: networkOf(text), runs: []}),
	);
const statusesOf = (text: string): string =>
	outcomesOf(text)
		.map(({status}) => status)
		.join(' ');

test('subnets in one broadcast domain are named, and no check calls them separate', t => {
	t.is(statusesOf(FLAT), 'fail fail fail');
	t.regex(outcomesOf(FLAT)[0]?.reason ?? '', /eth0, eth1 and eth2 of n1.*10\.3\.0\.0\/24/);
});

test('only the separation that a VLAN gives is claimed', t => {
	t.is(statusesOf(design([vlan(11), vlan(12), vlan(13)])), 'pass pass pass');
	t.is(statusesOf(design(['', '', vlan(13)])), 'fail fail pass');
	t.is(statusesOf(design(['', vlan(12), ''])), 'fail pass fail');
	t.is(statusesOf(design([vlan(11), '', ''])), 'fail pass pass');
	t.is(statusesOf(design([vlan(1), '', vlan(13)])), 'fail fail pass');
});

test('IPv6 subnets may share a broadcast domain', t => {
	const text = FLAT.replaceAll(/10\.(\d)\.0\.\$n\/24/g, (_, net: string) => `'fd0${net}::$n/64'`);
	t.is(statusesOf(text), 'not-applicable pass pass');
});

test('the repair gives each subnet a VLAN', t => {
	const {spec} = parseDesignDraft(FLAT, 'flat.yaml');
	assert(spec !== null);
	const [proposal] = ownVlans({spec, network: networkOf(FLAT)}, NO_PROBLEM);
	proposal?.change(spec);
	t.is(statusesOf(JSON.stringify(spec)), 'pass pass pass');
});

test('the gallery’s company keeps its subnets apart', t => {
	t.is(outcomesOf(readFileSync('topology/gallery/company.yaml', 'utf8'))[0]?.status, 'pass');
});
