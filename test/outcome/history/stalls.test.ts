/** A stall counts from the first write that waits, on every kind of store. */
import test from 'ava';
import {chaosTest} from '../../_support/chaos.ts';

const STORES = {
	'iscsi:disk':
		'iscsi: {disk: {target: n2, initiators: [n1], over: eth0, protection: single-user}}',
	'nfs:disk': 'nfs: {disk: {server: n2, clients: [n1], over: eth0}}',
	'drbd:disk': 'drbd: {disk: {nodes: [n1, n2], over: eth0}}',
	'gluster:disk': 'gluster: {over: eth0, volumes: {disk: {bricks: [n1, n2]}}}',
};

/** The time between two writes. The first one that waits is sent up to this long after the cut. */
const INTERVAL_MS = 500;

for (const [store, stack] of Object.entries(STORES)) {
	test(`a guest on ${store} stalls for as long as its only path is cut`, async t => {
		const design = `schemaVersion: 1
name: pair
servers: {n1..2: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {n1..2-a: {ends: [n$n.eth0, sw]}}
stack: {preset: none, ${stack}}
services: {vm: {server: n1, storage: '${store}'}}`;
		for (const cutMs of [1500, 3000]) {
			const steps = [{fault: 'cable-cut', target: 'cable:n2-a', for: `${cutMs}ms`}, {wait: '20s'}];
			const {claims} = await chaosTest(design, {steps, expect: {stallMax: '1min'}});
			const measured = claims[0]?.measured ?? 0;
			t.true(
				measured >= cutMs - INTERVAL_MS && measured <= 2 * cutMs + INTERVAL_MS,
				`${measured} ms of ${cutMs}`,
			);
		}
	});
}
