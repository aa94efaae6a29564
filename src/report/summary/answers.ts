/** The four answers of a result as the formats show them: each with its question, and with the figures behind it. */
import {memoize} from '../../core/memoize.ts';
import {listStatements} from '../../judge/scoring/answers/statements/index.ts';
import {
	type Statement,
	toCause,
	toOpening,
	toSentence,
	toWord,
} from '../../judge/scoring/answers/statements/statement.ts';
import type {Fact, JudgedWithAnswers, QuestionAnswer} from './answer.types.ts';
import {guestFacts} from './guest-facts.ts';
import {latencyFacts} from './latency-facts.ts';
import {quorumFacts, splitBrainFacts} from './quorum-facts.ts';

const QUESTIONS = {
	latency: {label: 'Latency', question: 'Is latency below 2 ms?'},
	quorum: {label: 'Quorum', question: 'Does quorum hold?'},
	'split-brain': {label: 'Split brain', question: 'Is split brain ruled out?'},
	users: {label: 'Guests', question: 'Do the guests stay available?'},
} as const;

const statementsOf = memoize((judged: JudgedWithAnswers) =>
	listStatements(judged, judged.answers, judged.storageLatency),
);

/** Every answer, in the order of the questions. */
export const answersOf = (judged: JudgedWithAnswers): readonly QuestionAnswer[] =>
	statementsOf(judged).map(statement => toAnswer(judged, statement));

/** What a first screen says. What is broken before anything fails comes first, and a cluster that does not form has no answers about failures. */
export function listLeadingStatements(judged: JudgedWithAnswers): readonly Statement[] {
	const all = statementsOf(judged);
	const broken = all.find(({isBroken}) => isBroken === true);
	const isMeaningful = ({question, word}: Statement): boolean =>
		broken?.question !== 'quorum' || (question === 'latency' && word !== 'unknown');
	const others = all.filter(statement => statement !== broken && isMeaningful(statement));
	return broken === undefined ? others : [broken, ...others];
}

export const leadingAnswersOf = (judged: JudgedWithAnswers): readonly QuestionAnswer[] =>
	listLeadingStatements(judged).map(statement => toAnswer(judged, statement));

const toAnswer = (judged: JudgedWithAnswers, statement: Statement): QuestionAnswer => ({
	id: statement.question,
	...QUESTIONS[statement.question],
	tone: statement.mark,
	word: toWord(statement),
	cause: toCause(statement),
	text: toSentence(statement),
	opening: toOpening(statement).replace(/[.:]$/, ''),
	facts: listFacts(judged, statement).filter(({text}) => text !== ''),
});

function listFacts(judged: JudgedWithAnswers, {question}: Statement): readonly Fact[] {
	const {latency, quorum} = judged.answers;
	switch (question) {
		case 'latency':
			return latency === undefined ? [] : latencyFacts(judged, latency);
		case 'quorum':
			return quorum === undefined ? [] : quorumFacts(judged, quorum);
		case 'split-brain':
			return splitBrainFacts(judged);
		case 'users':
			return guestFacts(judged);
	}
}

/** Writes the question with its answer, and then one fact a line, for formats that have only plain text. */
export function answerText({question, text: answer, facts}: QuestionAnswer): string {
	return [`${question} ${answer}`, ...facts.map(({label, text}) => `  ${label}: ${text}`)].join(
		'\n',
	);
}
