/** Finds the lightest list of repairs that lifts a design's blockers. */
import {RUNGS, weightOf} from '../../judge/advice/_purchase.ts';
import {mayStayStretched} from '../../judge/checks/latency/_tolerance.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import {isTooFar} from '../../judge/scoring/findings/too-far.ts';
import {scoreGain} from '../../judge/scoring/score.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isWorthMore} from './benefit.ts';
import {isFree, rungOfSet, weightOfSet} from './effort.ts';
import {findRepair} from './find-repair.ts';
import {isGoodEnough, leftOf, wantsRepair} from './repair-outcome.ts';
import {addedTo, type Search, searchFrom, type Variant, withChanges} from './search.ts';
import {slipStages} from './slip-stages.ts';
import {type Blockers, type Planned, type Stage, stageOf, withoutSpare} from './stages.ts';

/** A design that needs more repairs than this has to be drawn anew. */
const NEEDED_MAX = 6;

/** How many of the lesser blockers are each tried as the first one. */
const OTHER_ORDERS_MAX = 2;

/** A distance that misses only the 2 ms asks for no split. */
export const asksForSplit = (finding: Finding, network: Network): boolean =>
	isTooFar(finding, network) && !mayStayStretched(network);

export const hasToSplit = ({design, judgement}: Variant): boolean =>
	judgement.findings.some(finding => asksForSplit(finding, design.network));

/**
 * Corrects the slips, and then repairs the gravest blocker first. That can make the next repair dearer than the one that its
 * finding names, so a list that buys more than small parts is also tried with each of those repairs first. A setting that changes
 * no failure's cost makes nothing dearer. The first repair can also rule out the only cure of another failure, which then goes first.
 */
export function neededStages(search: Search, blockersOf: Blockers): readonly Stage[] {
	const endOf = (stages: readonly Stage[]): Variant => stages.at(-1)?.after ?? search.base;
	const slips = slipStages(search, NEEDED_MAX, blockersOf);
	const usual = completed(search, slips, blockersOf);
	if (usual.length <= slips.length) {
		return usual;
	}
	const rivals = usual
		.slice(slips.length)
		.filter(({before, after}) => !hasSameCosts(before, after));
	const hasChoice = rivals.length > 1 && rungOfSet(endOf(usual)) >= RUNGS.purchase;
	const leftBy = (stages: readonly Stage[]): number => blockersOf(endOf(stages)).length;
	const isStuck =
		rivals.length > 0 && blockersOf(endOf(usual)).some(({cause}) => cause !== undefined);
	const isWayOut = (other: readonly Stage[]): boolean => isStuck && leftBy(other) === 0;
	const reordered = (hasChoice || isStuck ? repairable(endOf(slips), blockersOf) : [])
		.filter(({id}) => id !== usual[slips.length]?.finding.id)
		.slice(0, OTHER_ORDERS_MAX)
		.flatMap(finding => stageFor(search, endOf(slips), finding) ?? [])
		.map(first => completed(search, [...slips, first], blockersOf))
		.filter(other => hasChoice || isWayOut(other));
	const others = reordered.filter(
		other => isWayOut(other) || isWorthReordering(endOf(other), endOf(usual)),
	);
	// A slip that is only a risk goes first too, if the other steps would build around it.
	const lesser = slipStages(searchFrom(endOf(slips), search), NEEDED_MAX);
	const corrected =
		lesser.length === 0 ? [] : [completed(search, [...slips, ...lesser], blockersOf)];
	const [lightest = usual] = [...corrected, usual, ...others].toSorted(
		(a, b) => leftBy(a) - leftBy(b) || weightOfSet(endOf(a)) - weightOfSet(endOf(b)),
	);
	const isBetterBuy = (other: readonly Stage[]): boolean =>
		leftBy(other) <= leftBy(lightest) && isWorthMore(endOf(other), endOf(lightest));
	return reordered.find(isBetterBuy) ?? lightest;
}

/** The gravest cause gives up its first place for a list that saves at least a switch, and leaves no more risk. */
const isWorthReordering = (other: Variant, usual: Variant): boolean =>
	weightOfSet(usual) - weightOfSet(other) >= weightOf({switches: 1}) - weightOf() &&
	scoreGain(usual.judgement, other.judgement) >= 0;

/** Returns the needed stages with the recommended ones that lift a blocker, or `undefined` if none does. */
export function withLiftingStages(
	search: Search,
	{needed, recommended}: Planned,
	blockersOf: Blockers,
): readonly Stage[] | undefined {
	const last = recommended.findLastIndex(({before, after}) =>
		blockersOf(before).some(one => isFatal(one) && !leftOf(one, after.judgement).some(isFatal)),
	);
	return last === -1
		? undefined
		: completed(search, [...needed, ...recommended.slice(0, last + 1)], blockersOf);
}

/** Adds a repair for the gravest blocker that has one, until none is left. Nothing is repaired in a cluster that has to be split. */
function completed(
	search: Search,
	first: readonly Stage[],
	blockersOf: Blockers,
): readonly Stage[] {
	const stages = [...first];
	const hopeless = new Set<string>();
	while (stages.length < NEEDED_MAX) {
		const current = stages.at(-1)?.after ?? search.base;
		const finding = repairable(current, blockersOf).find(({id}) => !hopeless.has(id));
		if (finding === undefined) {
			break;
		}
		const stage = stageFor(search, current, finding);
		if (stage !== undefined) {
			stages.push(stage);
		} else if (hasToSplit(current)) {
			return [];
		} else {
			hopeless.add(finding.id);
		}
	}
	return withoutSpare(search, stages, blockersOf);
}

/** Guests that stop come before guests that are only out of reach, and so get the spare ports. */
const repairable = (variant: Variant, blockersOf: Blockers): readonly Finding[] =>
	blockersOf(variant)
		.filter(finding => wantsRepair(finding, variant.judgement))
		.toSorted((a, b) => Number(a.cause === 'users') - Number(b.cause === 'users'));

function stageFor(search: Search, before: Variant, finding: Finding): Stage | undefined {
	const wanted = {finding, rungMax: RUNGS.lastResort, isUrgent: true};
	const after =
		carriedOver(search, before, finding) ?? findRepair(searchFrom(before, search), wanted);
	return after && stageOf(search, finding, [before, after]);
}

/** Whether the changes between two designs are free, and leave the cost of every failure as it was. */
const hasSameCosts = (before: Variant, after: Variant): boolean =>
	isFree(addedTo(before, after)) &&
	JSON.stringify(before.judgement.consequences) === JSON.stringify(after.judgement.consequences);

/** Failures that cost the same as in the search's base need the same repair, so that search is not repeated. */
function carriedOver(search: Search, before: Variant, finding: Finding): Variant | undefined {
	const {base, repairs} = search;
	const isAlike = finding.cause !== undefined && hasSameCosts(base, before);
	const twin = isAlike ? base.judgement.findings.find(({id}) => id === finding.id) : undefined;
	const known = twin && repairs.get(twin);
	const after =
		known && withChanges(search, [...before.proposals, ...addedTo(base, known).proposals]);
	return after && isGoodEnough(finding, before.judgement, after.judgement) ? after : undefined;
}
