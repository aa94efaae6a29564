/** The engineer's part says each fact once, and accounts for everything that it folds. */
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {init} from '../../src/app/init/init.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {shownBlocks} from '../../src/report/document/blocks.ts';
import type {Blocks} from '../../src/report/document/document.types.ts';
import {html} from '../../src/report/formats/html.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {letters} from './_support/unreported-findings.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import {allChecksSection} from '../../src/report/sections/checks.ts';
import {provenanceSection} from '../../src/report/sections/provenance.ts';
import {describeClusterPurchase} from '../../src/report/sheet/purchase.ts';
import {allScenariosSection} from '../../src/report/sections/scenarios.ts';
import {findLine, listWholeTable} from './_support/whole-table.ts';
import {linkRows} from '../../src/report/summary/latency-facts.ts';
import {findWorstTestedRun, markedScenarios} from '../../src/report/summary/scenarios.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import {shippedText} from '../_support/networks.ts';

/** Each node is alone at its site, so one run stands for the loss of both. */
const THREE_SITES = init({
	nodes: 3,
	where: 'rented',
	hoster: 'hetzner',
	places: ['fsn1', 'nbg1', 'hel1'],
	storage: 'zfs',
	purpose: 'company',
}).text;

let proved: ReturnType<typeof prove> | undefined;
const proof = () => (proved ??= prove(THREE_SITES));

/** The items that are listed, and those that a folded section's title counts. */
function accountedFor(blocks: Blocks): number {
	return shownBlocks(blocks).reduce((count, block) => {
		if (block.kind === 'section' && block.role === 'counted') {
			return count + Number(/\d+$/.exec(block.title)?.[0]);
		}
		return count + (block.kind === 'list' ? block.items.length : 0);
	}, 0);
}

test('a report leaves to `--verbose` what repeats the table, or does not apply (long)', async t => {
	const input = await proof();
	const {result} = input;
	const passed = result.checks.filter(({status}) => status === 'pass');
	const details = [
		'Not applicable',
		'Covered by the failures above',
		'Reported as findings',
		'Takes at least',
		result.requirements.lines[0]?.source ?? '',
		passed[0]?.reason ?? '',
	];
	const options = {width: 2000, colour: false, reportPath: null, verbose: true};
	const missingIn = (text: string, words: readonly string[]) =>
		words.filter(one => !letters(text).includes(letters(one)));
	t.deepEqual(missingIn(terminalSummary(result, options), details), []);
	for (const text of [await markdown.render(input), await html.render(input)]) {
		t.deepEqual(missingIn(text, details), details);
		t.deepEqual(
			missingIn(
				text,
				passed.map(({title}) => title),
			),
			[],
		);
	}
});

test('`--verbose` lists or counts every scenario and every check (long)', async t => {
	const {result} = await proof();
	t.is(accountedFor(allScenariosSection(result).blocks), result.scenarios.length);
	t.is(
		accountedFor(allChecksSection(result).blocks),
		result.checks.filter(({status}) => status !== 'not-applicable').length,
	);
});

test('a scenario has the mark of the failure that it was aimed at (long)', async t => {
	const {result} = await proof();
	const inTable = (failure: string) => findLine(result, failure)?.tone;
	const ofRun = (run: string) => markedScenarios(result).find(({id}) => id === run)?.tone;
	t.not(inTable('server:node1'), inTable('site:site1'));
	t.is(ofRun('node-crash:node1'), inTable('server:node1'));
	t.is(ofRun('site-down:site1'), inTable('site:site1'));
});

test('the timeline shows the failure that stops all guests, even if it is accepted (long)', async t => {
	const {result} = await proof();
	const findings = result.findings.map(finding =>
		finding.failures.includes('provider:public')
			? {...finding, state: 'accepted' as const}
			: finding,
	);
	const accepted = {...result, findings};
	t.not(listWholeTable(accepted)[0]?.rows[0]?.id, 'provider:public');
	t.is(findWorstTestedRun(accepted), 'provider-down:public');
});

test('only the daemons of the design have a version (long)', async t => {
	const input = await proof();
	const shown = JSON.stringify(provenanceSection(input));
	const names = ['corosync', 'kronosnet', 'ceph-mon', 'openvpn', 'ucarp'];
	t.true(names.every(name => name in input.result.engine.versions));
	t.deepEqual(
		names.filter(name => shown.includes(`${name} model`)),
		['corosync', 'kronosnet'],
	);
});

test('an answer, a step and the weight of the guesses are each said once (long)', async t => {
	for (const design of [THREE_SITES, shippedText('openvpn-two-node'), shippedText('campus-san')]) {
		const input = check(design);
		const {answers, nextSteps} = input.result;
		const page = (await markdown.render(input)).replaceAll('\\', '');
		const sentences = [
			// The stored answer on quorum includes that on split brain, which has a line of its own.
			...Object.values(answers).flatMap(
				answer => answer?.text.split(/ (?=There is no split)/) ?? [],
			),
			...nextSteps.filter(({kind}) => kind === 'repair').map(({text}) => text),
		];
		t.deepEqual(
			sentences.filter(sentence => page.split(sentence).length !== 2),
			[],
		);
		t.true(page.split(/The verdict (?:does not depend|depends) on/).length <= 2);
	}
});

test('each corosync link has a row, and so has the slowest detour', t => {
	const {latency} = check(shippedText('gallery/two-rooms')).result.answers;
	t.deepEqual(latency && linkRows(latency).map(([name]) => name), [
		'Link 0 over eth0 (active)',
		'Link 1 over eth1 (spare)',
		'Active link, if cable room1-room2 fails',
	]);
});

test('storage may pause when corosync dies only if it runs on the nodes', t => {
	const mayPause = (name: string) =>
		listWholeTable(withoutAdvice(shippedText(name)))
			.filter(({rows}) => rows.some(({id}) => id.endsWith('/corosync')))
			.some(({cells}) => cells.join().includes('pause'));
	t.false(mayPause('gallery/company-san'));
	t.true(mayPause('gallery/full-mesh-ceph'));
});

const HOME = `schemaVersion: 2
name: home
servers:
  n1..3:
    interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.$n/24}}
switches: {sw: {}}
cables: {c1..3: {ends: [n$n.eth0, sw]}}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: vmbr0}]}}
services:
  web: {server: n1, replication: {to: [n2]}}
  scratch: {server: n2}
`;

test('a note gets no advice that was not tried, and the result keeps it', async t => {
	const input = check(HOME);
	const note = input.result.findings.find(({id}) => id === 'release-supported');
	t.regex(note?.remedy ?? '', /^Not tried: Install Proxmox VE 9/);
	t.regex(await markdown.render(input), /no more security updates(?![^]*Install Proxmox VE 9)/);
	t.regex(describeClusterPurchase(input.network), /storage on partly replicated local disks\.$/);
});
