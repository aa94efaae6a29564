/** The suite's partitions really split the cluster, whichever NIC a bond sends on. */
import {readdirSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import {unorderedPairs} from '../../../src/core/lists.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {SPLIT_SCENARIOS} from '../../../src/judge/scoring/in-lab/runs.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {memberIds} from '../../../src/model/network/queries/lookup.ts';
import {switchGroups} from '../../../src/model/network/queries/mlag.ts';
import {canExchangeMessages} from '../../../src/model/network/queries/reach.ts';
import {removal} from '../../../src/model/network/queries/removal.ts';
import {networkOf, shippedNetwork} from '../../_support/networks.ts';

/** Returns the number of partitions that it has checked. */
function assertSplits(t: ExecutionContext, network: Network): number {
	const members = memberIds(network);
	const unusable = switchGroups(network).flatMap(group => (group.keepalive ? [] : group.members));
	const plans = planRuns(SPLIT_SCENARIOS.map(findShippedScenario), {network, seed: 1}).filter(
		// The run for a QDevice cuts no cable.
		({id, refusal}) => refusal === null && !id.endsWith(':qdevice') && members.length > 0,
	);
	for (const {id, steps} of plans) {
		const cables = steps
			.flatMap(step => (step.kind === 'fault' ? step.fault.effects : []))
			.flatMap(effect => (effect.kind === 'cut' ? effect.cable : []));
		const cases = [[], ...unusable.map(device => [device])].map(devices =>
			removal({cables, devices}),
		);
		const joined = unorderedPairs(members).filter(pair =>
			cases.some(gone => canExchangeMessages(network, pair, gone)),
		);
		const side = new Set(members.slice(0, 1));
		for (const node of side) {
			joined
				.filter(pair => pair.includes(node))
				.flat()
				.forEach(other => side.add(other));
		}
		t.true(side.size < members.length, `${network.name}, ${id}: ${cables.join(' ')}`);
	}
	return plans.length;
}

test('on a stack and on an MLAG pair, with each kind of bond', t => {
	for (const union of ['stack: core', 'mlag: core']) {
		for (const mode of ['802.3ad, lacpRate: fast', '802.3ad', 'balance-xor', 'active-backup']) {
			const network = networkOf(`schemaVersion: 2
name: bonded
servers:
  n1..4:
    interfaces:
      a: {}
      b: {}
      bond0: {kind: bond, ports: [a, b], mode: ${mode}, address: 10.0.0.$n/24}
switches: {core1..2: {${union}}}
cables:
  n1..4-a: {ends: [n$n.a, core1]}
  n1..4-b: {ends: [n$n.b, core2]}
  peer1..2: {ends: [core1, core2], lag: peer}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: bond0}]}}
`);
			// Behind any other bond, a half would fall apart.
			t.is(assertSplits(t, network), mode.endsWith('fast') ? 2 : 1);
		}
	}
});

test('in every shipped design (long)', t => {
	for (const folder of ['', 'gallery/']) {
		for (const file of readdirSync(`topology/${folder}`).filter(name => name.endsWith('.yaml'))) {
			assertSplits(t, shippedNetwork(folder + file.replace('.yaml', '')));
		}
	}
});
