/** Decides the three answers. Every format shows them as they are stored. */
import type {AnswerFacts, Judged} from './answers.types.ts';
import {guestsAnswer} from './guests.ts';
import {latencyAnswer} from './latency.ts';
import {quorumAnswer} from './quorum.ts';
import type {Answer, Answers} from './schema.ts';
import {isOfCheck} from '../findings/read.ts';
import {notAssured} from './standing.ts';
import {withUncheckedAccess} from './unchecked-access.ts';

export function decideAnswers(judged: Judged, {trips, restarts}: AnswerFacts): Answers {
	const hasCluster = !judged.checks.some(
		({id, status}) => id === 'split-brain-never' && status === 'not-applicable',
	);
	const latency = hasCluster ? latencyAnswer(judged, trips) : undefined;
	const quorum = hasCluster ? withoutRepeat(judged, quorumAnswer(judged), {latency}) : undefined;
	// The first releases did not judge what users notice.
	const guests =
		judged.users && withUncheckedAccess(guestsAnswer(judged, judged.users, restarts), judged);
	return {
		...(latency && quorum && {latency, quorum}),
		...(guests && {guests: withoutRepeat(judged, guests, {latency, quorum})}),
	};
}

/** An answer points to an earlier one that gives the same reason. */
function withoutRepeat<Own extends Answer>(
	{findings}: Judged,
	answer: Own,
	earlier: Readonly<Record<string, Answer | undefined>>,
): Own {
	const reason = findings
		.filter(isOfCheck)
		.map(notAssured)
		.find(one => answer.text.startsWith(one));
	if (reason === undefined) {
		return answer;
	}
	const [question] =
		Object.entries(earlier).find(([, one]) => one?.text.includes(reason) === true) ?? [];
	const rest = answer.text.slice(reason.length);
	return question === undefined
		? answer
		: {...answer, text: `Not assured, for the same reason as ${question}.${rest}`};
}
