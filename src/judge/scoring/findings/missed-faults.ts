/** A run whose fault did not do what it says has tested nothing, so the design is not ready on its word. */
import {uniqBy} from 'es-toolkit/array';
import type {CheckInput} from '../../checks/check.types.ts';
import {type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';

export function missedFaultDrafts({runs}: CheckInput): readonly FindingDraft[] {
	const missed = runs.filter(({hasMissedFault}) => hasMissedFault === true);
	return uniqBy(missed, ({scenario}) => scenario).map(({scenario, reason, evidence}) => ({
		...QUESTION_DEFAULTS,
		id: `missed-fault:${scenario}`,
		state: 'blocks',
		evidence,
		title: `A fault of ${scenario} did not take place`,
		text: reason ?? '',
		remedy:
			'Change the step so that the fault can take place. If the scenario is a shipped one, report it with the design.',
	}));
}
