/** A scenario that follows one which reset every node begins in a healthy cluster. */
import test from 'ava';
import {runInLabs} from '../../src/app/prove/labs.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import {followBeliefs, isClusterHealthy} from '../../src/engines/interface/beliefs.ts';
import {aroundPhase} from '../../src/engines/interface/timeline.ts';
import {describeRunStory} from '../../src/outcome/words/story.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {comesTogetherAgain} from '../../src/judge/checks/recovery/comes-together-again.ts';
import {memberIds} from '../../src/model/network/queries/lookup.ts';
import {networkOf} from '../_support/networks.ts';
import {smallCluster} from '../_support/small-clusters.ts';

const network = networkOf(
	smallCluster({
		nodes: 3,
		rest: `services:
  vm1..3: {server: n1..3, memory: 4GiB, network: eth0, highlyAvailable: true}
`,
	}),
);

/** The switch returns after the watchdogs have given up and before they fire, so the nodes rejoin and are then reset. */
const LATE_REPAIR = `schemaVersion: 2
name: late-repair
steps:
  - {fault: switch-down, target: 'switch:lan'}
  - {wait: 64s}`;

test('a partition after the reset of every node runs in a fresh lab', async t => {
	const scenarios = [parseScenario(LATE_REPAIR), findShippedScenario('servers-apart')];
	const options = {network, seed: 1, onProgress: () => undefined, resetsNodes: true};
	const {runs} = await runInLabs(createDockerEngine(options), {
		work: {...options, plans: planRuns(scenarios, options)},
		labs: 1,
		freshEngine: () => Promise.resolve(createDockerEngine(options)),
	});
	const [reset = '', partition = ''] = runs.map(run => describeRunStory(network, run) ?? '');
	t.regex(reset, /all 3 nodes reset by watchdog; the boot not waited for/);
	t.is(comesTogetherAgain.judge({network, runs}).status, 'unknown');
	const {before} = aroundPhase(runs[1]?.events ?? [], 'faults');
	t.true(isClusterHealthy(followBeliefs(memberIds(network)).read(before)));
	t.regex(partition, /^n2 and n3 kept quorum/);
});
