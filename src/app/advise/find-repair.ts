/** Finds the repair of a finding on the lowest rung. */
import {RUNGS} from '../../judge/advice/_purchase.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import {isUnformed} from '../../judge/scoring/answers/standing.ts';
import type {FindingId} from '../../judge/scoring/findings/schema.ts';
import {cheaperSetFirst, isFree, rungOfSet} from './effort.ts';
import {isHarmful} from './harm.ts';
import {lostFailover} from './lost-failover.ts';
import {isGoodEnough, isRepaired, makesSmaller} from './repair-outcome.ts';
import {
	addedTo,
	FORECASTS_PER_FINDING,
	type Search,
	searchFrom,
	tryRepairs,
	type Variant,
} from './search.ts';
import {rivalOf} from './benefit.ts';
import {isOfOnlySite} from './still-lost.ts';

/** The checks whose finding another repair can only hide: a second link beside a dead one or a slow bond, or storage of another kind. */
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
	search: Search,
	findings: readonly Finding[],
): ReadonlyMap<Finding, Variant> {
	const {base, left} = search;
	const found = new Map<Finding, Variant>();
	const costsNothing = (variant: Variant): boolean => isFree(addedTo(base, variant));
	// Another finding's repair costs nothing more if it is free, or is needed anyway.
	const sharedFor = (finding: Finding): Variant | undefined =>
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
		const rungMax = mayCost(finding, base) ? RUNGS.lastResort : RUNGS.free;
		const shared = sharedFor(finding);
		const variant =
			shared ?? findRepair(search, {finding, rungMax, isUrgent: isFirst || isFatal(finding)});
		if (variant !== undefined) {
			found.set(finding, variant);
			if (shared === undefined) {
				search.repairs.set(finding, variant);
			}
		}
	}
	return found;
}

type Wanted = {
	readonly finding: Finding;
	readonly rungMax: number;
	/** Whether it may use the reserve of forecasts. */
	readonly isUrgent: boolean;
};

/** Returns the cheapest repair of a finding, unless it blocks and a dearer one is worth more to the owner. */
export function findRepair(search: Search, wanted: Wanted): Variant | undefined {
	const {base} = search;
	const {finding} = wanted;
	const after = cheapestRepair(search, wanted);
	const rival = after && isFatal(finding) ? rivalOf({finding, before: base, after}) : undefined;
	if (rival === undefined) {
		return after;
	}
	const isMet = ({judgement}: Variant): boolean => isGoodEnough(finding, base.judgement, judgement);
	for (const other of tryRepairs(searchFrom(base, search), {
		finding,
		isMet,
		tries: rival.tries,
		rungMax: () => Math.min(rival.rungMax, wanted.rungMax),
		mayUseReserve: () => false,
	})) {
		if (isMet(other) && rival.wins(other) && !isAvoidablyHarmful(base, other)) {
			return other;
		}
	}
	return after;
}

/**
 * Returns the cheapest repair that removes the finding, or else the first that makes it smaller. Nothing is bought for a risk that
 * a free repair makes smaller. A blocker's repair that does harm gives way to one on the same rung that does none.
 */
function cheapestRepair(search: Search, {finding, rungMax, isUrgent}: Wanted): Variant | undefined {
	const {base} = search;
	let partial: Variant | undefined;
	let harmful: Variant | undefined;
	const isMet = ({judgement}: Variant): boolean => isGoodEnough(finding, base.judgement, judgement);
	const highestRung = (): number => {
		if (harmful !== undefined) {
			return rungOfSet(addedTo(base, harmful));
		}
		return partial && isFree(addedTo(base, partial)) ? RUNGS.free : rungMax;
	};
	for (const variant of tryRepairs(search, {
		finding,
		isMet,
		rungMax: highestRung,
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

/** Redesigns, such as two kinds of storage, differ in much more than their harm. */
const isAvoidablyHarmful = (base: Variant, variant: Variant): boolean =>
	rungOfSet(addedTo(base, variant)) < RUNGS.redesign &&
	isHarmful(base.judgement, variant.judgement);

/** A repair with a drawback, such as taking a node out or giving up a failover, is no harmless substitute. */
const hasDrawback = (base: Variant, variant: Variant): boolean =>
	addedTo(base, variant).proposals.some(({weakens}) => weakens !== null) ||
	lostFailover(base.judgement, variant.judgement) !== null;
