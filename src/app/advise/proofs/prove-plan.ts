/**
 * Tests the needed steps of a plan in the simulator. A blocker that only runs show may disappear with one of the steps, or may need a step that the
 * forecast does not ask for. So the fewest steps that the forecast allows are simulated first, and more are added while something blocks.
 */
import {listBlockers} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {budgetFor} from '../search/budget.ts';
import {bringsHarmBack} from '../effects/harm-left.ts';
import {hasToSplit, findNeededSteps} from '../plan/needed-steps.ts';
import {blockersBy, planAfter, type RepairPlan} from '../plan/plan-repairs.ts';
import {isVariantReady, type Prover} from './proofs.ts';
import {listLiftedBlockers} from '../effects/repair-outcome.ts';
import {type RepairSearch, searchFrom, type Variant} from '../search/search.ts';
import {endOf, type RepairStep} from '../plan/repair-steps.ts';
import {withoutChange} from '../search/trim.ts';
import {hasId} from '../../../core/named-items.ts';

type Steps = readonly RepairStep[];

type Trial = {readonly steps: Steps; readonly judgement: Judgement};

type Request = {
	/** The simulated proof of the unchanged design. */
	readonly before: Judgement;
	readonly search: RepairSearch;
	readonly prove: Prover;
};

type Work = Request & {readonly left: {proofs: number}; readonly trials: Map<string, Trial>};

/** Returns the plan with the simulated steps and their `proof`. It stays as it is if the design is too large, or the forecast finds the steps not enough. */
export async function provePlan(plan: RepairPlan, request: Request): Promise<RepairPlan> {
	const {before, search} = request;
	const left = {proofs: budgetFor(search.base.design.network).proofsOfSteps};
	const work: Work = {...request, left, trials: new Map()};
	if (left.proofs === 0 || plan.needed.length === 0 || !mayBeReady(work, plan.needed)) {
		return plan;
	}
	const first = await simulateTrial(work, fewestByForecast(work, plan.needed));
	if (first === null) {
		return plan;
	}
	const ready = await extendUntilReady(work, first);
	const {steps, judgement} = ready === null ? first : await withoutSpareChanges(work, ready);
	const proven =
		keyOf(steps) === keyOf(plan.needed) && ready !== null
			? plan
			: planAfter(search, steps, {judgement: before, mayBuy: ready !== null});
	return {...proven, proof: {before, after: judgement}};
}

const designAfter = ({search}: Work, steps: Steps): Variant => endOf(search, steps);

const keyOf = (steps: Steps): string =>
	String(steps.flatMap(({proposals}) => proposals.map(({id}) => id)));

/** Whether the forecast finds no blocker after these steps, apart from those that the runs of the unchanged design have disproved. */
function mayBeReady(work: Work, steps: Steps): boolean {
	const overruled = listLiftedBlockers(work.search.base.judgement, work.before);
	return listBlockers(designAfter(work, steps).judgement).every(({id}) => hasId(overruled, id));
}

/** Yields the lists with one change less that may still be ready, and spare the same guests. The steps of a cluster that has to be split all stay. */
function* shorterLists(work: Work, steps: Steps): Generator<Steps> {
	const changes = hasToSplit(work.search.base) ? [] : steps.flatMap(({proposals}) => proposals);
	for (const change of changes.length > 1 ? changes.toReversed() : []) {
		const shorter = withoutChange(work.search, steps, change);
		if (
			shorter !== undefined &&
			mayBeReady(work, shorter) &&
			!bringsHarmBack(steps, {whole: designAfter(work, steps), smaller: designAfter(work, shorter)})
		) {
			yield shorter;
		}
	}
}

/** Drops changes for as long as the forecast allows it. A single remaining step is not shortened, since the unchanged design is known to block. */
function fewestByForecast(work: Work, steps: Steps): Steps {
	const [shorter] = steps.length > 1 ? shorterLists(work, steps) : [];
	return shorter === undefined ? steps : fewestByForecast(work, shorter);
}

/** Returns `null` once the budget of simulations is used up, or if the changed design cannot be simulated. */
async function simulateTrial(work: Work, steps: Steps): Promise<Trial | null> {
	const known = work.trials.get(keyOf(steps));
	if (known !== undefined || work.left.proofs === 0) {
		return known ?? null;
	}
	work.left.proofs -= 1;
	const proof = await work.prove(designAfter(work, steps));
	if (proof === null) {
		return null;
	}
	const trial = {steps, judgement: proof.judgement};
	work.trials.set(keyOf(steps), trial);
	return trial;
}

/** Adds the repairs of what a proof shows to block. Returns `null` if they do not make the design ready. */
async function extendUntilReady(work: Work, trial: Trial): Promise<Trial | null> {
	if (isVariantReady(trial)) {
		return trial;
	}
	const end = designAfter(work, trial.steps);
	const more =
		work.left.proofs === 0
			? []
			: findNeededSteps(searchFrom(end, work.search), blockersBy(trial.judgement, end.judgement));
	const next = more.length === 0 ? null : await simulateTrial(work, [...trial.steps, ...more]);
	return next && extendUntilReady(work, next);
}

async function withoutSpareChanges(work: Work, ready: Trial): Promise<Trial> {
	for (const shorter of shorterLists(work, ready.steps)) {
		const trial = await simulateTrial(work, shorter);
		if (trial !== null && isVariantReady(trial)) {
			return withoutSpareChanges(work, trial);
		}
	}
	return ready;
}
