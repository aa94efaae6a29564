import test from 'ava';
import {nameSilentGroup} from '../../../src/report/summary/silent.ts';
import {openDesign} from '../../../src/app/design/design.ts';
import {HARM_MS} from '../../../src/engines/readings/thresholds.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {chooseRemedies} from '../../../src/judge/impact/silent/remedy.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {longestMsIn} from '../../_support/topics.ts';
import {weigh} from '../../../src/outcome/weights.ts';

/** Ceph has a bond of its own, so corosync does not notice its cables. */
const cephOnLacp = (
	rate: 'slow' | 'fast',
	guestBond = '802.3ad, lacpRate: fast',
): string => `schemaVersion: 2
name: ceph-on-lacp
servers:
  pve1..3:
    resources: {cpuCores: 16, memory: 128GiB}
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
      eth2..5: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: ${guestBond}, address: 10.3.0.$n/24}
      bond1: {kind: bond, ports: [eth4, eth5], mode: 802.3ad, lacpRate: ${rate}, address: 10.4.0.$n/24}
switches: {ring1..2: {}, lan1..2: {mlag: lan}, san1..2: {mlag: san}}
cables:
  pve1..3-ring1: {ends: [pve$n.eth0, ring1]}
  pve1..3-ring2: {ends: [pve$n.eth1, ring2]}
  pve1..3-lan1: {ends: [pve$n.eth2, lan1], rate: 10Gbit}
  pve1..3-lan2: {ends: [pve$n.eth3, lan2], rate: 10Gbit}
  pve1..3-san1: {ends: [pve$n.eth4, san1], rate: 25Gbit}
  pve1..3-san2: {ends: [pve$n.eth5, san2], rate: 25Gbit}
  lan-peer1..2: {ends: [lan1, lan2], rate: 10Gbit, lag: lan-peer, lacpRate: fast}
  san-peer1..2: {ends: [san1, san2], rate: 25Gbit, lag: san-peer, lacpRate: fast}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph: {over: bond1, monitors: [pve1..3], osds: {pve1..3: 4}}
services:
  vm1..3:
    server: pve1..3
    memory: 8GiB
    storage: ceph
    highlyAvailable: true
    network: bond0
    users: [lan1, lan2]
traffic: {migration: {over: bond0}}
requirements: {purpose: company-ha}
`;

const CABLE = 'cable:pve1-san1';
const RUNS = {scenario: 'storage-cable-one-way', seed: 1};

const silentRowOf = ({silentFailures}: Result, id: string) =>
	silentFailures.find(row => row.id === id);

const guestsCellOf = (result: Result, id: string): string =>
	shortTable(result)
		.outsideLines.find(({rows}) => rows.some(row => row.id === id))
		?.cells.at(-1) ?? '';

test('a run shows how long a one-way cable under slow LACP stalls the disks', async t => {
	const {result} = await proveWithoutAdvice(cephOnLacp('slow'), RUNS);
	const row = silentRowOf(result, CABLE);
	t.like(row, {
		evidence: 'simulated',
		silent: {
			way: 'one-way-cable',
			worseFor: ['pause'],
			remedies: [{kind: 'fast-lacp', bonds: ['bond1']}],
		},
	});
	t.is(row && weigh(row.outcome).paused, 3);
	t.true(longestMsIn(row, 'guests') > HARM_MS.diskTimeout);
	t.is(guestsCellOf(result, CABLE), 'all 3 may pause for 2 min');
	t.regex(row ? nameSilentGroup([row], []) : '', /^a cable such as \S+ works one way$/);
});

test('the forecast says that guests may pause, and judges as it does with fast LACP', t => {
	const [slow, fast] = [withoutAdvice(cephOnLacp('slow')), withoutAdvice(cephOnLacp('fast'))];
	for (const id of [CABLE, 'switch:san2']) {
		const row = silentRowOf(slow, id);
		t.deepEqual(row && [weigh(row.outcome).paused, row.silent.dependsOnChance], [3, true], id);
		t.regex(guestsCellOf(slow, id), /all 3 may pause for 1 min or more/);
	}
	t.is(silentRowOf(slow, 'cable:pve1-lan1'), undefined);
	t.like(slow, {verdict: fast.verdict, score: fast.score});
	t.is(slow.answers.guests?.mark, fast.answers.guests?.mark);
});

test('a more severe silent failure of another cable does not hide the pause', t => {
	const result = withoutAdvice(cephOnLacp('slow', 'active-backup'));
	t.regex(guestsCellOf(result, 'cable:pve1-lan1'), /unreachable/);
	t.regex(guestsCellOf(result, CABLE), /all 3 may pause/);
});

test('with fast LACP, no row tells of a silent failure', async t => {
	const {result} = await proveWithoutAdvice(cephOnLacp('fast'), RUNS);
	t.deepEqual(result.silentFailures, []);
});

test('the remedy names a LAG with the switches that it joins', t => {
	const design = cephOnLacp('fast').replace('lag: san-peer, lacpRate: fast', 'lag: san-peer');
	const {network} = openDesign(design);
	const cables = network.cables.map(({id}) => id).filter(id => id.includes('san-peer'));
	t.deepEqual(chooseRemedies(network, cables.slice(0, 1)), [
		{kind: 'fast-lacp', bonds: [], lags: [{name: 'san-peer', switches: ['san1', 'san2']}]},
	]);
	// If all its cables are silent, it has none to fail over to.
	t.deepEqual(chooseRemedies(network, cables), [{kind: 'watch', bonds: []}]);
});
