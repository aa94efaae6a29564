import test from 'ava';
import {failureTable} from '../../src/report/summary/failure-table.ts';
import {shortTable} from '../../src/report/summary/short-table.ts';
import {withoutAdvice} from '../_support/without-advice.ts';

const ringWith = (spanningTree: string): string => `schemaVersion: 2
name: ring
servers:
  host1..3:
    resources: {memory: 64GiB}
    interfaces:
      sfp1..2: {}
      br0: {kind: bridge, implementation: openvswitch, ports: [sfp1, sfp2], ${spanningTree}address: 10.0.2.$n/24}
cables:
  ring12: {ends: [host1.sfp2, host2.sfp1], rate: 10Gbit}
  ring23: {ends: [host2.sfp2, host3.sfp1], rate: 10Gbit}
  ring31: {ends: [host3.sfp2, host1.sfp1], rate: 10Gbit}
stack:
  preset: none
  ceph: {over: br0, monitors: [host1..3], osds: {host1..3: 2}}
services:
  app1..3: {server: host1..3, memory: 16GiB, storage: ceph, network: br0}
requirements: {purpose: home}
`;

/** Whether the short table and the full one have a tick. */
function findTicks(design: string): readonly boolean[] {
	const result = withoutAdvice(design);
	return [shortTable(result), failureTable(result)].map(({lines}) =>
		lines.map(({tone}) => tone).includes('pass'),
	);
}

test('no failure is shown as survived while a loop floods the network', t => {
	t.deepEqual(findTicks(ringWith('')), [false, false]);
	t.deepEqual(findTicks(ringWith('spanningTree: rstp, ')), [true, true]);
});
