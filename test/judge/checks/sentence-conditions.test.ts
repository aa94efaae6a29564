/** A warning names the failure for which it holds, and says no more than its condition tested. */
import test from 'ava';
import {CHECKS} from '../../../src/judge/checks/index.ts';
import {failoverGaps} from '../../../src/judge/checks/recovery/_gaps.ts';
import {safeOutageText} from '../../../src/judge/checks/recovery/token-vs-watchdog.ts';
import {withFrequency} from '../../../src/judge/scoring/timing-risks.ts';
import {outcome} from '../../_support/judged.ts';
import {networkOf, shippedNetwork} from '../../_support/networks.ts';
import {nodeCrash} from '../../_support/node-crash.ts';
import {lanText} from '../../engines/simulator/_support/lan.ts';

/** Three nodes on one power feed, with slow LACP to a stack, and one more NIC each to the given switch. */
const stacked = (links: readonly string[], ownSwitch = 'core1') =>
	networkOf(`
schemaVersion: 1
name: stacked
title: Slow LACP to a stack
power: {ups: {}}
servers:
  n1..3:
    interfaces:
      eno1: {address: 10.99.0.$n/24}
      eth1..2: {}
      bond0: {kind: bond, ports: [eth1, eth2], mode: 802.3ad, address: 10.0.0.$n/24}
switches:
  core1: {stack: core, power: ups}
  core2: {stack: core, power: ups}
  small: {power: ups}
cables:
  n1..3-own: {ends: [n$n.eno1, ${ownSwitch}]}
  n1..3-a: {ends: [n$n.eth1, core1]}
  n1..3-b: {ends: [n$n.eth2, core2]}
  stack1..2: {ends: [core1, core2]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [${links.map(over => `{over: ${over}}`).join(', ')}]}
services:
  vm: {server: n1, highlyAvailable: true, replication: {to: [n2]}}
`);

const SLOW_CHECKS = ['switching-vs-token', 'switching-vs-watchdog'];

const gapsOf = (network: ReturnType<typeof stacked>) =>
	failoverGaps(network, 41_000).flatMap(({failures}) => failures);

test('slow LACP under a spare link is blamed on the switch that both links cross, and on no cable', t => {
	const network = stacked(['eno1', 'bond0']);
	t.deepEqual(gapsOf(network), ['switch:core1']);
	for (const id of SLOW_CHECKS) {
		t.is(outcome(id, network).status, 'fail');
		t.regex(outcome(id, network).reason, /not if switch core1 hangs/);
	}
});

test('a power feed that both links share does not make slow LACP matter', t => {
	const network = stacked(['eno1', 'bond0'], 'small');
	t.is(outcome('redundant-ring-links', network).status, 'fail');
	t.deepEqual(gapsOf(network), []);
	for (const id of SLOW_CHECKS) {
		t.is(outcome(id, network).status, 'pass');
	}
});

test('the only link on a slow bond is at risk from each cable, and is not called uninterrupted', t => {
	t.is(new Set(gapsOf(stacked(['bond0'])).filter(id => id.startsWith('cable:'))).size, 6);
	const network = stacked(['bond0']);
	const failureDomains = network.failureDomains.filter(({kind}) => kind !== 'shared-risk');
	const {reason} = outcome('redundant-ring-links', {...network, failureDomains});
	t.regex(reason, /has a path around each cable/);
	t.notRegex(reason, /interrupts/);
});

test('packets that tinc fragments or refuses are not called lost', t => {
	const {status, title, gist} = outcome('ring-mtu', shippedNetwork('tinc-three-node'));
	t.is(status, 'fail');
	t.regex(title ?? '', /do not fit/);
	t.regex(gist ?? '', /1437 bytes do not fit/);
});

test('a node that can keep quorum with the QDevice is excepted from the resets', t => {
	const textWith = (nodes: number) =>
		safeOutageText(
			outcome(
				'token-vs-watchdog',
				networkOf(`
schemaVersion: 1
name: with-qdevice
title: Nodes and a QDevice
servers:
  n1..${nodes}: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  third: {role: arbiter, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {sw: {}}
cables:
  c1..${nodes}: {ends: [n$n.eth0, sw]}
  c9: {ends: [third.eth0, sw]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}], quorum: {device: {net: {host: third}}}}
services:
  vm: {server: n1, highlyAvailable: true, replication: {to: [n2]}}
`),
			),
		) ?? '';
	t.regex(textWith(2), /can be reset, unless it keeps quorum/);
	t.regex(textWith(4), /every node with HA guests can be reset\.$/);
});

test('a count of runs names its test if another test fails too', t => {
	const network = networkOf(lanText({nodeCount: 3}).replace('pve-2ms', 'pve-current'));
	const crash = (names: readonly string[]) => ({
		...nodeCrash({names, quorate: false}),
		title: `Crash of ${names[0]}`,
	});
	const repeated = {...crash(['n1', 'n2', 'n3']), seeds: {tried: [1, 2, 3, 4, 5], failed: [1, 2]}};
	const reasonsWith = (runs: readonly ReturnType<typeof crash>[]) =>
		CHECKS.filter(({id}) => id === 'required-failures-survived')
			.map(check => withFrequency(check, check.judge({network, runs}), {network, runs}).reason)
			.join();
	t.regex(reasonsWith([repeated]), /This depends on timing, and happened in 2 of 5 runs\.$/);
	t.regex(
		reasonsWith([repeated, crash(['n2', 'n1', 'n3'])]),
		/the test “Crash of n1” failed in 2 of 5 runs\.$/,
	);
});
