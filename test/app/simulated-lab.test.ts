/** `startLab` in the simulator, as a user's test calls it. */
import {readFile} from 'node:fs/promises';
import {setTimeout as sleep} from 'node:timers/promises';
import test from 'ava';
import {prove} from '../../src/app/index.ts';
import {startLab} from '../../src/app/node.ts';
import {EXIT, type RingproofError} from '../../src/core/errors.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {smallCluster} from '../_support/small-clusters.ts';

const SIMULATED = {engine: 'simulator'} as const;

const SMALL = smallCluster({nodes: 3, corosync: ', totem: {token: 1s}'});

test('the README’s test passes, and its guests restart', async t => {
	const [design = ''] = /^# cluster\.yaml[^`]*/m.exec(await readFile('README.md', 'utf8')) ?? [];
	await using lab = await startLab(design, SIMULATED);
	await lab.inject({fault: 'partition', target: 'node:pve1'});
	t.true(await lab.settle());
	t.deepEqual(await lab.quorate(), ['pve2', 'pve3']);
	await lab.expect({services: 'running', reset: 'pve1'});
	const result = JSON.parse(await lab.report('json')) as Result;
	t.like(result, {outcome: 'passed', engine: {evidence: 'simulated'}});
});

test('what needs containers says so', async t => {
	await using lab = await startLab(SMALL, SIMULATED);
	for (const call of [
		() => lab.exec('n1', 'true'),
		() => lab.logs('n1'),
		() => lab.capture('lan1'),
		() => lab.ready('web'),
		() => lab.compose('compose.yaml', {web: 'n1'}),
	]) {
		const error = await t.throwsAsync<RingproofError>(call, {message: /needs containers/});
		t.is(error.exitCode, EXIT.usage);
	}
	await t.throwsAsync(startLab(SMALL, {...SIMULATED, resetsNodes: false}), {message: /live lab/});
});

test('a test that polls between short sleeps sees the cluster react (long)', async t => {
	await using lab = await startLab(SMALL, SIMULATED);
	await lab.inject({fault: 'partition', target: 'node:n1'});
	while ((await lab.quorate()).join() !== 'n2,n3') {
		await sleep(50);
	}
	t.is((await lab.partitions()).length, 2);
});

test('`prove` takes a scenario as an object, and checks it like a file', async t => {
	const steps = [{fault: 'node-kill', target: 'node:n1'}];
	const scenario = ['others', 'members'].map(quorate => ({
		name: quorate,
		steps,
		expect: {quorate},
	}));
	const {result} = await prove(SMALL, {scenario, seed: 1});
	const outcomes = result.tests?.map(({title, outcome}) => `${title} ${outcome}`);
	t.deepEqual(outcomes?.toSorted(), ['members failed', 'others passed']);
	await t.throwsAsync(prove(SMALL, {scenario: {steps, expects: {}}}), {message: /expects/});
});
