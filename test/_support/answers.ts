import type {JudgedWithAnswers, QuestionAnswer} from '../../src/report/summary/answer.types.ts';
import {answersOf} from '../../src/report/summary/answers.ts';

/** The latency answer of a cluster, as the formats show it. */
export function latencyAnswer(result: JudgedWithAnswers): QuestionAnswer {
	const answer = answersOf(result).find(({id}) => id === 'latency');
	if (answer === undefined) {
		throw new Error('The design has no corosync cluster.');
	}
	return answer;
}
