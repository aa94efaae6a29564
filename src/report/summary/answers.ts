/** The four answers of a result as the formats show them, each with its question. */
import {memoize} from '../../core/memoize.ts';
import {listStatements} from '../../judge/scoring/answers/statements/index.ts';
import {
	type Statement,
	toCause,
	toOpening,
	toSentence,
	toWord,
} from '../../judge/scoring/answers/statements/statement.ts';
import type {JudgedWithAnswers, QuestionAnswer} from './answer.types.ts';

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
	statementsOf(judged).map(toAnswer);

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
	listLeadingStatements(judged).map(toAnswer);

const toAnswer = (statement: Statement): QuestionAnswer => ({
	id: statement.question,
	...QUESTIONS[statement.question],
	tone: statement.mark,
	word: toWord(statement),
	cause: toCause(statement),
	text: toSentence(statement),
	opening: toOpening(statement).replace(/[.:]$/, ''),
});
