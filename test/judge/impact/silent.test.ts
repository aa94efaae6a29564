import test from 'ava';
import {withSilentCosts} from '../../../src/judge/impact/silent/costs.ts';
import {buildImpactTable} from '../../../src/judge/impact/table.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {listSilentNotes, listSilentPointers} from '../../../src/report/summary/silent-failures.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {twoBonds} from './_support/two-bonds.ts';

const silentCostOf = ({consequences}: Pick<Result, 'consequences'>, id: string) =>
	consequences.find(row => row.id === id)?.silent;

const listSilentIds = ({consequences}: Result): readonly string[] =>
	consequences.flatMap(({id, silent}) => (silent === undefined ? [] : id)).sort();

const firstScreen = (result: Result): string =>
	JSON.stringify([result.answers, shortTable(result).lines.map(({cells}) => cells)]);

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

test('the answers and the row name the hang, and keep their marks', t => {
	const result = withoutAdvice(twoBonds());
	for (const answer of [result.answers.quorum, result.answers.guests]) {
		t.like(answer, {state: 'partly', mark: 'pass', exceptions: [], findings: []});
		t.regex(answer?.text ?? '', /switch1 hangs/);
	}
	const line = shortTable(result).lines.find(({rows}) =>
		rows.some(({id}) => id === 'switch:switch1'),
	);
	t.is(line?.tone, 'pass');
	t.regex(line?.cells[1] ?? '', /lost if switch1 hangs/);
	t.regex(line?.cells[2] ?? '', /all 3 stop if switch1 hangs; 1 is unreachable if a cable/);
});

test('a design that notices silent failures gets no further words', t => {
	const words = /hangs|keeps its link/;
	const result = withoutAdvice(twoBonds(FAST_LACP));
	t.deepEqual(listSilentIds(result), []);
	t.deepEqual([...listSilentNotes(result), ...listSilentPointers(result)], []);
	t.notRegex(firstScreen(result), words);
	t.regex(firstScreen(withoutAdvice(twoBonds())), words);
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
		t.is(listSilentPointers(result).length, 1);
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
