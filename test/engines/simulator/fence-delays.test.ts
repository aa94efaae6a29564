/** The delays with which a pair keeps from fencing each other. */
import test from 'ava';
import {findById} from '../../../src/core/named-items.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';

const pair = (keys: string, home = 'n1'): string => `schemaVersion: 2
name: pair
servers:
  n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}
switches: {lan: {}}
cables:
  lan1..2: {ends: [n$n.eth0, lan]}
  ring: {ends: [n1.eth1, n2.eth1]}
stack:
  preset: rhel-ha
  corosync: {links: [{over: eth1}], quorum: {two_node: true}}
  fencing: {agent: fence_ipmilan, at: lan, ${keys}}
services:
  db: {server: ${home}, storage: none, highlyAvailable: true}
`;

const RACE = `schemaVersion: 2
steps: [{fault: cable-cut, target: 'cable:ring'}, {wait: 1min}, {expect: {splitBrain: none}}]
`;

async function fencedIn(design: string, seed: number): Promise<string> {
	const {runs} = await proveWithoutAdvice(design, {scenario: RACE, seed});
	const killed = runs[0]?.events.flatMap(event =>
		event.kind === 'device' && event.state === 'killed' ? event.device : [],
	);
	return [...new Set(killed)].sort().join();
}

const raceCheck = (keys: string) => findById(withoutAdvice(pair(keys)).checks, 'fencing-race');

test('with a random delay either node may lose, and the second seed shows the tie (long)', async t => {
	const design = pair('pcmk_delay_max: 30s');
	const losers = new Set<string>();
	for (const seed of [1, 3, 4, 5, 7, 8]) {
		losers.add(await fencedIn(design, seed));
	}
	t.true(losers.has('n1') && losers.has('n2'), [...losers].join(' '));
	t.is(await fencedIn(design, 2), 'n1,n2');
});

test('the priority delay spares the node with the guest (long)', async t => {
	const keys = 'priority-fencing-delay: 15s, pcmk_delay_max: 5s';
	t.deepEqual([await fencedIn(pair(keys), 2), await fencedIn(pair(keys, 'n2'), 2)], ['n2', 'n1']);
});

test('only a lead that no draw can undo passes the check', t => {
	// Of 31 × 31 draws, 31 + 2 × 30 are within a second of each other.
	t.regex(
		raceCheck('pcmk_delay_max: 30s')?.reason ?? '',
		new RegExp(`one of ${Math.round(961 / 91)} cases`),
	);
	t.like(raceCheck('priority-fencing-delay: 15s, pcmk_delay_max: 5s'), {
		status: 'pass',
		values: {delayMs: 10_000},
	});
	t.like(raceCheck('priority-fencing-delay: 15s, pcmk_delay_max: 15s'), {status: 'fail'});
});

test('a proof waits for a delayed fence before it repairs a crash (long)', async t => {
	const {result} = await proveWithoutAdvice(pair('pcmk_delay_base: {n2: 45s}'), {
		scenario: 'node-crash',
	});
	t.like(findById(result.checks, 'comes-together-again'), {status: 'pass'});
});

test('without fencing, the forecast and a run agree that a crash of corosync runs a guest twice (long)', async t => {
	const design = pair('').replace(/fencing: .*/, 'fencing: {stonith-enabled: false}');
	const row = findById(withoutAdvice(design).consequences, 'daemon:n1/corosync');
	t.like(
		row?.outcome.disruptions.find(({subject}) => subject === 'guest'),
		{ids: ['db'], state: 'runs-twice'},
	);
	const scenario = RACE.replace(
		/\{fault: [^}]*\}/,
		"{fault: daemon-kill, target: 'node:n1', daemon: corosync}",
	);
	t.is((await proveWithoutAdvice(design, {scenario, seed: 1})).result.outcome, 'failed');
});
