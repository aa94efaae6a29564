/** What reports say about latency, ramps and guesses survives an attempt to refute it, and the score follows the answers. */
import test from 'ava';
import {sum} from 'es-toolkit/math';
import {advise, prove} from '../../../src/app/index.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {explainScoreCap} from '../../../src/report/summary/score-cap.ts';
import {terminalSummary} from '../../../src/report/terminal.ts';
import {latencyDesign} from '../../_support/latency-design.ts';
import {loadedDesign} from '../../_support/loaded-design.ts';
import {shippedText} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {refuteLatencyClaims, refuteRampClaims} from './_support/latency-laws.ts';
import {calculateScore} from '../../../src/judge/scoring/score.ts';

/** Three nodes with a switch for each link. A round trip crosses four cables. */
const twoLinks = ({first = '', second = '', priority = 1, more = ''}): string => `schemaVersion: 2
name: two-links
servers:
  n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}
switches: {a: {}, b: {}}
cables:
  n1..3-a: {ends: [n$n.eth0, a], ${first}}
  n1..3-b: {ends: [n$n.eth1, b], ${second}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1, knet_link_priority: ${priority}}]}
${more}
`;

const PING =
	'sent: 1000, received: 1000, min: 0.5ms, mean: 0.65ms, median: 0.6ms, p99: 1.5ms, p99AtLeast: 1.4ms, p99AtMost: 1.6ms, max: 1.7ms';

const DESIGNS = {
	'delays just below 2 ms': twoLinks({first: 'oneWayDelay: 0.499ms'}),
	'both links just below the owner’s limit': twoLinks({
		first: 'oneWayDelay: 0.749ms',
		second: 'oneWayDelay: 0.749ms',
		more: 'requirements: {maxRtt: 3ms}',
	}),
	'jitter whose p99 is below 2 ms': twoLinks({first: 'oneWayDelay: 0.42ms, jitter: 0.1ms'}),
	'slow wires': twoLinks({first: 'oneWayDelay: 0.45ms, rate: 10Mbit'}),
	'a tunnel just below 2 ms': latencyDesign({
		kind: 'wireguard',
		oneWayDelayMs: 0.25,
		tunnelMs: 0.99,
	}),
	'a slow spare link': twoLinks({second: 'oneWayDelay: 1.1ms'}),
	'a preferred second link': twoLinks({priority: 20}),
	'a long line': twoLinks({first: 'oneWayDelay: 2ms'}),
	'a ping with a tail': twoLinks({more: `pings: [{between: [n1, n2], ${PING}}]`}),
	'a short ping': shippedText('openvpn-two-node'),
	'a shared link': loadedDesign({
		links: '{over: eth0}, {over: eth1}',
		guest: 'highlyAvailable: true, replication: {to: [n1..3]}',
		more: 'traffic: {replication: {over: eth1}}',
	}),
	...Object.fromEntries(
		[
			'three-mini-pcs',
			'routed-mesh-ceph',
			'rented-wireguard',
			'two-rooms',
			'san-two-controllers',
		].map(name => [name, shippedText(`gallery/${name}`)]),
	),
};

test('no claim about latency, ramps or guesses can be refuted (long)', async t => {
	t.timeout(300_000);
	const tried = new Set<string>();
	const refuted: string[] = [];
	for (const [name, text] of Object.entries(DESIGNS)) {
		const laws = {...(await refuteLatencyClaims(text)), ramps: await refuteRampClaims(text)};
		for (const [law, claims] of Object.entries(laws).filter(([, {length}]) => length > 0)) {
			tried.add(law);
			refuted.push(...claims.flatMap(why => (why === null ? [] : `${name}: ${why}`)));
		}
	}
	t.deepEqual(refuted, []);
	t.is(tried.size, 6);
});

test('an idle round trip within a tenth of the limit is called close', t => {
	const answerAt = (rttMs: number, more = '') =>
		withoutAdvice(twoLinks({first: `oneWayDelay: ${rttMs / 4}ms`, more})).answers.latency?.text ??
		'';
	t.regex(answerAt(1.996), /1\.996 ms idle .*\(stated\).* close to the limit/);
	t.regex(answerAt(1.8), /close/);
	t.notRegex(answerAt(1.76), /close/);
	t.regex(answerAt(4.6, 'requirements: {profile: pve-current}'), /close to the limit/);
	t.notRegex(answerAt(4.4, 'requirements: {profile: pve-current}'), /close/);
});

test('the advice for stated delays names them', t => {
	const {checks} = withoutAdvice(
		twoLinks({
			first: 'oneWayDelay: 0.49ms, jitter: 0.05ms',
			second: 'oneWayDelay: 0.49ms, jitter: 0.05ms',
		}),
	);
	t.regex(checks.find(({id}) => id === 'ring-latency')?.remedy ?? '', /stated delays/);
});

test('a ready design with unknown latency scores below 80 everywhere, and the screen says why (long)', async t => {
	const text = twoLinks({
		more: 'overlays: {vpn: {kind: tinc, members: [n1..3], underlay: eth0, subnet: 10.8.0.0/24, addresses: {n1: 10.8.0.1, n2: 10.8.0.2, n3: 10.8.0.3}}}',
	}).replace('{over: eth0}', '{over: vpn}');
	const {result, network, runs} = await prove(text, {seed: 1});
	t.like(result, {verdict: 'ready-with-risks', answers: {latency: {mark: 'unknown'}}});
	t.true(result.score >= 70 && result.score < 80);
	t.true(
		Math.abs(100 - result.score - sum(result.findings.map(({scoreCost = 0}) => scoreCost))) < 0.5,
	);
	t.regex(
		terminalSummary(result, {width: 120, colour: false, reportPath: null}),
		/Exit code 2: latency is unknown/,
	);
	t.regex(
		explainScoreCap(result) ?? '',
		/below 80 while latency and the answer on guests are unknown/,
	);
	t.is(judge({network, runs}).score, result.score);
	t.is((await advise(text, {seed: 1})).advice.score, result.score);
});

test('only a risk or a doubt in an answer caps the score (long)', async t => {
	const {result} = await proveWithoutAdvice(shippedText('tap-overlay'), {seed: 1});
	t.is(explainScoreCap(result), null);
	for (const question of ['latency', 'quorum', 'guests'] as const) {
		for (const mark of ['pass', 'accepted', 'risk', 'unknown'] as const) {
			const answers = {...result.answers, [question]: {...result.answers[question], mark}};
			const isCapped = mark === 'risk' || mark === 'unknown';
			t.is(calculateScore({...result, answers}).score < 80, isCapped, `${question} ${mark}`);
		}
	}
});
