/** Chooses one of two designs. Both sides get the same questions, so their order never changes the outcome. */
import type {Choice} from '../../judge/scoring/choices.ts';
import {sortBy} from 'es-toolkit/array';
import {intersects} from '../../core/lists.ts';
import {isSameJson} from '../../core/merge-patch.ts';
import {isFatal} from '../../judge/scoring/findings/read.ts';
import {compareRisks} from '../../judge/scoring/score.ts';
import {type Weight, WEIGHTS, isMinor} from '../../report/comparison/advantages.ts';
import type {Comparison} from '../../report/comparison/comparison.types.ts';
import type {
	RankedPair,
	Decision,
	Favourite,
	OfferChange,
} from '../../report/comparison/decision.types.ts';
import {otherSide, SIDES} from '../../report/comparison/differing-findings.ts';
import {priceGapOf, type PriceGap} from '../../report/comparison/price.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {listUndecidedFindings, toChoice} from '../../report/summary/choices.ts';

type Weighed = Omit<RankedPair, 'decision'>;

/**
 * How much more than the other a design may cost for its gravest advantage, as a share of the lower price. The shares are a judgement, and have no
 * source. Beyond them the cheaper design is recommended, and the advantage is the condition for buying the other.
 */
const WORTH: Readonly<Record<Weight, number>> = {
	flaw: Infinity,
	outage: 0.25,
	tolerated: 0.1,
	lesser: 0.05,
	speed: 0.03,
};

const REASONS: Partial<Record<Weight, Favourite['by']>> = {flaw: 'flaw', speed: 'speed'};

export function decide(weighed: Weighed): Decision {
	const decision = holdToJob(weighed, findFavourite(weighed));
	const open = findDecidingQuestion(weighed, decision);
	return open ?? decision;
}

function findFavourite(weighed: Weighed): Decision {
	const {comparison, offers} = weighed;
	const gap = priceGapOf(weighed);
	const safer = findSafer(weighed);
	if (safer !== null && isWorthItsPrice(safer, gap)) {
		return {kind: 'choice', side: safer.side, by: reasonFor(safer, gap)};
	}
	const withFewer = (isCounted: (change: OfferChange) => boolean) => {
		const count = (side: 0 | 1): number => offers[side].changes.filter(isCounted).length;
		return theOnlySide(side => count(side) < count(otherSide(side)));
	};
	if (gap === null && !hasSameHardware(comparison)) {
		const favourite = pickFirst([
			['hardware', findLessHardware(comparison)],
			['changes', withFewer(({toBuy}) => toBuy.length > 0)],
		]);
		return favourite ?? {kind: 'open-price'};
	}
	const favourite = pickFirst([
		['price', gap?.cheaper],
		['changes', withFewer(() => true)],
		['speed', safer?.side],
		['safety', breakTie(weighed)],
	]);
	return favourite ?? {kind: 'equal'};
}

type Safer = {readonly side: 0 | 1; readonly weight: Weight};

/** A lower price is a better reason than a small advantage. */
const reasonFor = (safer: Safer, gap: PriceGap | null): Favourite['by'] =>
	gap?.cheaper === safer.side && isMinor(safer) ? 'price' : (REASONS[safer.weight] ?? 'safety');

/** Speed is no reason to pay an unknown price. */
function isWorthItsPrice({side, weight}: Safer, gap: PriceGap | null): boolean {
	const cheaper = gap?.cheaper ?? null;
	return gap === null || cheaper === null
		? weight !== 'speed'
		: cheaper === side || gap.share <= WORTH[weight];
}

/** Takes the first reason that speaks for a side. */
function pickFirst(
	reasons: readonly (readonly [Favourite['by'], 0 | 1 | null | undefined])[],
): Favourite | undefined {
	return reasons.flatMap(([by, side = null]) =>
		side === null ? [] : {kind: 'choice' as const, side, by},
	)[0];
}

/** The side with the gravest advantage that the other does not match. Where both avoid an outage, the weights of the score decide. */
function findSafer({advantages, unaccepted}: Weighed): Safer | null {
	for (const weight of WEIGHTS) {
		const has = (side: 0 | 1): boolean => advantages[side].some(one => one.weight === weight);
		const side = theOnlySide(has);
		if (side !== null) {
			return {side, weight};
		}
		const lighter = theOnlySide(
			own => compareRisks(unaccepted[otherSide(own)].result, unaccepted[own].result) > 0,
		);
		if (has(0) && lighter !== null && (weight === 'flaw' || weight === 'outage')) {
			return {side: lighter, weight: 'tolerated'};
		}
	}
	return null;
}

/** Between equal prices and advantages of equal weight, the score decides, and at last the order of their words. */
function breakTie({advantages, unaccepted}: Weighed): 0 | 1 | null {
	const keys = SIDES.map(side => ({
		score: advantages.flat().length === 0 ? 0 : unaccepted[side].result.score,
		words: JSON.stringify(advantages[side]),
	}));
	const [best] = sortBy(keys, [({score}) => -score, 'words']);
	return theOnlySide(side => isSameJson(keys[side], best));
}

const hasSameHardware = ({tradeOff}: Comparison): boolean =>
	tradeOff !== undefined &&
	[tradeOff.added, tradeOff.removed, tradeOff.changed].every(({length}) => length === 0);

/** Without prices, a design is known to cost less only if the other has all its parts, and more. */
function findLessHardware({tradeOff}: Comparison): 0 | 1 | null {
	const isSubset = tradeOff?.changed.every(
		({before, after}) => before.specification === after.specification,
	);
	return isSubset === true
		? theOnlySide(side => (side === 0 ? tradeOff?.removed : tradeOff?.added)?.length === 0)
		: null;
}

/** A design that does a clearly smaller job is easily safer and cheaper, so it is never the one to buy. */
function holdToJob({needs, unaccepted}: Weighed, favourite: Decision): Decision {
	const doesMore = (side: 0 | 1): boolean => needs[side].some(({isSlight}) => isSlight !== true);
	const side = theOnlySide(doesMore);
	if (side === null) {
		return doesMore(0) ? {kind: 'open-job'} : favourite;
	}
	const isFlawed = unaccepted[side].result.findings.some(isFatal);
	if (isFlawed && !unaccepted[otherSide(side)].result.findings.some(isFatal)) {
		return {kind: 'open-job'};
	}
	return favourite.kind === 'choice' && favourite.side === side
		? favourite
		: {kind: 'choice', side, by: 'job'};
}

/** A question that only one design leaves open postpones the choice, unless that design would lose with any answer. */
function findDecidingQuestion(weighed: Weighed, decision: Decision): Decision | undefined {
	const mayWin = (side: 0 | 1): boolean =>
		decision.kind !== 'choice' ||
		decision.side === side ||
		(decision.by === 'safety' && priceGapOf(weighed)?.cheaper !== decision.side);
	const open = SIDES.filter(mayWin).flatMap(side =>
		listOwnQuestions(weighed, side).map(question => ({
			kind: 'open-answer' as const,
			side,
			question,
		})),
	);
	return sortBy(open, [({question}) => String(question.texts)])[0];
}

function listOwnQuestions({unaccepted}: Weighed, side: 0 | 1): readonly Choice[] {
	const questionsOf = ({result}: ReportInput): readonly Choice[] =>
		listUndecidedFindings(result)
			.map(finding => toChoice(finding, result))
			.filter(({kind}) => kind === 'question');
	const others = questionsOf(unaccepted[otherSide(side)]).flatMap(({findings}) => findings);
	return questionsOf(unaccepted[side]).filter(({findings}) => !intersects(findings, others));
}

/** Returns the side of which something is true, or `null` if it is true of both or of neither. */
function theOnlySide(isTrue: (side: 0 | 1) => boolean): 0 | 1 | null {
	const [side = null, second] = SIDES.filter(isTrue);
	return second === undefined ? side : null;
}
