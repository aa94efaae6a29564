/** Where the simulator answers a part of a live test, the real daemons' part keeps its own name. */
import {FILL_IN_SUFFIX, isFillIn} from '../../../engines/interface/fill-in.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {reportedStores} from '../../../engines/readings/left-out/gaps.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {type TestResult, SPLIT_BRAIN_KEY} from './schema.ts';
import {readSplitBrains} from '../../../outcome/history/lasting-harm.ts';

/** `runs` are those of the test, in both engines. */
export function withLabAnswer(
	network: Network,
	test: TestResult,
	runs: readonly ScenarioRun[],
): TestResult {
	const inLab = runs.filter(run => run.evidence === 'measured' && run.status === 'completed');
	if (inLab.length === 0 || !runs.some(isFillIn)) {
		return test;
	}
	const hasSplit = (run: ScenarioRun): boolean => readSplitBrains(network, run).length > 0;
	// What only the simulator fails is replayed there, in seconds.
	const repeated = inLab.find(
		({id}) => test.outcome === 'passed' && id + FILL_IN_SUFFIX === test.worstRun,
	);
	return {
		...test,
		claims: test.claims.map(claim =>
			claim.key === SPLIT_BRAIN_KEY && claim.status === 'pass' && !runs.some(hasSplit)
				? {...claim, found: noSplitBrainText(network, inLab)}
				: claim,
		),
		command: repeated?.test?.command ?? test.command,
	};
}

function noSplitBrainText(network: Network, inLab: readonly ScenarioRun[]): string {
	const lacksCopies = sharedStores(network).some(
		({name, splitBrain}) =>
			splitBrain !== null && !inLab.some(run => reportedStores(run).has(name)),
	);
	const copies = lacksCopies ? ' and no copies diverged' : '';
	return `in the lab, the real daemons had no split brain; in the simulator, no guest ran twice${copies}`;
}
