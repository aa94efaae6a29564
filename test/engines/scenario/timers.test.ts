/** "Settled" waits for the timers that a fault has started, and for no others. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {WAITED} from '../../../src/engines/interface/stored-words.ts';
import {patienceFor} from '../../../src/engines/scenario/patience.ts';
import {watchTimers} from '../../../src/engines/scenario/timers/index.ts';
import {chaosTest} from '../../_support/chaos.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {isNoticed} from '../../../src/outcome/severity.ts';
import {isReset} from '../../../src/engines/interface/resets.ts';

const NODES = 'n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}';
const KNET = 'stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}';

const design = (body: string): string => `schemaVersion: 2\nname: timers\n${body}\n`;

const snooping = (querier: 'core' | 'access', stack = KNET.replace('ve-9', 've-5')): string =>
	design(`servers: {${NODES}}
switches:
  access: {igmpSnooping: true, igmpQuerier: ${querier === 'access'}}
  core: {igmpSnooping: true, igmpQuerier: ${querier === 'core'}}
cables: {n1..3-lan: {ends: [n$n.eth0, access]}, trunk: {ends: [access, core]}}
${stack}`);

const SLOW_LACP = design(`servers:
  n1..3:
    interfaces:
      a: {}
      b: {}
      eth0: {kind: bond, ports: [a, b], mode: 802.3ad, lacpRate: slow, address: 10.1.0.$n/24}
switches: {sw: {}}
cables: {n1..3-a: {ends: [n$n.a, sw]}, n1..3-b: {ends: [n$n.b, sw]}}
${KNET}`);

const TRIANGLE = design(`servers: {${NODES}}
switches: {s1..3: {spanningTree: stp}}
cables:
  n1..3-lan: {ends: [n$n.eth0, s$n]}
  s1-s2: {ends: [s1, s2]}
  s1-s3: {ends: [s1, s3]}
  s2-s3: {ends: [s2, s3]}
${KNET}`);

const WITH_HA = design(`servers: {${NODES}}
switches: {sw: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, sw]}}
${KNET}
services: {db: {server: n3, highlyAvailable: true, replication: {to: [n1, n2]}}}`);

const OPENVPN = shippedText('openvpn-three-node-client-to-client');

const CORE_DOWN = {fault: 'switch-down', target: 'switch:core'};
const cut = (cable: string, mode = 'silent') => ({
	fault: 'cable-cut',
	target: `cable:${cable}`,
	mode,
});

const CHANGES: readonly HistoryEvent['kind'][] = ['membership', 'token-lost', 'fence', 'holder'];

/** Runs a fault, and watches on after the cluster counts as settled. */
async function settling(text: string, fault: object, watched = '5min') {
	const steps = [fault, {wait: 'settled'}, {wait: watched}];
	const {events} = await chaosTest(text, {steps, expect: {splitBrain: 'none'}});
	const during = events.slice(
		events.findIndex(({kind}) => kind === 'fault'),
		events.findIndex(({kind}) => kind === 'expectation'),
	);
	const end = during.findIndex(
		event => event.kind === 'waited' && event.condition === WAITED.settled,
	);
	const changesIn = (some: typeof during) => some.filter(({kind}) => CHANGES.includes(kind));
	return {
		tookMs: (during[end]?.atMs ?? Infinity) - (during[0]?.atMs ?? 0),
		before: changesIn(during.slice(0, end)),
		after: changesIn(during.slice(end)),
	};
}

for (const [timer, text, fault] of [
	['slow LACP', SLOW_LACP, {...cut('n1-a'), target: ['cable:n1-a', 'cable:n2-b']}],
	['spanning tree', TRIANGLE, cut('s1-s2')],
	['a port that listens and learns', TRIANGLE, {...cut('n1-lan', 'no-carrier'), for: '20s'}],
	['a watchdog', WITH_HA, {fault: 'daemon-kill', daemon: 'pve-ha-manager', target: 'node:n3'}],
	[
		'OpenVPN’s keepalive',
		OPENVPN,
		{fault: 'daemon-restart', daemon: 'overlay', target: 'node:serveur1', graceful: false},
	],
	['OpenVPN’s pause', OPENVPN, {fault: 'node-kill', target: 'node:serveur1', for: '20min'}],
	[
		'tinc’s pause',
		shippedText('tinc-three-node-short-pings'),
		{fault: 'partition', target: ['node3'], for: '10min'},
	],
] as const) {
	test(`after the timer of ${timer}, a settled cluster changes no more (long)`, async t => {
		const {before, after} = await settling(text, fault, timer === 'a watchdog' ? '20s' : '5min');
		t.not(before.length, 0);
		t.deepEqual(after, []);
	});
}

test('a cluster that loses its querier has not settled before its groups expire', async t => {
	const {failed, happened} = await chaosTest(snooping('core'), {
		steps: [CORE_DOWN],
		expect: {quorate: 'members'},
	});
	t.deepEqual(failed, ['quorate']);
	t.regex(happened ?? '', /kept changing/);
});

for (const [what, text, fault] of [
	['a switch that is no querier', snooping('access'), CORE_DOWN],
	['the querier of a cluster that sends no multicast', snooping('core', KNET), CORE_DOWN],
	['a link of a bond with slow LACP', SLOW_LACP, cut('n1-a', 'no-carrier')],
	['its frames for a moment', SLOW_LACP, {...cut('n1-a'), for: '1ms'}],
] as const) {
	test(`the loss of ${what} starts no timer`, async t => {
		const {tookMs} = await settling(text, fault, '1s');
		t.true(tookMs <= patienceFor(networkOf(text)).quietMs + 10, String(tookMs));
	});
}

test('the forecast loses quorum with the only querier, and with the way to it', t => {
	const lostWith = (text: string) =>
		check(text)
			.result.consequences.filter(row => /core|trunk/.test(row.id) && isNoticed(row))
			.map(({id}) => id)
			.sort();
	t.deepEqual(lostWith(snooping('core')), ['cable:trunk', 'switch:core']);
	t.deepEqual(lostWith(snooping('access')), []);
});

test('the timer of a node without quorum lasts until its watchdog has reset it', async t => {
	const steps = [cut('n3-lan'), {wait: '2min'}];
	const {events} = await chaosTest(WITH_HA, {steps, expect: {reset: 'n3'}});
	const reset = events.findIndex(isReset);
	const endMs = watchTimers(networkOf(WITH_HA), {movesGuests: true})(
		events.slice(
			0,
			events.findLastIndex((event, index) => index < reset && event.kind === 'quorum') + 1,
		),
	);
	t.true(endMs >= (events[reset]?.atMs ?? Infinity));
});
