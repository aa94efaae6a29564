/** The verdict for the buyer: what it means, and why. */
import {joined, capital} from '../../core/text.ts';
import {
	foundNoFlaw,
	listOpenFindings,
	isFatal,
	isOfCheck,
} from '../../judge/scoring/findings/read.ts';
import {describeRisk} from '../summary/risk-words.ts';
import {VERDICT_MEANINGS, VERDICT_TONES} from '../words.ts';
import type {ReportInput} from '../report.types.ts';
import type {Tone} from '../summary/answer.types.ts';

import {verdictText} from '../summary/findings.ts';
import {leadingAnswersOf} from '../summary/answers.ts';

type Brief = {
	readonly tone: Tone;
	readonly word: string;
	/** The sentence beside the verdict. */
	readonly meaning: string;
	/** Why the run's timings cannot be trusted, or `null` if they can. */
	readonly caveat: string | null;
};

const NOT_RUN = 'The failures are forecast, and not tested yet.';

export function briefOf(input: ReportInput): Brief {
	const {result} = input;
	const isClean = foundNoFlaw(result) && listOpenFindings(result).length === 0;
	const isSkewed = result.scenarios.some(({untrusted}) => untrusted !== null);
	return {
		tone: isClean ? 'pass' : VERDICT_TONES[result.verdict],
		word: verdictText(result),
		meaning: meaningOf(input),
		caveat: isSkewed ? 'The test machine was overloaded, so timings are unreliable.' : null,
	};
}

/** Returns the sentence beside the verdict. For a design that fails, it names the answers that say why, or else the flaw. */
function meaningOf({result}: ReportInput): string {
	const flaw = result.findings.find(isFatal);
	if (flaw === undefined) {
		return foundNoFlaw(result) ? NOT_RUN : VERDICT_MEANINGS[result.verdict];
	}
	const failed = leadingAnswersOf(result).filter(({tone}) => tone === 'fail');
	return failed.length === 0
		? `${isOfCheck(flaw) && flaw.title !== flaw.text ? flaw.title : capital(describeRisk(flaw, result))}.`
		: `As planned, the cluster misses its goal for ${joined(failed.map(({label}) => label.toLowerCase()))}.`;
}
