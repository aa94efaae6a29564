/** Running guests take the HA manager's workers too, so a crowded node may never start its last ones. */
import test from 'ava';
import {check} from '../../../src/app/index.ts';
import {findById} from '../../../src/core/named-items.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const crowded = (release: number, guests: number, workers = 4): string => `schemaVersion: 2
name: crowded
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}
  nas: {role: bystander, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}, ring: {}}
cables:
  lan1..3: {ends: [n$n.eth0, lan]}
  ring1..3: {ends: [n$n.eth1, ring]}
  nas: {ends: [nas.eth0, lan]}
stack:
  preset: proxmox-ve-${release}
  corosync: {links: [{over: eth1}, {over: eth0}]}
  nfs: {vms: {server: nas, clients: [n1..3], over: eth0}}
services:
  vm1..${guests}: {server: n1..3, storage: 'nfs:vms', highlyAvailable: true}
traffic: {migration: {workers: ${workers}}}
requirements: {purpose: home-ha, accept: {'server:nas': It is the only one.}}
`;

const outcomeOf = (text: string) => findById(withoutAdvice(text).checks, 'ha-workers-suffice');

test('more than 72 HA guests on a node are a risk, unless it has more workers (long)', t => {
	t.like(outcomeOf(crowded(9, 144)), {status: 'pass', values: {guests: 72}});
	t.like(outcomeOf(crowded(9, 156)), {status: 'fail', gate: false, values: {guests: 78}});
	t.like(outcomeOf(crowded(9, 156, 5)), {status: 'pass'});
});

test('where guests starve, one finding says so and more workers repair it (long)', t => {
	const {findings, nextSteps} = check(crowded(8, 156)).result;
	t.like(
		findings.filter(({checks}) => checks.includes('ha-workers-suffice')),
		[{state: 'blocks'}],
	);
	t.like(nextSteps[0], {need: 'needed', change: 'more-workers', isFree: true});
});
