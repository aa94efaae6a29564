/** Finds the repair of a finding in the lowest cost tier. The tiers run from free settings through cables and small parts up to a redesign. */
import {COST_TIERS} from '../../../judge/advice/_purchase.ts';
import {type Finding, isFatal} from '../../../judge/scoring/findings/read.ts';
import {isUnformed} from '../../../judge/scoring/answers/state-and-mark.ts';
import type {FindingId} from '../../../judge/scoring/findings/schema.ts';
import {cheaperSetFirst, isFree, costTierOfSet} from './effort.ts';
import {isHarmfulRepair} from '../effects/harm.ts';
import {findLostFailover} from '../effects/lost-failover.ts';
import {isGoodEnough, isRepaired, makesSmaller} from '../effects/repair-outcome.ts';
import {
	addedTo,
	FORECASTS_PER_FINDING,
	type RepairSearch,
	searchFrom,
	tryRepairs,
	type Variant,
} from './search.ts';
import {findChallengeTerms} from './benefit.ts';
import {isOfOnlySite} from '../effects/still-lost.ts';
import {trimRepair} from './trim.ts';

/**
 * Checks that always need a repair of their own, because another finding's repair would only hide the problem: a second link beside a dead link or a
 * slow bond, or storage of another kind.
 */
const HIDDEN_BY_OTHERS: ReadonlySet<string> = new Set<FindingId>([
	'cluster-forms',
	'corosync-lacp-rate',
	'storage-reachable',
]);

const needsOwnRepair = ({checks}: Finding): boolean => checks.some(id => HIDDEN_BY_OTHERS.has(id));

/** Nothing is bought for a note or an accepted risk, nor for any risk of a cluster that does not even form. */
const mayCost = ({state}: Finding, {judgement}: Variant): boolean =>
	state === 'blocks' || (state === 'to-decide' && !isUnformed(judgement));

/** Returns the repaired design for each finding that has one. `findings` are those of the search's base, the worst first. */
export function findRepairs(
	search: RepairSearch,
	findings: readonly Finding[],
): ReadonlyMap<Finding, Variant> {
	const {base, left} = search;
	const found = new Map<Finding, Variant>();
	const costsNothing = (variant: Variant): boolean => isFree(addedTo(base, variant));
	// Reuses another finding's repair if that adds no cost, because it is free or a blocker needs it anyway.
	const findSharedRepair = (finding: Finding): Variant | undefined =>
		[...(needsOwnRepair(finding) ? [] : found)]
			.flatMap(([other, variant]) =>
				(isFatal(other) && mayCost(finding, base)) || costsNothing(variant) ? variant : [],
			)
			.filter(variant => isRepaired(finding, base.judgement, variant.judgement))
			.filter(variant => !isOfOnlySite(finding, variant))
			.sort(cheaperSetFirst)[0];
	for (const finding of findings) {
		// Findings that have no repair must not use up the forecasts of the first one that has.
		const isFirst = found.size === 0 && finding.state !== 'accepted';
		left.forecasts = Math.max(left.forecasts, isFirst ? FORECASTS_PER_FINDING : 0);
		const tierMax = mayCost(finding, base) ? COST_TIERS.lastResort : COST_TIERS.free;
		const shared = findSharedRepair(finding);
		const variant =
			shared ?? findRepair(search, {finding, tierMax, isUrgent: isFirst || isFatal(finding)});
		if (variant !== undefined) {
			found.set(finding, variant);
			if (shared === undefined) {
				search.repairs.set(finding, variant);
			}
		}
	}
	return found;
}

type RepairRequest = {
	readonly finding: Finding;
	readonly tierMax: number;
	/** Whether it may use the reserve of forecasts. */
	readonly isUrgent: boolean;
};

/** Returns the repair that is offered for a finding, trimmed. */
export function findRepair(search: RepairSearch, wanted: RepairRequest): Variant | undefined {
	const after = findBestRepair(search, wanted);
	return after && trimRepair(search, wanted.finding, after);
}

/** Returns the cheapest repair of a finding. For a blocker, it may return a more expensive one that is worth more to the owner. */
function findBestRepair(search: RepairSearch, wanted: RepairRequest): Variant | undefined {
	const {base} = search;
	const {finding} = wanted;
	const after = findCheapestRepair(search, wanted);
	const challenge =
		after && isFatal(finding) ? findChallengeTerms({finding, before: base, after}) : undefined;
	if (challenge === undefined) {
		return after;
	}
	const isMet = ({judgement}: Variant): boolean => isGoodEnough(finding, base.judgement, judgement);
	for (const other of tryRepairs(searchFrom(base, search), {
		finding,
		isMet,
		tries: challenge.tries,
		tierMax: () => Math.min(challenge.tierMax, wanted.tierMax),
		mayUseReserve: () => false,
	})) {
		if (isMet(other) && challenge.wins(other) && !isAvoidablyHarmful(base, other)) {
			return other;
		}
	}
	return after;
}

/**
 * Returns the cheapest repair that removes the finding, or else the first that makes it smaller. Nothing is bought for a risk that a free repair makes
 * smaller. If a blocker's repair does other harm, the search goes on up to the same cost tier for one that does none.
 */
function findCheapestRepair(
	search: RepairSearch,
	{finding, tierMax, isUrgent}: RepairRequest,
): Variant | undefined {
	const {base} = search;
	let partial: Variant | undefined;
	let harmful: Variant | undefined;
	const isMet = ({judgement}: Variant): boolean => isGoodEnough(finding, base.judgement, judgement);
	const highestTier = (): number => {
		if (harmful !== undefined) {
			return costTierOfSet(addedTo(base, harmful));
		}
		return partial && isFree(addedTo(base, partial)) ? COST_TIERS.free : tierMax;
	};
	for (const variant of tryRepairs(search, {
		finding,
		isMet,
		tierMax: highestTier,
		mayUseReserve: () => isUrgent && (harmful ?? partial) === undefined,
	})) {
		if (!isMet(variant)) {
			partial ??= makesSmaller(finding, base.judgement, variant.judgement) ? variant : undefined;
		} else if (isFatal(finding) && isAvoidablyHarmful(base, variant)) {
			harmful ??= variant;
		} else if (harmful === undefined || !hasDrawback(base, variant)) {
			return variant;
		}
	}
	return harmful ?? partial;
}

/** Whether a repair does harm that is a reason to look for another. Redesigns, such as two kinds of storage, differ in too much to be chosen by that. */
const isAvoidablyHarmful = (base: Variant, variant: Variant): boolean =>
	costTierOfSet(addedTo(base, variant)) < COST_TIERS.redesign &&
	isHarmfulRepair(base.judgement, variant.judgement);

/** A repair with a drawback, such as taking a node out or giving up a failover, is no harmless substitute. */
const hasDrawback = (base: Variant, variant: Variant): boolean =>
	addedTo(base, variant).proposals.some(({weakens}) => weakens !== null) ||
	findLostFailover(base.judgement, variant.judgement) !== null;
