import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {createSimulator, type Simulator} from '../../../src/engines/simulator/simulator.ts';
import {outcome} from '../../_support/judged.ts';
import {glusterDesign} from '../../_support/workload-designs.ts';
import {storageUp} from './_support/storage.ts';

/** What the clients on a and b reported last. */
function says({history}: Simulator): readonly string[] {
	const views = followWorkload().read(history()).stores.get('gluster:vms');
	return ['a', 'b'].map(name => {
		const view = views?.get(deviceId(name));
		return view === undefined ? 'gone' : `${view.state} ${view.members.join('')}`.trim();
	});
}

const cutOff = async (sim: Simulator, name: string): Promise<void> => {
	await sim.apply('cut', [
		{kind: 'cut', cable: cableId(`c-${name}`), direction: 'both', mode: 'silent'},
	]);
	await sim.pass(10_000);
};

const wasSplit = ({history}: Simulator): boolean =>
	history().some(event => event.kind === 'storage' && event.state === 'split-brain');

test('two bricks without quorum: both sides write, and then the copies contradict each other', async t => {
	const sim = await storageUp(glusterDesign(false));
	t.deepEqual(says(sim), ['available ab', 'available ab']);
	await cutOff(sim, 'a');
	// c is no brick, so each side has only its own.
	t.deepEqual(says(sim), ['available a', 'available b']);
	t.false(wasSplit(sim));
	await sim.heal('cut');
	await sim.pass(20_000);
	t.true(wasSplit(sim));
	t.deepEqual(says(sim), ['available ab', 'available ab'], 'the writer goes on with another file');
});

test('two bricks with auto: only the side of the first one writes, and the other is mended', async t => {
	const sim = await storageUp(glusterDesign(false, 'cluster.quorum-type: auto'));
	await cutOff(sim, 'a');
	t.deepEqual(says(sim), ['available a', 'failed b']);
	await sim.heal('cut');
	await sim.pass(20_000);
	t.false(wasSplit(sim));
	t.deepEqual(says(sim), ['available ab', 'available ab']);
});

test('with an arbiter the side that sees it writes', async t => {
	const sim = await storageUp(glusterDesign(true));
	await cutOff(sim, 'a');
	t.deepEqual(says(sim), ['failed a', 'available bc']);
	await sim.heal('cut');
	await sim.pass(20_000);
	t.false(wasSplit(sim));
	t.deepEqual(says(sim), ['available abc', 'available abc']);
});

test('writes stand still for one to two ping timeouts after a silent cut', async t => {
	const sim = await storageUp(glusterDesign(false).replace('ping-timeout: 2', 'ping-timeout: 20'));
	await cutOff(sim, 'a');
	await sim.pass(9000);
	t.deepEqual(says(sim), ['blocked ab', 'blocked ab']);
	await sim.pass(22_000);
	t.deepEqual(says(sim), ['available a', 'available b']);
});

const failedOn = ({history}: Simulator): readonly string[] => [
	...new Set(
		history().flatMap(event =>
			event.kind === 'storage' && event.state === 'failed' ? event.node : [],
		),
	),
];

test('writes fail only once the client has dropped its quorum of bricks', async t => {
	const sim = await storageUp(glusterDesign(true).replace('ping-timeout: 2', 'ping-timeout: 20'));
	await cutOff(sim, 'a');
	await sim.heal('cut');
	await sim.pass(60_000);
	t.deepEqual(failedOn(sim), []);
	await cutOff(sim, 'a');
	await sim.pass(35_000);
	t.deepEqual(failedOn(sim), ['a']);
});

test('a mount that dies fails its writes, and a rolling reboot fails none', async t => {
	const sim = await storageUp(glusterDesign(true));
	for (const action of ['stop', 'kill'] as const) {
		for (const name of ['a', 'b', 'c']) {
			await sim.apply('off', [{kind: 'device', device: deviceId(name), action}]);
			await sim.pass(20_000);
			await sim.heal('off');
			await sim.pass(60_000);
		}
	}
	t.deepEqual(failedOn(sim), []);
	await sim.apply('crash', [
		{kind: 'daemon', device: deviceId('a'), daemon: 'gluster:vms', action: 'kill'},
	]);
	t.deepEqual(says(sim), ['failed', 'available abc']);
});

test('the check finds the split brain that the scenario of a cut shows, and none with an arbiter', async t => {
	for (const [arbiter, expected] of [
		[false, 'fail'],
		[true, 'pass'],
	] as const) {
		const network = loadNetwork(glusterDesign(arbiter), 'test.yaml');
		const engine = createSimulator({network, seed: 1, onProgress: () => undefined});
		await engine.up();
		const plans = planRuns([findShippedScenario('servers-apart')], {network, seed: 1});
		const runs = await runScenarios(plans, {engine, network});
		const {status, reason} = outcome('storage-split-brain-never', network, runs);
		t.is(status, expected, reason);
		t.is(outcome('storage-split-brain-never', network).status, arbiter ? 'unknown' : 'fail');
		if (!arbiter) {
			t.regex(reason, /“vms” .*Partition between the first node/);
		}
	}
});
