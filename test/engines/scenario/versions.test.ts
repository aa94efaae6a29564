/** How long faults last, what rows say about their moment, and how a file of version 1 is read. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {HARM_MS} from '../../../src/engines/readings/thresholds.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planNamed} from '../../../src/engines/scenario/plan-tests.ts';
import {SHIPPED_TEXTS} from '../../../src/engines/scenario/shipped-texts.ts';
import {CEPH_CLUSTER, chaosTest} from '../../_support/chaos.ts';
import {startLab} from '../../_support/simulated-lab.ts';
import {smallCluster} from '../../_support/small-clusters.ts';
import {
	THREE,
	type Steps,
	tested,
	CUT,
	DARK,
	HEAL,
	SLOW,
	expect,
	MEMBERS,
	OTHERS,
	FAST,
	NO_RESET,
} from './_support/timed-steps.ts';

test('a fault that is judged at its last moment lasts as long as it was written', async t => {
	for (const [fault, keys] of [
		[CUT, OTHERS],
		[SLOW, FAST],
	] as const) {
		t.regex(
			(await tested(2, THREE, [{...fault, for: '7s'}, expect(keys)])).lines,
			/, for 7(\.\d+)? s:/,
		);
	}
});

test('a row says when it was judged, if that was after its fault', async t => {
	const steps = [{...SLOW, for: '5s'}, expect(MEMBERS)];
	t.regex((await tested(1, THREE, steps)).found, /judged at 0:1\d, when “.*” was not in force/);
	t.regex((await tested(2, THREE, steps)).found, /judged at 0:05, while “.*” was still in force/);
});

test('a row says for how long a pass was watched', async t => {
	const {found} = await tested(2, THREE, [{...SLOW, for: '2min'}, expect(MEMBERS)]);
	t.regex(found, /judged at 0:0\d, while “.*” was still in force, and watched until 2:00/);
});

test('an untimed repair waits until the disks of guests without storage have timed out', async t => {
	const cut = {fault: 'cable-cut', target: 'cable:storage1..5', id: 'it'};
	const lastedMs = async (steps: Steps): Promise<number> => {
		const {events} = await chaosTest(CEPH_CLUSTER, {steps, expect: NO_RESET});
		const [start, end] = events.filter(({kind}) => kind === 'fault');
		return (end?.atMs ?? 0) - (start?.atMs ?? 0);
	};
	const longerMs = (await lastedMs([cut, HEAL])) - (await lastedMs([cut, {wait: 'settled'}, HEAL]));
	t.is(Math.round(longerMs), HARM_MS.diskTimeout);
});

test('only version 1 cuts a partition by the order of its sides', t => {
	const network = loadNetwork(smallCluster({nodes: 2}), 'design.yaml');
	const cutsIn = (schemaVersion: number) =>
		[
			['n1', 'n2'],
			['n2', 'n1'],
		].map(target => {
			const text = JSON.stringify({schemaVersion, steps: [{fault: 'partition', target}]});
			const [step] = planNamed([parseScenario(text)], {network, seed: 1})[0]?.steps ?? [];
			return JSON.stringify(step?.kind === 'fault' && step.fault.effects);
		});
	t.deepEqual(
		[1, 2].map(version => new Set(cutsIn(version)).size),
		[2, 1],
	);
});

test('several lines of a command in version 1 are still judged by the last', t => {
	const command = {run: 'false\ntrue', in: 'api'};
	const keys = {steps: [command, {expect: command}], expectAfterRepair: command};
	const {steps, expectAfterRepair} = parseScenario(
		JSON.stringify({schemaVersion: 1, compose: {place: {api: 'n1'}}, ...keys}),
	);
	const asWords = {run: ['sh', '-c', command.run]};
	t.like(steps, [{command: asWords}, {expected: asWords}]);
	t.like(expectAfterRepair, asWords);
});

test('a scenario needs only its steps, and takes its name from the file', t => {
	const steps = 'steps: [{wait: 1s}]';
	t.like(parseScenario(`schemaVersion: 2\n${steps}`, 'chaos/Dépôt 2_dies.yaml'), {
		name: 'depot-2-dies',
		title: 'depot-2-dies',
	});
	t.is(parseScenario(`schemaVersion: 2\n${steps}`, '试验.yml').name, 'scenario');
});

test('a copy of a shipped scenario in version 1 is still that scenario', t => {
	const text = SHIPPED_TEXTS.get('node-crash') ?? '';
	const older = text.replace('schemaVersion: 2', 'schemaVersion: 1');
	t.not(older, text);
	t.like(parseScenario(older), {isShipped: true});
});

test('the library has one set of rules, whatever version it is given', async t => {
	for (const options of [{}, {schemaVersion: 1}, {schemaVersion: 2}] as const) {
		const lab = await startLab(THREE, options);
		await lab.step({...DARK, for: '5s'});
		await lab.expect({quorate: 'members'});
		await t.throwsAsync(lab.stop(), {message: /held for only/});
	}
});

test('in the library, an outage that will end by itself is judged when it has', async t => {
	for (const [withoutQuorumMax, isMet] of [
		// The limit has to leave room for the switch's boot.
		['4min', true],
		['5s', false],
	] as const) {
		const lab = await startLab(THREE);
		await lab.step({...DARK, for: '40s'});
		await lab.expect({withoutQuorumMax});
		await (isMet
			? t.notThrowsAsync(lab.stop())
			: t.throwsAsync(lab.stop(), {message: /no node had quorum for 3\d/}));
	}
});

test('a copy of a shipped scenario from an earlier release is still that scenario', t => {
	const text = readFileSync('test/fixtures/released/loss-ramp-0.10.0.yaml', 'utf8');
	t.true(parseScenario(text).isShipped);
	t.is(parseScenario(text.replace('2s', '3s')).isShipped, undefined);
});
