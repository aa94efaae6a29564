/**
 * What a cluster does depends on timing: when a token was last seen, who asked first. Runs that fail a mandatory check, or
 * pass close to a limit, are repeated with other seeds. A failing run is never replaced by a passing one.
 */
import type {Check, CheckInput} from '../checks/check.types.ts';
import {CHECKS} from '../checks/index.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {ratioOfLimitUsed} from '../impact/judging.ts';
import {failsGate, evaluateCheck} from './evaluate-check.ts';
import {explainFailedGate, isRare} from './timing-risks.ts';

const FURTHER_SEEDS = 4;

/** A run that uses this share of a limit is close to it. */
const CLOSE_SHARE = 0.8;

/** Only this many of the runs that are closest to a limit are repeated. */
const CLOSE_RUNS_MAX = 3;

type Seeds = {
	/** The seed of the runs so far. The repeats use the numbers that follow it. */
	readonly seed: number;
	readonly rerun: (id: string, seed: number) => Promise<readonly ScenarioRun[]>;
};

/**
 * Returns the same scenarios, each with its worst run over the seeds. It stops at the first failure that is not rare, because the design is then not
 * ready.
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
			const again = (await rerun(first.id, other)).filter(({status}) => status === 'completed');
			tries.push(...again.map(run => ({seed: other, run})));
		}
		const worst = pickWorstRun(input, tries) ?? first;
		repeated.set(first, worst);
		if (worst.seeds?.failed.length !== 0 && !isRare(network, worst)) {
			break;
		}
	}
	return repeated.size === 0 ? runs : runs.map(run => repeated.get(run) ?? run);
}

function worthRepeating(input: CheckInput): readonly ScenarioRun[] {
	const {network, runs} = input;
	const failed = CHECKS.filter(check => failsGate(check, input));
	const failing = runs.filter(run => explainFailedGate(network, run, failed) !== null);
	if (failed.some(check => failsGate(check, {network, runs: []}))) {
		// The design is not ready anyway. A failover that was only too slow is still repeated, so that bad luck does not make it a blocker.
		return failing
			.filter(run => explainFailedGate(network, run, failed)?.isTooSlow === true)
			.slice(0, CLOSE_RUNS_MAX);
	}
	const close = runs
		.filter(run => !failing.includes(run))
		.map(run => ({run, used: ratioOfLimitUsed(network, run)}))
		.filter(({used}) => used >= CLOSE_SHARE)
		.sort((a, b) => b.used - a.used);
	return [...failing, ...close.slice(0, CLOSE_RUNS_MAX).map(({run}) => run)];
}

/** The checks that another seed can fail. */
export function checksOfSeeds(input: CheckInput): readonly Check[] {
	return CHECKS.filter(
		check =>
			(check.gate &&
				(check.readsTable === true ||
					check.category === 'split-brain' ||
					evaluateCheck(check, input).evidence !== 'static')) ||
			failsGate(check, input),
	);
}

function pickWorstRun(
	input: CheckInput,
	tries: readonly {readonly seed: number; readonly run: ScenarioRun}[],
): ScenarioRun | undefined {
	const checks = checksOfSeeds(input);
	const failed = tries
		.map(attempt => ({...attempt, harm: explainFailedGate(input.network, attempt.run, checks)}))
		.filter(({harm}) => harm !== null)
		.sort((a, b) => Number(b.harm?.dataAtRisk) - Number(a.harm?.dataAtRisk));
	const worst = failed[0] ?? tries[0];
	return (
		worst && {
			...worst.run,
			seeds: {tried: tries.map(({seed}) => seed), failed: failed.map(({seed}) => seed)},
		}
	);
}
