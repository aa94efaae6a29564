/** Decides the answers of a result of 0.2.0 or earlier, from the figures that it has. */
import type {Judged} from '../answers/answers.types.ts';
import {decideAnswers} from '../answers/decide.ts';
import type {Answer, Answers} from '../answers/schema.ts';
import {findingsOn, isUnformed, standingOf, worded} from '../answers/standing.ts';
import {ACCESS_UNCHECKED, isAccessUnchecked} from '../answers/unchecked-access.ts';
import {factsOfOlderResult} from './figures.ts';

/**
 * Decides the answers of a result of 0.2.0 or earlier, from the figures that it has. Version 0.1.0 timed round trips without their ranges, and its
 * first builds had no table of failures.
 */
export function rebuiltAnswers(result: Judged): Answers {
	const answers = decideAnswers(result, factsOfOlderResult(result));
	const {latency, quorum} = answers;
	const isFirstVersion = result.latency === undefined && !isUnformed(result);
	const lacksTable = isFirstVersion && result.consequences.length === 0;
	return {
		...answers,
		...(latency && isFirstVersion && {latency: {...latency, ...notJudged(result, 'latency')}}),
		...(quorum && lacksTable && {quorum: {...quorum, ...notJudged(result, 'quorum')}}),
	};
}

/** The answer to a question that the old version did not judge. A flaw that the run found still counts, but its title, worded as a pass, cannot be quoted. */
function notJudged(result: Judged, question: 'latency' | 'quorum'): Answer {
	const unworded = standingOf('unknown', findingsOn(result, question));
	const opening =
		unworded.state === 'no'
			? 'Not assured: this run found a flaw that blocks.'
			: 'Unknown: the version that saved this run did not judge it.';
	return worded(unworded, [opening, 'Run `ringproof recheck`.']);
}

/** Results of 0.10.0 have this text in place of `isAccessUnchecked`, and earlier ones may lack both. */
const OLDER_ACCESS_TEXT = 'Unknown whether users reach them: the design has no guest network.';

export function withAccessCaveat(answers: Answers, result: Pick<Judged, 'users'>): Answers {
	const {guests} = answers;
	if (guests === undefined || guests.isAccessUnchecked === true || !isAccessUnchecked(result)) {
		return answers;
	}
	const text = guests.text.includes(OLDER_ACCESS_TEXT)
		? guests.text
		: `${guests.text} ${ACCESS_UNCHECKED}`;
	return {...answers, guests: {...guests, text, isAccessUnchecked: true}};
}
