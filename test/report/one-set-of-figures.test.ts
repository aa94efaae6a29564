/** A report does not contradict itself: laws over the shipped designs and the drafts of `init`, and a design for each kind of warning. */
import {readdirSync} from 'node:fs';
import test from 'ava';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {flatteringGuesses} from '../../src/app/init/flattering-guesses.ts';
import {init} from '../../src/app/init/init.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {findCheckFigures} from '../../src/judge/checks/_figures.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import type {Answers} from '../../src/model/draft/answers.types.ts';
import {weightyGuesses} from '../../src/model/network/compile/answered.ts';
import {columnWidths} from '../../src/report/document/column-widths.ts';
import {findingsSection} from '../../src/report/sections/findings.ts';
import {decidingGuessText} from '../../src/report/summary/assumed.ts';
import {markedScenarios} from '../../src/report/summary/scenarios.ts';
import {shortTable} from '../../src/report/summary/short-table.ts';
import {companyDesign} from '../_support/company-design.ts';
import {loadedDesign} from '../_support/loaded-design.ts';
import {sampler} from '../_support/long.ts';
import {shippedText} from '../_support/networks.ts';
import {ownCopyOf} from '../_support/own-scenarios.ts';
import {tunnelledDesign} from '../_support/tunnelled-design.ts';
import {proveWithoutAdvice, withoutAdvice} from '../_support/without-advice.ts';
import {
	latencyBreaches,
	stricterBreaches,
	tableBreaches,
	withStricterLimit,
} from './_support/figure-laws.ts';

function breachesOf(design: Design, result = withoutAdvice(design)): readonly string[] {
	const strict = withoutAdvice(withStricterLimit(design));
	return [
		...latencyBreaches(result),
		...tableBreaches(result),
		...tableBreaches(strict),
		...stricterBreaches(result, strict),
	];
}

const sample = sampler();

const SHIPPED = ['', 'gallery/'].flatMap(folder =>
	readdirSync(`topology/${folder}`).flatMap(file =>
		file.endsWith('.yaml') ? folder + file.replace('.yaml', '') : [],
	),
);

for (const name of SHIPPED) {
	test(`${name} has one set of figures${sample()}`, t => {
		t.deepEqual(breachesOf(openDesign(shippedText(name))), []);
	});
}

const PLACES = ['room', 'rooms', 'sites', 'rented'] as const;

const DRAFTS: readonly Partial<Answers>[] = [
	...PLACES.flatMap(where => [
		{where, nodes: 2},
		{where, purpose: 'home-ha', storage: 'ceph'} as const,
		{where, purpose: 'company-ha', storage: 'ceph', network: 'redundant', nodes: 4} as const,
		{where, purpose: 'company-ha', storage: 'san', network: 'redundant'} as const,
	]),
	...(['openvpn', 'tinc', 'wireguard'] as const).flatMap(vpn => [
		{where: 'rented', vpn, purpose: 'company-ha', storage: 'zfs'} as const,
		{where: 'sites', vpn} as const,
	]),
	{network: 'mesh', storage: 'ceph', purpose: 'home-ha'},
	{where: 'rented', purpose: 'company-ha', storage: 'zfs', places: ['fsn1', 'fsn1', 'nbg1']},
];

for (const answers of DRAFTS) {
	test(`the draft for ${Object.values(answers).map(String).join(', ')} has one set of figures, and names its guesses${sample()}`, t => {
		const draft = init(answers);
		const design = openDesign(draft.text);
		t.deepEqual(breachesOf(design), []);
		// The guessed speed is forecast at both ends of its range, and has a sentence of its own.
		const weighty = draft.unanswered.filter(
			question => question.worse !== undefined && !question.assumption,
		);
		t.true(weightyGuesses(design.network).length >= weighty.length);
	});
}

/** The mark and the effects in the first screen's table, for the line of one failure. */
function lineOf(result: Result, failure: string): readonly string[] {
	const line = shortTable(result).lines.find(({rows}) => rows.some(({id}) => id === failure));
	return line === undefined ? [] : [line.tone, ...line.cells.slice(1)];
}

test('a controller’s long pause keeps its line in a table that is full (long)', async t => {
	const {text} = init({
		guests: 45,
		nodes: 3,
		where: 'room',
		network: 'redundant',
		storage: 'san',
		purpose: 'company-ha',
		firewall: 'one',
	});
	const {result} = await proveWithoutAdvice(text);
	const lines = shortTable(result).lines.map(({cells}) => cells.join(' | '));
	// The takeover lasts 30 s, and a pause that is a moment longer is rounded up.
	t.regex(lines.join('\n'), /^any controller \| holds \| all 45 pause for [34]0 s$/m);
	t.deepEqual(tableBreaches(result), []);
});

test('a tunnel’s line has its time to recover, and a tick only if corosync waits that long', t => {
	const lineWith = (overlay: string) =>
		lineOf(withoutAdvice(tunnelledDesign({overlay})), 'tunnel:vpn/n1-n2');
	// tinc notices a silent peer after its interval of 60 s and two timeouts of 5 s.
	const [tone, quorum, guests] = lineWith('');
	t.deepEqual([tone, quorum], ['risk', 'at risk for 1 min 10 s']);
	t.regex(guests ?? '', /nodes may be reset/);
	t.deepEqual(lineWith(', pingInterval: 2s, pingTimeout: 2s').slice(0, 2), [
		'pass',
		'holds: 6 s to recover',
	]);
});

test('a cable beneath slow LACP is ticked only with the fast rate', t => {
	const warned = (name: string) =>
		withoutAdvice(shippedText(name)).consequences.filter(({warning}) => warning !== undefined);
	const rows = warned('campus-san');
	t.true(rows.length > 0 && rows.every(({id}) => id.startsWith('cable:')));
	t.is(rows[0]?.warning?.finding, 'switching-vs-watchdog');
	t.deepEqual(warned('campus-san-lacp-fast'), []);
});

test('a warning marks a failure, but not its scenario, which showed no harm (long)', async t => {
	const {result} = await prove(shippedText('campus-san'), {scenario: [ownCopyOf('cable-cut')]});
	const runs = result.consequences.flatMap(row => (row.warning === undefined ? [] : row.runs));
	const tones = markedScenarios(result).flatMap(({id, tone}) => (runs.includes(id) ? [tone] : []));
	t.deepEqual([...new Set(tones)], ['pass']);
});

test('one long cell wraps by itself, and not the other columns', t => {
	const row = ['a part that has a long name', 'holds', 'an effect with many words'];
	const rows = [row, row, row, ['tunnel', 'at risk: 1 min 10 s to recover', 'none']];
	t.deepEqual(columnWidths(rows, 70), [27, 18, 25]);
	t.deepEqual(columnWidths(rows, 90), [27, 30, 25]);
});

test('a cable is not ticked if the second link takes over too late', t => {
	const design = loadedDesign({
		links: '{over: eth0, knet_ping_interval: 1s, knet_ping_timeout: 20s}, {over: eth1}',
	});
	const result = withoutAdvice(design);
	t.deepEqual(tableBreaches(result), []);
	t.is(lineOf(result, 'cable:n1-slow')[0], 'risk');
	t.is(result.consequences.find(({id}) => id === 'cable:n1-fast')?.warning, undefined);
});

test('a daemon has a line if it costs quorum and its node does not', t => {
	// pve3 is a member only through the tunnel, which also leads to the QDevice.
	const result = withoutAdvice(`schemaVersion: 1
name: tailnet
providers: {internet: {preset: internet}}
servers:
  pve1..2: {interfaces: {eth0: {address: 192.168.10.1$n/24, gateway: 192.168.10.1}}}
  pve3: {interfaces: {eth0: {address: 203.0.113.2/24, gateway: 203.0.113.1}}}
  witness: {role: arbiter, interfaces: {eth0: {address: 192.168.10.50/24, gateway: 192.168.10.1}}}
  router: {role: firewall, interfaces: {wan: {address: 198.51.100.2/24, gateway: 198.51.100.1}, lan: {address: 192.168.10.1/24}}}
switches: {lan: {}}
cables:
  pve1..2-lan: {ends: [pve$n.eth0, lan]}
  witness-lan: {ends: [witness.eth0, lan]}
  router-lan: {ends: [router.lan, lan]}
uplinks:
  home: {from: router.wan, to: internet}
  cloud: {from: pve3.eth0, to: internet}
overlays:
  ts: {kind: tailscale, members: [pve1..3, witness], subnet: 100.64.0.0/10, addresses: {pve1: 100.64.0.1, pve2: 100.64.0.2, pve3: 100.64.0.3, witness: 100.64.0.4}}
stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: {pve1: eth0, pve2: eth0, pve3: ts}}, {over: ts}]
    quorum: {device: {votes: 1, net: {host: witness, address: 100.64.0.4, algorithm: ffsplit}}}
services: {ct1..2: {server: pve1..2}}
requirements: {purpose: home}
`);
	t.is(lineOf(result, 'server:pve1')[1], 'holds');
	t.is(lineOf(result, 'daemon:pve1/overlay:ts')[1], 'lost');
});

const REPLICATED = 'highlyAvailable: true, replication: {to: [n1..3]}';

test('a stricter limit keeps the warning that load resets nodes, and invents none', t => {
	const quorumOf = (design: Design) => withoutAdvice(design).answers.quorum?.mark;
	const full = openDesign(
		tunnelledDesign()
			.replace(/ {2}ceph: .*\n/, '')
			.replace('storage: ceph, highlyAvailable: true', REPLICATED)
			.replace('home-ha', 'company-ha'),
	);
	t.deepEqual([quorumOf(full), quorumOf(withStricterLimit(full))], ['fail', 'fail']);
	t.deepEqual(breachesOf(full), []);
	const limits = 'traffic: {migration: {limit: 200Mbit}, replication: {limit: 200Mbit}}';
	const limited = openDesign(loadedDesign({guest: REPLICATED, more: limits}));
	t.is(quorumOf(withStricterLimit(limited)), quorumOf(limited));
});

test('a run that is slower than the forecast raises the figure of the check and of the answer alike', async t => {
	const design = companyDesign(3, 6);
	const {result} = await prove(design, {scenario: [ownCopyOf('under-load')]});
	const {rttMsMax, p99Ms} = findCheckFigures(result.checks, 'ring-under-load');
	t.true((p99Ms ?? 0) > (rttMsMax ?? Infinity));
	t.deepEqual(latencyBreaches(result), []);
});

test('the answer says that a load beyond the limit comes in bursts', t => {
	const {answers} = withoutAdvice(
		init({where: 'rented', places: ['together'], purpose: 'company-ha', storage: 'zfs'}).text,
	);
	t.is(answers.latency?.loaded?.excuse, 'bursts');
	t.regex(answers.latency?.text ?? '', /keeps these peaks short/);
});

test('page 1 names the guess that decides the verdict, until the design answers it', t => {
	const answers = {network: 'redundant', storage: 'san', purpose: 'company-ha'} as const;
	const textOf = (given: Partial<Answers>, isRunOfInit: boolean) => {
		const draft = init(given);
		const design = openDesign(draft.text);
		const known = isRunOfInit && {decidingGuesses: flatteringGuesses(given, draft)};
		const result = {...withoutAdvice(design), ...known};
		return decidingGuessText({result, network: design.network}) ?? '';
	};
	t.regex(textOf(answers, true), /assumed .*two controllers.* the verdict depends on it/);
	t.regex(textOf(answers, false), /assumed .*two controllers.* the verdict may depend on it/);
	t.notRegex(textOf({...answers, controllers: 'two'}, false), /controllers/);
});

test('the ramp of delays is reported in round trips, with the same figures in its scenario and its check', async t => {
	const {result} = await prove(loadedDesign(), {scenario: [ownCopyOf('latency-ramp')]});
	const happened = result.scenarios.find(({id}) => id.includes('latency-ramp'))?.happened;
	// A round trip crosses two cables twice, and the last step has 400 ms on each.
	t.is(happened, 'memberships lasted through 2 min at an estimated round trip of 1.6 s on link 0');
	t.true(result.checks.find(({id}) => id === 'latency-effects')?.reason.includes(happened ?? ''));
});

test('the heading of the findings does not stand empty', t => {
	const result = withoutAdvice(loadedDesign());
	const saysNone = (judged: Result) =>
		JSON.stringify(findingsSection(judged, [])).includes('None:');
	t.deepEqual([saysNone({...result, findings: []}), saysNone(result)], [true, false]);
});
