/** The rules on the scenarios themselves: their faults take place, and their expectations hold. */
import type {CheckInput} from '../../checks/check.types.ts';
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, flaw, question} from '../findings/flaw.ts';
import {REQUIREMENTS_KEY} from '../tests/schema.ts';
import {groupBy} from '../../../core/group-by.ts';
import {uniqBy} from 'es-toolkit/array';

export const expectationsHold: Rule = {
	id: 'expectation',
	titles: {pass: 'The scenarios’ own expectations hold'},
	category: 'recovery',
	source: 'The `expect` of each scenario that ran.',
	gate: true,
	find: findUnmet,
};

/** Returns one flaw for each written expectation that fails or has no answer. */
function findUnmet({scenarios}: Facts): readonly Flaw[] {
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
			return flaw({
				id: `expectation:${id}:${index + 1}`,
				cause: 'unmet-expectation',
				state: 'blocks',
				...(status === 'unknown' && {
					isOpen: true,
					remedy: 'Remove that obstacle, and run the scenario again.',
				}),
				title: `An expectation of ${id} ${status === 'fail' ? 'fails' : 'has no answer'}`,
				reason: `${id} expects ${moment}: ${claim}; but ${found}.${more}`,
				evidence,
			});
		});
	});
}

export const faultsTookPlace: Rule = {
	id: 'missed-fault',
	titles: {pass: 'Every fault did what it says'},
	category: 'configuration',
	source: 'A run whose fault missed has tested nothing.',
	gate: true,
	find: findMissedFaults,
};

function findMissedFaults({runs}: CheckInput): readonly Flaw[] {
	const missed = runs.filter(({hasMissedFault}) => hasMissedFault === true);
	return uniqBy(missed, ({scenario}) => scenario).map(({scenario, reason, evidence}) =>
		question({
			id: `missed-fault:${scenario}`,
			cause: 'not-tested',
			state: 'blocks',
			evidence,
			title: `A fault of ${scenario} did not take place`,
			reason: reason ?? '',
			remedy:
				'Change the step so that the fault can take place. If the scenario is a shipped one, report it with the design.',
		}),
	);
}
