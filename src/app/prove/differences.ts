/** Compares two results of one design: what the engines saw, and how the checks judged it. */
import {isFillIn} from '../../engines/interface/fill-in.ts';
import type {NodeSummary, Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf, testsOf} from '../../judge/scoring/tests/outcome.ts';

/** Returns one line per difference, with the first result's value before the second's. The list is empty if they agree. */
export function differences(
	resultA: Result,
	resultB: Result,
	[first, second]: readonly [first: string, second: string],
): readonly string[] {
	const line = (what: string, a: string, b: string): readonly string[] =>
		a === b ? [] : [`${what}: ${first} ${a}, ${second} ${b}`];
	const scenarios = resultA.scenarios.flatMap(scenario => {
		const other = resultB.scenarios.find(({id}) => id === scenario.id);
		const alone = isFillIn(scenario) ? [] : [`${scenario.id}: only ${first}`];
		return other === undefined
			? alone
			: [
					...line(scenario.id, scenario.status, other.status),
					...(isChance(scenario) && isChance(other)
						? []
						: line(`${scenario.id}, settled`, views(scenario.settled), views(other.settled))),
					...((scenario.recoveryCutShort ?? other.recoveryCutShort) === true
						? []
						: line(
								`${scenario.id}, after the repair`,
								views(scenario.healed),
								views(other.healed),
							)),
				];
	});
	const checks = resultA.checks.flatMap(check => {
		const other = resultB.checks.find(({id}) => id === check.id)?.status ?? 'not there';
		return line(`check ${check.id}`, check.status, other);
	});
	const claims = testsOf(resultA).flatMap(({name, claims: testClaims}) => {
		const others = resultB.tests?.find(test => test.name === name)?.claims ?? [];
		return testClaims.flatMap(({moment, key, claim, status}) => {
			const other = others.find(row => row.moment === moment && row.key === key);
			return other === undefined ? [] : line(`${name}, ${moment}: ${claim}`, status, other.status);
		});
	});
	const outcome = testOutcomeOf(resultA);
	if (outcome !== null) {
		return [
			...line('outcome', outcome, testOutcomeOf(resultB) ?? resultB.verdict),
			...claims,
			...scenarios,
		];
	}
	return [...line('verdict', resultA.verdict, resultB.verdict), ...claims, ...scenarios, ...checks];
}

/** Lists the expectations that have the same status in both results, but different figures. */
export function differentFigures(
	resultA: Result,
	resultB: Result,
	[first, second]: readonly [first: string, second: string],
): readonly string[] {
	return testsOf(resultA).flatMap(({name, claims}) => {
		const others = resultB.tests?.find(test => test.name === name)?.claims ?? [];
		return claims.flatMap(({moment, key, claim, status, found}) => {
			const other = others.find(row => row.moment === moment && row.key === key);
			return other?.status !== status || other.found === found
				? []
				: `${name}, ${claim}: ${first} “${found}”, ${second} “${other.found}”`;
		});
	});
}

/** Whether a scenario's final state is down to chance. A ramp never waits for the cluster to settle, and an unsettled cluster keeps changing. */
const isChance = ({unsettled, tags}: Result['scenarios'][number]): boolean =>
	unsettled === true || tags.includes('ramp');

/** Describes all nodes' views in one text, such as `serveur1 quorate with 1 2`. */
function views(nodes: readonly NodeSummary[]): string {
	return nodes
		.map(({node, running, quorate, members}) =>
			running
				? `${node} ${quorate ? 'quorate' : 'not quorate'} with ${members.join(' ')}`
				: `${node} down`,
		)
		.join('; ');
}
