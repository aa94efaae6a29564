/**
 * What a cluster does depends on timing: when a token was last seen, who asked first. Runs that fail a mandatory check, or
 * pass close to a limit, are repeated with other seeds. A failing run is never replaced by a passing one.
 */
import {difference} from 'es-toolkit/array';
import type {Check, CheckInput} from '../checks/check.types.ts';
import {CHECKS, readsTable} from '../checks/index.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {failsGate, evaluateCheck} from './evaluate-check.ts';
import {explainFailedGate, isRare} from './timing-risks.ts';
import {ratioOfLimitUsed} from '../impact/margin.ts';
import {withStatus} from '../../core/named-items.ts';

/** How many more times a run is tried, each time with another seed. */
const FURTHER_SEEDS = 4;

/** A run that uses this share of a limit is close to it. */
const CLOSE_SHARE = 0.8;

/** The most runs that are repeated for being close to a limit, or for a slow failover in a design that is not ready anyway. */
const CLOSE_RUNS_MAX = 3;

type Seeds = {
	/** The seed of the runs so far. The repeats use the numbers that follow it. */
	readonly seed: number;
	readonly rerun: (id: string, seed: number) => Promise<readonly ScenarioRun[]>;
};

/**
 * Returns `input.runs`, with each repeated run replaced by its worst try. That try's `seeds` lists the seeds that were tried and those that failed.
 * A failure is rare if fewer than half of the seeds show it; `isRare` has the further conditions.
 */
export async function withOtherSeeds(
	input: CheckInput,
	{seed, rerun}: Seeds,
): Promise<readonly ScenarioRun[]> {
	const {network, runs} = input;
	const repeated = new Map<ScenarioRun, ScenarioRun>();
	for (const first of worthRepeating(input)) {
		const tries = [{seed, run: first}];
		for (let other = seed + 1; other <= seed + FURTHER_SEEDS; other += 1) {
			const again = withStatus(await rerun(first.id, other), 'completed');
			tries.push(...again.map(run => ({seed: other, run})));
		}
		const worst = pickWorstRun(input, tries) ?? first;
		repeated.set(first, worst);
		// Some seed failed, and not rarely. The design is then not ready, so the remaining runs are not repeated.
		if (worst.seeds?.failed.length !== 0 && !isRare(network, worst)) {
			break;
		}
	}
	return repeated.size === 0 ? runs : runs.map(run => repeated.get(run) ?? run);
}

/** Lists the runs to repeat: first all that fail a mandatory check (a gate), and then those that come closest to a time limit. */
function worthRepeating(input: CheckInput): readonly ScenarioRun[] {
	const {network, runs} = input;
	const failedGates = CHECKS.filter(check => failsGate(check, input));
	const failingRuns = runs.filter(run => explainFailedGate(network, run, failedGates) !== null);
	if (failedGates.some(check => failsGate(check, {network, runs: []}))) {
		// A gate fails even without any run, so no seed can make the design ready. Only the runs whose failover was too slow are still repeated, so
		// that bad luck does not add a blocker.
		return failingRuns
			.filter(run => explainFailedGate(network, run, failedGates)?.isTooSlow === true)
			.slice(0, CLOSE_RUNS_MAX);
	}
	const close = difference(runs, failingRuns)
		.map(run => ({run, used: ratioOfLimitUsed(network, run)}))
		.filter(({used}) => used >= CLOSE_SHARE)
		.sort((a, b) => b.used - a.used);
	return [...failingRuns, ...close.slice(0, CLOSE_RUNS_MAX).map(({run}) => run)];
}

/**
 * Lists the checks by which a repeated run is judged: those that block already, and the gates whose answer can depend on a run. Such a gate reads
 * the impact table, is about split brain, or was answered by a run and not by the design alone (`static`).
 */
export function checksOfSeeds(input: CheckInput): readonly Check[] {
	return CHECKS.filter(
		check =>
			(check.gate &&
				(readsTable(check) ||
					check.category === 'split-brain' ||
					evaluateCheck(check, input).evidence !== 'static')) ||
			failsGate(check, input),
	);
}

/** Returns the first try that puts data at risk, or else the first that fails a gate, or else the original run. It adds the field `seeds`. */
function pickWorstRun(
	input: CheckInput,
	tries: readonly {readonly seed: number; readonly run: ScenarioRun}[],
): ScenarioRun | undefined {
	const checks = checksOfSeeds(input);
	const failedTries = tries
		.map(attempt => ({...attempt, harm: explainFailedGate(input.network, attempt.run, checks)}))
		.filter(({harm}) => harm !== null)
		.sort((a, b) => Number(b.harm?.dataAtRisk) - Number(a.harm?.dataAtRisk));
	const worst = failedTries[0] ?? tries[0];
	return (
		worst && {
			...worst.run,
			seeds: {tried: tries.map(({seed}) => seed), failed: failedTries.map(({seed}) => seed)},
		}
	);
}
