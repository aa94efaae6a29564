/** The three answers of a result as the formats show them: each with its question, and with the figures behind it. */
import type {StoredAnswer} from '../../judge/scoring/answers/schema.ts';
import type {Fact, JudgedWithAnswers, QuestionAnswer} from './answer.types.ts';
import {guestFacts} from './guest-facts.ts';
import {latencyFacts} from './latency-facts.ts';
import {quorumFacts} from './quorum-facts.ts';

const QUESTIONS = {
	latency: {label: 'Latency', question: 'Is latency below 2 ms?'},
	quorum: {label: 'Quorum', question: 'Does quorum hold?'},
	users: {label: 'Guests', question: 'Do the guests stay available?'},
} as const;

export function answersOf(judged: JudgedWithAnswers): readonly QuestionAnswer[] {
	const {latency, quorum, guests} = judged.answers;
	const {storageLatency} = judged;
	return [
		latency && shown('latency', latency, latencyFacts(judged, latency)),
		storageLatency && shown('latency', storageLatency, []),
		quorum && shown('quorum', quorum, quorumFacts(judged, quorum)),
		guests && shown('users', guests, guestFacts(judged)),
	].filter(answer => answer !== undefined);
}

const shown = (
	id: QuestionAnswer['id'],
	{mark, text}: StoredAnswer,
	facts: readonly Fact[],
): QuestionAnswer => ({
	id,
	...QUESTIONS[id],
	tone: mark,
	text,
	facts: facts.filter(fact => fact.text !== ''),
});

/** Writes the question with its answer, and then one fact a line, for formats that have only plain text. */
export function answerText({question, text: answer, facts}: QuestionAnswer): string {
	return [`${question} ${answer}`, ...facts.map(({label, text}) => `  ${label}: ${text}`)].join(
		'\n',
	);
}
