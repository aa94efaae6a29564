/** A `within` that ends before the cluster notices a fault, in a test of the user's own. The simulator stands in for the live lab. */
import {readFile, stat} from 'node:fs/promises';
import {setTimeout} from 'node:timers/promises';
import test from 'ava';
import {labStarter} from '../../src/app/lab/start-lab.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {CEPH_CLUSTER, chaos} from '../_support/chaos.ts';
import {simulatedLab, startLab} from '../_support/simulated-lab.ts';
import {haGuest, smallCluster, TWO_NODE} from '../_support/small-clusters.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const PARTITION = {fault: 'partition', target: 'node:node1', id: 'split'};
const TOO_SOON = {quorate: 'members', within: '1s'} as const;
const BROKEN = {message: /`quorate: members, within 1 s`.*held for only/};

async function partitioned() {
	const lab = await startLab(CEPH_CLUSTER);
	await lab.inject(PARTITION);
	await lab.expect(TOO_SOON);
	return lab;
}

for (const ending of ['heal', 'inject', 'stop'] as const) {
	test(`\`${ending}\` throws, once, for an expectation that did not keep holding`, async t => {
		const lab = await partitioned();
		await lab.settle();
		const cut = {fault: 'cable-cut', target: 'cable:office1'};
		await t.throwsAsync(ending === 'inject' ? lab.inject(cut) : lab[ending](), BROKEN);
		await lab.stop();
		t.is((JSON.parse(await lab.report('json')) as Result).outcome, 'failed');
	});
}

test('`stop` watches an open expectation until the cluster has settled', async t => {
	const lab = await partitioned();
	await t.throwsAsync(lab.stop(), BROKEN);
});

test('a stated boot time counts in the library, as in a file', async t => {
	const lab = await startLab(smallCluster({nodes: 3, rest: 'times: {serverBoot: 3min}'}));
	const cut = await lab.inject({fault: 'node-kill', target: 'n1'});
	await cut.heal();
	await t.throwsAsync(lab.expect({quorate: 'members', within: '2min'}), {message: /after 3 min/});
	await lab.stop();
});

test('an expectation that holds until the cluster has settled passes', async t => {
	const lab = await startLab(CEPH_CLUSTER);
	await lab.inject({fault: 'cable-cut', target: 'cable:office1'});
	await lab.expect(TOO_SOON);
	await lab.heal();
	await t.notThrowsAsync(lab.stop());
});

test('`heal` waits until the cluster has noticed the fault, as in a file', async t => {
	const lab = await partitioned();
	await t.throwsAsync(lab.heal('split'), BROKEN);
	await lab.stop();
	const steps = [PARTITION, {expect: TOO_SOON}, {heal: 'split'}];
	t.is((await chaos(`steps: ${JSON.stringify(steps)}`)).result.outcome, 'failed');
});

test('a cluster that needs multicast does not pass while it is blocked', async t => {
	const lab = await startLab(smallCluster({nodes: 3, preset: 'proxmox-ve-5'}));
	await lab.inject({fault: 'multicast-block', target: 'all:switch'});
	await t.throwsAsync(lab.expect({quorate: 'members', within: '30s'}), {
		message: /no node has quorum/,
	});
	await lab.stop();
});

async function splitPair(options: {readonly failOnHarm?: boolean} = {}) {
	const lab = await startLab(smallCluster({nodes: 2, corosync: TWO_NODE}), options);
	await lab.expect({splitBrain: 'none'});
	await lab.inject({fault: 'partition', target: 'node:n1'});
	await lab.settle();
	return lab;
}

const SPLIT = {message: /two partitions had quorum/};

test('a split brain is thrown once, by the next `expect` or else by `stop`', async t => {
	for (const expectation of [{withoutQuorumMax: '1min'}, {splitBrain: 'none'}] as const) {
		const lab = await splitPair();
		await t.throwsAsync(lab.expect(expectation), SPLIT);
		await lab.stop();
	}
	const lab = await splitPair();
	await t.throwsAsync(lab.stop(), SPLIT);
	t.is((JSON.parse(await lab.report('json')) as Result).outcome, 'failed');
});

test('a split brain passes with `failOnHarm: false`', async t => {
	const lab = await splitPair({failOnHarm: false});
	await lab.expect({withoutQuorumMax: '1min'});
	await lab.stop();
	t.is((JSON.parse(await lab.report('json')) as Result).outcome, 'passed');
});

test('`stop` throws harm that the design forbids, unless `failOnHarm` is false', async t => {
	const withoutStorage = async (options: {readonly failOnHarm?: boolean}) => {
		const lab = await startLab(CEPH_CLUSTER, options);
		await lab.inject({fault: 'switch-down', target: 'switch:storage'});
		await lab.settle();
		await lab.expect({quorate: 'members'});
		await lab.stop();
	};
	await t.throwsAsync(withoutStorage({}), {message: /`company-ha` requires.*failOnHarm: false/});
	await t.notThrowsAsync(withoutStorage({failOnHarm: false}));
});

const THREE_NODES = smallCluster({nodes: 3, rest: haGuest('n2, n3')});
const CUT_OFF = {fault: 'partition', target: 'node:n1', id: 'fault'};
const HEAL = {heal: 'fault'};
const UNHARMED = {expect: {reset: 'none', withoutQuorumMax: '0s'}};
const RAMP = {ramp: 'impairment', target: 'node:n1', parameter: 'delay', values: ['1ms', '9ms']};
const FAST = {expect: {roundTripMax: '2ms'}};

/** Errors are left to the report, which has the outcome of the whole test. */
async function outcomeInLibrary(design: string, steps: readonly Record<string, unknown>[]) {
	const lab = await startLab(design);
	for (const step of steps) await Promise.allSettled([lab.step(step)]);
	await Promise.allSettled([lab.stop()]);
	return (JSON.parse(await lab.report('json')) as Result).outcome;
}

const PAIR = smallCluster({nodes: 2, corosync: TWO_NODE});
const ALL_QUORATE = {expect: {quorate: 'members'}};
const FREEZE = {fault: 'node-freeze', target: 'n1', id: 'fault'};

for (const [title, design, steps, outcome] of [
	['an immediate heal', THREE_NODES, [CUT_OFF, HEAL, UNHARMED], 'failed'],
	['an immediate thaw', THREE_NODES, [FREEZE, HEAL, UNHARMED], 'failed'],
	['a heal after `formed`', THREE_NODES, [CUT_OFF, {wait: 'formed'}, HEAL, UNHARMED], 'failed'],
	['a heal after a wait', THREE_NODES, [CUT_OFF, {wait: '200ms'}, HEAL, UNHARMED], 'passed'],
	['a timed heal', THREE_NODES, [CUT_OFF, {...HEAL, after: '200ms'}, UNHARMED], 'passed'],
	['a split that is healed at once', PAIR, [CUT_OFF, HEAL, ALL_QUORATE], 'failed'],
	['a split as the last step', PAIR, [ALL_QUORATE, CUT_OFF], 'failed'],
	['a limit that a ramp exceeds', THREE_NODES, [RAMP, FAST], 'failed'],
	['a limit after a ramp and a wait', THREE_NODES, [RAMP, {wait: '5s'}, FAST], 'failed'],
	['a limit that a ramp keeps', THREE_NODES, [RAMP, {expect: {roundTripMax: '50ms'}}], 'passed'],
	[
		'a second limit after a ramp',
		THREE_NODES,
		[RAMP, {expect: {roundTripMax: '50ms'}}, FAST],
		'failed',
	],
] as const) {
	test(`the library agrees with a file on ${title}`, async t => {
		const scenario = JSON.stringify({schemaVersion: 2, steps});
		const {result} = await proveWithoutAdvice(design, {seed: 1, scenario});
		t.deepEqual([result.outcome, await outcomeInLibrary(design, steps)], [outcome, outcome]);
	});
}

test('every form of `heal` lets a fault show that had no time', async t => {
	for (const form of ['all', 'by id', 'of the fault']) {
		const lab = await startLab(THREE_NODES);
		const fault = await lab.inject(CUT_OFF);
		await (form === 'of the fault'
			? fault.heal()
			: lab.heal(form === 'all' ? undefined : fault.id));
		await t.throwsAsync(lab.step(UNHARMED), {message: /reset: none/}, form);
		await lab.stop();
	}
});

test('a fault is not prolonged if the test has waited by its own means', async t => {
	const {lab, sleep} = await simulatedLab(THREE_NODES);
	await lab.inject(CUT_OFF);
	await sleep(250);
	await lab.heal();
	await t.notThrowsAsync(lab.step(UNHARMED));
	await lab.stop();
});

test('a turn of the event loop is no wait', async t => {
	const file = 'package.json';
	for (const pause of [() => stat(file), () => readFile(file), () => setTimeout(1)]) {
		const {lab, sleep} = await simulatedLab(PAIR);
		await lab.inject(CUT_OFF);
		await pause();
		await sleep(249);
		await lab.heal();
		await t.throwsAsync(lab.expect({splitBrain: 'none'}), SPLIT);
		await lab.stop();
	}
});

test('a step `heal` does not wait for the boot, as in a file', async t => {
	const design = smallCluster({nodes: 3, rest: 'times: {serverBoot: 3min}'});
	const steps = [
		{fault: 'node-kill', target: 'n1', id: 'first'},
		{heal: 'first', after: '20s'},
		{fault: 'node-kill', target: 'n2', after: '30s'},
		{expect: {withoutQuorumMax: '10s'}},
	];
	const {result} = await chaos(`steps: ${JSON.stringify(steps)}`, {design});
	t.deepEqual([result.outcome, await outcomeInLibrary(design, steps)], ['failed', 'failed']);
});

test('the lab emulates the watchdog unless it is told not to', async t => {
	const asked: unknown[] = [];
	const start = labStarter(({resetsNodes}) => {
		asked.push(resetsNodes);
		throw new Error('No lab is needed');
	});
	for (const options of [{}, {resetsNodes: true}, {resetsNodes: false}]) {
		await t.throwsAsync(start(THREE_NODES, options), {message: 'No lab is needed'});
	}
	t.deepEqual(asked, [true, true, false]);
});
