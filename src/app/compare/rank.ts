/** Chooses the better of two designs. Safety decides first, then 2 ms, then the price, then speed. One that does clearly less than the other never wins. */
import {isSimulated} from '../../engines/simulator/unsupported.ts';
import {listOpenFindings, isFatal} from '../../judge/scoring/findings/read.ts';
import {compareRisks} from '../../judge/scoring/score.ts';
import {type Advantage, advantagesOf} from '../../report/comparison/advantages.ts';
import type {ComparedPair, Comparison, Side} from '../../report/comparison/comparison.types.ts';
import type {RankedPair} from '../../report/comparison/conclusion.ts';
import {otherSide, unsharedFindings} from '../../report/comparison/differing-findings.ts';
import {listGreaterNeeds} from '../../report/comparison/needs.ts';
import {cheaperSide, isSurelyCheaper} from '../../report/comparison/price.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {compareBySeeds} from './by-seeds.ts';
import {compareResults} from './compare.ts';
import type {SamplingOptions} from './seed-trials.ts';
import {withoutAcceptances} from './unaccepted.ts';
import {type JudgedDesign, listChanges} from '../../judge/compare/changes.ts';

const SIDES = [0, 1] as const;

/** First repeats in both designs the runs that did harm in either, as a pipeline would. */
export async function rankProofs(
	pair: Side<ReportInput>,
	options: SamplingOptions = {},
): Promise<RankedPair> {
	const [first, second] = withoutAcceptances(pair);
	const canRepeat = pair.every(({runs, network}) => runs.length > 0 && isSimulated(network));
	const repeated = async (proof: ReportInput, other: ReportInput) =>
		canRepeat ? {...proof, bySeeds: await compareBySeeds(proof, other, options)} : proof;
	return rank(pair, [await repeated(first, second), await repeated(second, first)]);
}

export const rankDesigns = (pair: Side<ReportInput>): RankedPair =>
	rank(pair, withoutAcceptances(pair));

function rank(pair: Side<ReportInput>, unaccepted: Side<ReportInput & JudgedDesign>): RankedPair {
	const comparison = compareResults(pair[0].result, pair[1].result);
	const compared = {pair, unaccepted, comparison, changes: listChanges(...unaccepted)};
	const advantages = [advantagesOf(compared, 0), advantagesOf(compared, 1)] as const;
	const needs = [listGreaterNeeds(compared, 0), listGreaterNeeds(compared, 1)] as const;
	const ahead = betterSide(compared, advantages);
	const doesTheJob = (side: 0 | 1): boolean => {
		// A little less disk may be the whole reason for a lower price.
		const isSafer = advantages[side].some(({weight}) => weight === 'severe');
		return needs[otherSide(side)].every(({isSlight}) => isSafer && isSlight === true);
	};
	const better = ahead !== null && doesTheJob(ahead) ? ahead : null;
	return {...compared, advantages, needs, better};
}

/**
 * Returns the index of the better design, or `null` if neither clearly is. The first of these that applies decides: a flaw that blocks, accepted or not,
 * an advantage that is `severe` (outages or lost data), of `scope` (a design describes more, so nobody wins), of `target` (below 2 ms) or `safer` (a
 * pipeline would reject the other), the price, and a `minor` advantage (speed).
 */
function betterSide(compared: ComparedPair, advantages: RankedPair['advantages']): 0 | 1 | null {
	const {comparison, unaccepted} = compared;
	const has = (weight: Advantage['weight']) => (side: 0 | 1) =>
		advantages[side].some(advantage => advantage.weight === weight);
	const {verdict, knowsUsers} = comparison;
	const haveOtherScopes = differInScope(comparison, advantages);
	const results = [unaccepted[0].result, unaccepted[1].result] as const;
	// The weights also count the harm that a design makes milder without removing it. A run of an earlier release has only its score.
	const hasWeights = results.every(({findings}) =>
		findings.every(({weight}) => weight !== undefined),
	);
	const carriesMoreRisk = (side: 0 | 1): boolean => {
		const [own, other] = [results[side], results[otherSide(side)]];
		const isRiskier = hasWeights ? compareRisks(own, other) > 0 : own.score < other.score;
		return isRiskier && !haveOtherScopes;
	};
	const hasOwnFlaw = (side: 0 | 1): boolean => unsharedFindings(compared, side).some(isFatal);
	if (verdict.includes('not-ready') || SIDES.some(hasOwnFlaw)) {
		// A verdict that only accepts the same flaw, or applies a looser limit, is no reason.
		return theOnlySide(
			side => verdict[side] !== 'not-ready' && !hasOwnFlaw(side) && hasOwnFlaw(otherSide(side)),
		);
	}
	if (SIDES.every(has('severe'))) {
		return theOnlySide(
			side =>
				isSurelyCheaper(comparison, side) &&
				!has('scope')(otherSide(side)) &&
				listOpenFindings(results[side]).length === 0 &&
				listOpenFindings(results[otherSide(side)]).length > 0,
		);
	}
	if (SIDES.some(has('severe'))) {
		// A design without a guest network may only seem safer.
		return theOnlySide(
			side =>
				has('severe')(side) &&
				(knowsUsers[side] || !knowsUsers[otherSide(side)]) &&
				!carriesMoreRisk(side),
		);
	}
	if (haveOtherScopes) {
		return null;
	}
	if (SIDES.some(has('target'))) {
		return theOnlySide(has('target'));
	}
	const cheaper = cheaperSide(comparison);
	if (SIDES.some(has('safer'))) {
		// Whether a small gain in safety is worth a higher price is for the buyer to say.
		const safer = theOnlySide(has('safer'));
		return safer === null || cheaper === otherSide(safer) || carriesMoreRisk(safer) ? null : safer;
	}
	return cheaper === null
		? theOnlySide(side => has('minor')(side) && !carriesMoreRisk(side))
		: theOnlySide(side => isSurelyCheaper(comparison, side));
}

/** Whether one design describes more than the other, or has more guests. */
const differInScope = ({guests}: Comparison, advantages: RankedPair['advantages']): boolean =>
	advantages.flat().some(({weight}) => weight === 'scope') ||
	(!guests.includes(null) && guests[0] !== guests[1]);

/** Returns the side of which something is true, or `null` if it is true of both or of neither. */
function theOnlySide(isTrue: (side: 0 | 1) => boolean): 0 | 1 | null {
	const [side = null, second] = SIDES.filter(isTrue);
	return second === undefined ? side : null;
}
