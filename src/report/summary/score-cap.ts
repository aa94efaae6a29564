/** Says why a ready design scores in the lower band. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {describeDoubts} from './undecided.ts';
import {DOUBTED_SCORE_MAX, findDoubtedAnswers} from '../../judge/scoring/ceilings.ts';
import {missesTwoMs} from '../../judge/scoring/findings/read.ts';

/** Returns `null` if the score is not capped. */
export function explainScoreCap(result: Result): string | null {
	if (result.score > DOUBTED_SCORE_MAX || !result.verdict.startsWith('ready')) {
		return null;
	}
	const isMissed = missesTwoMs(result);
	const doubted = findDoubtedAnswers(result).filter(
		({question}) => !isMissed || question !== 'latency',
	);
	const reasons = [
		...(isMissed ? [`latency misses ${TARGET_RTT_MS} ms`] : []),
		...describeDoubts(doubted),
	];
	return reasons.length === 0
		? null
		: `The score stays below ${DOUBTED_SCORE_MAX + 1} while ${reasons.join(' and ')}.`;
}
