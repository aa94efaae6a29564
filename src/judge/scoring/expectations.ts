/** Turns the scenarios' unmet expectations into findings about the design. */
import {groupBy} from '../../core/group-by.ts';
import {type FindingDraft, DRAFT_DEFAULTS} from './findings/draft.ts';
import type {ScenarioResult} from './result.types.ts';
import {REQUIREMENTS_KEY} from './tests/schema.ts';

/** Returns one finding for each written expectation that fails or has no answer. */
export function expectationDrafts(scenarios: readonly ScenarioResult[]): readonly FindingDraft[] {
	// A shipped scenario without written expectations is judged by the design's requirements. What it finds has a finding already.
	const written = scenarios.filter(scenario =>
		scenario.expectations.every(({key}) => key !== REQUIREMENTS_KEY),
	);
	return written.flatMap(({id, expectations, evidence}) => {
		const unmet = expectations.filter(({status}) => status !== 'pass');
		const byClaim = groupBy(
			unmet,
			expectation =>
				`${expectation.status} ${expectation.moment} ${expectation.key ?? expectation.claim}`,
		);
		return [...byClaim.values()].map(([{status, moment, claim, found}, ...others], index) => {
			const more = others.length === 0 ? '' : ` The same goes for ${others.length} more.`;
			return {
				...DRAFT_DEFAULTS,
				id: `expectation:${id}:${index + 1}`,
				state: 'blocks',
				...(status === 'unknown' && {
					unanswered: true,
					remedy: 'Remove that obstacle, and run the scenario again.',
				}),
				title: `An expectation of ${id} ${status === 'fail' ? 'fails' : 'has no answer'}`,
				text: `${id} expects ${moment}: ${claim}; but ${found}.${more}`,
				evidence,
			} as const;
		});
	});
}
