/** What a result says about the cases that were left to their forecast. */
import type {Exploration} from '../../scoring/exploration.schema.ts';
import type {VerdictRequest} from '../conclude/verdicts.ts';
import {caseAnswer} from '../run/tasks.ts';
import {sampleResult} from './follow-up.ts';

type Sampling = NonNullable<Exploration['sampling']>;

/** Returns `null` if every case that depends on timing was simulated. */
export function summariseSampling(request: VerdictRequest): Sampling | null {
	const {plan, answers} = request;
	const left = plan.groups
		.map(group => ({
			group,
			cases: group.others.filter(failing => caseAnswer(answers, failing) === null),
		}))
		.filter(({cases}) => cases.length > 0);
	const count = (groups: typeof left): number =>
		groups.reduce((sum, {cases}) => sum + cases.length, 0);
	return left.length === 0
		? null
		: {
				samples: left.length,
				singlesForecast: count(left.filter(({group}) => group.sample.length === 1)),
				pairsForecast: count(left.filter(({group}) => group.sample.length === 2)),
				possiblyBetter: count(left.filter(({group}) => sampleResult(request, group) === 'better')),
			};
}
