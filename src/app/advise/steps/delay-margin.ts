/** Finds how much more delay the simulated cluster bears, for an owner who misses 2 ms and can buy nothing against it. */
import {scenarioJobsOf} from '../../../engines/scenario/isolated.ts';
import {planNamed} from '../../../engines/scenario/plan-tests.ts';
import {isSimulated} from '../../../engines/simulator/unsupported.ts';
import {ringBudgets} from '../../../judge/checks/latency/_round-trips.ts';
import {simulatorFor} from '../../../judge/explore/run/simulator-jobs.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {readAskedOutcome} from '../../../outcome/history/asked.ts';
import {showsReaction} from '../../../outcome/history/single-fault.ts';
import {
	findAcceptableLatency,
	type JudgedLatency,
} from '../../../report/summary/latency-way-out.ts';
import {durationMs} from '../../../outcome/disruptions.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {parseScenario} from '../../../engines/scenario/load-scenario.ts';
import {budgetFor} from '../search/budget.ts';

/** What may be added to every round trip. A bisection takes three runs, and each confirmation with a second seed one more. */
const EXTRA_MS = [20, 50, 100, 200, 500, 1000, 2000] as const;

type Request = {
	readonly network: Network;
	readonly judged: JudgedLatency;
	/** The ids of the changes that are offered against the latency. */
	readonly changes: readonly string[];
	readonly seed: number;
};

/** Runs nothing unless the latency can be accepted, and no change meets it with all nodes in the cluster. */
export async function findDelayMargin({
	network,
	judged,
	changes,
	seed,
}: Request): Promise<Pick<Result, 'delayMargin'>> {
	const isDeadEnd = changes.length === 0 || changes.includes('far-nodes');
	const mayRun = isSimulated(network) && budgetFor(network).proofsOfSteps > 0;
	if (!isDeadEnd || !mayRun || findAcceptableLatency(judged) === undefined) {
		return {};
	}
	const delayMargin = await bisect(network, seed);
	return delayMargin === undefined ? {} : {delayMargin};
}

/** Returns `undefined` if a run has no answer. */
async function bisect(network: Network, seed: number): Promise<Result['delayMargin']> {
	let [borne, harmful] = [-1, EXTRA_MS.length as number];
	while (harmful - borne > 1) {
		const middle = Math.floor((borne + harmful) / 2);
		const answer = await tryDelay(network, EXTRA_MS[middle] ?? 0, seed);
		if (answer === 'unknown') {
			return undefined;
		}
		[borne, harmful] = answer === 'borne' ? [middle, harmful] : [borne, middle];
	}
	// Near the threshold, harm depends on timing.
	while (borne >= 0 && (await tryDelay(network, EXTRA_MS[borne] ?? 0, seed + 1)) !== 'borne') {
		[borne, harmful] = [borne - 1, borne];
	}
	return {bearsMs: EXTRA_MS[borne] ?? 0, stallsMs: EXTRA_MS[harmful] ?? null};
}

/** Delays every cable of every node, so that each round trip between two nodes takes at least `extraMs` longer. */
async function tryDelay(network: Network, extraMs: number, seed: number) {
	const fault = {
		fault: 'impairment',
		target: memberIds(network).map(node => `node:${node}`),
		extraDelay: `${Number((extraMs / countDelayedCrossings(network)).toFixed(3))}ms`,
	};
	const steps = [fault, {wait: 'settled'}, {expect: {splitBrain: 'none'}}];
	const scenario = parseScenario(JSON.stringify({schemaVersion: 2, steps}), 'delay.yaml');
	const [job] = scenarioJobsOf(planNamed([scenario], {network, seed}), seed);
	const run = job && (await simulatorFor(network)(job));
	if (run === undefined || !showsReaction(network, run)) {
		return 'unknown';
	}
	const {disruptions, unseen} = readAskedOutcome(network, [run]).outcome;
	if (disruptions.some(entry => durationMs(entry) > HARM_MS.noticed)) {
		return 'harmful';
	}
	return unseen.some(({about}) => about.includes('quorum')) ? 'unknown' : 'borne';
}

/** How often a round trip between two nodes crosses a node's cable, at least. */
function countDelayedCrossings(network: Network): number {
	const nodes = memberIds(network);
	const counts = ringBudgets(network).map(
		({path, back}) =>
			[path, back]
				.flatMap(way => cablesOf(way))
				.map(id => cableOf(network, id))
				.filter(({a, b}) => nodes.includes(a.device) || nodes.includes(b.device)).length,
	);
	return Math.max(1, Math.min(4, ...counts));
}
