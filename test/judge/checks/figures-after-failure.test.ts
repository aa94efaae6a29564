import test from 'ava';

import {outcome} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

/** Two rooms, joined by a fibre and by whatever the test gives them besides. */
const rooms = (backup: string): string => `
schemaVersion: 1
name: rooms
title: Two rooms
servers:
  a: {interfaces: {eth0: {address: 10.0.0.1/24}}}
  b: {interfaces: {eth0: {address: 10.0.0.2/24}}}
  c: {interfaces: {eth0: {address: 10.0.0.3/24}}}
switches:
  one: {spanningTree: rstp}
  two: {spanningTree: rstp}
cables:
  a-one: {ends: [a.eth0, one]}
  b-one: {ends: [b.eth0, one]}
  c-two: {ends: [c.eth0, two]}
  fibre: {ends: [one, two], oneWayDelay: 0.1ms}
  ${backup}
stack: {preset: corosync-3, corosync: {totem: {token: 1000}, links: [{over: eth0}]}}
requirements: {profile: none, lines: ['rtt: p99 < 5ms']}
`;

const judged = (backup: string) => outcome('figures-after-failure', networkOf(rooms(backup)));

test('a backup line as quick as the first one passes, and without one nothing is judged', t => {
	t.is(judged('spare: {ends: [one, two], oneWayDelay: 0.2ms}').status, 'pass');
	t.is(judged('').status, 'not-applicable');
});

test('a backup line beyond the limit is a risk that names the failure and the round trip', t => {
	const {status, gate, reason} = judged('spare: {ends: [one, two], oneWayDelay: 20ms}');
	t.is(status, 'fail');
	t.false(gate);
	tells(t, reason, ['fibre', '40.4 ms', 'below 5 ms']);
});

test('one on which corosync cannot live leaves no cluster after the failure', t => {
	const slow = judged('spare: {ends: [one, two], oneWayDelay: 800ms}');
	t.true(slow.gate);
	const lossy = judged('spare: {ends: [one, two], oneWayDelay: 1ms, loss: 3%}');
	t.true(lossy.gate);
	tells(t, lossy.reason, ['fibre', '3 %']);
});

/** Three rooms with a mandatory limit. Two of them have a spare line each, with these keys. */
const withSpareLines = (first: string, second: string): string => `
schemaVersion: 2
name: spares
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {room1..3: {spanningTree: rstp}}
cables:
  n1..3-lan: {ends: [n$n.eth0, room$n], oneWayDelay: 0.01ms}
  fibre2..3: {ends: [room1, room$n], rate: 10Gbit, oneWayDelay: 0.02ms}
  spare2: {ends: [room1, room2], rate: 1Gbit, ${first}}
  spare3: {ends: [room1, room3], rate: 1Gbit, ${second}}
stack: {preset: corosync-3, corosync: {links: [{over: eth0}]}}
requirements: {purpose: none, maxRtt: 2ms}
`;

test('a mandatory limit blocks exactly if the answer’s range after a failure misses it', t => {
	const lines = [
		'oneWayDelay: 0.02ms',
		'oneWayDelay: 0.02ms, jitter: 0.02ms',
		'oneWayDelay: 0.6ms, jitter: 0.6ms',
		'oneWayDelay: 0.85ms',
		'oneWayDelay: 1.1ms',
	];
	const misses = new Set(lines.filter(line => /0\.6|1\.1/.test(line)));
	for (const [first, second] of lines.flatMap(a => lines.map(b => [a, b] as const))) {
		const {answers, checks} = withoutAdvice(withSpareLines(first, second));
		const check = checks.find(({id}) => id === 'figures-after-failure');
		const isMissed = misses.has(first) || misses.has(second);
		t.is(check?.status === 'fail' && check.gate, isMissed, `${first} and ${second}`);
		t.is((answers.latency?.afterFailure?.highMs ?? Infinity) >= 2, isMissed);
	}
});

test('a detour that misses the limit only by its jitter says so', t => {
	const design = withSpareLines('oneWayDelay: 0.85ms', 'oneWayDelay: 0.6ms, jitter: 0.6ms');
	const {reason} = outcome('figures-after-failure', networkOf(design));
	tells(t, reason, ['fibre3', '1.28 ms', '2.48 ms', 'below 2 ms']);
});
