/** What was not modelled or not run has no answer, and leaves the rest alone. */
import test from 'ava';
import {whatIf} from '../../../../src/app/what-if/what-if.ts';
import {CEPH_CLUSTER, chaos, chaosTest} from '../../../_support/chaos.ts';
import {proveWithoutAdvice} from '../../../_support/without-advice.ts';

const KILL = {fault: 'node-kill', target: 'node:node1'};
const CUT = {fault: 'cable-cut', target: 'cable:ring1'};
const RUNNING = {services: 'running', within: '5min'};

const withEntry = (entry: string): string => `${CEPH_CLUSTER}unconfirmed: [{${entry}}]\n`;

const outcomeOf = async (design: string, fault: object, expect: object = RUNNING) =>
	(await chaosTest(design, {steps: [fault], expect})).outcome;

const DROPPED = 'kind: dropped, text: A rule is left out., failures: [server:node1]';

test('a dropped fact opens the failures that it touches, until it is confirmed', async t => {
	t.is(await outcomeOf(withEntry(DROPPED), KILL), 'could-not-tell');
	t.is(await outcomeOf(withEntry(DROPPED), CUT), 'passed');
	t.is(await outcomeOf(withEntry(DROPPED), KILL, {quorate: 'others'}), 'passed');
	t.is(await outcomeOf(withEntry(`${DROPPED}, confirmed: true`), KILL), 'passed');
});

test('it takes a failure back too, but one without a scope only a pass', async t => {
	const hurried = {...RUNNING, within: '1min'};
	const unscoped = withEntry('kind: dropped, text: A key is left out.');
	t.is(await outcomeOf(withEntry(DROPPED), KILL, hurried), 'could-not-tell');
	t.is(await outcomeOf(unscoped, KILL, hurried), 'failed');
	t.is(await outcomeOf(unscoped, CUT), 'could-not-tell');
});

test('a what-if names the fact, and gives no all-clear', async t => {
	const {limits, outcome} = await whatIf(withEntry(DROPPED), [KILL], {seeds: 1});
	t.is(limits.filter(text => text.includes('A rule is left out.')).length, 1);
	t.true(outcome.unseen.some(({about, why}) => about === 'guests' && why === 'not-modelled'));
});

const COPIED = CEPH_CLUSTER.replace(
	'eth2: {address: 10.3.0.$n/24}',
	'eth2: {}\n      eth3: {}\n      bond0: {kind: bond, ports: [eth2, eth3], mode: active-backup, address: 10.3.0.$n/24, extraLines: [bond-min-links 2]}',
)
	.replace('  office1..5:', '  spare1..5: {ends: [node$n.eth3, office]}\n$&')
	.replace('network: eth2', 'network: bond0');

test('a copied line that no model reads opens the failures of its own cables', async t => {
	const unplug = {fault: 'cable-cut', target: 'cable:spare1', mode: 'no-carrier'};
	const confirmed = `${COPIED}unconfirmed: [{kind: dropped, text: bond-min-links 2, confirmed: true}]\n`;
	t.is(await outcomeOf(COPIED, unplug), 'could-not-tell');
	t.is(await outcomeOf(COPIED, KILL), 'passed');
	t.is(await outcomeOf(confirmed, unplug), 'passed');
	const statusIn = async (design: string) =>
		(await proveWithoutAdvice(design, {quick: true})).result.checks.find(
			({id}) => id === 'import-confirmed',
		)?.status;
	t.deepEqual([await statusIn(COPIED), await statusIn(confirmed)], ['unknown', 'not-applicable']);
});

test('`mtu: fits` has no answer where servers have lost every path', async t => {
	const statusUnder = async (fault: object) =>
		(await chaosTest(CEPH_CLUSTER, {steps: [fault], expect: {mtu: 'fits'}})).claims[0]?.status;
	t.is(await statusUnder({fault: 'switch-down', target: 'switch:storage'}), 'unknown');
	t.is(await statusUnder(CUT), 'pass');
	t.is(await statusUnder(KILL), 'pass');
});

test('a test that does not fit the design has no answer, unless its `needs` say so', async t => {
	const fitting = 'steps: [{expect: {quorate: members}}]';
	const outcomeBeside = async (body: string) => (await chaos([fitting, body])).result.outcome;
	const arbiter = 'steps: [{fault: node-kill, target: arbiter}, {expect: {quorate: members}}]';
	const address = 'steps: [{expect: {quorate: members, addresses: held}}]';
	for (const body of [arbiter, address]) {
		t.is(await outcomeBeside(body), 'could-not-tell');
		t.is(await outcomeBeside(`needs: {namedParts: true}\n${body}`), 'passed');
	}
	t.is(await outcomeBeside(`needs: {qdevice: true}\n${arbiter}`), 'passed');
});
