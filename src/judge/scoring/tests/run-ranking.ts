/** The outcome of a test's runs, and which of them is the worst. */
import {type AssessedRun, assessRun} from './assess-run.ts';
import type {ClaimRow} from '../../expectations/claim-rows.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {TestResult} from './schema.ts';
import {WORST_FIRST, worstOutcome} from './outcome.ts';
import {worseHarmFirst, worstHarm} from './worst-harm.ts';

export const outcomeOfRuns = (
	network: Network,
	runs: readonly ScenarioRun[],
): TestResult['outcome'] => worstOutcome(runs.map(run => judgeRunOutcome(assessRun(network, run))));

export const worstRun = (
	network: Network,
	[first, ...others]: readonly [ScenarioRun, ...ScenarioRun[]],
): ScenarioRun =>
	worstOf([assessRun(network, first), ...others.map(run => assessRun(network, run))]).run;

export function worstOf(all: readonly [AssessedRun, ...AssessedRun[]]): AssessedRun {
	const harmIfPassed = (assessed: AssessedRun): AssessedRun['harm'] =>
		judgeRunOutcome(assessed) === 'passed' ? assessed.harm : [];
	const [worst = all[0]] = all.toSorted(
		(a, b) =>
			WORST_FIRST.indexOf(judgeRunOutcome(a)) - WORST_FIRST.indexOf(judgeRunOutcome(b)) ||
			worseHarmFirst(worstHarm(harmIfPassed(a)), worstHarm(harmIfPassed(b))) ||
			harmIfPassed(b).length - harmIfPassed(a).length ||
			limitUsed(b) - limitUsed(a),
	);
	return worst;
}

/** Returns the share of a limit that was used by the claim that comes closest to its limit, or misses it by most. */
function limitUsed({rows}: AssessedRun): number {
	const shares = rows.map(({status, measured, limit}) =>
		measured === null
			? Number(status === 'fail') * Number.MAX_VALUE
			: measured / Math.max(1, limit ?? Infinity),
	);
	return Math.max(0, ...shares);
}

/** A run whose claims are all about things that the design lacks has tested nothing. */
export function judgeRunOutcome({run, rows}: AssessedRun): TestResult['outcome'] {
	const has = (wanted: ClaimRow['status']): boolean => rows.some(({status}) => status === wanted);
	if (has('fail')) {
		return 'failed';
	}
	if (has('unknown') || (run.status !== 'completed' && run.test?.isSkipped !== true)) {
		return 'could-not-tell';
	}
	return has('pass') ? 'passed' : 'skipped';
}
