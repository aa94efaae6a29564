import type {Result} from '../../src/judge/scoring/result.types.ts';
import {readFileSync} from 'node:fs';
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {answersOf} from '../../src/report/summary/answers.ts';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {limitsText, linkRows} from '../../src/report/summary/latency-facts.ts';
import {terminalSummary} from '../../src/report/terminal.ts';

/** Three nodes on bonds whose standby cables are slow: one of them in the path adds 3 ms to a round trip. */
const SLOW_STANDBY = JSON.stringify({
	schemaVersion: 1,
	name: 'slow-standby',
	title: 'Slow standby cables',
	servers: Object.fromEntries(
		[1, 2, 3].map(n => [
			`n${n}`,
			{
				interfaces: {
					eth0: {},
					eth1: {},
					bond0: {
						kind: 'bond',
						mode: 'active-backup',
						ports: ['eth0', 'eth1'],
						address: `10.0.0.${n}/24`,
					},
				},
			},
		]),
	),
	switches: {sw: {}},
	cables: Object.fromEntries(
		[1, 2, 3].flatMap(n =>
			['0.1ms', '1.6ms'].map((oneWayDelay, port) => [
				`n${n}-${port}`,
				{ends: [`n${n}.eth${port}`, 'sw'], oneWayDelay, jitter: '0ms'},
			]),
		),
	),
	stack: {preset: 'proxmox-ve-9'},
});

const detailsOf = (result: Result): string =>
	terminalSummary(result, {width: 100, colour: false, reportPath: null, verbose: true}).replaceAll(
		/\s+/g,
		' ',
	);

const linksOf = ({answers: {latency}}: Result) => (latency ? linkRows(latency) : []);

test('latency is given healthy and after the worst failure, against 2 ms and the verdict’s limit', t => {
	const {result} = check(SLOW_STANDBY);
	const [latency] = answersOf(result);
	t.like(latency, {
		tone: 'accepted',
		question: 'Is latency below 2 ms?',
		text: 'Latency can exceed 2 ms: 0.4 ms idle, 3.4 ms if cable n1-0 fails (stated). Typically 3.4 ms, within the limit of 5 ms.',
	});
	const strict = SLOW_STANDBY.replace(/}$/, ', "requirements": {"maxRtt": "2ms"}}');
	t.like(answersOf(check(strict).result)[0], {
		tone: 'fail',
		question: 'Is latency below 2 ms?',
		text: 'Latency can exceed 2 ms: 0.4 ms idle, 3.4 ms if cable n1-0 fails (stated). Your limit is 2 ms.',
	});
	t.regex(detailsOf(result), /\(active\) 0.4 ms .*if cable n\d-0 fails 3.4 ms/);
	t.regex(limitsText(result), /p99 below 5 ms \(Proxmox VE/);
});

test('the injected ramp counts neither for the idle figure nor as a margin', async t => {
	const {result} = await prove(SLOW_STANDBY);
	const [[, idle = '', loaded = ''] = []] = linksOf(result);
	t.regex(idle, /^0.4\d* ms$/);
	t.notRegex(linksOf(result).flat().join(' '), /\b\d{3,} ms(?<!\.\d+ ms)/);
	t.regex(loaded, /^not tested/);
	t.deepEqual(result.answers.quorum?.exceptions, ['switch:sw']);
	t.regex(answersOf(result)[1]?.text ?? '', /^Quorum is lost if switch “sw” fails/);
});

test('the owner of HA guests learns how long the whole network may be down', t => {
	const company = readFileSync('topology/gallery/company.yaml', 'utf8');
	const safeOutage = /all corosync links are down for more than 41 s/;
	t.regex(detailsOf(check(company).result), safeOutage);
	t.notRegex(detailsOf(check(SLOW_STANDBY).result), /all corosync links are down/);
});

test('split brain is possible with two_node, and open where only a run can tell', t => {
	const split = (text: string): string => answersOf(check(text).result)[2]?.word ?? '';
	const pair = JSON.parse(SLOW_STANDBY, (key, value: unknown) =>
		key.startsWith('n3') ? undefined : value,
	) as object;
	t.regex(
		split(
			JSON.stringify({
				...pair,
				stack: {preset: 'proxmox-ve-9', corosync: {quorum: {two_node: true}}},
			}),
		),
		/^possible/,
	);
	t.regex(split(readFileSync('topology/reference-two-node-qdevice.yaml', 'utf8')), /^unknown/);
});

test('--max-rtt is a gate after a failure too, and stays with the saved run', async t => {
	const out = await ownFolder(t);
	const file = join(out, 'design.yaml');
	await writeFile(file, SLOW_STANDBY);
	const exitOf = async (...args: string[]): Promise<number> => (await ringproofHere(args)).exitCode;
	t.not(await exitOf('check', file, '--max-rtt', '4ms'), 1);
	t.is(await exitOf('check', file, '--max-rtt', '2ms'), 1);
	t.is(await exitOf('check', file, '--max-rtt', '2'), 64);
	const {exitCode, stdout} = await ringproofHere([
		'prove',
		file,
		'--engine',
		'simulator',
		'--max-rtt',
		'2ms',
		'--verbose',
		'--out',
		out,
	]);
	t.is(exitCode, 1);
	t.regex(stdout, /--seed 1 --max-rtt 2ms/);
	t.is(await exitOf('recheck', join(out, 'latest')), 1);
});
