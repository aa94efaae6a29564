/** Finds all that differs between two designs, and what speaks for each. */
import type {RankedPair, Offer} from '../../report/comparison/decision.types.ts';
import {decide} from './decide.ts';
import {isSimulated} from '../../engines/simulator/unsupported.ts';
import {advantagesOf} from '../../report/comparison/advantages.ts';
import type {ComparedPair, Side} from '../../report/comparison/comparison.types.ts';
import {listGreaterNeeds} from '../../report/comparison/needs.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {compareBySeeds} from './by-seeds.ts';
import {compareResults} from './compare.ts';
import type {SamplingOptions} from './seed-trials.ts';
import {withoutAcceptances} from './unaccepted.ts';
import {type JudgedDesign, listChanges} from '../../judge/compare/changes.ts';

/** Compares two designs after their changes. It first repeats in both the runs that did harm in either, as a pipeline would. */
export async function rankOffers(
	offers: Side<Offer>,
	options: SamplingOptions = {},
): Promise<RankedPair> {
	const pair = [offers[0].improved, offers[1].improved] as const;
	const [first, second] = withoutAcceptances(pair);
	const canRepeat = pair.every(({runs, network}) => runs.length > 0 && isSimulated(network));
	const repeated = async (proof: ReportInput, other: ReportInput) =>
		canRepeat ? {...proof, bySeeds: await compareBySeeds(proof, other, options)} : proof;
	return rank(offers, [await repeated(first, second), await repeated(second, first)]);
}

export function rank(
	offers: Side<Offer>,
	unaccepted?: Side<ReportInput & JudgedDesign>,
): RankedPair {
	const compared = comparePair([offers[0].improved, offers[1].improved], unaccepted);
	const advantages = [advantagesOf(compared, 0), advantagesOf(compared, 1)] as const;
	const needs = [listGreaterNeeds(compared, 0), listGreaterNeeds(compared, 1)] as const;
	const weighed = {...compared, offers, advantages, needs};
	return {...weighed, decision: decide(weighed)};
}

export const comparePair = (
	pair: Side<ReportInput>,
	unaccepted: Side<ReportInput & JudgedDesign> = withoutAcceptances(pair),
): ComparedPair => ({
	pair,
	unaccepted,
	comparison: compareResults(pair[0].result, pair[1].result),
	changes: listChanges(...unaccepted),
});
