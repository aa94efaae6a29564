import test from 'ava';
import {listUnsupportedInAnyLab} from '../../../src/engines/docker/unsupported.ts';
import {networkOf} from '../../_support/networks.ts';
import {formed} from './_support/lan.ts';

const design = (mtu: number): string => `schemaVersion: 2
name: thunderbolt
servers:
  n1..2: {interfaces: {tb0: {address: 10.0.0.$n/24, mtu: ${mtu}}}}
cables:
  direct: {ends: [n1.tb0, n2.tb0], medium: thunderbolt, rate: 20Gbit}
stack: {preset: corosync-3, corosync: {links: [{over: tb0}]}}
`;

test('a probe finds an MTU beyond that of jumbo frames', async t => {
	const {sim} = await formed(design(65_520));
	t.like(await sim.probe({kind: 'mtu', path: 'ring:0'}), {
		pairs: [{mtuBytes: 65_520}, {mtuBytes: 65_520}],
	});
});

test('the live lab refuses only an MTU that no TAP device has', t => {
	t.deepEqual(listUnsupportedInAnyLab(networkOf(design(65_521))), []);
	t.like(listUnsupportedInAnyLab(networkOf(design(65_522)))[0], {what: 'the MTU of n1'});
});
