/**
 * Makes one list of repair steps for a design. Each is found, forecast and priced on top of those before it. The needed steps remove the blocking
 * findings, and a few recommended ones, which an engineer would take anyway, follow.
 */

import {REPAIRED_NOTES} from '../../../judge/advice/_problems.ts';
import {COST_TIERS} from '../../../judge/advice/_purchase.ts';
import {
	type Finding,
	listBlockers,
	listOpenFindings,
	listRisksToDecide,
	missesTwoMs,
	isFatal,
	leavesAnswerOpen,
} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {RECOMMENDED_MAX} from '../../../judge/scoring/next-steps.ts';
import {isBadBuy} from '../search/benefit.ts';
import {costTierOfSet, isFree, weightOfSet} from '../search/effort.ts';
import {findRepair} from '../search/find-repair.ts';
import {hasToSplit, findNeededSteps, withUnblockingSteps} from './needed-steps.ts';
import {
	acceptedIn,
	findCounterpartFinding,
	isRepaired,
	leavesNothing,
	listRemainingFindings,
	needsManualStep,
	wantsRepair,
} from '../effects/repair-outcome.ts';
import {addedTo, type RepairSearch, searchFrom, type Variant} from '../search/search.ts';
import {findCorrectionSteps} from './correction-steps.ts';
import {endOf, type ListBlockers, makeRepairStep, type RepairStep} from './repair-steps.ts';
import {trimSteps, withFreeSubstitute, withTrimmedParts} from '../search/trim.ts';
import {isSevereRisk, isWorthMoney, smallStepTierFor} from '../search/worth-buying.ts';

export type RepairPlan = {
	readonly needed: readonly RepairStep[];
	readonly recommended: readonly RepairStep[];
	/** The design after the needed steps (`unblocked`), and after all steps (`final`). */
	readonly unblocked: Variant;
	readonly final: Variant;
	/** The simulator's judgements of the unchanged design and of `unblocked`, if the needed steps were simulated. */
	readonly proof?: Readonly<Record<'before' | 'after', Judgement>>;
};

/**
 * Plans the needed and the recommended steps. It plans again if a recommended step turns out to remove a blocker, or if a free one can replace a needed
 * one. `judgement` is the forecast of the search's base, or a proof of it. A proof decides what blocks.
 */
export function planRepairs(judgement: Judgement, search: RepairSearch): RepairPlan {
	const blockersOf = blockersBy(judgement, search.base.judgement);
	const isRunOnly = (finding: Finding): boolean =>
		!findCounterpartFinding(finding, search.base.judgement);
	const planFor = (needed: readonly RepairStep[]): RepairPlan => {
		const left = blockersOf(endOf(search, needed));
		const mayBuy = left.length === 0 && !listBlockers(judgement).some(isRunOnly);
		return planAfter(search, needed, {judgement, mayBuy});
	};
	const first = planFor(findNeededSteps(search, blockersOf));
	const promoted = withUnblockingSteps(search, first, blockersOf);
	const plan = promoted === undefined ? first : planFor(promoted);
	const simpler = withFreeSubstitute(search, plan, blockersOf);
	const other = simpler && planFor(simpler);
	return other !== undefined && weightOfSet(other.final) < weightOfSet(plan.final) ? other : plan;
}

/** Completes a plan by adding the recommended steps to the needed ones. */
export function planAfter(
	search: RepairSearch,
	needed: readonly RepairStep[],
	{judgement, mayBuy}: {readonly judgement: Judgement; readonly mayBuy: boolean},
): RepairPlan {
	const unblocked = endOf(search, needed);
	const reservedPlaces = countReservedPlaces(judgement, unblocked.judgement);
	const countMax = hasToSplit(unblocked) ? 0 : RECOMMENDED_MAX - reservedPlaces;
	const further = searchFrom(unblocked, search);
	const untrimmed = withTrimmedParts(search, needed);
	const recommended = trimSteps(
		further,
		findRecommendedSteps(further, {countMax, mayBuy, untrimmed}),
	);
	return {needed, recommended, unblocked, final: endOf(further, recommended)};
}

/** Counts the recommended steps to keep free for untried advice: a manual takeover, a ping, or how to meet 2 ms, which includes the ping. */
function countReservedPlaces(judgement: Judgement, unblocked: Judgement): number {
	const open = listOpenFindings(judgement);
	const hasManualStep = open.some(finding => needsManualStep(finding, judgement));
	return missesTwoMs(unblocked)
		? 1 + Number(hasManualStep)
		: Number(hasManualStep || open.some(finding => leavesAnswerOpen(finding, judgement)));
}

/**
 * Returns a function that lists what still blocks in a forecast. That includes a finding which the forecast takes for a mere risk, but which the runs in
 * `judgement` have shown to block.
 */
export function blockersBy(judgement: Judgement, forecast: Judgement): ListBlockers {
	const fatal = listOpenFindings(judgement).filter(isFatal);
	const counterparts = fatal.flatMap(finding => findCounterpartFinding(finding, forecast) ?? []);
	const proven = new Set(counterparts.filter(({state}) => state !== 'blocks').map(({id}) => id));
	const isReady = listBlockers(judgement).length === 0;
	return variant =>
		isReady
			? []
			: listOpenFindings(variant.judgement).filter(
					({id, state}) => state === 'blocks' || proven.has(id),
				);
}

type Allowance = {
	readonly countMax: number;
	readonly mayBuy: boolean;
	/** The design after the needed steps, with the parts that they can do without. */
	readonly untrimmed: Variant | undefined;
};

/**
 * First corrects misconfigurations. Then it takes the repairs that are free or need small parts, the worst risk first. The last place goes to a purchase
 * that removes a risk to every guest or to data, or one that was left when a needed step lost a part. Without `mayBuy`, all steps are free.
 */
function findRecommendedSteps(
	search: RepairSearch,
	{countMax, mayBuy, untrimmed}: Allowance,
): readonly RepairStep[] {
	const steps = [...findCorrectionSteps(search, countMax)];
	const tried = new Set<string>();
	const current = (): Variant => endOf(search, steps);
	const countChanges = (): number => addedTo(search.base, current()).proposals.length;
	const isLeftByTrimming = (risk: Finding): boolean =>
		untrimmed !== undefined &&
		risk.state === 'to-decide' &&
		leavesNothing(risk, untrimmed.judgement);
	const purchaseTierFor = (risk: Finding): number =>
		Math.max(
			COST_TIERS.feature,
			untrimmed && isLeftByTrimming(risk) ? costTierOfSet(untrimmed) : 0,
		);
	const addStep = (isPurchase: boolean): boolean => {
		const before = current();
		for (const finding of listRisks(before.judgement).filter(
			risk => !isPurchase || isSevereRisk(risk) || isLeftByTrimming(risk),
		)) {
			const key = `${finding.id} ${isPurchase}`;
			const wanted = isPurchase ? purchaseTierFor(finding) : smallStepTierFor(finding, before);
			const tierMax = mayBuy && isWorthMoney(finding, before) ? wanted : COST_TIERS.free;
			const after = tried.has(key)
				? undefined
				: findRepair(
						{...search, base: before},
						{finding, tierMax, isUrgent: isSevereRisk(finding)},
					);
			tried.add(key);
			const step = after && makeRepairStep(search, finding, [before, after]);
			if (step !== undefined && isWorthIt(step, countMax - countChanges())) {
				const free = findFreeStepInstead(search, step, countMax - countChanges());
				steps.push(free ?? step);
				if (free !== undefined) {
					tried.delete(key);
				}
				return true;
			}
		}
		return false;
	};
	let isGrowing = true;
	while (isGrowing && countChanges() < countMax - 1) {
		isGrowing = addStep(false);
	}
	if (countChanges() < countMax && !(mayBuy && addStep(true))) {
		addStep(false);
	}
	return steps;
}

/** Returns the free repair of another risk that this purchase would also remove. It goes first, since the owner may decide against the purchase. */
function findFreeStepInstead(
	search: RepairSearch,
	purchase: RepairStep,
	placesLeft: number,
): RepairStep | undefined {
	const {before} = purchase;
	const risks = (isFree(purchase) ? [] : listOpenFindings(before.judgement)).filter(
		risk => risk !== purchase.finding && leavesNothing(risk, purchase.after.judgement),
	);
	for (const finding of risks) {
		const after = findRepair(
			{...search, base: before},
			{finding, tierMax: COST_TIERS.free, isUrgent: true},
		);
		const fits = after !== undefined && addedTo(before, after).proposals.length <= placesLeft;
		if (fits && isRepaired(finding, before.judgement, after.judgement)) {
			return makeRepairStep(search, finding, [before, after]);
		}
	}
	return undefined;
}

/**
 * A purchase has to remove the risk, while a free step may just make it smaller. A step that needs a feature which the present switches may lack, such
 * as QoS, is not recommended.
 */
function isWorthIt(step: RepairStep, placesLeft: number): boolean {
	const {finding, proposals, before, after} = step;
	const removesRisk =
		isRepaired(finding, before.judgement, after.judgement) ||
		listRemainingFindings(finding, after.judgement).every(({cause}) => cause !== finding.cause);
	const needsUnknownFeature = proposals.some(
		({costTierMin, purchase}) =>
			costTierMin === COST_TIERS.feature && (purchase.switches ?? 0) === 0,
	);
	return (
		proposals.length <= placesLeft &&
		!needsUnknownFeature &&
		(isFree(step) || (removesRisk && !isBadBuy(step)))
	);
}

/** The findings that may get a recommended step, the worst first. */
function listRisks(judgement: Judgement): readonly Finding[] {
	const open = listRisksToDecide(judgement).toSorted(
		(a, b) => urgencyOf(b) - urgencyOf(a) || (b.weight ?? 0) - (a.weight ?? 0),
	);
	const notes = judgement.findings.filter(({id}) => id in REPAIRED_NOTES);
	return [...open, ...acceptedIn(judgement), ...notes].filter(finding =>
		wantsRepair(finding, judgement),
	);
}

/**
 * Load on corosync's link does its harm without any failure. It goes before the failures, since a spare link against those would
 * only hide it: corosync stays on a link that is full.
 */
function urgencyOf(finding: Finding): number {
	if (finding.harm === 'data') {
		return 3;
	}
	return finding.id === 'ring-under-load' ? 2 : Number(isSevereRisk(finding));
}
