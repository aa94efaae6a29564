/**
 * Makes one list of repairs for a design. Each is found, tried and priced on top of those before it: first what lifts the blockers,
 * and then a few that an engineer would make anyway.
 */

import {REPAIRED_NOTES} from '../../judge/advice/_problems.ts';
import {RUNGS} from '../../judge/advice/_purchase.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import {type Finding, missesTwoMs, toActOn} from '../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {RECOMMENDED_MAX} from '../../judge/scoring/next-steps.ts';
import {isBadBuy} from './benefit.ts';
import {isFree, weightOfSet} from './effort.ts';
import {findRepair} from './find-repair.ts';
import {hasToSplit, neededStages, withLiftingStages} from './needed-stages.ts';
import {
	acceptedIn,
	isOpenLatency,
	isRepaired,
	leftOf,
	needsManualStep,
	twinOf,
	wantsRepair,
} from './repair-outcome.ts';
import {addedTo, type Search, searchFrom, type Variant} from './search.ts';
import {slipStages} from './slip-stages.ts';
import {type Blockers, type Stage, stageOf, withFreeSubstitute, withoutNeedless} from './stages.ts';
import {isGrave, isWorthMoney, smallRungFor} from './worth-buying.ts';

export type RepairPlan = {
	readonly needed: readonly Stage[];
	readonly recommended: readonly Stage[];
	/** The design after the needed stages, and after all of them. */
	readonly unblocked: Variant;
	readonly whole: Variant;
	/** The simulator's judgements of the unchanged design and of `unblocked`, if the needed stages were simulated. */
	readonly proof?: Readonly<Record<'before' | 'after', Judgement>>;
};

/** `judgement` is the forecast of the search's base, or a proof of it. A proof decides what blocks. */
export function planRepairs(judgement: Judgement, search: Search): RepairPlan {
	const blockersOf = blockersBy(judgement, search.base.judgement);
	const isRunOnly = (one: Finding): boolean =>
		one.state === 'blocks' && !twinOf(one, search.base.judgement);
	const planFor = (needed: readonly Stage[]): RepairPlan => {
		const left = blockersOf(needed.at(-1)?.after ?? search.base);
		const mayBuy = left.length === 0 && !toActOn(judgement).some(isRunOnly);
		return planAfter(search, needed, {judgement, mayBuy});
	};
	const first = planFor(neededStages(search, blockersOf));
	const promoted = withLiftingStages(search, first, blockersOf);
	const plan = promoted === undefined ? first : planFor(promoted);
	const simpler = withFreeSubstitute(search, plan, blockersOf);
	const other = simpler && planFor(simpler);
	return other !== undefined && weightOfSet(other.whole) < weightOfSet(plan.whole) ? other : plan;
}

/** Completes the needed stages with the recommended ones. */
export function planAfter(
	search: Search,
	needed: readonly Stage[],
	{judgement, mayBuy}: {readonly judgement: Judgement; readonly mayBuy: boolean},
): RepairPlan {
	const unblocked = needed.at(-1)?.after ?? search.base;
	const keptPlaces = keptPlacesFor(judgement, unblocked.judgement);
	const countMax = hasToSplit(unblocked) ? 0 : RECOMMENDED_MAX - keptPlaces;
	const wishes = recommendedStages(searchFrom(unblocked, search), {countMax, mayBuy});
	const recommended = withoutNeedless(search, wishes);
	return {needed, recommended, unblocked, whole: recommended.at(-1)?.after ?? unblocked};
}

/** A manual takeover, or the ping that settles the latency, keeps a place in the list. */
const asksFirst = (judgement: Judgement): boolean =>
	toActOn(judgement).some(
		one => needsManualStep(one, judgement) || isOpenLatency(one, judgement),
	) || judgement.answers.latency?.mark === 'unknown';

/** The way out of a miss of 2 ms keeps one too, since it may be advice that no forecast can try. A ping is then part of it. */
function keptPlacesFor(judgement: Judgement, unblocked: Judgement): number {
	return missesTwoMs(unblocked)
		? 1 + Number(toActOn(judgement).some(one => needsManualStep(one, judgement)))
		: Number(asksFirst(judgement));
}

/** Returns the test for what still blocks in a forecast. That includes a risk which the runs have shown to block. */
export function blockersBy(judgement: Judgement, forecast: Judgement): Blockers {
	const shown = toActOn(judgement).filter(isFatal);
	const twins = shown.flatMap(finding => twinOf(finding, forecast) ?? []);
	const proven = new Set(twins.filter(({state}) => state !== 'blocks').map(({id}) => id));
	const isReady = toActOn(judgement).every(({state}) => state !== 'blocks');
	return variant =>
		isReady
			? []
			: toActOn(variant.judgement).filter(({id, state}) => state === 'blocks' || proven.has(id));
}

/**
 * Takes the slips, then what is free or needs small parts, the gravest risk first, and keeps one place for the purchase that removes a risk to every
 * guest or to data. Nothing is bought while a blocker is open.
 */
function recommendedStages(
	search: Search,
	{countMax, mayBuy}: {readonly countMax: number; readonly mayBuy: boolean},
): readonly Stage[] {
	const stages = [...slipStages(search, countMax)];
	const tried = new Set<string>();
	const current = (): Variant => stages.at(-1)?.after ?? search.base;
	const count = (): number => addedTo(search.base, current()).proposals.length;
	const addOne = (isPurchase: boolean): boolean => {
		const before = current();
		for (const finding of risksOf(before.judgement).filter(one => !isPurchase || isGrave(one))) {
			const key = `${finding.id} ${isPurchase}`;
			const wanted = isPurchase ? RUNGS.feature : smallRungFor(finding, before);
			const rungMax = mayBuy && isWorthMoney(finding, before) ? wanted : RUNGS.free;
			const after = tried.has(key)
				? undefined
				: findRepair({...search, base: before}, {finding, rungMax, isUrgent: isGrave(finding)});
			tried.add(key);
			const stage = after && stageOf(search, finding, [before, after]);
			if (stage !== undefined && isWorthIt(stage, countMax - count())) {
				const free = displacedStage(search, stage, countMax - count());
				stages.push(free ?? stage);
				if (free !== undefined) {
					tried.delete(key);
				}
				return true;
			}
		}
		return false;
	};
	let isGrowing = true;
	while (isGrowing && count() < countMax - 1) {
		isGrowing = addOne(false);
	}
	if (count() < countMax && !(mayBuy && addOne(true))) {
		addOne(false);
	}
	return stages;
}

/** Returns the free repair of another risk that this purchase would remove on the way. It goes first, since the owner may not buy. */
function displacedStage(search: Search, purchase: Stage, room: number): Stage | undefined {
	const {before} = purchase;
	const risks = (isFree(purchase) ? [] : toActOn(before.judgement)).filter(
		one => one !== purchase.finding && leftOf(one, purchase.after.judgement).length === 0,
	);
	for (const finding of risks) {
		const after = findRepair(
			{...search, base: before},
			{finding, rungMax: RUNGS.free, isUrgent: true},
		);
		const fits = after !== undefined && addedTo(before, after).proposals.length <= room;
		if (fits && isRepaired(finding, before.judgement, after.judgement)) {
			return stageOf(search, finding, [before, after]);
		}
	}
	return undefined;
}

/** A purchase has to remove the risk, and a free step may also make it smaller. Nobody is sent after a feature that the present hardware may lack. */
function isWorthIt(stage: Stage, room: number): boolean {
	const {finding, proposals, before, after} = stage;
	const removesRisk =
		isRepaired(finding, before.judgement, after.judgement) ||
		leftOf(finding, after.judgement).every(({cause}) => cause !== finding.cause);
	const isWish = proposals.some(
		({rungMin, purchase}) => rungMin === RUNGS.feature && (purchase.switches ?? 0) === 0,
	);
	return (
		proposals.length <= room && !isWish && (isFree(stage) || (removesRisk && !isBadBuy(stage)))
	);
}

/** The findings that may get a recommended step, the gravest first. */
function risksOf(judgement: Judgement): readonly Finding[] {
	const open = toActOn(judgement)
		.filter(({state}) => state === 'to-decide')
		.sort((a, b) => urgencyOf(b) - urgencyOf(a) || (b.scoreCost ?? 0) - (a.scoreCost ?? 0));
	const notes = judgement.findings.filter(({id}) => id in REPAIRED_NOTES);
	return [...open, ...acceptedIn(judgement), ...notes].filter(one => wantsRepair(one, judgement));
}

/**
 * Load on corosync's link does its harm without any failure. It goes before the failures, since a spare link against those would
 * only hide it: corosync stays on a link that is full.
 */
function urgencyOf(finding: Finding): number {
	if (finding.harm === 'data') {
		return 3;
	}
	return finding.id === 'ring-under-load' ? 2 : Number(isGrave(finding));
}
