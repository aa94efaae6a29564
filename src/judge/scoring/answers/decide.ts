/** Decides the three answers: latency, quorum and guests. They are stored in the result with their sentences, and every format shows them as they are. */
import type {AnswerFacts, AnswerInput} from './answers.types.ts';
import {decideGuestsAnswer} from './guest-availability.ts';
import {decideLatencyAnswer} from './latency.ts';
import {decideQuorumAnswer} from './quorum.ts';
import type {Answers} from './schema.ts';

export function decideAnswers(judged: AnswerInput, {trips, guestsWithoutHa}: AnswerFacts): Answers {
	const hasCluster = !judged.checks.some(
		({id, status}) => id === 'split-brain-never' && status === 'not-applicable',
	);
	const latency = hasCluster ? decideLatencyAnswer(judged, trips) : undefined;
	const quorum = hasCluster ? decideQuorumAnswer(judged, {latency}) : undefined;
	// The first releases did not judge what users notice.
	const guests =
		judged.users &&
		decideGuestsAnswer(judged, {users: judged.users, guestsWithoutHa}, {latency, quorum});
	return {
		...(latency && quorum && {latency, quorum}),
		...(guests && {guests}),
	};
}
