/**
 * The live lab and the simulator on the same scenarios: the same nodes run, with the same quorum and the same members,
 * wherever the cluster has come to rest. Several labs run side by side, since most of a scenario is waiting for timers.
 */
import {basename} from 'node:path';
import {fileURLToPath} from 'node:url';
import anyTest, {type TestFn} from 'ava';
import {whatHappened} from '../_support/what-happened.ts';
import {keepTried, tryAgain, runOnBoth} from './_support/both-engines.ts';
import {
	compare,
	tableOf,
	type Comparison,
	type Disagreement,
	type Tried,
} from './_support/comparison.ts';
import {tryTwice, type Outcome, type Steady} from './_support/second-try.ts';
import {ROOT, TRIALS, trialOf} from './_support/trials.ts';
import {roomFor} from '../_support/room-for.ts';

/** Eleven at once kept the disk so busy that a healthy store looked blocked. */
const LABS_AT_ONCE = 8;

const inRoom = roomFor(LABS_AT_ONCE);

const test = anyTest as TestFn<{outcomes: ReadonlyMap<string, Steady>}>;

test.before(async t => {
	const outcomes = await tryTwice(Object.keys(TRIALS), tryOne);
	t.context = {outcomes};
});

for (const file of Object.keys(TRIALS)) {
	test(`both engines agree on every scenario of ${file}`, async t => {
		const {outcome, before} = steadyOf(t.context.outcomes.get(file));
		const {runCount, disagreements, ...counts} = comparisonOf(outcome);
		if (before !== null) {
			// The test run lists the tests that passed so (test/runner/step.mjs).
			const passed = disagreements.length === 0 ? 'passed at the second try only; ' : '';
			t.log(`${passed}the first one said:\n${before}`);
		}
		const {answerCount, restlessCount, verdictCount, unmeasured} = counts;
		const leftOpen =
			unmeasured.length === 0
				? ''
				: `; left open by the live lab, which says why: ${unmeasured.join(', ')}`;
		t.log(
			`${took.get(file)?.join(' and ')}: ${runCount} runs; ${answerCount} answers, of which ${restlessCount} say that it never settles; ${verdictCount} verdicts${leftOpen}`,
		);
		t.true(runCount > 0);
		t.deepEqual(disagreements, [], await tellDoubts(disagreements, inDoubt.get(file)));
	});
}

test('at least forty scenario runs are compared', t => {
	const counts = [...t.context.outcomes.values()].map(
		({outcome}) => comparisonOf(outcome).runCount,
	);
	t.true(counts.reduce((sum, count) => sum + count, 0) >= 40, counts.join(' + '));
});

/** How long each try of a design took, with the wait for room. */
const took = new Map<string, readonly string[]>();

/** What the engines disagreed on at the first try. */
const inDoubt = new Map<string, Tried>();

/** Histories in disagreement are kept where runs are, out of version control. */
async function tryOne(file: string, attempt: number): Promise<Outcome> {
	const startMs = performance.now();
	try {
		const before = inDoubt.get(file);
		const tried = await (before === undefined
			? runOnBoth(trialOf(file), inRoom)
			: tryAgain(trialOf(file), before));
		const comparison = compare(tried);
		if (comparison.disagreements.length > 0) {
			inDoubt.set(file, tried);
			const name = `reports/runs/contract/${basename(file, '.yaml')}/try-${attempt}`;
			keepTried(fileURLToPath(new URL(name, ROOT)), tried);
		}
		return {comparison};
	} catch (error) {
		return {error};
	} finally {
		const seconds = Math.round((performance.now() - startMs) / 1000);
		took.set(file, [...(took.get(file) ?? []), `${seconds} s`]);
	}
}

/** The answers that differ, and what the live lab's nodes went through in these runs. */
async function tellDoubts(
	disagreements: readonly Disagreement[],
	tried: Tried | undefined,
): Promise<string> {
	if (tried === undefined) {
		return tableOf(disagreements);
	}
	const wrong = new Set(disagreements.map(({where}) => where));
	const stories = tried.measured
		.filter(({id}) => wrong.has(id))
		.map(async ({id, events}) => `${id}:\n${await whatHappened(tried.network, events)}`);
	return [tableOf(disagreements), ...(await Promise.all(stories))].join('\n');
}

function comparisonOf(outcome: Outcome): Comparison {
	if ('error' in outcome) {
		throw outcome.error;
	}
	return outcome.comparison;
}

function steadyOf(steady: Steady | undefined): Steady {
	if (steady === undefined) {
		throw new Error('The design was not tried');
	}
	return steady;
}
