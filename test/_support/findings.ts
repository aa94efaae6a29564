/** Findings that a test makes up. */
import type {CheckResult} from '../../src/judge/scoring/result.types.ts';
import type {Finding} from '../../src/judge/scoring/findings/schema.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {checksAnswered, ruleOfCheck, somethingShown} from '../../src/judge/scoring/rules/checks.ts';
import {listFindings} from '../../src/judge/scoring/findings/list.ts';
import {passed} from '../../src/judge/checks/_outcome.ts';
import {summariseUserOutages} from '../../src/judge/impact/users-summary.ts';
import {uniqBy} from 'es-toolkit/array';

export const madeUpFinding = (state: Finding['state'], more: Partial<Finding> = {}): Finding => ({
	id: `some:${state}`,
	state,
	title: state,
	text: state,
	remedy: null,
	checks: [],
	failures: [],
	questions: [],
	evidence: 'static',
	...more,
});

/** The findings that these results of checks have on a network, without the other rules. */
export function findingsOfChecks(
	network: Network,
	checks: readonly CheckResult[],
): readonly Finding[] {
	const rules = checks.map(({id, category, gate, source, title}) =>
		ruleOfCheck({
			id,
			category,
			gate,
			source,
			titles: {pass: title, fail: title},
			costs: 'whole',
			judge: () => passed(title),
		}),
	);
	const users = summariseUserOutages(network, []);
	const facts = {
		network,
		runs: [],
		checks,
		consequences: [],
		scenarios: [],
		silentFailures: [],
		users,
	};
	return listFindings(facts, [...uniqBy(rules, ({id}) => id), checksAnswered, somethingShown]).map(
		({finding}) => finding,
	);
}
