import test from 'ava';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {withOtherSeeds} from '../../../src/judge/scoring/seeds.ts';
import {ran} from '../../_support/history.ts';
import {lanDesign} from '../../_support/lan-design.ts';
import {networkOf} from '../../_support/networks.ts';
import {nodeCrash} from '../../_support/node-crash.ts';

const network = networkOf(lanDesign(3, 2));
const names = ['node1', 'node2', 'node3'];

/** One run for each seed from 1 on. */
async function judged(bySeed: readonly ScenarioRun[]) {
	const rerun = (_: string, seed: number) => Promise.resolve(bySeed.slice(seed - 1, seed));
	return judge({
		network,
		runs: await withOtherSeeds({network, runs: bySeed.slice(0, 1)}, {seed: 1, rerun}),
	});
}

const overlapFor = (ms: number): ScenarioRun =>
	ran('apart', history => {
		history.at(0).whole(names);
		history.at(1000).phase('faults', 'begin');
		history.at(1000).fault('cut', 'start', []);
		history.at(2000).formed('node1', [1], true);
		history.at(2000).formed('node2', [2, 3], true);
		history.at(2000).formed('node3', [2, 3], true);
		history.at(2000 + ms).formed('node1', [1], false);
		history.at(60_000).phase('faults', 'end');
	});

test('a run close to a limit gets more seeds, and data at risk in one of them is not ready', async t => {
	const {verdict, timingRisks} = await judged([9000, 100, 30_000, 100, 100].map(overlapFor));
	t.is(verdict, 'not-ready');
	t.like(timingRisks, [{failed: 1, tried: 5, seeds: [3], dataAtRisk: true}]);
});

test('a run far from every limit is not repeated', async t => {
	t.deepEqual((await judged([100, 30_000].map(overlapFor))).timingRisks, []);
});

test('an outage with most seeds is not ready, with few a risk', async t => {
	const failing = (count: number) =>
		judged([0, 1, 2, 3, 4].map(index => nodeCrash({names, quorate: index >= count})));
	t.like(await failing(3), {verdict: 'not-ready', timingRisks: [{failed: 3}]});
	const rare = await failing(2);
	t.not(rare.verdict, 'not-ready');
	t.like(rare.timingRisks, [{failed: 2, dataAtRisk: false}]);
});
