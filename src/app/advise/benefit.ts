/** Weighs what a repair gains beside its price, by the forecast of the yearly downtime. */
import {type Change, isHome, type Proposal} from '../../judge/advice/_change.ts';
import {RUNGS, totalOf} from '../../judge/advice/_purchase.ts';
import {moveCables} from '../../judge/advice/cabling/move-cables.ts';
import {secondSwitch} from '../../judge/advice/cabling/second-switch.ts';
import {secondTrunk} from '../../judge/advice/cabling/second-trunk.ts';
import {secondSupply} from '../../judge/advice/shared-risks/second-supply.ts';
import {separateRisk} from '../../judge/advice/shared-risks/separate-risk.ts';
import {witness} from '../../judge/advice/votes/witness.ts';
import {type Finding, isOfCheck, titleAsClause} from '../../judge/scoring/findings/read.ts';
import {hasCheck} from '../../model/network/check-ids.ts';
import {comparedDowntime} from '../../report/summary/downtime.ts';
import {isOutOfProportion, rungOfSet, weightOfSet} from './effort.ts';
import {addedTo, type Variant} from './search.ts';
import {isNoCure} from './still-lost.ts';

type Repair = {readonly finding: Finding; readonly before: Variant; readonly after: Variant};

/** Both are guesses. Failure rates are rough, so a smaller rise means nothing, and only a large gain justifies a higher price. */
const DOWNTIME_RATIO = {risen: 1.05, worthMore: 0.5};

/** Is `NaN` for a design without guests, so that no comparison holds. */
const minutesOf = ({judgement}: Variant): number =>
	judgement.yearlyDowntime?.range?.total.typical ?? NaN;

export const raisesDowntime = (before: Variant, after: Variant): boolean =>
	minutesOf(after) > DOWNTIME_RATIO.risen * minutesOf(before);

/** The figure that a suggestion shows. It leaves out the room of a one-room cluster, whose outages no step changes. */
const shownMinutesOf = (set: Variant): number =>
	set.judgement.yearlyDowntime?.range?.withoutRoom?.typical ?? minutesOf(set);

/** A set on no higher rung is of like cost if it weighs at most this much more. */
const LIKE_COST_RATIO = 1.25;

/** Keeps the order of the sets, except that none stands before one of like cost that leaves clearly less downtime. */
export function orderByDowntime<Set extends Variant>(sets: readonly Set[]): readonly Set[] {
	const isBetter = (set: Set, other: Set): boolean =>
		rungOfSet(set) <= rungOfSet(other) &&
		weightOfSet(set) <= LIKE_COST_RATIO * weightOfSet(other) &&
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

/** Whether a dearer set of repairs saves so much downtime that it is the better buy. */
export const isWorthMore = (dearer: Variant, cheaper: Variant): boolean =>
	!isHome(cheaper.design) &&
	!isOutOfProportion(dearer, cheaper) &&
	minutesOf(dearer) < DOWNTIME_RATIO.worthMore * minutesOf(cheaper);

/** Whether it buys more than small parts, saves users no guest, and adds to their downtime. */
export const isBadBuy = ({finding, before, after}: Repair): boolean =>
	rungOfSet(addedTo(before, after)) >= RUNGS.purchase &&
	finding.harm !== 'data' &&
	minutesOf(after) > minutesOf(before) &&
	isNoCure(finding, before, after);

/** The changes that can save guests too, where another corosync link saves only quorum. */
const CURES = [witness, moveCables, secondTrunk, secondSwitch, secondSupply, separateRisk];

const isAmong = (changes: readonly Change[], proposal: Proposal): boolean =>
	changes.some(({id}) => id === proposal.id.split(':')[0]);

/** Counts the failures that reset every node. It shows a gain that another blocker still hides in the downtime. */
const resetsIn = ({judgement}: Variant): number =>
	judgement.consequences.filter(({resetsNodes}) => resetsNodes === true).length;

/** What it takes to replace the cheapest repair of a blocker. */
type Rival = {
	readonly rungMax: number;
	readonly tries: (proposal: Proposal) => boolean;
	readonly wins: (other: Variant) => boolean;
};

/**
 * A repair that only keeps quorum gives way to a purchase that keeps the guests too. A new line between sites gives way to a witness that
 * saves much more downtime. Returns `undefined` if the repair stands, as it always does at home.
 */
export function rivalOf({finding, before, after}: Repair): Rival | undefined {
	if (isHome(before.design) || isOfCheck(finding)) {
		return undefined;
	}
	const own = addedTo(before, after);
	const {lines = 0} = totalOf(own.proposals.map(({purchase}) => purchase));
	const isWeak = finding.cause !== 'votes' && isNoCure(finding, before, after);
	const cures = (other: Variant): boolean =>
		isWeak && !isNoCure(finding, before, other) && !raisesDowntime(after, other);
	const savesMore = (other: Variant): boolean =>
		isWorthMore(other, after) || resetsIn(other) < resetsIn(after);
	return isWeak || (lines > 0 && finding.cause === 'partition')
		? {
				rungMax: Math.max(rungOfSet(own), RUNGS.purchase),
				tries: proposal => isAmong(isWeak ? CURES : [witness], proposal),
				wins: other =>
					!isOutOfProportion(addedTo(before, other), own) && (cures(other) || savesMore(other)),
			}
		: undefined;
}

/** Says by how much a purchase raises the downtime, and what it buys instead. */
export function risenDowntimeText({finding, before, after}: Repair): string {
	const {
		texts: [was, is],
	} = comparedDowntime([
		before.judgement.yearlyDowntime ?? null,
		after.judgement.yearlyDowntime ?? null,
	]);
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
