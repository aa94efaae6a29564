/** Round trips are timed beside a lab that only waits, and never beside one that has work to do. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {runInLabs} from '../../src/app/prove/labs.ts';
import {estimateLive} from '../../src/app/prove/live-estimate.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {planNamed} from '../../src/engines/scenario/plan-tests.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {networkOf} from '../_support/networks.ts';
import {smallCluster} from '../_support/small-clusters.ts';

const network = networkOf(smallCluster({nodes: 3, preset: 'corosync-3'}));

/** Returns the tests in the order in which they end. A lab's time passes in turns of the event loop, one for each second. */
async function endsOf(steps: string): Promise<readonly string[]> {
	const scenarios = Object.entries({
		waits: `steps: [${steps}]\nexpect: {splitBrain: none}`,
		timing: 'steps: [{wait: 1s}]\nexpect: {roundTripMax: 2ms}',
	}).map(([name, body]) => parseScenario(`schemaVersion: 2\n${body}`, `${name}.yaml`));
	const plans = planNamed(scenarios, {network, seed: 1});
	const make = (): Engine => {
		const engine = createSimulator({network, seed: 1, onProgress: () => undefined});
		const pass = async (durationMs: number): Promise<void> => {
			for (let second = 1; second < durationMs / 1000; second += 1) {
				await setImmediate();
			}
			await engine.pass(durationMs);
		};
		return {...engine, pass};
	};
	const ended: string[] = [];
	await runInLabs(make(), {
		work: {plans, network, onProgress: () => undefined, onRun: run => ended.push(run.scenario)},
		labs: 2,
		freshEngine: () => Promise.resolve(make()),
		expected: await estimateLive({network, plans, seed: 1}),
	});
	return ended;
}

test('round trips do not wait for a long fault that changes nothing', async t => {
	const steps = '{fault: multicast-block}, {wait: 10min}';
	t.deepEqual(await endsOf(steps), ['timing', 'waits']);
});

test('they wait if the other lab would wake up meanwhile', async t => {
	t.deepEqual(await endsOf('{fault: multicast-block}, {wait: 20s}'), ['waits', 'timing']);
});

test('they wait if its cluster has changed during the wait', async t => {
	const steps = "{fault: partition, target: 'node:n1'}, {wait: 10min}";
	t.deepEqual(await endsOf(steps), ['waits', 'timing']);
});
