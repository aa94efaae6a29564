/** A fault does what it says, or its run has no answer. */
import test from 'ava';
import {recheck} from '../../../src/app/recheck/recheck.ts';
import {createPrng} from '../../../src/core/prng.ts';
import {resolveSelector} from '../../../src/engines/faults/_selectors.ts';
import {FAULTS} from '../../../src/engines/faults/index.ts';
import type {Engine} from '../../../src/engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {findUnmetByEffects} from '../../../src/engines/readings/faults/unmet-by-effects.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planNamed} from '../../../src/engines/scenario/plan-tests.ts';
import type {PlannedRun} from '../../../src/engines/scenario/plan.types.ts';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {whatIf} from '../../../src/app/what-if/what-if.ts';
import {EXIT, RingproofError} from '../../../src/core/errors.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {aim} from '../../_support/aim.ts';
import {CEPH_CLUSTER, chaos, chaosTest, scenarioText} from '../../_support/chaos.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {TWO_HOSTERS} from '../../_support/rented-design.ts';
import {simulatedLab} from '../../_support/simulated-lab.ts';
import {smallCluster} from '../../_support/small-clusters.ts';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';

const network = networkOf(TWO_HOSTERS);

function planOf(step: string): PlannedRun {
	const text = scenarioText(`steps: [${step}, {wait: 1min}, {expect: {quorate: members}}]`);
	const [plan] = planNamed([parseScenario(text)], {network, seed: 1});
	if (plan === undefined) {
		throw new Error('The test has no run');
	}
	return plan;
}

async function judged(plan: PlannedRun, changes: Partial<Engine> = {}) {
	const engine = {...createSimulator({network, seed: 1, onProgress: () => undefined}), ...changes};
	await engine.up();
	const [tested] =
		judge({network, runs: await runScenarios([plan], {engine, network})}).tests ?? [];
	return tested;
}

test('a partition whose effects leave its sides in contact has no answer', async t => {
	const plan = planOf('{fault: partition, target: node3}');
	const elsewhere = aim(network, 'route-loss', {target: ['node1', 'node3']});
	for (const [effects, why] of [
		[[], 'it finds nothing to act on'],
		[elsewhere, 'node3 still reaches node2 at 10.2.0.2'],
	] as const) {
		const steps = plan.steps.map(step =>
			step.kind === 'fault' ? {...step, fault: {...step.fault, effects}} : step,
		);
		t.like(await judged({...plan, steps}), {
			outcome: 'could-not-tell',
			reason: `“Partition around node3” cannot be injected: ${why}.`,
		});
	}
	t.like(await judged(plan), {outcome: 'failed', reason: null});
});

test('a fault that the engine does not apply has no answer', async t => {
	const idle = {apply: () => Promise.resolve(), heal: () => Promise.resolve()};
	for (const [fault, reason] of [
		[
			'partition',
			'“Partition around node3” did not take place: corosync on node3 never lost node1.',
		],
		['node-kill', '“Power loss of node3” did not take place: node3 kept running.'],
	] as const) {
		t.like(await judged(planOf(`{fault: ${fault}, target: node3}`), idle), {
			outcome: 'could-not-tell',
			reason,
		});
	}
});

test('what a fault ensures is untrue of the healthy network, and true under its effects', t => {
	const office = networkOf(CEPH_CLUSTER);
	const mesh = networkOf(shippedText('tinc-three-node'));
	const daemon = {daemon: 'corosync'};
	const steps = [
		...[
			'node-kill',
			'node-crash',
			'node-freeze',
			'node-stop',
			'node-restart',
			'partition',
			'firewall-drops',
			'cables-swapped',
			'load',
		].map(kind => [office, kind, 'node1', {}] as const),
		...['cable-cut', 'cable-flap', 'port-shut', 'wrong-vlan', 'full-queue'].map(
			kind => [office, kind, 'cable:storage1', {}] as const,
		),
		...['switch-down', 'switch-hang', 'switch-restart', 'broadcast-storm', 'multicast-block'].map(
			kind => [office, kind, 'switch:storage', {}] as const,
		),
		...['daemon-kill', 'daemon-freeze', 'daemon-restart'].map(
			kind => [office, kind, 'node1', daemon] as const,
		),
		[office, 'impairment', 'node:node1', {loss: '1%', extraDelay: '1ms'}],
		[office, 'interface-down', 'node1', {interface: 'eth1'}],
		[office, 'interface-mtu', 'node1', {interface: 'eth1', mtu: 1400}],
		[office, 'port-block', 'node1', {port: 5405}],
		[office, 'non-transitive-partition', 'node1..2', {}],
		[network, 'route-loss', 'node2..3', {}],
		[network, 'uplink-down', 'node3', {}],
		[network, 'provider-down', 'provider:netcup', {}],
		[network, 'site-down', 'site:two', {}],
		[mesh, 'multicast-block', 'all:overlay', {}],
	] as const;
	for (const [design, kind, target, written] of steps) {
		const fault = FAULTS.find(candidate => candidate.kind === kind);
		const request = {
			network: design,
			targets: resolveSelector(target, {network: design, prng: createPrng(1)}),
			params: fault?.params.parse(written) ?? {},
			isOwnTest: true,
		};
		const holds = (effects = fault?.start(request) ?? []) =>
			fault
				?.ensures(request)
				.every(wanted => findUnmetByEffects(wanted, {network: design, effects}) === null);
		t.deepEqual([holds([]), holds()], [false, true], kind);
	}
});

test('a test, a what-if and the library say why a fault cannot be what it says', async t => {
	// The two clients reach each other only through the server, so it cannot lose just one of them.
	const star = shippedText('openvpn-three-node-client-to-client');
	const step = {
		fault: 'non-transitive-partition',
		target: ['representative', 'last-member'],
		networks: 'all',
	};
	const why = /^“Lost path between .*” cannot be injected: \S+ loses \S+ too\.$/;
	const tested = await chaosTest(star, {steps: [step], expect: {splitBrain: 'none'}});
	t.is(tested.outcome, 'could-not-tell');
	t.regex(tested.reason ?? '', why);
	const {lab} = await simulatedLab(star);
	for (const ask of [() => whatIf(star, [step]), () => lab.inject(step)]) {
		const error = await t.throwsAsync(ask, {instanceOf: RingproofError});
		t.is(error.exitCode, EXIT.inconclusive);
		t.regex(error.problems[0]?.message ?? '', why);
	}
});

const withoutEffects = (run: ScenarioRun): ScenarioRun => ({
	...run,
	events: run.events.map(event => (event.kind === 'fault' ? {...event, effects: []} : event)),
});

test('a saved run whose fault had no effects does not pass again', async t => {
	const body = 'steps: [{fault: partition, target: node3, for: 1s}]\nexpect: {splitBrain: none}';
	const kept = await chaos(body, {design: TWO_HOSTERS});
	const runs = kept.runs.map(withoutEffects);
	t.is(recheck(kept).result.outcome, 'passed');
	t.is(recheck({...kept, runs}).result.outcome, 'could-not-tell');
});

test('a proof in which a fault missed is not ready (long)', async t => {
	const kept = await proveWithoutAdvice(shippedText('gallery/three-mini-pcs'), {seed: 1});
	const runs = kept.runs.map(run => (run.scenario === 'servers-apart' ? withoutEffects(run) : run));
	t.is(recheck(kept).result.verdict, 'ready');
	t.is(recheck({...kept, runs}).result.verdict, 'inconclusive');
});

test('blocked multicast that nothing uses passes, and says so', async t => {
	for (const [design, target] of [
		[TWO_HOSTERS, 'overlay:vpn'],
		[TWO_HOSTERS, undefined],
		[smallCluster({nodes: 3}), undefined],
	] as const) {
		const steps = [{fault: 'multicast-block', target}];
		const tested = await chaosTest(design, {steps, expect: {quorate: 'members'}});
		t.like(tested, {outcome: 'passed', faults: [{touchedNothing: true}]});
		t.regex(tested.lines, /in force, but nothing uses what it blocks/);
	}
});

test('without a target, multicast is blocked inside tunnels too', async t => {
	const steps = [{fault: 'multicast-block'}, {startCluster: 'members'}];
	const tested = await chaosTest(shippedText('openvpn-two-node'), {
		startCluster: 'none',
		steps,
		expect: {quorate: 'members', within: '1min'},
	});
	t.like(tested, {
		outcome: 'failed',
		faults: [{title: 'Multicast blocked everywhere', touchedNothing: false}],
	});
});
