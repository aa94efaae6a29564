/** `failOnHarm` finds no harm only where the expectation about that harm has an answer. */
import test from 'ava';
import {judgeTests} from '../../../../src/judge/scoring/tests/judge-tests.ts';
import {chaos, chaosTest} from '../../../_support/chaos.ts';

const design = (users: string): string => `schemaVersion: 2
name: mirrored
servers:
  n1..2: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}
  nas: {role: bystander, interfaces: {eth0: {address: 10.2.0.9/24}}}
switches: {lan: {}, storage: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, lan]}
  n1..2-storage: {ends: [n$n.eth1, storage]}
  nas: {ends: [nas.eth0, storage]}
stack: {preset: none, iscsi: {lun: {target: nas, initiators: [n1..2], over: eth1, protection: cluster-lvm}}}
services: {files: {server: n1, storage: 'iscsi:lun'${users}}}`;

const STATED = design(', users: lan, network: eth0');
const UNKNOWN = design('');

const impair = (cable: string, how: object) => ({
	fault: 'impairment',
	target: `cable:${cable}`,
	...how,
});
const CUT = {fault: 'cable-cut', target: 'cable:n2-lan', mode: 'no-carrier'};

for (const [what, text, fault, expect, outcome] of [
	[
		'users behind a lossy cable',
		STATED,
		impair('n1-lan', {loss: '30%'}),
		{users: 'reached'},
		'could-not-tell',
	],
	[
		'users beside a lossy cable',
		STATED,
		impair('n2-lan', {loss: '30%'}),
		{users: 'reached'},
		'passed',
	],
	['users on an unknown network', UNKNOWN, CUT, {users: 'reached'}, 'could-not-tell'],
	['users on a known network', STATED, CUT, {users: 'reached'}, 'passed'],
	[
		'writes on a throttled path',
		STATED,
		impair('nas', {rate: '1Mbit'}),
		{stallMax: '30s'},
		'could-not-tell',
	],
] as const) {
	test(`harm to ${what} is judged like the expectation about it`, async t => {
		const steps = [{...fault, for: '1min'}];
		t.is((await chaosTest(text, {steps, expect})).outcome, outcome);
		const other = {steps, expect: {splitBrain: 'none'}};
		t.is((await chaosTest(text, {...other, failOnHarm: true})).outcome, outcome);
		const lenient = await chaosTest(text, other);
		t.deepEqual([lenient.outcome, lenient.unwatched === null], ['passed', outcome === 'passed']);
	});
}

test('a fault that leaves the network alone needs no knowledge of the users', async t => {
	const steps = [{fault: 'node-kill', target: 'server:n2'}];
	const {outcome} = await chaosTest(UNKNOWN, {
		steps,
		expect: {services: 'running'},
		failOnHarm: true,
	});
	t.is(outcome, 'passed');
});

test('a lab that does not run the guests’ store cannot rule harm out', async t => {
	const body = `failOnHarm: true\nsteps: [${JSON.stringify(CUT)}]\nexpect: {mtu: fits}`;
	const {network, runs, result} = await chaos(body, {design: STATED});
	const withoutStore = runs.map(run => ({
		...run,
		evidence: 'measured' as const,
		events: run.events.filter(({kind}) => kind !== 'storage'),
	}));
	t.deepEqual(
		[result.outcome, judgeTests(network, withoutStore).outcome],
		['passed', 'could-not-tell'],
	);
});
