/** Finds the guesses of a draft without which it would not be ready. */
import {judge} from '../../judge/scoring/judge.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {type Answers, flagOf} from '../../model/draft/answers.types.ts';
import type {Draft} from '../../model/draft/draft.ts';
import {loadNetwork} from '../design/load-network.ts';
import {init} from './init.ts';

/** Returns each guess whose common worse value would make the draft not ready by the forecast, with the option for that value, such as `--ports 2`. */
export function flatteringGuesses(
	given: Partial<Answers>,
	{unanswered}: Draft,
): NonNullable<Result['decidingGuesses']> {
	return unanswered.flatMap(({answer, worse, brief, assumption}) => {
		// The number of ports belongs to the hoster's layout.
		const isFixed = answer === 'hoster' && given.ports !== undefined;
		if (worse === undefined || isFixed) {
			return [];
		}
		const network = loadNetwork(init({...given, [answer]: worse}).text, 'cluster.yaml');
		return judge({network, runs: []}).verdict === 'not-ready'
			? {text: brief, option: `${flagOf(answer)} ${worse}`, ...(assumption && {assumption})}
			: [];
	});
}
