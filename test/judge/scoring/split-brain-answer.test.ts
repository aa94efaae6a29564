/** Storage and addresses can split without corosync, so such a design has an answer on split brain too. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {answersOf} from '../../../src/report/summary/answers.ts';
import {shippedText} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {storedWithout} from '../../_support/migrated.ts';

const splitBrainOf = (result: Result) => answersOf(result).find(({id}) => id === 'split-brain');

/** Two holders of an address that hear each other over one cable, while a client on each side keeps its own. */
const holders = (role: string): string => `
schemaVersion: 2
name: holders
servers:
  h1..2: {${role}interfaces: {eth0: {address: 10.4.0.$n/24}}}
  c1..2: {interfaces: {eth0: {address: 10.4.0.1$n/24}}}
switches: {sw1..2: {}}
cables:
  h1..2-lan: {ends: [h$n.eth0, sw$n]}
  c1..2-lan: {ends: [c$n.eth0, sw$n]}
  trunk: {ends: [sw1, sw2]}
stack: {preset: none}
addresses:
  www: {kind: keepalived, address: 10.4.0.100/24, over: eth0, holders: {h1: {priority: 150}, h2: {priority: 100}}}
`;

test('two Gluster bricks without corosync can split', t => {
	const result = withoutAdvice(readFileSync('test/fixtures/statements/two-bricks.yaml', 'utf8'));
	t.like(splitBrainOf(result), {tone: 'fail', word: 'possible'});
	t.is(result.answers.quorum, undefined);
});

test('with an arbiter brick, only a run that cuts the network gives a tick', async t => {
	const text = shippedText('gallery/gluster-pair-arbiter');
	const toneAfter = async (scenario: string) =>
		splitBrainOf(
			(await proveWithoutAdvice(text, {scenario: [findShippedScenario(scenario)]})).result,
		)?.tone;
	t.is(splitBrainOf(withoutAdvice(text))?.tone, 'unknown');
	t.is(await toneAfter('steady-state'), 'unknown');
	t.is(splitBrainOf((await proveWithoutAdvice(text)).result)?.tone, 'pass');
});

test('the address of a service that a cut cable leaves on two servers is a split brain', t => {
	const answer = splitBrainOf(withoutAdvice(holders('')));
	t.regex(answer?.word ?? '', /^possible/);
	t.regex(answer?.cause ?? '', /trunk/);
});

test('two firewalls that a cut cable separates are a risk of their own, and no split brain', async t => {
	const {result} = await proveWithoutAdvice(holders('role: firewall, '));
	t.like(splitBrainOf(result), {tone: 'pass', word: 'none'});
	t.like(
		result.findings.find(({id}) => id === 'gateway-per-side'),
		{state: 'to-decide'},
	);
	t.like(result.consequences.find(({id}) => id === 'cable:trunk')?.outcome.disruptions, [
		{state: 'held-twice', cause: {kind: 'gateway-per-side'}},
	]);
});

test('a saved run that does not say why its gateway was down gets no tick', async t => {
	const {result} = await proveWithoutAdvice(holders('role: firewall, '));
	// The migration of such a run takes the address for one that nobody holds.
	const consequences = result.consequences.map(row => ({
		...row,
		outcome: {
			...row.outcome,
			disruptions: row.outcome.disruptions.filter(({state}) => state !== 'held-twice'),
		},
	}));
	t.not(splitBrainOf(storedWithout({...result, consequences}, 'holders'))?.tone, 'pass');
});

test('a design in which nothing can split is not asked', t => {
	const text = holders('').replace(/addresses:[^]*/, '');
	t.is(splitBrainOf(withoutAdvice(text)), undefined);
});
