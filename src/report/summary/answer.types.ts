/** A buyer's question with its answer, in the words that every format shows. */
import type {AnswerInput as Decided} from '../../judge/scoring/answers/answers.types.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Mark, Question} from '../../judge/scoring/answers/statements/statement.ts';

/**
 * The severity of something that is shown, which chooses its mark and its colour. `fail`, `risk`, `accepted` and `note` are the states of a finding.
 * `rare` is for a part that fails with its links up, which no requirement covers.
 */
export type Tone = 'pass' | 'note' | 'accepted' | 'risk' | 'fail' | 'unknown' | 'rare';

export type Fact = {readonly label: string; readonly text: string};

export type QuestionAnswer = {
	readonly id: Question;
	readonly question: string;
	/** The question in a word. */
	readonly label: string;
	readonly tone: Mark;
	/** The answer in a word, and its cause, for two columns. */
	readonly word: string;
	readonly cause: string;
	/** The same as a sentence that stands alone. */
	readonly text: string;
	/** The words that `text` begins with, without their punctuation. */
	readonly opening: string;
};

/** A result, or a judgement with its network's requirements. */
export type JudgedWithAnswers = Decided & Pick<Result, 'answers' | 'storageLatency'>;
