/** Users count whether the design names them or not, and what is unknown never counts in its favour. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {compareResults} from '../../../src/app/compare/compare.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {github} from '../../../src/report/formats/github.ts';
import {html} from '../../../src/report/formats/html.ts';
import {junit} from '../../../src/report/formats/junit.ts';
import {markdown} from '../../../src/report/formats/markdown.ts';
import {answersOf} from '../../../src/report/summary/answers.ts';

import {terminalSummary} from '../../../src/report/terminal.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {openPlay} from '../../../src/studio/play/play.ts';
import {lineOf, viewOf} from '../../studio/_play.ts';
import {networkOf} from '../../_support/networks.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {consequenceIn, countIn, worstIn} from '../../_support/topics.ts';
import {evidenceOn} from '../../../src/outcome/blind-spots.ts';
import {isPauseUnknown} from '../../../src/outcome/fates.ts';
import {usersOutageOf} from '../../../src/outcome/rows.ts';

type Parts = Partial<
	Record<'interfaces' | 'servers' | 'cables' | 'guest' | 'ceph' | 'accept', string>
>;

/** Three nodes whose corosync and Ceph survive any single failure; the guests' network is what differs. */
const design = ({
	interfaces = '',
	servers = '',
	cables = '',
	guest = '',
	ceph = '',
	accept = '',
}: Parts) => `
schemaVersion: 1
name: guests
title: Guests
servers:
  pve1..3:
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
      eth2: {}
      eth3: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: 802.3ad, lacpRate: fast, address: 10.3.0.$n/24}
      ${interfaces.replaceAll('\n', '\n      ')}
  ${servers}
switches:
  ring1..2: {}
  back1..2: {mlag: back, keepalive: true}
${['lan1', 'lan2', 'office1', 'office2'].flatMap(name => (cables.includes(name) ? `  ${name}: {}` : [])).join('\n')}
cables:
  pve1..3-ring1: {ends: [pve$n.eth0, ring1]}
  pve1..3-ring2: {ends: [pve$n.eth1, ring2]}
  pve1..3-back1: {ends: [pve$n.eth2, back1], rate: 25Gbit}
  pve1..3-back2: {ends: [pve$n.eth3, back2], rate: 25Gbit}
  peer1..2: {ends: [back1, back2], rate: 100Gbit, lag: peer}
  ${cables.replaceAll('\n', '\n  ')}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph: {monitors: [pve1..3], over: bond0, osds: {pve1..3: 4}${ceph}}
services:
  vm1..6: {server: pve1..3, storage: ceph, highlyAvailable: true${guest}}
requirements: {purpose: company-ha, accept: {${accept}}}
`;

const ONE_NIC = {
	interfaces:
		'eth4: {}\nvmbr0: {kind: bridge, ports: [eth4], address: 10.0.0.$n/24, gateway: 10.0.0.254}',
	cables: 'pve1..3-lan1: {ends: [pve$n.eth4, lan1]}',
};
const FIREWALL = {
	...ONE_NIC,
	servers: 'gate: {role: bystander, forwards: true, interfaces: {eth0: {address: 10.0.0.254/24}}}',
	cables: `${ONE_NIC.cables}\ngate-lan1: {ends: [gate.eth0, lan1]}`,
};
const BONDED = {
	interfaces:
		'eth4: {}\neth5: {}\nbond1: {kind: bond, ports: [eth4, eth5], mode: active-backup}\nvmbr0: {kind: bridge, ports: [bond1], address: 10.0.0.$n/24}',
	cables: `${ONE_NIC.cables}\npve1..3-lan2: {ends: [pve$n.eth5, lan2]}\ntrunk1..2: {ends: [lan1, lan2], lag: trunk}`,
};

const resultOf = (parts: Parts): Result => check(design(parts)).result;
const rowOf = ({consequences}: Result, id: string) => consequences.find(row => row.id === id);
const lostWith = ({users}: Result) => users.outages.flatMap(({failures}) => failures);
const statusOf = ({checks}: Result, id: string) =>
	checks.find(checkResult => checkResult.id === id)?.status;

test('harm to assumed users is a named risk, and only a bridge without any link fails a design', t => {
	const result = resultOf(FIREWALL);
	t.regex(result.users.assumption ?? '', /through vmbr0 and the gateway gate/);
	t.deepEqual(lostWith(result).slice(0, 3).sort(), [
		'cable:gate-lan1',
		'server:gate',
		'switch:lan1',
	]);
	t.like(result.users.outages.slice(0, 2), [
		{failures: ['switch:lan1'], guests: 6, guestsRun: true},
		{guests: 6, guestsRun: true},
	]);
	t.deepEqual(
		result.users.outages
			.slice(0, 2)
			.map(
				({failures}) =>
					result.findings.find(finding => finding.failures.includes(failures[0] ?? ''))?.state,
			),
		['blocks', 'to-decide'],
	);
	t.like(result.users.outages.at(-1), {guests: 2});
	const accepting = resultOf({...FIREWALL, accept: '"switch:lan1": A spare lies beside it.'});
	t.is(statusOf(accepting, 'required-failures-survived'), 'pass');
	t.is(statusOf(accepting, 'single-points-of-failure'), 'fail');
	t.deepEqual(lostWith(resultOf(BONDED)), []);
});

test('a bridge without an address is taken for the guests’, before that of the management', t => {
	const result = resultOf({
		interfaces: `${BONDED.interfaces}\neth6: {}\nvmbr1: {kind: bridge, ports: [eth6]}`,
		cables: `${BONDED.cables}\npve1..3-guests: {ends: [pve$n.eth6, office1]}`,
	});
	t.is(lostWith(result)[0], 'switch:office1');
});

test('the users’ own switch is not the cluster’s fault, unless the guests hang on it too', t => {
	const offices = `${BONDED.cables}\nup1: {ends: [office1, lan1]}\nup2: {ends: [office2, lan2]}`;
	const oneOffice = resultOf({...BONDED, cables: offices, guest: ', users: office1'});
	const own = rowOf(oneOffice, 'switch:office1');
	t.is(own?.status, 'survived');
	t.like(own && usersOutageOf(own), {isLate: false, isOwnSwitch: true});
	t.is(rowOf(oneOffice, 'switch:lan1')?.status, 'violated');
	const two = resultOf({...BONDED, cables: offices, guest: ', users: [office1, office2]'});
	t.is(consequenceIn(rowOf(two, 'switch:office1'), 'users'), 'unnoticed');
	t.is(rowOf(two, 'switch:lan1')?.status, 'survived');
	t.is(consequenceIn(rowOf(two, 'switch:lan1'), 'users'), 'down');
	t.is(rowOf(resultOf({...ONE_NIC, guest: ', users: lan1'}), 'switch:lan1')?.status, 'violated');
});

test('without a guest network, users are unknown, and the terminal says so', t => {
	const result = resultOf({});
	t.like(rowOf(result, 'switch:ring1')?.outcome.unseen, [
		{about: 'users', why: 'no-guest-network'},
	]);
	t.is(consequenceIn(rowOf(result, 'server:pve1'), 'users'), 'interrupted');
	t.like(worstIn(rowOf(result, 'server:pve1'), 'users')[0], {state: 'down'});
	t.like(answersOf(result).at(-1), {id: 'users', tone: 'unknown'});
	const text = terminalSummary(result, {width: 200, colour: false, reportPath: null});
	t.regex(text, /\? Guests +unknown +the design has no guest network/);
});

test('every format answers the third question, and says who accepted what stops the guests (long)', async t => {
	const proof = await prove(
		design({...FIREWALL, accept: '"server:gate": A spare is on the shelf.'}),
	);
	const texts = await Promise.all(
		[html, markdown, junit, github].map(async ({render}) => render(proof)),
	);
	t.regex(texts[0] ?? '', /<a href="#costs">(?:Guests |If [^<]* (?:stop|stay|unreachable))/);
	for (const text of texts.slice(1)) {
		t.regex(text, /Do the guests stay available\?/);
	}
	for (const text of texts.slice(0, 2)) {
		t.regex(text, /server “gate”.*Accepted because.*A spare is on the shelf/s);
		t.regex(text, /identical to a tested one/);
	}
	t.regex(texts[2] ?? '', /Accepted: If server “gate” fails, all 6 guests are unreachable/);
	t.regex(texts[0]?.split('id="plan"')[0] ?? '', /Accepted: “A spare is on the shelf\.”/);
	const servers = proof.result.consequences.filter(({id}) => id.startsWith('server:pve'));
	t.deepEqual(
		servers.map(row => countIn(row, 'users')),
		[6, 6, 6],
	);
});

test('the score falls with each single point of failure, accepted or not, and an unknown network is no gain', t => {
	const [bonded = 0, oneNic = 0, firewall = 0] = [BONDED, ONE_NIC, FIREWALL].map(
		parts => resultOf(parts).score,
	);
	t.true(bonded > oneNic && oneNic > firewall, `${bonded} ${oneNic} ${firewall}`);
	t.is(resultOf({...FIREWALL, accept: '"server:gate": A spare is on the shelf.'}).score, firewall);
	t.true(resultOf({}).score < bonded);
});

test('a stall that no model shows is unknown, and compare does not call it better', async t => {
	const proofOf = async (ceph: string) =>
		(await prove(design({...BONDED, ceph}), {scenario: [findShippedScenario('node-crash')]}))
			.result;
	const [known, unknown] = [await proofOf(''), await proofOf(', failure_domain: osd')];
	const peer = rowOf(unknown, 'cable:peer1');
	t.deepEqual(peer && [isPauseUnknown(peer), evidenceOn(peer, 'storage')], [true, 'static']);
	const blind = {
		...known,
		consequences: known.consequences.map(row => ({
			...row,
			outcome: {
				disruptions: row.outcome.disruptions.filter(({subject}) => subject !== 'store'),
				unseen: [{about: 'storage', why: 'untimed'} as const],
			},
		})),
	};
	t.like(
		compareResults(known, blind).failures.find(({id}) => id === 'server:pve1'),
		{worse: [null, null], unknown: [false, true]},
	);
});

test('the studio tells when nobody reaches guests that run', async t => {
	const network = networkOf(design(FIREWALL));
	const play = await openPlay({network, seed: 1});
	await play.act({fault: 'switch-down', target: 'switch:lan1', id: 'b1'});
	await play.pass(2000);
	const view = viewOf(network, play);
	t.true(lineOf(view, 'Guests').isHarm);
	t.regex(lineOf(view, 'Guests').text, /all 6 guests are unreachable: no path to the gateway gate/);
	t.is(view.story.filter(({title}) => title.includes(' unreachable')).length, 1);
});

test('the loss of a pair of firewalls is judged like the loss of a single one', t => {
	const pair = {
		...ONE_NIC,
		servers:
			'gate1..2: {role: bystander, forwards: true, interfaces: {eth0: {address: 10.0.0.25$n/24}}}',
		cables: `${ONE_NIC.cables}\ngate1..2-lan1: {ends: [gate$n.eth0, lan1]}`,
	};
	const shared =
		'addresses: {vip: {kind: keepalived, address: 10.0.0.254/24, over: eth0, holders: {gate1: {priority: 150}, gate2: {priority: 100}}}}';
	const stateOf = (text: string, devices: string) =>
		withoutAdvice(`${text}\nsharedRisks: {rack: {devices: [${devices}]}}`).findings.find(
			({failures}) => failures.includes('shared-risk:rack'),
		)?.state;
	t.is(stateOf(design(FIREWALL), 'gate'), 'to-decide');
	t.is(stateOf(design(pair) + shared, 'gate1, gate2'), 'to-decide');
	// Users that the design names make it block.
	const named = (gateway: string) => ({guest: `, users: lan1, gateway: ${gateway}`});
	t.is(stateOf(design({...FIREWALL, ...named('gate')}), 'gate'), 'blocks');
	t.is(stateOf(design({...pair, ...named('vip')}) + shared, 'gate1, gate2'), 'blocks');
});
