/** Page 1 says what to do, offers a choice for each risk, and says what a signature approves. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {init} from '../../src/app/init/init.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {documentMarkdown} from '../../src/report/document/markdown.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import type {ReportInput} from '../../src/report/report.types.ts';
import {decisionSection, describeSigning} from '../../src/report/sheet/decision.ts';
import {priceSection} from '../../src/report/sheet/purchase.ts';
import {shippedText} from '../_support/networks.ts';

const textOf = (input: ReportInput): string =>
	documentMarkdown({title: '', blocks: [decisionSection(input), priceSection(input)]});

const PAIR = `
schemaVersion: 2
name: pair
servers:
  n1..2:
    resources: {cpuCores: 6, memory: 32GiB, disk: 1TB}
    price: 260 EUR
    interfaces: {eno1: {}, vmbr0: {kind: bridge, ports: [eno1], address: 192.168.1.2$n/24}}
switches: {desk: {kind: unmanaged, price: 25 EUR}}
cables: {n1..2-lan: {ends: [n$n.eno1, desk], rate: 1Gbit}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vmbr0}]}}
services:
  home: {server: n1, memory: 4GiB, disk: 32GiB, highlyAvailable: true, replication: {to: [n2], every: 5min}}
  dns: {server: n2, memory: 1GiB, disk: 4GiB, highlyAvailable: true, replication: {to: [n1], every: 5min}}
requirements: {purpose: home-ha}
`;

test('a design that a tested change makes ready is bought after it, and the signature covers that change (long)', async t => {
	const proof = await prove(PAIR);
	t.is(proof.result.verdict, 'not-ready');
	t.is(decisionSection(proof).title, 'Buy after one change');
	t.regex(textOf(proof), /Without it, both guests stop if node n1 or n2 fails\./);
	t.regex(textOf(proof), /To decide[^]*☐\sAccept this\s+☐\s[^☐]*, free/);
	t.regex(
		textOf(proof),
		/At least 545 EUR\.\s+There is no price yet for 1 QDevice host and 3 cables\./,
	);
	t.regex(
		describeSigning(proof.result),
		/hardware list that follows, change 1, and the choices ticked above/,
	);
});

test('a forecast approves no purchase, with or without a flaw', t => {
	for (const input of [check(PAIR), check(shippedText('gallery/company'))]) {
		t.is(decisionSection(input).title, 'Do not buy yet');
		t.regex(describeSigning(input.result), /^Signing approves no purchase/);
	}
});

test('an unknown distance is asked for before anything is bought', t => {
	const input = check(
		init({
			nodes: 3,
			where: 'rented',
			hoster: ['ovh', 'hetzner', 'scaleway'],
			storage: 'local',
			purpose: 'home',
		}).text,
	);
	t.regex(decisionSection(input).title, /^Answer \w+ questions? first$/);
	t.regex(describeSigning(input.result), /^Signing approves no purchase/);
});

const SITES = readFileSync('test/report/_support/depot.yaml', 'utf8');

test('a switch that does no more than the allowed loss of its site is a risk', t => {
	const stateOf = (text: string) =>
		check(text).result.findings.find(({failures}) => failures.includes('switch:hq-core'))?.state;
	t.is(stateOf(SITES), 'to-decide');
	t.is(stateOf(`${SITES}  survive: {shared: frozen}\n`), 'blocks', 'the owner asks for it');
	t.is(stateOf(SITES.replace('two-sites', 'company')), 'blocks', 'no site has to be survived');
	const restarted = SITES.replace('two-sites', 'two-sites-ha').replaceAll(
		'replication:',
		'highlyAvailable: true, $&',
	);
	t.is(stateOf(restarted), 'blocks', 'after the loss of the site, guests restart by themselves');
});

test('a design that is not ready shows no yearly downtime, and no report lists passed checks', async t => {
	const [flawed = '', sound = ''] = await Promise.all(
		[PAIR, shippedText('gallery/company')].map(async text => markdown.render(check(text))),
	);
	t.notRegex(flawed, /Downtime per year/);
	t.regex(sound, /Downtime per year/);
	t.notRegex(sound, /Votes cannot split evenly/);
});

test('two firewalls that each serve their own room are a risk, and no split brain (long)', async t => {
	const draft = init({
		nodes: 2,
		where: 'rooms',
		surviveSite: 'yes',
		network: 'redundant',
		firewall: 'pair',
		storage: 'zfs',
		purpose: 'company-ha',
	}).text;
	const text = `${draft}\nsharedRisks: {duct: {kind: other, cables: [line1, line2]}}\n`;
	const {result} = await prove(text);
	t.is(result.answers.quorum?.splitBrain, 'ruled-out');
	t.notRegex(result.answers.quorum?.text ?? '', /possible|two servers/);
	t.like(
		result.findings.find(({id}) => id === 'gateway-per-side'),
		{state: 'to-decide'},
	);
	t.false(check(draft).result.findings.some(({id}) => id === 'gateway-per-side'));
});

test('a ping settles the question where the hosters’ sites are', t => {
	const draft = init({
		nodes: 2,
		where: 'rented',
		hoster: ['ovh', 'hetzner'],
		thirdMachine: 'no',
		storage: 'local',
		purpose: 'home',
	}).text;
	const isAsked = (text: string) =>
		JSON.stringify(check(text).result).includes('Where are the sites?');
	t.true(isAsked(draft));
	t.false(
		isAsked(
			`${draft}\npings:\n  - {between: [node1, node2], over: vpn, mean: 3.19ms, max: 3.5ms, sent: 600, received: 600}\n`,
		),
	);
});
