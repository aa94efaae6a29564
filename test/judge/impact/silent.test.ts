import test from 'ava';
import {buildImpactTable} from '../../../src/judge/impact/table.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {twoBonds} from './_support/two-bonds.ts';
import {terminalSummary} from '../../../src/report/terminal.ts';
import {countGuestsWith} from '../../../src/outcome/fates.ts';
import type {Row} from '../../../src/outcome/row.schema.ts';
import {damagesData} from '../../../src/outcome/severity.ts';
import {quorumHarmOf} from '../../../src/outcome/weights.ts';
import {calculateScore} from '../../../src/judge/scoring/score.ts';
import {listFindings} from '../../../src/judge/scoring/findings/list.ts';
import {openDesign} from '../../../src/app/design/design.ts';
import {silentFailuresSurvived} from '../../../src/judge/scoring/rules/silent-outage.ts';

const silentRowOf = ({silentFailures}: Pick<Result, 'silentFailures'>, id: string) =>
	silentFailures.find(row => row.id === id);

/** Whether quorum holds, and how many guests stop, are unreachable and restart. */
const countHarm = (row: Row | undefined) =>
	row && [
		quorumHarmOf(row),
		...(['stopped', 'unreachable', 'restarted'] as const).map(fate => countGuestsWith(row, fate)),
	];

const listSilentIds = ({silentFailures}: Result): readonly string[] =>
	silentFailures.map(({id}) => id).sort();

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
	const [hang, cable] = ['switch:switch1', 'cable:pve1-lan1'].map(id => silentRowOf(result, id));
	t.like(hang, {silent: {way: 'hung-switch'}, evidence: 'static'});
	t.deepEqual(countHarm(hang), ['lost', 3, 0, 0]);
	t.like(cable?.silent, {way: 'silent-cable', worseFor: ['guests']});
	t.deepEqual(countHarm(cable), ['holds', 0, 1, 0]);
});

test('a hang has a line of its own, and the answers say “with its links down” and keep their marks', t => {
	const result = withoutAdvice(twoBonds());
	for (const answer of [result.answers.quorum, result.answers.guests]) {
		t.like(answer, {state: 'partly', mark: 'pass', exceptions: [], findings: []});
		t.regex(answer?.text ?? '', /fails with its links down/);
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
	const words = /hangs|links down|links still up/;
	const result = withoutAdvice(twoBonds(FAST_LACP));
	t.deepEqual(listSilentIds(result), []);
	t.notRegex(firstScreen(result), words);
	t.regex(firstScreen(withoutAdvice(twoBonds())), words);
});

test('a hang that takes quorum caps the score at 95, and a note bears those points', t => {
	const flawless = (design: string) => {
		const {network} = openDesign(design);
		const facts = {...withoutAdvice(design), network, runs: [], checks: []};
		const findings = listFindings(facts, [silentFailuresSurvived]).map(({finding}) => finding);
		return calculateScore({findings, checks: [], answers: {}});
	};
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
			silentRowOf(result, 'switch:switch1')?.silent.remedies,
			[{kind, bonds: ['bond0', 'bond1']}],
			kind,
		);
	}
});

test('a bond that spreads its traffic may be hit by either of its cables', t => {
	const result = withoutAdvice(twoBonds({bond: 'mode: balance-xor', switches: 'mlag: core'}));
	for (const id of ['cable:pve1-lan1', 'cable:pve1-lan2']) {
		t.like(silentRowOf(result, id)?.silent, {dependsOnChance: true, worseFor: ['guests']}, id);
	}
});

test('a run of the hang takes the place of its forecast, and changes nothing else in the row', async t => {
	const network = networkOf(twoBonds());
	const {runs, result} = await proveWithoutAdvice(twoBonds(), {scenario: 'switch-hangs', seed: 1});
	const hang = silentRowOf(result, 'switch:switch1');
	t.is(hang?.evidence, 'simulated');
	t.like(countHarm(hang), ['lost', 3]);
	const switchRowWith = (given: typeof runs) =>
		buildImpactTable(network, given)?.filter(({id}) => id === hang?.id);
	t.deepEqual(switchRowWith(runs), switchRowWith([]));
});

test('a cut in one direction is named where its run shows more than a lost link costs', async t => {
	const design = shippedText('campus-san-lacp-fast');
	const {result} = await proveWithoutAdvice(design, {scenario: 'ring-cable-one-way', seed: 1});
	const row = silentRowOf(result, 'cable:hv4-management');
	t.like(row, {silent: {way: 'one-way-cable'}, evidence: 'simulated'});
	t.is(row && quorumHarmOf(row), 'unstable');
	t.is(silentRowOf(withoutAdvice(design), 'cable:hv4-management'), undefined);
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
`)
			.silentFailures.filter(({id}) => id === 'switch:big1')
			.flatMap(({outcome}) => outcome.disruptions.filter(damagesData).map(({state}) => state));
	t.deepEqual(damageWith('pve1, pve2'), ['diverged']);
	t.deepEqual(damageWith('pve1, pve2, pve3'), []);
});

test('a firewall’s active-backup bond stays on a silent cable, and then nobody reaches a guest', t => {
	const result = withoutAdvice(shippedText('gallery/company-san'));
	t.deepEqual(countHarm(silentRowOf(result, 'cable:fw1-lan1')), ['holds', 0, 45, 0]);
	t.is(silentRowOf(result, 'cable:fw1-lan2'), undefined);
});
