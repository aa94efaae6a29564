/**
 * Clusters of seven nodes and more after a bad line: live, corosync 3.1.7 needed 26 s after 20 s of 20 % loss on every
 * cable in one run, and more than 80 s in another. Two things once kept the simulator busy for ever: members that answer
 * each other's JOINs without end, and rings that break each other at every start.
 */
import test from 'ava';
import {allSee, formed, lanText} from './_support/lan.ts';

const LOSS_MS = 20_000;
/** With a token of 3 s and 125 ms a node: some disputes of six consensus timeouts each on average. */
const HEALTHY_MS_MAX = 600_000;
/** All four share one processor, which may have other work. */
const TEST_MS_MAX = 300_000;
/** Every member asks all others twenty times a second while it looks for them; twice that leaves room for the rest. */
const JOINS_PER_SECOND = 20;

for (const nodeCount of [7, 9, 16, 32]) {
	test(`${nodeCount} nodes are one cluster again after a bad line, without a storm`, async t => {
		t.timeout(TEST_MS_MAX);
		const text = lanText({nodeCount, tokenMs: 3000, tokenCoefficientMs: 125});
		const {sim, network, nodes} = await formed(text, {seed: nodeCount});
		await sim.apply(
			'loss',
			network.cables.map(({id}) => ({
				kind: 'impair',
				cable: id,
				direction: 'both',
				settings: {lossRatio: 0.2},
			})),
		);
		await sim.pass(LOSS_MS);
		await sim.heal('loss');
		const sinceMs = sim.nowMs();
		const {eventCount} = sim.world;
		const outcome = await sim.waitFor(
			{
				title: 'whole',
				holds: history =>
					(history.findLast(({kind}) => kind === 'membership')?.atMs ?? 0) > sinceMs &&
					allSee(history, nodes, nodeCount),
			},
			HEALTHY_MS_MAX,
		);
		t.is(outcome, 'met');
		const perSecond = (1000 * (sim.world.eventCount - eventCount)) / (sim.nowMs() - sinceMs);
		t.true(perSecond < 2 * 2 * JOINS_PER_SECOND * nodeCount ** 2, `${perSecond} events a second`);
	});
}
