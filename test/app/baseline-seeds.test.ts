/** A failure that depends on the seed is worse only if the baseline has it less often. */
import test from 'ava';
import {openDesign} from '../../src/app/design/design.ts';
import {compareBySeeds} from '../../src/app/prove/baseline-seeds.ts';
import {loadScenario} from '../../src/engines/scenario/load-scenario.ts';
import {isWorseAtLast, isWorseSoFar} from '../../src/judge/scoring/changes/by-chance.ts';
import {pipelineOf, withPipeline} from '../../src/judge/scoring/pipeline.ts';
import {smallCluster} from '../_support/small-clusters.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

test('seeds decide as soon as the rates are clearly apart or clearly alike', t => {
	t.true(isWorseSoFar({seeds: 8, before: 0, after: 8}));
	t.true(isWorseSoFar({seeds: 16, before: 2, after: 16}));
	t.false(isWorseSoFar({seeds: 2, before: 2, after: 2}));
	t.false(isWorseSoFar({seeds: 32, before: 1, after: 3}));
	t.is(isWorseSoFar({seeds: 2, before: 1, after: 2}), null);
	t.is(isWorseSoFar({seeds: 64, before: 0, after: 2}), null);
	t.true(isWorseAtLast({seeds: 128, before: 0, after: 1}));
	t.false(isWorseAtLast({seeds: 8, before: 3, after: 5}));
});

/** The seed chooses the node, so the test fails as often as nodes have a guest without HA. */
const scenarios = [
	loadScenario(`schemaVersion: 2
name: any
steps: [{fault: node-kill, target: any-one-node}, {expect: {downtimeMax: 0s}}]`),
];

const withGuestsOn = (...nodes: readonly string[]): string =>
	smallCluster({
		nodes: 3,
		rest: `services: {${nodes.map((node, index) => `vm${index}: {server: ${node}}`).join(', ')}}`,
	});

/** Proves a design with the first seed that gives this outcome. */
async function provedAs(outcome: string, text: string) {
	for (let seed = 1; ; seed += 1) {
		const proof = await proveWithoutAdvice(text, {scenarios, seed});
		if (proof.result.outcome === outcome) return proof;
	}
}

async function compared(before: string, after: string, outcomeBefore: string) {
	const [{result: baseline}, changed] = [
		await provedAs(outcomeBefore, before),
		await provedAs('failed', after),
	];
	const earlier = {design: openDesign(before), result: baseline, sameTests: new Set(['any'])};
	const bySeeds = await compareBySeeds(changed, earlier, {scenarios});
	const failsTest = (given: typeof bySeeds): boolean =>
		pipelineOf(withPipeline(changed.result, {baseline, bySeeds: given})).blockers.some(({id}) =>
			id.startsWith('any,'),
		);
	return {once: failsTest(undefined), sampled: failsTest(bySeeds), notes: bySeeds?.notes.length};
}

test('a failure that the baseline has with other seeds is no regression', async t => {
	const text = withGuestsOn('n1');
	t.deepEqual(await compared(text, `${text}\n# A comment`, 'passed'), {
		once: true,
		sampled: false,
		notes: 1,
	});
});

test('a failure that the baseline has now and then is a regression if it comes every time', async t => {
	const [before, after] = [withGuestsOn('n1', 'n1', 'n1'), withGuestsOn('n1', 'n2', 'n3')];
	t.deepEqual(await compared(before, after, 'failed'), {once: false, sampled: true, notes: 1});
});
