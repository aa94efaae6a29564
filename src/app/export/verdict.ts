/** What the forecast says of a design that is about to be built. */
import {gistOf, isFatal} from '../../judge/scoring/findings/read.ts';
import {judge} from '../../judge/scoring/judge.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ExportVerdict} from '../../operations/export/export.types.ts';
import {verdictText} from '../../report/summary/findings.ts';
import {memoize} from '../../core/memoize.ts';

export const forecastVerdict = memoize((network: Network): ExportVerdict => {
	const judgement = judge({network, runs: []});
	const flaw = judgement.findings.find(isFatal);
	return {
		headline: `Forecast: ${verdictText(judgement)}.`,
		flaw: flaw === undefined ? null : gistOf(flaw, judgement),
		next:
			flaw === undefined
				? '`ringproof prove` tests the failures.'
				: 'Do not build it yet: `ringproof check` says what to change.',
	};
});
