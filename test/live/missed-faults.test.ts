/** The patch panel's counts show whether a fault took place. Here a lab is given weaker effects than the fault has. */
import test from 'ava';
import {liveLab} from '../../src/app/node.ts';
import type {Effect} from '../../src/engines/interface/effect.types.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {planNamed} from '../../src/engines/scenario/plan-tests.ts';
import {runScenarios} from '../../src/engines/scenario/runner.ts';
import {smallCluster} from '../_support/small-clusters.ts';

const network = loadNetwork(
	smallCluster({nodes: 2, preset: 'corosync-3', corosync: ', totem: {token: 1s}'}),
	'pair.yaml',
);

const FAULTS = [
	["{fault: cable-cut, target: 'cable:lan1', mode: silent}", /lan1 passed \d+ frames/],
	["{fault: impairment, target: 'cable:lan1', extraDelay: 5ms}", /delayed its frames by only/],
	["{fault: multicast-block, target: 'cable:lan1'}", /passed \d+ multicast frame/],
] as const;

const PING_GROUP = ['ping', '-I', 'eth0', '-c', '3', '-i', '0.2', '-w', '1', '224.0.0.1'] as const;

test('a cut, a delay and blocked multicast count only if the panel has carried them out', async t => {
	await using lab = liveLab({network, seed: 1, onProgress: () => undefined});
	await lab.up();
	const [{device: node} = {device: undefined}] = network.cluster?.members ?? [];
	const runWith = async (step: string, change: (effect: Effect) => Effect) => {
		const apply: typeof lab.apply = async (id, effects) => {
			await lab.apply(id, effects.map(change));
			await (node && lab.exec(node, PING_GROUP));
		};
		const scenario = parseScenario(`schemaVersion: 2\nsteps: [${step}, {wait: 1s}]`);
		const plans = planNamed([scenario], {network, seed: 1});
		const [run] = await runScenarios(plans, {engine: {...lab, apply}, network});
		await lab.stopCluster(plans[0]?.startNodes ?? []);
		return run;
	};
	const harmless = (effect: Effect): Effect =>
		'cable' in effect
			? {kind: 'impair', cable: effect.cable, direction: 'both', settings: {}}
			: effect;
	for (const [step, reason] of FAULTS) {
		t.like(await runWith(step, effect => effect), {status: 'completed', reason: null});
		t.regex((await runWith(step, harmless))?.reason ?? '', reason);
	}
});
