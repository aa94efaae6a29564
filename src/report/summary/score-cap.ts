/** Says why a ready design scores in the lower band. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {
	CAPPED_SCORE_MAX,
	findCappingFinding,
	findDoubtedAnswers,
} from '../../judge/scoring/score.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {groupBy} from '../../core/group-by.ts';
import {joined, oneOrMany} from '../../core/text.ts';

/** Returns `null` if the score is not capped. */
export function explainScoreCap(result: Result): string | null {
	const capping = findCappingFinding(result.findings, result.verdict);
	if (result.score > CAPPED_SCORE_MAX || !result.verdict.startsWith('ready')) {
		return null;
	}
	const isMissed = capping?.missesTwoMs === true;
	const doubted = findDoubtedAnswers(result).filter(
		({question}) => !isMissed || question !== 'latency',
	);
	const doubts = [...groupBy(doubted, ({mark}) => mark)].map(([mark, answers]) => {
		const subject = joined(answers.map(({question}) => question));
		return `${subject} ${oneOrMany(answers, 'is', 'are')} ${mark === 'risk' ? 'at risk' : 'unknown'}`;
	});
	const reasons = [...(isMissed ? [`latency misses ${TARGET_RTT_MS} ms`] : []), ...doubts];
	return reasons.length === 0
		? null
		: `The score stays below ${CAPPED_SCORE_MAX + 1} while ${reasons.join(' and ')}.`;
}
