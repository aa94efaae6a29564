/** A distributed volume spreads every disk over all its replica sets. */
import test from 'ava';
import {chaosTest} from '../../_support/chaos.ts';

const design = (first: string) => `
schemaVersion: 2
name: sets
servers:
  kvm1: {interfaces: {eth0: {address: 10.0.0.1/24}}}
  box1..2: {interfaces: {eth0: {address: 10.0.0.1$n/24}}}
switches: {lan: {}}
cables:
  kvm1-lan: {ends: [kvm1.eth0, lan]}
  box1..2-lan: {ends: [box$n.eth0, lan]}
stack:
  preset: none
  gluster:
    over: eth0
    volumes:
      vms: {bricks: [box1], clients: [kvm1]${first}}
      vms-2: {bricks: [box2], clients: [kvm1]}
services: {web: {server: kvm1, storage: 'gluster:vms'}}
`;

test('a guest stops with the second replica set of its volume, and not with another volume', async t => {
	const statusOf = async (first: string) => {
		const steps = [{fault: 'node-kill', target: 'box2'}, {wait: '3min'}];
		const {claims} = await chaosTest(design(first), {steps, expect: {services: 'running'}});
		return claims[0]?.status;
	};
	t.is(await statusOf(''), 'pass');
	t.is(await statusOf(', distributedWith: [vms-2]'), 'fail');
});
