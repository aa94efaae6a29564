/**
 * Tests the needed steps of a plan in the simulator. A blocker that only runs show may go with another step, or may need one that the
 * forecast does not ask for. So the fewest steps that the forecast allows are proven first, and more are added while a proof blocks.
 */
import {type Finding, toActOn} from '../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {budgetFor} from './budget.ts';
import {hasToSplit, neededStages} from './needed-stages.ts';
import {blockersBy, planAfter, type RepairPlan} from './plan-repairs.ts';
import {isReady, type Prover} from './proofs.ts';
import {leftOf} from './repair-outcome.ts';
import {type Search, searchFrom, type Variant} from './search.ts';
import {type Stage, withoutChange} from './stages.ts';

type Stages = readonly Stage[];

type Trial = {readonly stages: Stages; readonly judgement: Judgement};

type Request = {
	/** The simulated proof of the unchanged design. */
	readonly before: Judgement;
	readonly search: Search;
	readonly prove: Prover;
};

type Work = Request & {readonly left: {proofs: number}; readonly trials: Map<string, Trial>};

/** Returns the plan as it is if the design is too large, or if the forecast shows already that the steps are not enough. */
export async function provePlan(plan: RepairPlan, request: Request): Promise<RepairPlan> {
	const {before, search} = request;
	const left = {proofs: budgetFor(search.base.design.network).proofsOfSteps};
	const work: Work = {...request, left, trials: new Map()};
	if (left.proofs === 0 || plan.needed.length === 0 || !mayBeReady(work, plan.needed)) {
		return plan;
	}
	const first = await trialOf(work, fewestByForecast(work, plan.needed));
	if (first === null) {
		return plan;
	}
	const ready = await untilReady(work, first);
	const {stages, judgement} = ready === null ? first : await withoutSpareChanges(work, ready);
	const proven =
		keyOf(stages) === keyOf(plan.needed) && ready !== null
			? plan
			: planAfter(search, stages, {judgement: before, mayBuy: ready !== null});
	return {...proven, proof: {before, after: judgement}};
}

const endOf = ({search}: Work, stages: Stages): Variant => stages.at(-1)?.after ?? search.base;

const keyOf = (stages: Stages): string =>
	String(stages.flatMap(({proposals}) => proposals.map(({id}) => id)));

const blocks = ({state}: Finding): boolean => state === 'blocks';

/** Whether the forecast has nothing against these stages, except what the runs of the unchanged design have overruled. */
function mayBeReady(work: Work, stages: Stages): boolean {
	const overruled = toActOn(work.search.base.judgement).filter(
		one => blocks(one) && !leftOf(one, work.before).some(blocks),
	);
	return toActOn(endOf(work, stages).judgement)
		.filter(blocks)
		.every(({id}) => overruled.some(one => one.id === id));
}

/** Yields the lists with one change less that may still be ready. The steps of a cluster that has to be split all stay. */
function* shorterLists(work: Work, stages: Stages): Generator<Stages> {
	const changes = hasToSplit(work.search.base) ? [] : stages.flatMap(({proposals}) => proposals);
	for (const change of changes.length > 1 ? changes.toReversed() : []) {
		const shorter = withoutChange(work.search, stages, change);
		if (shorter !== undefined && mayBeReady(work, shorter)) {
			yield shorter;
		}
	}
}

/** The last stage that is left stays whole, since the unchanged design is known to block. */
function fewestByForecast(work: Work, stages: Stages): Stages {
	const [shorter] = stages.length > 1 ? shorterLists(work, stages) : [];
	return shorter === undefined ? stages : fewestByForecast(work, shorter);
}

/** Returns `null` once the proofs are used up. */
async function trialOf(work: Work, stages: Stages): Promise<Trial | null> {
	const known = work.trials.get(keyOf(stages));
	if (known !== undefined || work.left.proofs === 0) {
		return known ?? null;
	}
	work.left.proofs -= 1;
	const proof = await work.prove(endOf(work, stages));
	if (proof === null) {
		return null;
	}
	const trial = {stages, judgement: proof.judgement};
	work.trials.set(keyOf(stages), trial);
	return trial;
}

/** Adds the repairs of what a proof shows to block. Returns `null` if they do not make the design ready. */
async function untilReady(work: Work, trial: Trial): Promise<Trial | null> {
	if (isReady(trial)) {
		return trial;
	}
	const end = endOf(work, trial.stages);
	const more =
		work.left.proofs === 0
			? []
			: neededStages(searchFrom(end, work.search), blockersBy(trial.judgement, end.judgement));
	const next = more.length === 0 ? null : await trialOf(work, [...trial.stages, ...more]);
	return next && untilReady(work, next);
}

async function withoutSpareChanges(work: Work, ready: Trial): Promise<Trial> {
	for (const shorter of shorterLists(work, ready.stages)) {
		const trial = await trialOf(work, shorter);
		if (trial !== null && isReady(trial)) {
			return withoutSpareChanges(work, trial);
		}
	}
	return ready;
}
