/** What an answer says: a mark, a word from a closed list, and a cause in one of the forms. */
import {capital} from '../../../../core/text.ts';
import {type Finding, type WithFindings} from '../../findings/read.ts';
import type {StoredAnswer} from '../schema.ts';
import {ANSWER_WORDS} from '../../../../outcome/words/form-values.ts';
import {FORMS, type FormText} from '../../../../outcome/words/forms.ts';
import {joinSentences} from '../../../checks/_sentences.ts';
import {findById} from '../../../../core/named-items.ts';

export type Question = keyof typeof ANSWER_WORDS;

export type Mark = StoredAnswer['mark'];

export type StatementOn<Asked extends Question> = {
	readonly question: Asked;
	readonly mark: Mark;
	readonly word: keyof (typeof ANSWER_WORDS)[Asked];
	/** It is missing where the word says all. */
	readonly cause?: FormText | undefined;
	/** Where there are no columns, this takes the place of the word's opening and of the cause. */
	readonly prose?: FormText | undefined;
	/** Whole sentences that follow the cause. */
	readonly remarks?: readonly FormText[];
	/** Why failures with the mark `accepted` are no flaw: the design accepts them, or its purpose allows them. */
	readonly tolerance?: 'accepted' | 'allowed' | undefined;
	/** The finding that it gives as its reason, unless that is a failure. */
	readonly finding?: Finding | undefined;
	/** Whether the answer on quorum has the same cause, which a column then does not repeat. */
	readonly repeatsQuorum?: boolean;
	/** Whether this is broken before anything fails. Its remarks then have the finding's own words. */
	readonly isBroken?: true;
};

export type Statement = {[Asked in Question]: StatementOn<Asked>}[Question];

/** The word as a column shows it. */
export const toWord = ({word, tolerance}: Statement): string =>
	tolerance === undefined ? word : `${word} (${tolerance})`;

/** The word as the opening of a sentence. */
export function toOpening({question, word}: Statement): string {
	const openings: Readonly<Record<string, string>> = ANSWER_WORDS[question];
	return openings[word] ?? '';
}

/** What a column shows beside the word. */
export function toCause({cause, remarks = [], repeatsQuorum}: Statement): string {
	const first = repeatsQuorum === true ? FORMS.reason('as-quorum') : cause;
	return [first, remarks.join(' ')].filter(Boolean).join('. ');
}

/** The words that its sentence begins with. */
export const toLead = (statement: Statement): string =>
	capital(statement.prose ?? toOpening(statement)).replace(/[.:]$/, '');

export function toSentence(statement: Statement): string {
	const {cause, prose, tolerance, remarks = []} = statement;
	// A condition follows its clause without a colon.
	const opening = cause?.startsWith('if ') === true ? toLead(statement) : toOpening(statement);
	const words = prose === undefined ? [opening, cause] : [toLead(statement)];
	const first = joinSentences(...words, tolerance && `(${tolerance})`);
	return [first.replace(/[.:]?$/, '.'), ...remarks].join(' ');
}

export function markOf({state, unanswered}: Finding): Mark {
	const marks = {
		blocks: 'fail',
		'to-decide': 'risk',
		accepted: 'accepted',
		note: 'accepted',
	} as const;
	return unanswered === true ? 'unknown' : marks[state];
}

/** The findings behind an answer, the most severe first. */
export const listBehind = (
	{findings}: WithFindings,
	{findings: ids}: Pick<StoredAnswer, 'findings'>,
): readonly Finding[] => ids.flatMap(id => findById(findings, id) ?? []);
