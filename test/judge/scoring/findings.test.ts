/** In which state a finding is, and who put it there. */
import test from 'ava';
import {advise} from '../../../src/app/advise/advise.ts';
import {init} from '../../../src/app/init/init.ts';
import {check} from '../../../src/app/check/check.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {findingsByFailure, listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {editDesignData} from '../../../src/model/edit/edit-design.ts';
import {answersOf} from '../../../src/report/summary/answers.ts';
import {interruptionText, roughTime} from '../../../src/outcome/words/interruption.ts';
import {terminalSummary} from '../../../src/report/terminal.ts';
import {shippedText} from '../../_support/networks.ts';
import {ownCopyOf} from '../../_support/own-scenarios.ts';
import {consequenceIn} from '../../_support/topics.ts';
import {completeResult} from '../../../src/stored/complete.ts';

const HOME = shippedText('gallery/three-mini-pcs');
const SAN = shippedText('gallery/company-san');
const CHASSIS = 'shared-risk:array-san';

const findingOf = (text: string, id: string) => findingsByFailure(check(text).result).get(id);
const screenOf = (result: Result): string =>
	terminalSummary(result, {width: 80, colour: false, reportPath: null}).trim();

/** Three nodes whose corosync and users survive any switch; the rest is the test's. */
const cluster = (parts: {
	readonly ports: string;
	readonly rest: string;
	readonly stack: string;
	readonly guests: string;
	readonly on?: string;
	readonly servers?: string;
	readonly switches?: string;
	readonly cables: string;
}): string => `schemaVersion: 1
name: three
title: Three nodes
servers:
  n1..3:
    interfaces:
      l1..2: {}
      lan: {kind: bond, ports: [l1, l2], mode: active-backup, address: 10.0.0.$n/24}
      ${parts.ports}
  ${parts.servers ?? ''}
switches: {sw1..2: {}, ${parts.switches ?? ''}}
cables:
  n1..3-l1: {ends: [n$n.l1, sw1], rate: 10Gbit}
  n1..3-l2: {ends: [n$n.l2, sw2], rate: 10Gbit}
  peer1..2: {ends: [sw1, sw2], rate: 10Gbit, lag: peer}
  ${parts.cables}
stack:
  preset: proxmox-ve-8
  corosync: {links: [{over: lan}]}
  ${parts.stack}
services:
  vm${parts.on ?? '1..3'}: {server: n$n, highlyAvailable: true, ${parts.guests}}
${parts.rest}
`;

test('a stated purpose accepts what it names, and the design is plainly ready', async t => {
	const {result} = await prove(HOME);
	t.like(findingsByFailure(result).get('switch:switch1'), {
		state: 'accepted',
		accepted: {by: 'purpose'},
		remedy: null,
	});
	t.is(result.verdict, 'ready');
	t.true(result.score < 100);
	t.notRegex(screenOf(result), /to\s+accept/i);
	t.regex(screenOf(result), /○ switch1 +lost/);
});

test('a guessed purpose accepts nothing', t => {
	const guessed = HOME.replace(/^requirements:[^]*/m, '');
	t.is(findingOf(guessed, 'server:pc1')?.state, 'to-decide');
	t.regex(findingOf(guessed, 'server:pc1')?.acceptance ?? '', /purpose: company/);
});

test('an array’s chassis is to decide, and a single point of failure, until the owner accepts it', t => {
	t.like(findingOf(SAN, CHASSIS), {state: 'to-decide', checks: ['single-points-of-failure']});
	const accepted = SAN.replace('accept: {', `accept: {"${CHASSIS}": It is serviced., `);
	t.deepEqual(findingOf(accepted, CHASSIS)?.accepted, {by: 'design', because: 'It is serviced.'});
	t.is(findingsByFailure(check(accepted).result).get(CHASSIS)?.remedy, null);
});

test('check says of a sound design that it found no flaw so far, and stays inconclusive', t => {
	const {result} = check(shippedText('gallery/company'));
	t.is(result.verdict, 'inconclusive');
	t.regex(screenOf(result), /^No flaw found so far/);
	t.notRegex(screenOf(result), /within|up to \d+ min/);
});

test('a result without findings gets them from its reasons', t => {
	const {findings: _, ...older} = check(shippedText('dedibox-gluster')).result;
	t.like(completeResult(older).findings[0], {
		state: 'blocks',
		checks: ['storage-split-brain-never'],
	});
});

test('a named scenario answers its own question first', async t => {
	const {result} = await prove(HOME, {scenario: ownCopyOf('loss-ramp')});
	t.regex(screenOf(result), /^Rising packet loss.*\n.*lasted through 2 min at [\d.]+ % loss/);
	t.notRegex(screenOf(result), /of 100/);
});

test('a controller that stops the guests of one node blocks, and that node’s own cable does not', t => {
	const design = (second: string) =>
		cluster({
			ports: 'hba1: {kind: hba}',
			cables: `n1-sas: {ends: [n1.hba1, ctl1.p1]}\n  n2..3-sas: {ends: [n$n.hba1, ${second}]}`,
			stack:
				'sas: {vms: {target: box, initiators: [n1..3], over: [hba1], protection: cluster-lvm}}',
			guests: 'storage: "sas:vms"',
			rest: 'arrays: {box: {controllers: {ctl1..2: {interfaces: {p1..3: {kind: hba}}}}}}\nrequirements: {purpose: company-ha}',
		});
	const findings = findingsByFailure(check(design('ctl2.p$n')).result);
	t.is(findings.get('server:ctl1')?.state, 'blocks');
	t.is(findings.get('cable:n1-sas')?.state, 'to-decide');
	const byHand = design('ctl2.p$n').replace('company-ha', 'company');
	t.not(findingOf(byHand, 'server:ctl1')?.state, 'blocks');
});

test('storage that stops for the MTU of its second path says so, in one finding', async t => {
	const bond = (address: string) =>
		`{kind: bond, ports: [s1, s2], mode: active-backup, address: ${address}/24, mtu: 9000}`;
	const {result} = await prove(
		cluster({
			ports: `s1..2: {}\n      store: ${bond('10.6.0.$n')}`,
			servers: `nas: {role: bystander, interfaces: {s1..2: {}, store: ${bond('10.6.0.9')}}}`,
			switches: 'st1: {mtu: 9216}, st2: {}',
			cables:
				'n1..3-s1: {ends: [n$n.s1, st1]}\n  n1..3-s2: {ends: [n$n.s2, st2]}\n  nas-s1..2: {ends: [nas.s$n, st$n]}\n  st: {ends: [st1, st2]}',
			stack: 'nfs: {vms: {server: nas, clients: [n1..3], over: store}}',
			guests: 'storage: "nfs:vms"',
			rest: 'requirements: {purpose: company-ha}',
		}),
		{scenario: ownCopyOf('switch-down')},
	);
	t.regex(result.consequences.find(({id}) => id === 'switch:st1')?.reason ?? '', /MTU of 1500/);
	t.is(findingsByFailure(result).get('switch:st1')?.id, 'path-mtu');
});

test('a guest on the host of the arbiter brick restarts like any other', t => {
	const {consequences} = check(
		cluster({
			ports: '',
			cables: '',
			stack: 'gluster: {over: lan, volumes: {vms: {bricks: [n1, n2, n3], arbiter: true}}}',
			guests: 'storage: "gluster:vms"',
			rest: '',
		}),
	).result;
	t.is(consequenceIn(consequences.find(({id}) => id === 'server:n3')), 'interrupted');
});

test('a replica that never catches up blocks, and promises no bound on the data lost', t => {
	const {result} = check(
		cluster({
			ports: '',
			cables: '',
			stack: '',
			on: '1..2',
			guests: 'disk: 4TB, group: [n$n, n3], replication: {to: [n3], every: 15min}',
			rest: 'traffic: {changedPerDay: 50%, replication: {limit: 10Mbit}}',
		}),
	);
	t.like(listOpenFindings(result)[0], {id: 'jobs-finish-in-time', state: 'blocks'});
	t.regex(answersOf(result).at(-1)?.text ?? '', /any amount of data/);
	t.notRegex(JSON.stringify(result.consequences), /15 min/);
});

test('after the first advice for HA on one switch, no switch takes all guests from their users (long)', async t => {
	const {text} = init({nodes: 2, network: 'single', storage: 'zfs', purpose: 'company-ha'});
	const {changedText} = await advise(text, {alone: true});
	const {outages, guests} = check(changedText ?? text).result.users;
	t.deepEqual(
		outages.filter(outage => outage.guests === guests),
		[],
	);
});

test('a bound is rounded outwards, and a restart is no pause', t => {
	t.deepEqual([610, 27_300, 37_000, 189_000].map(roughTime), ['1 s', '30 s', '40 s', '4 min']);
	const cell = {lastsMs: 189_000, evidence: 'simulated', isUntimed: false} as const;
	t.is(interruptionText({...cell, restarts: true}), 'restart within 4 min');
	t.is(interruptionText({...cell, restarts: false}), 'pause for 4 min');
	t.is(interruptionText({...cell, restarts: true, evidence: 'static'}), 'restart in 3 min or more');
});

test('a risk that a check finds is accepted by its name, and what blocks is not', t => {
	const accepting = (text: string, id: string): Result =>
		check(
			editDesignData(text, spec => {
				spec.requirements = {
					...spec.requirements,
					accept: {[`check:${id}`]: 'A fifth is ordered.'},
				};
			}),
		).result;
	const find = (result: Result, id: string) => result.findings.find(finding => finding.id === id);
	const old = shippedText('gallery/old-pcs');
	t.regex(find(check(old).result, 'even-votes')?.acceptance ?? '', /`check:even-votes`/);
	const accepted = accepting(old, 'even-votes');
	t.like(find(accepted, 'even-votes'), {
		state: 'accepted',
		remedy: null,
		accepted: {by: 'design', because: 'A fifth is ordered.'},
	});
	t.is(accepted.score, check(old).result.score);

	const misspelt = accepting(old, 'even-vote');
	t.is(find(misspelt, 'even-votes')?.state, 'to-decide');
	t.regex(find(misspelt, 'accept:check:even-vote')?.text ?? '', /names no check/);

	const blocked = editDesignData(old, spec => {
		spec.requirements = {...spec.requirements, maxRtt: '1us'};
	});
	t.is(find(accepting(blocked, 'ring-latency'), 'ring-latency')?.state, 'blocks');
});

test('a guess that matters keeps its threshold in the details, beside more severe findings', t => {
	const {result} = check(
		// A company is guessed to have 10 Gbit/s, which a home may not have.
		init({storage: 'ceph', purpose: 'company-ha'}).text.replace(
			'purpose: company-ha',
			'purpose: home-ha',
		),
	);
	const [matters] = result.assumed.flatMap(assumption => assumption.matters ?? []);
	t.not(listOpenFindings(result)[0]?.id, matters?.check);
	t.true(
		terminalSummary(result, {width: 80, colour: false, reportPath: null, verbose: true})
			.replace(/\s+/g, ' ')
			.includes(matters?.text ?? 'no guess matters'),
	);
});
