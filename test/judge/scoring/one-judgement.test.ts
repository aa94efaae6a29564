/** Laws on findings, answers and the lines that accept a finding, for the shipped designs and drawn ones. */
import test from 'ava';
import {mergeWith} from 'es-toolkit/object';
import type {Finding} from '../../../src/judge/scoring/findings/schema.ts';
import {describeHowToAcceptFinding} from '../../../src/report/summary/undecided.ts';
import {findById} from '../../../src/core/named-items.ts';
import {intersects} from '../../../src/core/lists.ts';
import {isFatal, listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {limitAboveMs} from '../../../src/judge/checks/_acceptance.ts';
import {pacemakerDesign} from '../../_support/realistic/pacemaker.ts';
import {parse, stringify} from 'yaml';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {range} from 'es-toolkit/math';
import {readFileSync, readdirSync} from 'node:fs';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {spreadDesign} from '../../_support/realistic/spread.ts';

const DESIGNS = [
	...readdirSync('topology', {recursive: true, encoding: 'utf8'})
		.filter(file => file.endsWith('.yaml'))
		.map(file => [file, () => readFileSync(`topology/${file}`, 'utf8')] as const),
	...range(1, 11).flatMap(seed =>
		Object.entries({realisticDesign, spreadDesign, pacemakerDesign}).map(
			([kind, draw]) => [`${kind}(${seed})`, () => draw(seed)] as const,
		),
	),
];

/** Adds the lines that the terminal prints for a finding, as its owner would. */
function paste(text: string, finding: Finding): string {
	const [, ...lines] = (describeHowToAcceptFinding(finding) ?? '')
		.replaceAll('YOUR REASON', 'We can live with it.')
		.split('\n');
	const design = parse(text) as {requirements?: object};
	const requirements = mergeWith(
		design.requirements ?? {},
		parse(lines.join('\n')) as object,
		(old: unknown, added: unknown) => (Array.isArray(old) ? old.concat(added) : undefined),
	);
	return stringify({...design, requirements});
}

for (const [name, textOf] of DESIGNS) {
	test(`${name}: no answer is better than a finding about it, and every offered line accepts its finding (long)`, t => {
		const text = textOf();
		const result = withoutAdvice(text);
		const {latency = result.storageLatency, quorum, guests} = result.answers;
		for (const [question, answer] of Object.entries({latency, quorum, users: guests})) {
			const open = listOpenFindings(result).filter(({questions}) =>
				questions.some(own => own === question),
			);
			const allowed = open.some(isFatal) ? ['fail'] : ['fail', 'unknown', 'risk'];
			t.true(answer === undefined || open.length === 0 || allowed.includes(answer.mark), question);
		}
		for (const finding of result.findings.filter(({toAccept}) => toAccept !== undefined)) {
			const left = listOpenFindings(withoutAdvice(paste(text, finding)));
			const isSame = ({id, failures}: Finding): boolean =>
				finding.id.startsWith('failures:')
					? intersects(failures, finding.failures)
					: id === finding.id;
			t.deepEqual(left.filter(isSame), [], finding.id);
		}
	});
}

const pinged = (oneWayDelay: string, requirements = ''): string =>
	`schemaVersion: 2
name: two-halls
servers:
  n1..5: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables:
  n1..4-lan: {ends: [n$n.eth0, lan]}
  far: {ends: [n5.eth0, lan], oneWayDelay: ${oneWayDelay}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home${requirements}}
`;

const offerFor = (text: string, id: string) => findById(withoutAdvice(text).findings, id)?.toAccept;

test('an offered limit allows little more than the round trip needs', t => {
	const text = pinged('1.3ms');
	const highMs = withoutAdvice(text).latency?.highMs ?? NaN;
	const [line = ''] = offerFor(text, 'ring-latency')?.lines ?? [];
	const limitMs = Number(/^rtt: p99 < ([\d.]+)ms$/.exec(line)?.[1]);
	t.true(limitMs > highMs && limitMs <= highMs + 0.1, `${line} for ${highMs} ms`);
	t.deepEqual(offerFor(pinged('1.3ms', ', profile: pve-current'), 'misses-2ms'), {lines: [line]});
});

test('no limit is offered beyond that of the platform', t => {
	t.like(findById(withoutAdvice(pinged('6ms')).findings, 'ring-latency'), {
		state: 'blocks',
		toAccept: undefined,
		acceptance: undefined,
	});
});

test('a limit lies just above its figure', t => {
	t.deepEqual([2, 2.63, 4.9, 9.95, 12, 65].map(limitAboveMs), [2.1, 2.7, 5, 10, 13, 66]);
});

test('fencing that may die with its node takes the tick from the guests, and the score below 80', async t => {
	const {result} = await proveWithoutAdvice(
		readFileSync('test/fixtures/keys/pacemaker.yaml', 'utf8'),
		{seed: 1},
	);
	t.true(result.answers.guests?.findings.includes('gap:bmc-power'));
	t.not(result.answers.guests?.mark, 'pass');
	t.true(result.score < 80);
});
