/** Through a tunnel, real storage notices a repair up to a minute after the simulated one. */
import test from 'ava';
import {chaosTest} from '../../../_support/chaos.ts';

const STORES = {
	ceph: ['ceph', 'ceph: {over: NET, monitors: [n1..3], osds: {n1..3: 1}}'],
	gluster: ['gluster:vms', 'gluster: {over: NET, volumes: {vms: {bricks: [n1..3]}}}'],
	nfs: ['nfs:vms', 'nfs: {vms: {server: n1, clients: [n2, n3], over: NET}}'],
} as const;

const design = (kind: keyof typeof STORES, over: string): string => `schemaVersion: 2
name: tunnelled
servers:
  n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw: {}}
cables:
  n1..3-sw: {ends: [n$n.eth0, sw]}
overlays:
  vpn: {kind: tinc, members: [n1..3], pingInterval: 2s, pingTimeout: 2s, subnet: 10.2.0.0/24, addresses: {n1..3: 10.2.0.1..3}}
stack:
  preset: none
  ${STORES[kind][1].replace('NET', over)}
services:
  vm: {server: n2, storage: '${STORES[kind][0]}'}
`;

const CUT = [{fault: 'cable-cut', target: 'cable:n3-sw', id: 'cut'}, {wait: '5min'}, {heal: 'cut'}];

for (const kind of ['ceph', 'gluster', 'nfs'] as const) {
	test(`a deadline close to the return of ${kind} has no answer through a tunnel (long)`, async t => {
		const claimOf = async (over: string, withinMs: number) => {
			const expect = {storage: 'usable', within: `${withinMs}ms`};
			const {claims} = await chaosTest(design(kind, over), {steps: [...CUT, {expect}]});
			return claims[0];
		};
		for (const [over, status] of [
			['vpn', 'unknown'],
			['eth0', 'pass'],
		] as const) {
			const wide = await claimOf(over, 300_000);
			t.is(wide?.status, 'pass');
			t.is((await claimOf(over, Math.ceil(wide?.measured ?? 0) + 40_000))?.status, status);
		}
	});
}

test('a failover that waits for no repair keeps its answer through a tunnel', async t => {
	const steps = [{fault: 'node-kill', target: 'n3'}, {wait: '2min'}];
	const {outcome} = await chaosTest(design('ceph', 'vpn'), {steps, expect: {stallMax: '1min'}});
	t.is(outcome, 'passed');
});
