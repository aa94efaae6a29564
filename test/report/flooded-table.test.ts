import test from 'ava';
import {failureKindsOf} from '../../src/report/comparison/failure-kinds.ts';
import {costsSection} from '../../src/report/sections/failures.ts';
import {listWholeTable} from './_support/whole-table.ts';
import {networkOf} from '../_support/networks.ts';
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

const hasTick = (design: string): boolean =>
	listWholeTable(withoutAdvice(design)).some(({tone}) => tone === 'pass');

test('no failure is shown as survived while a loop floods the network', t => {
	t.false(hasTick(ringWith('')));
	t.true(hasTick(ringWith('spanningTree: rstp, ')));
});

test('a table that leaves out failures for a loop says so, and no other table does', t => {
	const sectionOf = (spanningTree: string): string =>
		JSON.stringify(costsSection(withoutAdvice(ringWith(spanningTree))));
	t.regex(sectionOf(''), /A loop floods the network before anything fails/);
	t.notRegex(sectionOf('spanningTree: rstp, '), /A loop floods/);
});

test('a comparison ticks no failure of the design that a loop floods', t => {
	const sideOf = (designText: string) => ({
		result: withoutAdvice(designText),
		network: networkOf(designText),
		runs: [],
		designText,
		exploration: null,
	});
	const kinds = failureKindsOf([sideOf(ringWith('')), sideOf(ringWith('spanningTree: rstp, '))]);
	const isTicked = (side: 0 | 1): boolean =>
		kinds.some(({outcomes}) => outcomes[side]?.tone === 'pass');
	t.deepEqual([isTicked(0), isTicked(1)], [false, true]);
});
