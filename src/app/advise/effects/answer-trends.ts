/** Weighs whether each of the three answers is better or worse after a repair, even if it stays a yes or a no. */
import {sum} from 'es-toolkit/math';
import {maxOf} from '../../../core/lists.ts';
import {findFailedSplitBrainCheck} from '../../../judge/scoring/answers/quorum.ts';
import type {StoredAnswer, Answers} from '../../../judge/scoring/answers/schema.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import {countLostGuests, isWithoutHa} from '../../../outcome/rows.ts';

export type AnswerKey = keyof Answers;

type Answered = Pick<Result, 'answers' | 'checks' | 'consequences'>;

/** Each trend is positive if the answer is better afterwards, and negative if it is worse. */
export type AnswerChange = {
	readonly question: AnswerKey;
	readonly before: StoredAnswer;
	readonly after: StoredAnswer;
	readonly markTrend: number;
	/** The trend of what stands behind the mark: the round trip, the safety of data, and the failures that the answer excepts. */
	readonly harmTrend: number;
};

const QUESTIONS: readonly AnswerKey[] = ['latency', 'quorum', 'guests'];

/** An answer that is unknown may hide anything, so it ranks with a risk. */
const MARK_RANKS: Readonly<Record<StoredAnswer['mark'], number>> = {
	pass: 0,
	accepted: 1,
	risk: 2,
	unknown: 2,
	fail: 3,
};

export function listAnswerChanges(earlier: Answered, later: Answered): readonly AnswerChange[] {
	return QUESTIONS.flatMap(question => {
		const [before, after] = [earlier.answers[question], later.answers[question]];
		if (before === undefined || after === undefined) {
			return [];
		}
		return {
			question,
			before,
			after,
			markTrend: MARK_RANKS[before.mark] - MARK_RANKS[after.mark],
			harmTrend:
				question === 'latency'
					? Number(before.state === 'no') - Number(after.state === 'no')
					: Number(endangersData(earlier)) - Number(endangersData(later)) ||
						trendOfCosts(costsOf(question, earlier), costsOf(question, later)),
		};
	});
}

/** Whether a mandatory check about split brain fails. This is compared first: storage that stops instead of splitting loses more failures, but is better. */
const endangersData = ({checks}: Answered): boolean =>
	findFailedSplitBrainCheck(checks)?.gate === true;

/**
 * Compares the costs of two answers' exceptions. The side with more failures of the highest cost is worse: [5, 5] is worse than [5, 1, 1]. If those
 * are equal, a lower total is better, but a higher total is not worse.
 */
function trendOfCosts(before: readonly number[], after: readonly number[]): number {
	const worst = maxOf([...before, ...after], 0);
	const countIn = (costs: readonly number[]): number => costs.filter(cost => cost === worst).length;
	return countIn(before) - countIn(after) || Number(sum(after) < sum(before));
}

/** The cost of each failure in which an answer does not hold, accepted or not: 1 for lost quorum, or the number of guests that stop. */
function costsOf(question: 'quorum' | 'guests', judgement: Answered): readonly number[] {
	const ids = new Set(judgement.answers[question]?.exceptions);
	const rows = judgement.consequences.filter(({id}) => ids.has(id));
	// Guests without HA stop with their node wherever a repair puts them. A cold start costs 1.
	return question === 'quorum'
		? rows.map(() => 1)
		: rows
				.filter(row => !isWithoutHa(row))
				.map(row => (row.class !== 'cold-start' && countLostGuests(row)) || 1);
}
