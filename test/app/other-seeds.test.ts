import {judge} from '../../src/judge/scoring/judge.ts';
import test from 'ava';
import {tryOtherSeeds} from '../../src/app/prove/other-seeds.ts';
import type {PlannedWork} from '../../src/app/prove/run-planned.ts';
import {createJobRunner, scenarioJobsOf} from '../../src/engines/scenario/isolated.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {networkOf} from '../_support/networks.ts';
import {nodeCrash} from '../_support/node-crash.ts';
import {lanText} from '../engines/simulator/_support/lan.ts';

/** Proves a LAN in which the death of the first node took the quorum along, as its history says. */
async function unlucky(nodeCount: number) {
	const network = networkOf(lanText({nodeCount}).replace('pve-2ms', 'pve-current'));
	const names = (network.cluster?.members ?? []).map(({device}) => device);
	const work: PlannedWork = {
		network,
		plans: planRuns([findShippedScenario('node-crash')], {network, seed: 1}),
		onProgress: () => undefined,
	};
	const runs = [nodeCrash({names, quorate: false})];
	const offsets: number[] = [];
	const run = createJobRunner(network, seed => {
		offsets.push(seed - 1);
		return createSimulator({network, seed, onProgress: () => undefined});
	});
	const result = await tryOtherSeeds(runs, {
		work,
		jobs: scenarioJobsOf(work.plans, 1),
		seed: 1,
		run,
	});
	return {
		judgement: judge({network, runs: result.runs}),
		before: runs[0],
		after: result.runs[0],
		notes: result.notes,
		offsets,
	};
}

test('a run that fails with one seed of five is kept, and is a risk with its frequency', async t => {
	const {before, after, judgement} = await unlucky(3);
	t.is(after?.events, before?.events);
	t.like(judgement.timingRisks, [
		{scenario: 'node-crash:n1', failed: 1, tried: 5, seeds: [1], dataAtRisk: false},
	]);
	const check = judgement.checks.find(({id}) => id === 'required-failures-survived');
	t.like(check, {status: 'fail', gate: false});
	t.regex(check?.reason ?? '', /1 of 5 runs/);
});

test('what the design alone shows to be wrong is no matter of luck', async t => {
	// Two votes, of which one is left.
	const {before, after, offsets} = await unlucky(2);
	t.deepEqual(offsets, []);
	t.is(after, before);
});
