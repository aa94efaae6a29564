/** Weighs what a repair gains beside its price, by the forecast of the yearly downtime. */
import {isHome, type Proposal} from '../../../judge/advice/_change.ts';
import {COST_TIERS, sumPurchases} from '../../../judge/advice/_purchase.ts';
import {type Finding, isOfCheck, titleAsClause} from '../../../judge/scoring/findings/read.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {comparedDowntime} from '../../../report/summary/downtime.ts';
import {isOutOfProportion, costTierOfSet, weightOfSet} from './effort.ts';
import {addedTo, type Variant} from './search.ts';
import {savesNoGuests} from '../effects/still-lost.ts';
import {resetsNodes} from '../../../outcome/quorum.ts';
import {REPAIRS, isRepairNamed} from '../../../judge/advice/_repair-names.ts';

type Repair = {readonly finding: Finding; readonly before: Variant; readonly after: Variant};

/**
 * Downtime has `risen` above 1.05 times the old figure, and a repair is `worthMore` money if it leaves less than half. Both are guesses: failure rates
 * are rough, so small differences mean nothing.
 */
const DOWNTIME_RATIO = {risen: 1.05, worthMore: 0.5};

/** Is `NaN` for a design without guests, so that no comparison holds. */
const downtimeMinutesOf = ({judgement}: Variant): number =>
	judgement.yearlyDowntime?.range?.total.typical ?? NaN;

export const raisesDowntime = (before: Variant, after: Variant): boolean =>
	downtimeMinutesOf(after) > DOWNTIME_RATIO.risen * downtimeMinutesOf(before);

/** The figure that a suggestion shows. It leaves out the room of a one-room cluster, whose outages no step changes. */
const shownMinutesOf = (set: Variant): number =>
	set.judgement.yearlyDowntime?.range?.withoutRoom?.typical ?? downtimeMinutesOf(set);

/** A set in the same or a lower cost tier has a similar cost if its weight, a rough relative price, is at most this many times the other's. */
const SIMILAR_COST_RATIO = 1.25;

/** Keeps the order of the sets, except that a set of similar cost with clearly less downtime moves ahead. */
export function orderByDowntime<Set extends Variant>(sets: readonly Set[]): readonly Set[] {
	const isBetter = (set: Set, other: Set): boolean =>
		costTierOfSet(set) <= costTierOfSet(other) &&
		weightOfSet(set) <= SIMILAR_COST_RATIO * weightOfSet(other) &&
		shownMinutesOf(other) > DOWNTIME_RATIO.risen * shownMinutesOf(set);
	const [head] = sets;
	if (head === undefined) {
		return [];
	}
	const [first = head] = sets
		.filter(set => isBetter(set, head))
		.sort((a, b) => shownMinutesOf(a) - shownMinutesOf(b));
	return [first, ...orderByDowntime(sets.filter(set => set !== first))];
}

/** Whether a more expensive set of repairs saves so much downtime that it is the better buy. It never is for a home cluster. */
export const isWorthMore = (costlier: Variant, cheaper: Variant): boolean =>
	!isHome(cheaper.design) &&
	!isOutOfProportion(costlier, cheaper) &&
	downtimeMinutesOf(costlier) < DOWNTIME_RATIO.worthMore * downtimeMinutesOf(cheaper);

/** Whether a repair buys more than small parts, and yet protects no data, saves users no guest, and adds to their downtime. */
export const isBadBuy = ({finding, before, after}: Repair): boolean =>
	costTierOfSet(addedTo(before, after)) >= COST_TIERS.purchase &&
	finding.harm !== 'data' &&
	downtimeMinutesOf(after) > downtimeMinutesOf(before) &&
	savesNoGuests(finding, before, after);

/** The changes that can save guests too, where another corosync link saves only quorum. */
const GUEST_SAVING_CHANGES = [
	REPAIRS.witness,
	REPAIRS.moveCables,
	REPAIRS.secondTrunk,
	REPAIRS.secondSwitch,
	REPAIRS.secondSupply,
	REPAIRS.separateRisk,
];

/** Counts the failures that reset every node. This shows a gain even while another blocker dominates the downtime. */
const countClusterResets = ({judgement}: Variant): number =>
	judgement.consequences.filter(resetsNodes).length;

/** The terms on which another repair may replace a blocker's cheapest one: its highest cost tier, which changes to try, and when it wins. */
type Challenge = {
	readonly tierMax: number;
	readonly tries: (proposal: Proposal) => boolean;
	readonly wins: (other: Variant) => boolean;
};

/**
 * Says which other repairs may beat a blocker's cheapest one, `after`. A repair that only keeps quorum can lose to a purchase that keeps the guests too.
 * A new line between sites can lose to a witness that saves much more downtime. Returns `undefined` if nothing else needs to be tried, as is always the
 * case for a home cluster.
 */
export function findChallengeTerms({finding, before, after}: Repair): Challenge | undefined {
	if (isHome(before.design) || isOfCheck(finding)) {
		return undefined;
	}
	const added = addedTo(before, after);
	const {lines = 0} = sumPurchases(added.proposals.map(({purchase}) => purchase));
	const savesOnlyQuorum = finding.cause !== 'votes' && savesNoGuests(finding, before, after);
	const savesGuests = (other: Variant): boolean =>
		savesOnlyQuorum && !savesNoGuests(finding, before, other) && !raisesDowntime(after, other);
	const savesMore = (other: Variant): boolean =>
		isWorthMore(other, after) || countClusterResets(other) < countClusterResets(after);
	return savesOnlyQuorum || (lines > 0 && finding.cause === 'partition')
		? {
				tierMax: Math.max(costTierOfSet(added), COST_TIERS.purchase),
				tries: proposal =>
					isRepairNamed(
						proposal.id,
						...(savesOnlyQuorum ? GUEST_SAVING_CHANGES : [REPAIRS.witness]),
					),
				wins: other =>
					!isOutOfProportion(addedTo(before, other), added) &&
					(savesGuests(other) || savesMore(other)),
			}
		: undefined;
}

/** Says by how much a purchase raises the downtime, and what it buys instead. */
export function describeDowntimeRise({finding, before, after}: Repair): string {
	const {
		texts: [was, is],
	} = compareDowntime(before, after);
	const rise = was === is ? 'a little' : `from ${was} to ${is}`;
	return `The forecast yearly downtime rises ${rise}. In return, ${gainText(finding)}.`;
}

function gainText(finding: Finding): string {
	const {harm, checks, questions} = finding;
	if (harm === 'data') {
		return 'the data is safer';
	}
	if (hasCheck(checks, 'ring-under-load') || hasCheck(checks, 'ring-and-storage')) {
		return 'corosync is safer under load, which that figure leaves out';
	}
	if (isOfCheck(finding)) {
		return `this is fixed: ${titleAsClause(finding)}`;
	}
	return questions.includes('quorum')
		? 'quorum is safer, which that figure leaves out'
		: `the loss of ${finding.title} costs less`;
}

export const compareDowntime = (before: Variant, after: Variant) =>
	comparedDowntime([
		before.judgement.yearlyDowntime ?? null,
		after.judgement.yearlyDowntime ?? null,
	]);
