/** The four answers of a result as the formats show them, each with its question. */
import {omit} from 'es-toolkit/object';
import {memoize} from '../../core/memoize.ts';
import {listStatements} from '../../judge/scoring/answers/statements/index.ts';
import {
	type Statement,
	toCause,
	toSentence,
	toWord,
	toLead,
} from '../../judge/scoring/answers/statements/statement.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {JudgedWithAnswers, QuestionAnswer} from './answer.types.ts';

const QUESTIONS = {
	latency: {label: 'Latency', question: 'Is latency below 2 ms?'},
	quorum: {label: 'Quorum', question: 'Does quorum hold?'},
	'split-brain': {label: 'Split brain', question: 'Is split brain ruled out?'},
	users: {label: 'Guests', question: 'Do the guests stay available?'},
} as const;

const statementsOf = memoize((judged: JudgedWithAnswers) =>
	listStatements(judged, judged.answers, {storageLatency: judged.storageLatency}),
);

/** Every answer, in the order of the questions. */
export const answersOf = (judged: JudgedWithAnswers): readonly QuestionAnswer[] =>
	statementsOf(judged).map(toAnswer);

/** What a first screen says. What is broken before anything fails comes first, and a cluster that does not form has no answers about failures. */
export const listLeadingStatements = (judged: JudgedWithAnswers): readonly Statement[] =>
	keepLeading(statementsOf(judged));

function keepLeading(all: readonly Statement[]): readonly Statement[] {
	const broken = all.find(({isBroken}) => isBroken === true);
	const isMeaningful = ({question, word}: Statement): boolean =>
		broken?.question !== 'quorum' || (question === 'latency' && word !== 'unknown');
	const others = all.filter(statement => statement !== broken && isMeaningful(statement));
	return broken === undefined ? others : [broken, ...others];
}

export const leadingAnswersOf = (judged: JudgedWithAnswers): readonly QuestionAnswer[] =>
	listLeadingStatements(judged).map(toAnswer);

/** Where the guests are lost anyway, the first screen tells of a missing guest network only beneath the step that adds it. */
export const findAccessStep = ({answers, nextSteps}: Result): NextStep | undefined =>
	answers.guests?.mark === 'fail'
		? nextSteps.find(({reasonOf}) => reasonOf === 'gap:guest-network')
		: undefined;

/** The leading answers without what the table of failures and the steps beneath them say. */
export function answersAboveTable(judged: Result): readonly QuestionAnswer[] {
	const {
		answers: {guests, ...others},
		storageLatency,
	} = judged;
	const answers =
		guests && findAccessStep(judged)
			? {...others, guests: omit(guests, ['isAccessUnchecked'])}
			: judged.answers;
	return keepLeading(listStatements(judged, answers, {storageLatency, isAboveTable: true})).map(
		toAnswer,
	);
}

const toAnswer = (statement: Statement): QuestionAnswer => ({
	id: statement.question,
	...QUESTIONS[statement.question],
	tone: statement.mark,
	word: toWord(statement),
	cause: toCause(statement),
	text: toSentence(statement),
	opening: toLead(statement),
});
