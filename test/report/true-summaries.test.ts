/** A sentence about several failures is true of each, or names the one that it is about. */
import test from 'ava';
import {check, prove, whatIf} from '../../src/app/index.ts';
import {findGuestOrderThreshold} from '../../src/judge/assumptions/guest-order.ts';
import {sumUp} from '../../src/judge/scoring/answers/statements/culprit.ts';
import {stateRecovery} from '../../src/judge/scoring/answers/statements/recovery.ts';
import {toSentence} from '../../src/judge/scoring/answers/statements/statement.ts';
import {about} from '../../src/outcome/disruptions.ts';
import type {Row} from '../../src/outcome/row.schema.ts';
import {isNoticed} from '../../src/outcome/severity.ts';
import {shownSteps} from '../../src/report/summary/steps.ts';
import {networkOf, shippedText} from '../_support/networks.ts';
import {tells} from '../_support/tells.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import {AWKWARD_DESIGNS} from './_support/claims/designs.ts';
import {LAWS_OF_SUMMARIES} from './_support/claims/of-summaries.ts';
import {writeReport} from './_support/claims/reported.ts';

const lan = (nodes: number, corosync: object): string =>
	JSON.stringify({
		schemaVersion: 2,
		name: 'lan',
		servers: {
			[`n1..${nodes}`]: {interfaces: {eth0: {address: '10.0.0.$n/24'}}},
			pi: {role: 'arbiter', interfaces: {eth0: {address: '10.0.0.99/24'}}},
		},
		switches: {sw: {}},
		cables: {[`c1..${nodes}`]: {ends: ['n$n.eth0', 'sw']}, d: {ends: ['pi.eth0', 'sw']}},
		stack: {preset: 'proxmox-ve-9', corosync: {links: [{over: 'eth0'}], ...corosync}},
	});

const losing = (row: Row, dataLostMs: number): Row => ({
	...row,
	outcome: {
		...row.outcome,
		disruptions: row.outcome.disruptions.map(entry =>
			entry.dataLostMs === undefined ? entry : {...entry, dataLostMs},
		),
	},
});

test('a fact comes with the name of the failures that it was taken from', t => {
	const {consequences: all} = withoutAdvice(lan(3, {}));
	const some = all.filter(({id}) => ['server:n1', 'server:n3'].includes(id));
	t.like(
		sumUp(some, all, ({length}) => length),
		{fact: 2, culprit: {name: 'node n1 or n3'}},
	);
	t.is(
		sumUp([], all, ({length}) => length),
		null,
	);
});

test('a failure that loses more data than a node is named with its own figure', t => {
	const judged = check(shippedText('gallery/two-rooms')).result;
	const nodes = judged.consequences.filter(({part}) => part === 'node');
	const answerWith = (switchMs: number): string => {
		const other = {id: 'switch:core', title: 'switch core', part: 'switch'};
		const consequences = [
			...nodes.map(row => losing(row, 360_000)),
			...nodes.slice(0, 1).map(row => ({...losing(row, switchMs), ...other})),
		];
		return toSentence({
			question: 'users',
			mark: 'pass',
			...stateRecovery({...judged, consequences}),
		});
	};
	t.regex(answerWith(480_000), /their node fails, losing up to 6 min.*\. If switch .?core.*8 min/);
	t.notRegex(answerWith(300_000), /core/);
});

test('a step names every node whose failure it cures', t => {
	const {result} = check(AWKWARD_DESIGNS['two nodes that each take quorum with them'] ?? '');
	tells(t, shownSteps(result).needed[0]?.why, ['helps if node n1 or n2']);
});

test('the guests of a site are not called those of its switches', t => {
	const design = JSON.stringify({
		schemaVersion: 2,
		name: 'rooms',
		sites: {east: {}, west: {}},
		servers: {
			'n1..2': {
				site: 'east',
				resources: {memory: '64GiB'},
				interfaces: {eth0: {address: '10.0.0.$n/24'}},
			},
			'n3..5': {
				site: 'west',
				resources: {memory: '64GiB'},
				interfaces: {eth0: {address: '10.0.0.$n/24'}},
			},
		},
		switches: {sw1: {site: 'east'}, sw2: {site: 'west'}},
		cables: {
			'a1..2': {ends: ['n$n.eth0', 'sw1']},
			'a3..5': {ends: ['n$n.eth0', 'sw2']},
			line: {ends: ['sw1', 'sw2']},
		},
		stack: {
			preset: 'proxmox-ve-9',
			corosync: {links: [{over: 'eth0'}]},
			ceph: {over: 'eth0', monitors: ['n3..5'], osds: {'n3..5': 2}},
		},
		services: {
			'big1..2': {server: 'n1..2', memory: '32GiB', storage: 'ceph', highlyAvailable: true},
			'small1..6': {server: 'n1..2', memory: '4GiB', storage: 'ceph', highlyAvailable: true},
		},
		requirements: {purpose: 'company-ha', survive: {site: 'restart'}},
	});
	t.regex(findGuestOrderThreshold(networkOf(design))?.text ?? '', /the guests of site .?east.? /);
});

async function listDisruptions(design: string, fault: Parameters<typeof whatIf>[1][number]) {
	const {outcome, otherSeeds} = await whatIf(design, [fault]);
	return [outcome, ...otherSeeds.map(other => other.outcome)].flatMap(
		({disruptions}) => disruptions,
	);
}

const kill = (...nodes: readonly string[]) =>
	({fault: 'node-kill', target: nodes.map(node => `node:${node}`)}) as const;

test('a freeze that is shorter than the token timeout costs no quorum (long)', async t => {
	const design = lan(3, {totem: {token: '10s'}});
	const freeze = await listDisruptions(design, {
		fault: 'node-freeze',
		target: 'node:n2',
		for: '8s',
	});
	t.like(about(freeze, 'quorum'), [{state: 'stalled'}]);
	t.false(freeze.some(isNoticed));
	t.true(about(await listDisruptions(design, kill('n1', 'n2')), 'quorum').some(isNoticed));
});

test('a majority that only waits for the QDevice is not without quorum (long)', async t => {
	const design = lan(6, {quorum: {device: {net: {host: 'pi'}}}});
	const losesQuorum = async (...nodes: readonly string[]) =>
		(await listDisruptions(design, kill(...nodes))).some(({state}) => state === 'without-quorum');
	t.false(await losesQuorum('n1'));
	t.true(await losesQuorum('n1', 'n2', 'n3', 'n4'));
});

test('each law of summaries finds its claim, and refutes it once the words say less (long)', async t => {
	const designs = [
		shippedText('tap-overlay'),
		AWKWARD_DESIGNS['two nodes that each take quorum with them'] ?? '',
	];
	const reports = await Promise.all(designs.map(async design => writeReport(await prove(design))));
	const distort = (text: string): string =>
		text
			.replaceAll(/up to \d+ min of data/g, 'up to 1 min of data')
			.replace(/It helps if .*/, 'It helps if node n1 fails.');
	for (const [title, law] of Object.entries(LAWS_OF_SUMMARIES)) {
		const verdictsOn = async (edit: (text: string) => string) => {
			const claims = await Promise.all(
				reports.map(async one => law({...one, text: edit(one.text)})),
			);
			return claims.flat().map(({isTrue}) => isTrue);
		};
		t.deepEqual(await verdictsOn(text => text), [true], title);
		t.deepEqual(await verdictsOn(distort), [false], title);
	}
});
