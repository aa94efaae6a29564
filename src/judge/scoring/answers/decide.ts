/** Decides the stored answers: latency, quorum and guests. */
import type {AnswerFacts, AnswerInput} from './answers.types.ts';
import {decideGuestsAnswer} from './guest-availability.ts';
import {decideLatencyAnswer} from './latency.ts';
import {decideQuorumAnswer} from './quorum.ts';
import type {Answers} from './schema.ts';
import {addAnswerTexts} from './statements/index.ts';
import {findCheckWith} from '../findings/read.ts';

export function decideAnswers(judged: AnswerInput, {trips, guestsWithoutHa}: AnswerFacts): Answers {
	const hasCluster = !findCheckWith(judged, 'split-brain-never', 'not-applicable');
	const {users} = judged;
	return addAnswerTexts(judged, {
		...(hasCluster && {
			latency: decideLatencyAnswer(judged, trips),
			quorum: decideQuorumAnswer(judged),
		}),
		guests: decideGuestsAnswer(judged, {users, guestsWithoutHa}),
	});
}
