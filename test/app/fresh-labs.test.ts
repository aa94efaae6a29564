/** A lab is used again only if its last run left it as it was. */
import test from 'ava';
import {runInLabs} from '../../src/app/prove/labs.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {runTimeline} from '../../src/engines/interface/timeline.ts';
import {describeRunStory} from '../../src/outcome/words/story.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {comesTogetherAgain} from '../../src/judge/checks/recovery/comes-together-again.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {timeMs} from '../../src/model/network/times.ts';
import {networkOf} from '../_support/networks.ts';
import {haGuest, smallCluster} from '../_support/small-clusters.ts';

const CEPH = '  ceph: {over: eth0, monitors: [n1..3], osds: {n1..3: 1}}\n';

/** Like a live lab, it resets nodes and offers no HA manager. */
function labOf(network: Network): Engine {
	const simulator = createSimulator({network, seed: 1, onProgress: () => undefined});
	return {
		...simulator,
		kind: 'docker',
		evidence: 'measured',
		daemons: device => simulator.daemons(device).filter(daemon => daemon !== 'pve-ha-manager'),
		isHaAtWork: () => false,
		isResetComing: () => false,
	};
}

/** Runs a scenario and then a partition. */
async function beforePartition(body: string, rest = '') {
	const network = networkOf(smallCluster({nodes: 3, rest}));
	const scenarios = [body, 'steps: [{fault: partition, target: "node:n3"}]'].map((text, index) =>
		parseScenario(`schemaVersion: 2\nname: run${index}\n${text}`),
	);
	let labs = 1;
	const freshEngine = (): Promise<Engine> => {
		labs += 1;
		return Promise.resolve(labOf(network));
	};
	const plans = planRuns(scenarios, {network, seed: 1});
	const work = {network, plans, onProgress: () => undefined};
	const [first, second] = (await runInLabs(labOf(network), {work, labs: 1, freshEngine})).runs;
	if (first === undefined || second?.status !== 'completed') {
		throw new Error(`The partition did not run: ${second?.reason}`);
	}
	return {network, first, labs};
}

const stepsOf = (fault: string, target: string, wait = 'settled'): string =>
	`steps: [{fault: ${fault}, target: "${target}"}, {wait: ${wait}}]`;

for (const [what, steps, rest, labs] of [
	['a cut that only corosync felt', stepsOf('cable-cut', 'cable:lan1'), '', 1],
	['a cut that stalled a store', stepsOf('cable-cut', 'cable:lan1'), CEPH, 2],
	['a node’s power loss', stepsOf('node-kill', 'node:n1'), '', 2],
	['a switch’s power loss', stepsOf('switch-down', 'switch:lan'), '', 2],
	['a reset', stepsOf('cable-cut', 'cable:lan1', '3min'), haGuest('n2'), 2],
] as const) {
	test(`after ${what}, the next run gets ${labs === 1 ? 'the same' : 'a fresh'} lab`, async t => {
		t.like(await beforePartition(steps, rest), {labs});
	});
}

const RESET = stepsOf('cable-cut', 'cable:lan1', '80s');

test('a lab does not wait for a boot, and says so instead of blaming the cluster', async t => {
	const {network, first} = await beforePartition(RESET, haGuest('n2'));
	const {repairMs, toMs} = runTimeline(network, first);
	t.true(toMs - repairMs < timeMs(network, 'reset-time') / 10);
	t.regex(describeRunStory(network, first) ?? '', /n1 reset.*the boot not waited for$/);
	t.like(comesTogetherAgain.judge({network, runs: [first]}), {
		status: 'unknown',
		awaits: 'simulator',
	});
});

test('a store whose nodes are still booting is not said to outlast the repair', async t => {
	const guests =
		'services:\n  vm1..3: {server: n1..3, network: eth0, highlyAvailable: true, storage: ceph}';
	const {network, first} = await beforePartition(
		stepsOf('switch-down', 'switch:lan', '80s'),
		CEPH + guests,
	);
	// A real lab takes a moment to ask the nodes after the repair.
	const {repairMs} = runTimeline(network, first);
	const repair = first.events.findIndex(
		event => event.kind === 'phase' && event.phase === 'settle',
	);
	const events = first.events.map((event, at) =>
		at > repair ? {...event, atMs: repairMs + 300} : event,
	);
	const storyAs = (evidence: Engine['evidence']): string =>
		describeRunStory(network, {...first, events, evidence}) ?? '';
	t.regex(storyAs('measured'), /Ceph unusable until the repair.*the boot not waited for$/);
	t.regex(storyAs('simulated'), /Ceph unusable even after the repair/);
});

for (const demand of ['recovery: full', 'expect: {splitBrain: none}']) {
	test(`with \`${demand}\`, it waits until the node has rejoined`, async t => {
		const {network, first} = await beforePartition(`${RESET}\n${demand}`, haGuest('n2'));
		t.is(comesTogetherAgain.judge({network, runs: [first]}).status, 'pass');
	});
}
