/** What a quick proof runs in the lab, and what it then says of that. The simulator stands in for the lab. */
import test from 'ava';
import {report} from '../../src/app/index.ts';
import {type Proof, prove} from '../../src/app/prove/prove.ts';
import type {ReplayData} from '../../src/report/replay-data.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {scenarioText} from '../_support/chaos.ts';
import {labLike} from '../_support/lab-like.ts';
import {latencyDesign} from '../_support/latency-design.ts';
import {ACTIVE_BACKUP_OFFICE} from '../_support/office.ts';
import {shippedText} from '../_support/networks.ts';
import {TWO_HALLS} from '../_support/two-halls.ts';

const quick = (text: string): Promise<Proof> => prove(text, {engine: labLike, quick: true});

const measured = ({runs}: Proof): readonly string[] =>
	runs.flatMap(({id, evidence, status}) =>
		evidence === 'measured' && status === 'completed' ? id : [],
	);

test('two sites are split, and the failure behind the worst finding runs too', async t => {
	const proof = await quick(TWO_HALLS);
	t.is(proof.result.findings[0]?.failures[0], 'switch:third-switch');
	t.deepEqual(measured(proof), ['steady-state', 'switch-down:third-switch', 'halves-apart']);
	t.deepEqual(
		proof.result.inLab?.map(({run}) => run),
		['steady-state', 'halves-apart', null, 'halves-apart', 'switch-down:third-switch'],
	);
	t.deepEqual(
		proof.result.inLab?.filter(({text}) => text.includes('same run')).map(({id}) => id),
		['partition'],
	);
	t.is(proof.result.checks.find(({id}) => id === 'split-brain-never')?.evidence, 'simulated');
});

test('the lab’s round trip names what it assumes, unless the answer on latency is a yes (long)', async t => {
	const lan = {kind: 'cables', oneWayDelayMs: 0.1} as const;
	const assumedIn = async (text: string) => {
		const {answers, inLab = []} = (await quick(text)).result;
		const row = inLab[0]?.text ?? '';
		t.regex(row, /^Below 2 ms/);
		return [
			answers.latency?.state === 'yes',
			row.includes('idle links'),
			row.includes('nobody has measured'),
		];
	};
	t.deepEqual(await assumedIn(latencyDesign(lan)), [true, false, false]);
	t.deepEqual(await assumedIn(ACTIVE_BACKUP_OFFICE.oneLink), [false, true, true]);
	const farApart = TWO_HALLS.replace('west: {}', 'west: {place: 15km}').replace(
		', length: 500m',
		'',
	);
	const {answers, inLab} = (await quick(farApart)).result;
	t.is(answers.latency?.belowTarget, 'unknown');
	t.regex(inLab?.[0]?.text ?? '', /^No verdict/);
});

test('sites are split even if their nodes’ ids alternate', async t => {
	const text = TWO_HALLS.replace(
		/ {2}e1\.\.2: .*\n.*\n/,
		['e1', 'w1', 'e2', 'w2']
			.map(
				(name, at) =>
					`  ${name}: {site: ${at % 2 === 0 ? 'east' : 'west'}, interfaces: {eth0: {address: 10.5.0.1${at}/24}}}\n`,
			)
			.join(''),
	);
	const {settled = []} =
		(await quick(text)).result.scenarios.find(({id}) => id === 'halves-apart') ?? {};
	t.deepEqual(new Set(settled.map(({members}) => members.join(' '))), new Set(['1 3', '2 4']));
});

test('a cut that only repeats the partition is left out', async t => {
	t.deepEqual(measured(await quick(shippedText('gallery/three-mini-pcs'))), [
		'steady-state',
		'servers-apart',
	]);
});

test('the four results have both engines’ figures, and every caption follows its evidence (long)', async t => {
	const proof = await quick(shippedText('tap-overlay'));
	const {inLab = []} = proof.result;
	const ids = [
		'steady-state',
		'cable-cut:node1-management',
		'multicast-blocked-cold-start',
		'servers-apart',
	];
	t.deepEqual(
		inLab.map(({run}) => run),
		ids,
	);
	t.deepEqual(measured(proof).toSorted(), ids.toSorted());
	// The cut has a figure only if it has met a link that worked.
	t.true(inLab.every(({labMs, simulatedMs}) => labMs !== null && simulatedMs !== null));
	const screen = terminalSummary(proof.result, {width: 80, colour: false, reportPath: null});
	const page = await report(proof, 'html');
	const [firstPage = ''] = page.split('For the engineer');
	for (const {text} of inLab) {
		t.true(screen.replaceAll(/\s+/g, ' ').includes(text), text);
		t.true(firstPage.includes(text), text);
	}
	t.regex(page, /Idle round trips in the lab[^]*?>p99<[^]*?>corosync link 0</);
	const data = /data-replay="([^"]*)"/.exec(page)?.[1]?.replaceAll('&quot;', '"') ?? '';
	const {scenarios, first} = JSON.parse(data) as ReplayData;
	t.regex(scenarios[first]?.title ?? '', /^Partition .*\(in the lab\)$/);
});

test('a scenario does not begin while a link is still down from the one before', async t => {
	const cut = scenarioText(
		"steps: [{fault: cable-cut, target: 'cable:node1-management'}, {wait: settled}]",
	);
	const {runs} = await prove(shippedText('tap-overlay'), {
		engine: labLike,
		scenario: ['servers-apart', cut],
	});
	t.true(runs[1]?.events.some(event => event.kind === 'knet-link' && event.state === 'down'));
});
