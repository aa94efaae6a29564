/**
 * Compares sets of repairs by work and money. A cost tier is a coarse class, from free settings through cables and small parts up to a redesign. A
 * weight is a rough relative price, which orders the sets within a tier. `advise` orders its suggestions in passes, so a later pass overrides an
 * earlier one: it sorts with `byEffort`, and then applies `orderByDowntime` (in `benefit.ts`), `unbeatenFirst` and `harmlessFirst`.
 */
import {difference, isSubset} from 'es-toolkit/array';
import type {Proposal} from '../../../judge/advice/_change.ts';
import {
	buysAll,
	type Purchase,
	costTierOf,
	COST_TIERS,
	sumPurchases,
	purchaseWeightOf,
} from '../../../judge/advice/_purchase.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {compareRisks} from '../../../judge/scoring/score.ts';
import {listWorsenedAnswers} from '../effects/answer-changes.ts';
import {isHarmfulRepair} from '../effects/harm.ts';
import {hasId, withStatus} from '../../../core/named-items.ts';

type Changes = {readonly proposals: readonly Proposal[]};
type RepairSet = Changes & {readonly judgement: Judgement};

export const weightOfSet = ({proposals}: Changes): number =>
	proposals.reduce((sum, {purchase}) => sum + purchaseWeightOf(purchase), 0);

export const costTierOfSet = ({proposals}: Changes): number =>
	Math.max(COST_TIERS.free, ...proposals.map(costTierOf));

export const isFree = (set: Changes): boolean => costTierOfSet(set) === COST_TIERS.free;

/** Compares by cost alone. It is not one of the passes: the search uses it to choose among repairs that it has already found. */
export const cheaperSetFirst = (a: Changes, b: Changes): number =>
	costTierOfSet(a) - costTierOfSet(b) || weightOfSet(a) - weightOfSet(b);

export const includesChanges = (set: Changes, subset: Changes): boolean =>
	subset.proposals.every(({id}) => hasId(set.proposals, id));

/** Returns a comparator: the lowest cost tier first, then the sets that fail no further check, and then the lowest weight. */
export function byEffort(base: RepairSet): (a: RepairSet, b: RepairSet) => number {
	const before = failedChecks(base);
	const failsNewCheck = (set: RepairSet): number =>
		Number(failedChecks(set).some(id => !before.includes(id)));
	return (a, b) =>
		costTierOfSet(a) - costTierOfSet(b) ||
		failsNewCheck(a) - failsNewCheck(b) ||
		weightOfSet(a) - weightOfSet(b);
}

const failedChecks = ({judgement}: RepairSet): readonly string[] =>
	withStatus(judgement.checks, 'fail').map(({id}) => id);

const purchaseOf = ({proposals}: RepairSet): Purchase =>
	sumPurchases(proposals.map(({purchase}) => purchase));

/** Whether `set` is not worth simulating, because `other` is cheaper, buys nothing extra, scores no lower, and has no further failed checks or drawbacks. */
export function isWaste(set: RepairSet, other: RepairSet): boolean {
	const failed = failedChecks(set);
	const drawbacks = new Set(set.proposals.map(({weakens}) => weakens));
	return (
		weightOfSet(set) > weightOfSet(other) &&
		buysAll(purchaseOf(set), purchaseOf(other)) &&
		set.judgement.score <= other.judgement.score &&
		isSubset(failed, failedChecks(other)) &&
		other.proposals.every(({weakens}) => weakens === null || drawbacks.has(weakens))
	);
}

/**
 * Whether a set buys nothing that the other does not, and is better: it scores more, or as much in a lower tier, and no answer is worse. `compareRisks` is
 * the second `score` minus the first, except that it compares the risks alone if just one of the two is inconclusive for lack of a run.
 */
function beats(set: RepairSet, other: RepairSet): boolean {
	const gain = compareRisks(other.judgement, set.judgement);
	return (
		costTierOfSet(set) <= costTierOfSet(other) &&
		buysAll(purchaseOf(other), purchaseOf(set)) &&
		(gain > 0 || (gain === 0 && costTierOfSet(set) < costTierOfSet(other))) &&
		listWorsenedAnswers(other.judgement, set.judgement).length === 0
	);
}

/** Keeps the order of the sets, except that none comes before one that beats it. */
export function unbeatenFirst<Set extends RepairSet>(sets: readonly Set[]): readonly Set[] {
	const first = sets.find(set => !sets.some(other => beats(other, set)));
	return first === undefined ? sets : [first, ...unbeatenFirst(sets.filter(set => set !== first))];
}

/** Moves the sets without harmful side effects ahead of the others. A redesign passes no harmful set, and no set passes a harmful one that beats it. */
export function harmlessFirst<Set extends RepairSet>(
	sets: readonly Set[],
	base: RepairSet,
): readonly Set[] {
	const isHarmless = ({judgement}: Set): boolean => !isHarmfulRepair(base.judgement, judgement);
	const goesFirst = (set: Set, index: number): boolean =>
		isHarmless(set) &&
		sets
			.slice(0, index)
			.every(
				other =>
					isHarmless(other) || (costTierOfSet(set) < COST_TIERS.redesign && !beats(other, set)),
			);
	const first = sets.filter((set, index) => goesFirst(set, index));
	return [...first, ...difference(sets, first)];
}

/** An alternative may cost twice as much as a set that is ready, plus a server and a switch. Without that allowance, a free setting would have none. */
const ALTERNATIVE = {
	factorMax: 2,
	allowance: purchaseWeightOf({servers: 1, switches: 1}),
	moreChangesMax: 1,
};

/** Whether `set` costs too much, or has too many changes, to be offered as an alternative to `ready`. */
export const isOutOfProportion = (set: Changes, ready: Changes): boolean =>
	weightOfSet(set) > ALTERNATIVE.factorMax * weightOfSet(ready) + ALTERNATIVE.allowance ||
	set.proposals.length > ready.proposals.length + ALTERNATIVE.moreChangesMax;
