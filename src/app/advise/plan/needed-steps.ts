/**
 * Finds the cheapest list of repair steps after which no finding blocks the design. A repair step is the repair of one finding, and a blocker is a
 * finding that keeps the design from being ready. All designs are judged by the forecast, without a simulation.
 */
import {COST_TIERS, purchaseWeightOf} from '../../../judge/advice/_purchase.ts';
import {mayStayStretched} from '../../../judge/checks/latency/_tolerance.ts';
import {type Finding, isFatal} from '../../../judge/scoring/findings/read.ts';
import {isTooFar} from '../../../judge/scoring/findings/too-far.ts';
import {compareRisks} from '../../../judge/scoring/score.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isWorthMore} from '../search/benefit.ts';
import {isFree, costTierOfSet, weightOfSet} from '../search/effort.ts';
import {findRepair} from '../search/find-repair.ts';
import {isGoodEnough, isStillFatal, wantsRepair} from '../effects/repair-outcome.ts';
import {
	addedTo,
	type RepairSearch,
	searchFrom,
	type Variant,
	withChanges,
} from '../search/search.ts';
import {findCorrectionSteps} from './correction-steps.ts';
import {
	endOf,
	type ListBlockers,
	makeRepairStep,
	type PlannedSteps,
	type RepairStep,
} from './repair-steps.ts';
import {trimSteps} from '../search/trim.ts';
import {findById} from '../../../core/named-items.ts';

/** A design that needs more repair steps than this should be redesigned instead. */
const NEEDED_STEPS_MAX = 6;

/** How many other blockers are each tried as the first one to repair, in place of the worst. */
const OTHER_ORDERS_MAX = 2;

/** Whether the finding says that nodes are so far apart that the cluster has to be split. Missing only the 2 ms target is no reason for that. */
export const asksForSplit = (finding: Finding, network: Network): boolean =>
	isTooFar(finding, network) && !mayStayStretched(network);

export const hasToSplit = ({design, judgement}: Variant): boolean =>
	judgement.findings.some(finding => asksForSplit(finding, design.network));

/**
 * Returns the repair steps that the design needs. It first corrects misconfigurations, where one node differs from the others by mistake, and then
 * repairs the blockers, the worst first.
 * The order matters: if the first repair takes a node's last spare port, the second may have to buy a NIC. So other orders are tried too, if the list
 * buys more than small parts or leaves a failure unrepaired. The list with the fewest blockers left wins, and then the cheapest, unless a more expensive
 * order saves much more downtime.
 */
export function findNeededSteps(
	search: RepairSearch,
	blockersOf: ListBlockers,
): readonly RepairStep[] {
	const designAfter = (steps: readonly RepairStep[]): Variant => endOf(search, steps);
	const corrections = findCorrectionSteps(search, NEEDED_STEPS_MAX, blockersOf);
	const worstFirst = addRemainingSteps(search, corrections, blockersOf);
	if (worstFirst.length <= corrections.length) {
		return worstFirst;
	}
	// A free setting that changes no failure's cost cannot make another repair more expensive.
	const orderSensitive = worstFirst
		.slice(corrections.length)
		.filter(({before, after}) => !hasSameCosts(before, after));
	const mayBeCheaper =
		orderSensitive.length > 1 && costTierOfSet(designAfter(worstFirst)) >= COST_TIERS.purchase;
	const countBlockersLeft = (steps: readonly RepairStep[]): number =>
		blockersOf(designAfter(steps)).length;
	const isDeadEnd =
		orderSensitive.length > 0 &&
		blockersOf(designAfter(worstFirst)).some(({cause}) => cause !== undefined);
	const resolvesDeadEnd = (other: readonly RepairStep[]): boolean =>
		isDeadEnd && countBlockersLeft(other) === 0;
	const reordered = (
		mayBeCheaper || isDeadEnd ? listRepairableBlockers(designAfter(corrections), blockersOf) : []
	)
		.filter(({id}) => id !== worstFirst[corrections.length]?.finding.id)
		.slice(0, OTHER_ORDERS_MAX)
		.flatMap(finding => findStepFor(search, designAfter(corrections), finding) ?? [])
		.map(first => addRemainingSteps(search, [...corrections, first], blockersOf))
		.filter(other => mayBeCheaper || resolvesDeadEnd(other));
	const worthReordering = reordered.filter(
		other =>
			resolvesDeadEnd(other) || isWorthReordering(designAfter(other), designAfter(worstFirst)),
	);
	// A misconfiguration that does not block is also tried first, since the other steps may otherwise buy parts to work around it.
	const riskCorrections = findCorrectionSteps(
		searchFrom(designAfter(corrections), search),
		NEEDED_STEPS_MAX,
	);
	const withRiskCorrections =
		riskCorrections.length === 0
			? []
			: [addRemainingSteps(search, [...corrections, ...riskCorrections], blockersOf)];
	const [cheapest = worstFirst] = [...withRiskCorrections, worstFirst, ...worthReordering].toSorted(
		(a, b) =>
			countBlockersLeft(a) - countBlockersLeft(b) ||
			weightOfSet(designAfter(a)) - weightOfSet(designAfter(b)),
	);
	const isBetterBuy = (other: readonly RepairStep[]): boolean =>
		countBlockersLeft(other) <= countBlockersLeft(cheapest) &&
		isWorthMore(designAfter(other), designAfter(cheapest));
	return reordered.find(isBetterBuy) ?? cheapest;
}

/** Whether another order saves at least the price of a switch, without a lower score. Otherwise the worst blocker stays first. */
const isWorthReordering = (other: Variant, worstFirst: Variant): boolean =>
	weightOfSet(worstFirst) - weightOfSet(other) >=
		purchaseWeightOf({switches: 1}) - purchaseWeightOf() &&
	compareRisks(worstFirst.judgement, other.judgement) >= 0;

/**
 * A recommended step may happen to remove a blocker, and is then needed. Returns the needed steps plus the recommended ones up to the last such step, or
 * `undefined` if there is none.
 */
export function withUnblockingSteps(
	search: RepairSearch,
	{needed, recommended}: PlannedSteps,
	blockersOf: ListBlockers,
): readonly RepairStep[] | undefined {
	const last = recommended.findLastIndex(({before, after}) =>
		blockersOf(before).some(blocker => isFatal(blocker) && !isStillFatal(blocker, after.judgement)),
	);
	return last === -1
		? undefined
		: addRemainingSteps(search, [...needed, ...recommended.slice(0, last + 1)], blockersOf);
}

/**
 * Extends `first` by a step for the worst blocker that has a repair, until none is left, and trims the list. Returns no
 * steps if a blocker has no repair and the cluster has to be split.
 */
function addRemainingSteps(
	search: RepairSearch,
	first: readonly RepairStep[],
	blockersOf: ListBlockers,
): readonly RepairStep[] {
	const steps = [...first];
	const unrepairableIds = new Set<string>();
	while (steps.length < NEEDED_STEPS_MAX) {
		const current = endOf(search, steps);
		const finding = listRepairableBlockers(current, blockersOf).find(
			({id}) => !unrepairableIds.has(id),
		);
		if (finding === undefined) {
			break;
		}
		const step = findStepFor(search, current, finding);
		if (step !== undefined) {
			steps.push(step);
		} else if (hasToSplit(current)) {
			return [];
		} else {
			unrepairableIds.add(finding.id);
		}
	}
	return trimSteps(search, steps, blockersOf);
}

/** Blockers that only cut users off from running guests (the cause `users`) come last, so that the more urgent repairs get the spare ports. */
const listRepairableBlockers = (variant: Variant, blockersOf: ListBlockers): readonly Finding[] =>
	blockersOf(variant)
		.filter(finding => wantsRepair(finding, variant.judgement))
		.toSorted((a, b) => Number(a.cause === 'users') - Number(b.cause === 'users'));

function findStepFor(
	search: RepairSearch,
	before: Variant,
	finding: Finding,
): RepairStep | undefined {
	const wanted = {finding, tierMax: COST_TIERS.lastResort, isUrgent: true};
	const after =
		reuseBaseRepair(search, before, finding) ?? findRepair(searchFrom(before, search), wanted);
	return after && makeRepairStep(search, finding, [before, after]);
}

/** Whether the changes between two designs are free, and leave the cost of every failure as it was. */
const hasSameCosts = (before: Variant, after: Variant): boolean =>
	isFree(addedTo(before, after)) &&
	JSON.stringify(before.judgement.consequences) === JSON.stringify(after.judgement.consequences);

/**
 * Saves a search: if every failure still costs what it did in the search's base design, the repair that was found there is tried again. Returns
 * `undefined` if there is no such repair, or if it is not enough here.
 */
function reuseBaseRepair(
	search: RepairSearch,
	before: Variant,
	finding: Finding,
): Variant | undefined {
	const {base, repairs} = search;
	const isEquivalent = finding.cause !== undefined && hasSameCosts(base, before);
	const counterpart = isEquivalent ? findById(base.judgement.findings, finding.id) : undefined;
	const known = counterpart && repairs.get(counterpart);
	const after =
		known && withChanges(search, [...before.proposals, ...addedTo(base, known).proposals]);
	return after && isGoodEnough(finding, before.judgement, after.judgement) ? after : undefined;
}
