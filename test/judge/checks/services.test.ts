/** The checks about services that move: from the design alone, and from simulated runs of it. */
import test from 'ava';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {outcome, withRequirement} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {workloadDesign} from '../../_support/workload-designs.ts';
import {lanText} from '../../engines/simulator/_support/lan.ts';
import {servicesText} from '../../engines/simulator/_support/services.ts';
import {tells} from '../../_support/tells.ts';

async function tried(network: Network, names: readonly string[]): Promise<readonly ScenarioRun[]> {
	const engine = createSimulator({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	const plans = planRuns(names.map(findShippedScenario), {network, seed: 1});
	return runScenarios(plans, {engine, network});
}

const IDS = ['services-run-once', 'services-come-back', 'resets-leave-a-cluster'];

test('a design without highly available guests is asked nothing about them', t => {
	const network = networkOf(lanText({nodeCount: 3}));
	for (const id of [...IDS, 'services-can-move', 'service-away-after-fault']) {
		t.is(outcome(id, network).status, 'not-applicable', id);
	}
});

test('Proxmox VE always fences what is highly available, other stacks have to say so', t => {
	const other = servicesText().replace('proxmox-ve-9', 'corosync-3');
	t.true(networkOf(servicesText()).cluster?.haFencing);
	t.false(networkOf(other).cluster?.haFencing);
	const {status, reason} = outcome('services-can-move', networkOf(other));
	t.is(status, 'fail');
	tells(t, reason, ['s1', 's2']);
	t.is(outcome('services-run-once', networkOf(other)).status, 'fail');
	const fenced = networkOf(other.replace('corosync-3', 'corosync-3\n  haFencing: true'));
	t.is(outcome('services-can-move', fenced).status, 'pass');
	t.is(outcome('services-run-once', fenced).status, 'pass');
});

test('each way in which a guest only seems highly available has its sentence', t => {
	const service = (keys: string): string =>
		servicesText({service: `${keys}, highlyAvailable: true`});
	const cases: readonly (readonly [text: string, facts: readonly string[]])[] = [
		[service('storage: local'), ['s1', 's2']],
		[servicesText({nodeCount: 2}), ['2 votes']],
		[lanText({nodeCount: 3}).replace('corosync-3', 'corosync-3\n  haFencing: true'), ['haFencing']],
		[
			workloadDesign({
				servers: ['a', 'b'],
				rest: ['services: {web: {server: a, highlyAvailable: true}}'],
			}),
			['web'],
		],
	];
	for (const [text, facts] of cases) {
		const found = outcome('services-can-move', networkOf(text));
		t.is(found.status, 'fail', text);
		tells(t, found.reason, facts);
	}
	t.is(outcome('services-can-move', networkOf(servicesText())).status, 'pass');
});

test('a group may name one server that does not reach the disk, and no two of them', t => {
	const shared = (group: string): string =>
		servicesText({
			nodeCount: 4,
			service: `storage: "iscsi:lun", highlyAvailable: true, group: ${group}`,
		}).replace(
			/^stack:\n/m,
			'stack:\n  iscsi: {lun: {target: n4, initiators: [n1, n2], over: eth0, protection: cluster-lvm}}\n',
		);
	t.is(outcome('services-can-move', networkOf(shared('[n1, n2, n3]'))).status, 'pass');
	const blind = outcome('services-can-move', networkOf(shared('[n1, n2, n3, n4]')));
	t.is(blind.status, 'fail');
	t.true(blind.gate);
	const withLimit = (group: string, limit: number) =>
		outcome('services-can-move', networkOf(shared(`${group}, maxRelocate: ${limit}`))).status;
	t.is(withLimit('[n1, n2, n3]', 0), 'fail', 'HA gives up on the first node without the disk');
	t.is(withLimit('[n1, n2, n3, n4]', 2), 'pass');
});

test('runs that do not tell where guests are leave what hangs on them unknown', t => {
	const network = networkOf(servicesText());
	t.is(outcome('services-come-back', network).status, 'unknown');
	t.is(outcome('resets-leave-a-cluster', network).status, 'unknown');
});

test('a power loss and a pulled cable cost a guest some minutes, and the watchdog resets who was cut off', async t => {
	const network = networkOf(
		servicesText().replace(
			'profile: pve-2ms',
			"$&, accept: {'switch:sw': A spare lies beside it.}",
		),
	);
	const runs = await tried(network, ['node-crash', 'cable-cut']);
	const {status, evidence, reason, values} = outcome('services-come-back', network, runs);
	t.is(status, 'pass', reason);
	t.is(evidence, 'simulated');
	// 120 s until the lock runs out, up to 60 s for a new master, up to 5 rounds of 10 s; a renewal may be 10 s old.
	for (const name of ['n1', 'n2']) {
		const awayMs = Number(values[`awayMs node-crash:${name}`]);
		t.true(awayMs > 110_000 && awayMs < 236_000, `${name}: ${awayMs}`);
		const cutMs = Number(values[`awayMs cable-cut:c${name.slice(1)}`]);
		// What is cut off runs on until the reset, but its users have lost it with the cut.
		t.true(cutMs > 110_000 && cutMs < 236_000, `${name}: ${cutMs}`);
	}
	t.is(values['awayMs node-crash:n3'], 0, 'nothing ran there');
	t.is(values['reset'], 'n1 in “Cut of one cable: c1”, n2 in “Cut of one cable: c2”');
	tells(t, reason, ['2', 'n1', 'n2']);
	t.is(outcome('services-run-once', network, runs).status, 'pass');
	t.is(outcome('resets-leave-a-cluster', network, runs).status, 'pass');

	const required = (seconds: number): Network =>
		withRequirement(network, {
			metric: 'service-away',
			statistic: 'max',
			relation: '<',
			value: seconds * 1000,
			text: `service-away: max < ${seconds}s`,
		});
	t.is(outcome('service-away-after-fault', network, runs).status, 'not-applicable');
	t.is(outcome('service-away-after-fault', required(60), runs).status, 'fail');
	t.is(outcome('service-away-after-fault', required(300), runs).status, 'pass');
	t.is(outcome('service-away-after-fault', required(300)).status, 'unknown');
});

test('without fencing a cut makes a guest run twice', async t => {
	const network = networkOf(servicesText({stack: ['haFencing: false']}));
	const runs = await tried(network, ['cable-cut']);
	const {status, evidence, reason} = outcome('services-run-once', network, runs);
	t.is(status, 'fail');
	t.is(evidence, 'simulated');
	t.regex(reason, /n\d and n\d/);
});

test('two nodes that lose each other are both reset, and nobody stands in for them', async t => {
	const network = networkOf(
		servicesText({nodeCount: 2, service: 'storage: ceph, highlyAvailable: true'}),
	);
	const runs = await tried(network, ['cable-cut']);
	const {status, reason, values} = outcome('resets-leave-a-cluster', network, runs);
	t.is(status, 'fail', reason);
	t.true(Number(values['inVain']) >= 1);
	tells(t, reason, ['n1', 'c1']);
});

test('a guest that no other node can run is missed as long as its own is away', async t => {
	const network = networkOf(servicesText({service: 'storage: local, highlyAvailable: true'}));
	const runs = await tried(network, ['node-crash']);
	const {status, reason} = outcome('services-come-back', network, runs);
	t.is(status, 'fail');
	tells(t, reason, ['node n1', 'node n2', 's1']);
});
