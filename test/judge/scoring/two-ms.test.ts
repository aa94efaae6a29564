/** What the 2 ms and a short ping do to a verdict. */
import test from 'ava';
import {advise} from '../../../src/app/advise/advise.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {explore} from '../../../src/app/explore/explore.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {adviceDocument} from '../../../src/cli/advise/advice-text.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {pipelineOf} from '../../../src/judge/scoring/pipeline.ts';
import {compareRisks} from '../../../src/judge/scoring/score.ts';
import {explorationDocument} from '../../../src/report/exploration/document.ts';
import {badge} from '../../../src/report/formats/badge.ts';
import {html} from '../../../src/report/formats/html.ts';
import {markdown} from '../../../src/report/formats/markdown.ts';
import {verdictText} from '../../../src/report/summary/findings.ts';

const apart = (rttMs: number, requirements = ''): string => `
schemaVersion: 1
name: apart
title: Three nodes
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, sw], rate: 10Gbit, oneWayDelay: ${rttMs / 4}ms}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home, ${requirements}}`;

const forecast = (text: string) => judge({network: loadNetwork(text, 'design.yaml'), runs: []});

const missesIn = (text: string): readonly string[] =>
	listOpenFindings(forecast(text)).flatMap(({id, missesTwoMs}) => (missesTwoMs === true ? id : []));

test('a ready design that misses 2 ms says so everywhere, scores below 80 and exits with 3', async t => {
	const proof = await prove(`${apart(3.6)}\nservices: {vm: {server: n1}}`);
	const {result} = proof;
	t.is(result.verdict, 'ready-with-risks');
	t.true(result.score >= 70 && result.score < 79.5, `${result.score}`);
	const costs = result.findings.reduce((all, {scoreCost = 0}) => all + scoreCost, 0);
	t.true(Math.abs(100 - costs - result.score) < 0.5);
	t.is(pipelineOf(result).exitCode, 3);
	t.like(result.answers.latency, {state: 'no', mark: 'risk', findings: ['misses-2ms']});
	t.is(verdictText(result), 'Ready, but misses 2 ms');
	for (const format of [badge, markdown, html]) {
		t.regex(await format.render(proof), /ready, but misses 2\sms/i, format.id);
	}
	t.true(
		Math.abs(compareRisks(forecast(proof.designText), result)) < 1,
		'the lower band is no risk of its own',
	);
});

test('advise and explore word the miss like the first screen (long)', async t => {
	t.timeout(120_000);
	const {advice} = await advise(apart(3.6));
	t.regex(adviceDocument(advice).meta ?? '', /Ready, but misses 2 ms/);
	const {exploration} = await explore(apart(3.6), {depth: 1, simulate: 'none'});
	t.regex(
		JSON.stringify(explorationDocument(exploration)),
		/No fatal flaw so far, but misses 2 ms/,
	);
});

test('one finding stands for the miss, whatever the platform allows', t => {
	t.deepEqual(missesIn(apart(1.9)), []);
	t.deepEqual(missesIn(apart(2)), ['misses-2ms']);
	t.deepEqual(missesIn(apart(7)), ['ring-latency']);
	t.deepEqual(missesIn(apart(3, 'profile: pve-2ms')), ['ring-latency']);
	t.deepEqual(missesIn(apart(40, 'profile: rhel-ha')), ['misses-2ms']);
	t.deepEqual(missesIn(apart(3, 'profile: none')), ['misses-2ms']);
});

test('a limit of the owner’s takes the place of the 2 ms', t => {
	const ownersLimits = [
		'maxRtt: 4ms',
		'lines: ["rtt: p99 < 4ms"]',
		'accept: {"check:ring-latency": It works.}',
	];
	for (const requirements of ownersLimits) {
		t.deepEqual(missesIn(apart(3, requirements)), [], requirements);
	}
	t.is(forecast(apart(3, 'maxRtt: 2ms')).verdict, 'not-ready');
});

test('the answer names the platform’s limit where that is missed too', t => {
	for (const rttMs of [7, 20]) {
		t.regex(
			forecast(apart(rttMs)).answers.latency?.text ?? '',
			/Proxmox VE asks for 5\sms.*10\sms/,
		);
	}
});

type Line = {readonly nodes: number; readonly place: string; readonly medium: string};

/** The last node is at another site, behind a line of this medium. */
const stretched = ({nodes, place, medium}: Line): string => `
schemaVersion: 1
name: stretched
title: One node elsewhere
sites: {a: {place: Paris}, b: {place: ${place}}}
providers: {net: {preset: routed}}
servers:
  n1..${nodes - 1}: {site: a, interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}}
  far: {site: b, interfaces: {eth0: {address: 198.18.9.2/24, gateway: 198.18.9.1}}}
uplinks:
  n1..${nodes - 1}-line: {from: n$n.eth0, to: net}
  far-line: {from: far.eth0, to: net, medium: ${medium}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home, survive: {component: accept}}
`;

const shortPing = (usualMs: number, slowestMs: number): string =>
	`pings: [{between: [n1, far], received: 10, min: ${usualMs}ms, mean: ${(9 * usualMs + slowestMs) / 10}ms, median: ${usualMs}ms, max: ${slowestMs}ms}]`;

/** 2: something blocks. 1: something is to decide. */
const gravityOf = (text: string): number =>
	Math.max(0, ...listOpenFindings(forecast(text)).map(({state}) => (state === 'blocks' ? 2 : 1)));

for (const nodes of [3, 4]) {
	test(`with ${nodes} nodes, a ping of ten replies never lifts a blocker or the last risk`, t => {
		const lines = ['5km', '40km', '150km'].flatMap(place =>
			['ethernet', 'ftth', 'dsl'].map(medium => ({nodes, place, medium})),
		);
		const before = lines.map(line => gravityOf(stretched(line)));
		t.true(before.includes(2));
		lines.forEach((line, index) => {
			for (const ping of [shortPing(1.6, 1.8), shortPing(3.8, 9.7), shortPing(7, 8)]) {
				t.true(
					gravityOf(stretched(line) + ping) >= (before[index] ?? 0),
					`${line.place} ${line.medium} ${ping}`,
				);
			}
		});
	});
}

test('while one node has no path, the other pairs can miss 2 ms, but earn no tick', async t => {
	for (const [rttMs, state] of [
		[0.4, 'unknown'],
		[3.6, 'no'],
	] as const) {
		const text = apart(rttMs).replace('n1..3-lan', 'n1..2-lan');
		const {result} = await prove(text);
		for (const {answers} of [forecast(text), result]) {
			t.like(answers.latency, {state, belowTarget: state});
		}
	}
});
