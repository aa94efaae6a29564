/** How long Ceph's writes block in a scenario, on either engine. */
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {runTimeline} from '../../src/engines/interface/timeline.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {downtimeOf} from '../../src/outcome/history/spans/away.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {runScenarios} from '../../src/engines/scenario/runner.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {clip, longestMsOf} from '../../src/engines/interface/spans.ts';

export const CEPH_DESIGN = 'test/fixtures/designs/ceph-two-networks.yaml';

/** For each run, such as `node-crash:n3`, the longest time in which no node could write; `Infinity`: until the repair. */
export async function stallsMs(engine: Engine, network: Network, ids: readonly string[]) {
	const plans = ids.flatMap(id =>
		planRuns([findShippedScenario(id.split(':')[0] ?? '')], {network, seed: 1}).filter(
			plan => plan.id === id,
		),
	);
	try {
		await engine.up();
		return (await runScenarios(plans, {engine, network})).map(run => {
			const steps = runTimeline(network, run).phases.find(({phase}) => phase === 'faults');
			if (steps === undefined) {
				throw new Error(`${run.id}: ${String(run.reason)}`);
			}
			const stalls = clip(downtimeOf(network, run).stores[0]?.away ?? [], steps);
			return stalls.some(({toMs}) => toMs === steps.toMs) ? Infinity : longestMsOf(stalls);
		});
	} finally {
		await engine.down();
	}
}
