/** A buyer's question with its answer, in the words that every format shows. */
import type {AnswerInput as Decided} from '../../judge/scoring/answers/answers.types.ts';
import type {Result} from '../../judge/scoring/result.types.ts';

/** The severity of something that is shown, which chooses its mark and its colour. `fail`, `risk`, `accepted` and `note` are the states of a finding. */
export type Tone = 'pass' | 'note' | 'accepted' | 'risk' | 'fail' | 'unknown';

export type Fact = {readonly label: string; readonly text: string};

export type QuestionAnswer = {
	readonly id: 'latency' | 'quorum' | 'users';
	readonly question: string;
	/** The question in a word. */
	readonly label: string;
	readonly tone: Tone;
	readonly text: string;
	/** The figures and failures behind the answer, for the engineer. */
	readonly facts: readonly Fact[];
};

/** A result, or a judgement with its network's requirements. */
export type JudgedWithAnswers = Decided & Pick<Result, 'answers' | 'storageLatency'>;
