/** Decides the three answers: latency, quorum and guests. They are stored in the result with their sentences, and every format shows them as they are. */
import type {AnswerFacts, Judged} from './answers.types.ts';
import {guestsAnswer} from './guests.ts';
import {latencyAnswer} from './latency.ts';
import {quorumAnswer} from './quorum.ts';
import type {Answers} from './schema.ts';

export function decideAnswers(judged: Judged, {trips, guestsWithoutHa}: AnswerFacts): Answers {
	const hasCluster = !judged.checks.some(
		({id, status}) => id === 'split-brain-never' && status === 'not-applicable',
	);
	const latency = hasCluster ? latencyAnswer(judged, trips) : undefined;
	const quorum = hasCluster ? quorumAnswer(judged, {latency}) : undefined;
	// The first releases did not judge what users notice.
	const guests =
		judged.users && guestsAnswer(judged, {users: judged.users, guestsWithoutHa}, {latency, quorum});
	return {
		...(latency && quorum && {latency, quorum}),
		...(guests && {guests}),
	};
}
