import test from 'ava';
import {withSilentCosts} from '../../../src/judge/impact/silent/costs.ts';
import {buildImpactTable} from '../../../src/judge/impact/table.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {twoBonds} from './_support/two-bonds.ts';
import {terminalSummary} from '../../../src/report/terminal.ts';
import {capScore} from '../../../src/judge/scoring/score.ts';

const silentCostOf = ({consequences}: Pick<Result, 'consequences'>, id: string) =>
	consequences.find(row => row.id === id)?.silent;

const listSilentIds = ({consequences}: Result): readonly string[] =>
	consequences.flatMap(({id, silent}) => (silent === undefined ? [] : id)).sort();

const firstScreen = (result: Result): string =>
	terminalSummary(result, {width: 80, colour: false, reportPath: null});

const FAST_LACP = {bond: 'mode: 802.3ad, lacpRate: fast', switches: 'mlag: core'};

test('active-backup bonds stay on a hung switch and on a silent cable', t => {
	const result = withoutAdvice(twoBonds());
	t.deepEqual(listSilentIds(result), [
		'cable:pve1-lan1',
		'cable:pve2-lan1',
		'cable:pve3-lan1',
		'switch:switch1',
	]);
	t.like(silentCostOf(result, 'switch:switch1'), {
		way: 'hung-switch',
		quorum: 'lost',
		guests: {stopped: 3, unreachable: 0, restarted: 0},
		evidence: 'static',
	});
	t.like(silentCostOf(result, 'cable:pve1-lan1'), {
		way: 'silent-cable',
		quorum: 'holds',
		guests: {stopped: 0, unreachable: 1, restarted: 0},
		worseFor: ['guests'],
	});
});

test('a hang has a line of its own, and the answers say “outright” and keep their marks', t => {
	const result = withoutAdvice(twoBonds());
	for (const answer of [result.answers.quorum, result.answers.guests]) {
		t.like(answer, {state: 'partly', mark: 'pass', exceptions: [], findings: []});
		t.regex(answer?.text ?? '', /fails? outright/);
	}
	const {lines, outsideLines} = shortTable(result);
	t.notRegex(JSON.stringify(lines.map(({cells}) => cells)), /hangs|stop|unreachable/);
	t.like(outsideLines, [
		{tone: 'rare', cells: ['switch1 hangs', 'lost', 'all 3 stop']},
		{
			tone: 'rare',
			cells: ['one of 3 cables goes silent', 'holds', 'vm1, vm2 or vm3 is unreachable'],
		},
	]);
});

test('a design that notices silent failures gets no further words', t => {
	const words = /hangs|outright|links still up/;
	const result = withoutAdvice(twoBonds(FAST_LACP));
	t.deepEqual(listSilentIds(result), []);
	t.notRegex(firstScreen(result), words);
	t.regex(firstScreen(withoutAdvice(twoBonds())), words);
});

test('a hang that takes quorum caps the score at 95, and a note bears those points', t => {
	const flawless = (design: string) =>
		capScore({...withoutAdvice(design), answers: {}, verdict: 'ready', score: 100, findings: []});
	t.like(flawless(twoBonds()), {
		score: 95,
		verdict: 'ready',
		findings: [{state: 'note', scoreCost: 5}],
	});
	t.is(flawless(twoBonds(FAST_LACP)).score, 100);
});

test('LACP is the remedy only where a bond has one partner', t => {
	for (const [options, kind] of [
		[{}, 'watch'],
		[{bond: 'mode: balance-alb'}, 'watch'],
		[{switches: 'mlag: core'}, 'lacp'],
		[{bond: 'mode: balance-xor', switches: 'mlag: core'}, 'lacp'],
		[{bond: 'mode: 802.3ad', switches: 'mlag: core'}, 'fast-lacp'],
	] as const) {
		const result = withoutAdvice(twoBonds(options));
		t.deepEqual(
			silentCostOf(result, 'switch:switch1')?.remedies,
			[{kind, bonds: ['bond0', 'bond1']}],
			kind,
		);
	}
});

test('a bond that spreads its traffic may be hit by either of its cables', t => {
	const result = withoutAdvice(twoBonds({bond: 'mode: balance-xor', switches: 'mlag: core'}));
	for (const id of ['cable:pve1-lan1', 'cable:pve1-lan2']) {
		t.like(silentCostOf(result, id), {dependsOnChance: true, worseFor: ['guests']}, id);
	}
});

test('a run of the hang takes the place of its forecast, and changes nothing else in the row', async t => {
	const network = networkOf(twoBonds());
	const {runs} = await proveWithoutAdvice(twoBonds(), {scenario: 'switch-hangs', seed: 1});
	const rows = buildImpactTable(network, runs) ?? [];
	const consequences = withSilentCosts(network, rows, {runs, slowFailovers: new Set()});
	t.like(silentCostOf({consequences}, 'switch:switch1'), {
		quorum: 'lost',
		guests: {stopped: 3},
		evidence: 'simulated',
	});
	t.deepEqual(
		consequences.map(({silent: _, ...row}) => row),
		rows,
	);
});

test('a cut in one direction is named where its run shows more than a lost link costs', async t => {
	const design = shippedText('campus-san-lacp-fast');
	const {result} = await proveWithoutAdvice(design, {scenario: 'ring-cable-one-way', seed: 1});
	t.like(silentCostOf(result, 'cable:hv4-management'), {
		way: 'one-way-cable',
		quorum: 'unstable',
		evidence: 'simulated',
	});
	t.is(silentCostOf(withoutAdvice(design), 'cable:hv4-management'), undefined);
});

test('a hung switch that lets two bricks be written apart puts data at risk', t => {
	const damageWith = (bricks: string) =>
		withoutAdvice(`schemaVersion: 2
name: bricks
servers:
  pve1..3:
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: active-backup, address: 10.1.0.$n/24}
switches: {big1..2: {}}
cables:
  pve1..3-a: {ends: [pve$n.eth0, big1]}
  pve1..3-b: {ends: [pve$n.eth1, big2]}
  link: {ends: [big1, big2]}
stack:
  preset: none
  gluster: {over: bond0, volumes: {images: {bricks: [${bricks}]}}}
`).consequences.find(({id}) => id === 'switch:big1')?.silent?.damage;
	t.is(damageWith('pve1, pve2'), 'diverged');
	t.is(damageWith('pve1, pve2, pve3'), undefined);
});
