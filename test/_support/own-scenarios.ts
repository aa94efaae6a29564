/** Scenarios without expectations as a user's own, which get a verdict where the shipped ones are tests. */
import type {Scenario} from '../../src/engines/scenario/scenario.types.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';

export const OWN_STEADY_STATE = 'test/fixtures/scenarios/steady-state.yaml';

export function ownCopyOf(name: string): Scenario {
	const {isShipped: _, ...scenario} = findShippedScenario(name);
	return scenario;
}
