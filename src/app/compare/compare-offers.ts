/** Compares two judged designs, as `ringproof compare` and the studio do. */
import type {ComparedPair, Side} from '../../report/comparison/comparison.types.ts';
import type {RankedPair} from '../../report/comparison/decision.types.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {type JudgeText, improveDesign} from './improve.ts';
import {rankOffers, comparePair} from './rank.ts';
import type {SamplingOptions} from './seed-trials.ts';

export type ComparedOffers = {readonly ranked: RankedPair; readonly written: ComparedPair};

/** `judgeText` judges a design after its changes. */
export async function compareOffers(
	[first, second]: Side<ReportInput>,
	judgeText: JudgeText,
	options: SamplingOptions = {},
): Promise<ComparedOffers> {
	const offers = [
		await improveDesign(first, judgeText),
		await improveDesign(second, judgeText),
	] as const;
	const ranked = await rankOffers(offers, options);
	const isUnchanged = offers.every(({changes}) => changes.length === 0);
	return {ranked, written: isUnchanged ? ranked : comparePair([first, second])};
}
