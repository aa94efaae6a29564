/** One plan, each risk in its own words, and parts by their role. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {advise, check} from '../../src/app/index.ts';
import {init} from '../../src/app/init/init.ts';
import {interruptionText} from '../../src/outcome/words/interruption.ts';
import {gistOf, listOpenFindings} from '../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {sheetBlocks} from '../../src/report/sheet/sheet.ts';
import {whatIfTable} from '../../src/report/sheet/what-if.ts';
import {shortTable} from '../../src/report/summary/short-table.ts';
import {shownSteps} from '../../src/report/summary/steps.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import type {Row} from '../../src/outcome/row.schema.ts';
import type {Interruption} from '../../src/outcome/fates.ts';
import {findOthersPause} from '../../src/outcome/words/short-cells.ts';
import {tells} from '../_support/tells.ts';

const cephDesign = (purpose: string): string => `schemaVersion: 1
name: office
servers:
  pve1..3:
    interfaces:
      eno1: {address: 10.1.0.$n/24}
      ens1: {address: 10.2.0.$n/24}
switches: {left: {}, right: {}}
cables:
  a1..3: {ends: [pve$n.eno1, left], rate: 1Gbit}
  b1..3: {ends: [pve$n.ens1, right], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}]}
  ceph: {over: ens1, monitors: [pve1, pve2, pve3], osds: {pve1..3: 2}}
services:
  vm1..3: {server: pve$n, storage: ceph, highlyAvailable: true}
requirements: {purpose: ${purpose}}
`;

const {result: blocked} = check(cephDesign('company-ha'));

const screenOf = (result: Result): string =>
	terminalSummary(result, {width: 80, colour: false, reportPath: null}).replaceAll(/\s+/g, ' ');

test('a blocker’s fix is its step, and buys nothing else', t => {
	const blockers = listOpenFindings(blocked).filter(({state}) => state === 'blocks');
	const planned = blocked.nextSteps.map(({change}) => change);
	t.true(blockers.length > 1);
	for (const {id, repair = ['none']} of blockers) {
		t.deepEqual(
			repair.filter(change => !planned.includes(change)),
			[],
			id,
		);
	}
});

test('nothing is settled while a blocker has only free recommended steps', t => {
	const {afterNeededSteps: _, ...rest} = blocked;
	const nextSteps = blocked.nextSteps.map(step => ({
		...step,
		need: 'recommended' as const,
		isFree: true,
	}));
	t.deepEqual(shownSteps({...rest, nextSteps}).closing, []);
});

test('a risk that a step removes on the way is reported beneath that step', t => {
	const [step] = blocked.nextSteps;
	const [model] = blocked.findings;
	if (!t.truthy(step) || !t.truthy(model)) return;
	const risk = {
		...model,
		id: 'risk:aside',
		state: 'to-decide',
		text: 'Fans hum.',
		checks: [],
		failures: [],
	} as const;
	const result = {...blocked, findings: [...blocked.findings, risk]};
	const easing = {...step, findings: [...step.findings, risk.id]};
	const lifting = {...result, nextSteps: [{...easing, removes: [risk.id]}]};
	t.deepEqual(shownSteps({...result, nextSteps: [easing]}).otherRisks.at(-1)?.text, 'Fans hum.');
	t.true(shownSteps(result).otherRisks.some(({text}) => text === gistOf(risk, result)));
	t.regex(shownSteps(lifting).needed[0]?.why ?? '', /Fans hum\./);
});

test('the nodes’ cables are named by their role', t => {
	const parts = shortTable(blocked).lines.map(({cells: [part]}) => part);
	t.true(parts.includes('a node’s Ceph cable'), String(parts));
});

test('the key has each mark of the screen, and says who allows a failure', t => {
	const withoutHa = init({network: 'redundant', purpose: 'company'}).text;
	t.regex(screenOf(check(withoutHa).result), /Key: .*○ allowed by the purpose “company”/);
	t.regex(
		screenOf(check(cephDesign('home-ha')).result),
		/○ Quorum +holds in part .* is lost if [^.]* \(allowed\)/,
	);
	t.regex(screenOf(blocked), /Key: ✕ must be fixed/);
});

const checkFlawed = (name: string): Result =>
	check(readFileSync(`test/fixtures/reality/flawed/${name}.yaml`, 'utf8')).result;

test('the answer on guests leaves the cause and the other failures to the table beneath it', t => {
	const file = 'test/fixtures/reality/owners/h09-ceph-one-storage-switch.yaml';
	const {result} = check(readFileSync(file, 'utf8'));
	const [above = '', table = ''] = screenOf(result).split('If this fails');
	for (const words of ['(no path to storage)', 'other failures also']) {
		tells(t, result.answers.guests?.text, [words]);
		t.false(above.includes(words), words);
	}
	tells(t, table.replace(/Key: .*/, ''), ['switch “lan”', 'Ceph cable', '(no path to storage)']);
});

test('beside a flaw, a missing guest network is told once, and never not at all', t => {
	for (const name of ['a36-one-storage-switch', 'a06-loss-two-percent']) {
		const screen = screenOf(checkFlawed(name));
		t.is(screen.match(/no guest network|whether users/g)?.length, 1, screen);
		t.regex(screen, /\? (?:Guests unknown t|T)he design has no guest network/);
	}
});

test('the median first screen of a design with a flaw or a risk has at most 30 lines', t => {
	const lengths = readFileSync('reports/screens.txt', 'utf8')
		.split(/^==== .*\n/m)
		.map(screen => screen.trim().split('\n'))
		.filter(([verdict = '']) => /^(?:Not ready|No fatal flaw|Ready, )/.test(verdict))
		.map(({length}) => length)
		.toSorted((a, b) => a - b);
	t.true(lengths.length > 100);
	t.true((lengths[Math.floor(lengths.length / 2)] ?? Infinity) <= 30);
});

test('page 1 marks what is only noted like what is allowed', t => {
	const findings = blocked.findings.map(finding => ({...finding, state: 'note' as const}));
	const result = {...blocked, findings};
	t.true(shortTable(result).lines.some(({tone}) => tone === 'note'));
	const table = JSON.stringify(whatIfTable(result));
	t.regex(table, /"tone":"accepted"/);
	t.notRegex(table, /"tone":"note"/);
});

const RESTART: Interruption = {
	lastsMs: 177_000,
	restarts: true,
	evidence: 'simulated',
	isUntimed: false,
};

test('the restart time holds at every moment of the failure', t => {
	t.is(interruptionText(RESTART), interruptionText({...RESTART, lastsMs: 190_000}));
});

test('the guests of other nodes pause with the storage, unless all restart', t => {
	const times = {fromMs: 0, evidence: 'simulated'} as const;
	const pause = {
		...times,
		subject: 'guest',
		ids: ['vm1', 'vm2'],
		state: 'paused',
		toMs: 30_000,
		cause: {kind: 'no-disk-path', store: 'ceph'},
	} as const;
	const rowsRestarting = (...ids: readonly string[]): readonly Row[] => {
		const restart = {
			...pause,
			ids,
			state: 'down',
			toMs: 177_000,
			cause: {kind: 'restarted'},
		} as const;
		return blocked.consequences
			.slice(0, 1)
			.map(row => ({...row, outcome: {disruptions: [restart, pause], unseen: []}}));
	};
	t.is(findOthersPause(rowsRestarting('vm1'))?.lastsMs, 30_000);
	t.is(findOthersPause(rowsRestarting('vm1', 'vm2')), null);
});

test('page 1 marks the sizes that init made up, and no others', t => {
	const pageOf = (sizes: Parameters<typeof init>[0]): string =>
		JSON.stringify(sheetBlocks(check(init({nodes: 3, ...sizes}).text)));
	t.regex(pageOf({}), /guessed the number of guests.*the RAM of a node/);
	t.notRegex(pageOf({guests: 5, nodeMemory: '64GiB'}), /the number of guests|the RAM of a node/);
});

test('the length of a fibre is offered beside the ping', t => {
	const {text} = init({nodes: 4, where: 'sites', places: ['30km'], network: 'redundant'});
	const remedies = check(text).result.findings.flatMap(({remedy}) => remedy ?? []);
	t.true(remedies.some(remedy => /`length`.*ringproof ping/.test(remedy)));
});

test('advise says how to settle each risk that is left (long)', async t => {
	t.timeout(300_000);
	const text = readFileSync('test/fixtures/reality/owners/h13-san-one-lacp-bond.yaml', 'utf8');
	const {risksLeft} = (await advise(text)).advice;
	t.true(risksLeft.some(({settlement}) => settlement.includes('shared-risk:')));
});
