/** The scenarios that ran, each with the mark of what it showed. */
import type {Result, ScenarioResult} from '../../judge/scoring/result.types.ts';
import {scenarioTitle} from '../words.ts';
import type {Tone} from './answer.types.ts';
import {failureTable, isUsersLoss} from './failure-table.ts';
import {harmsOf} from './harm.ts';

/** A scenario with its mark. `tone` is `null` if neither the failure table nor a list of harm mentions it. */
export type MarkedScenario = ScenarioResult & {readonly tone: Tone | null};

/** Returns the marked scenarios in the order in which they ran, without the skipped ones. */
export function markedScenarios(result: Result): readonly MarkedScenario[] {
	// A warning is about what the runs of a failure did not show, such as a cable that keeps its link.
	const consequences = result.consequences.map(({warning: _, ...row}) => row);
	const tones = new Map([
		// The worst line comes last, so that it overwrites the others.
		...failureTable({...result, consequences})
			.lines.toReversed()
			.flatMap(({tone, rows}) => rows.flatMap(({runs}) => runs.map(id => [id, tone] as const))),
		...harmsOf(result).map(({scenario, tone}) => [scenario, tone] as const),
	]);
	// A run's own story knows nothing of users, who may have lost the most.
	const lostUsers = new Map(
		result.consequences
			.filter(({sameAs}) => sameAs === undefined)
			.flatMap(({cells, runs}) =>
				cells.filter(isUsersLoss).flatMap(({text}) => runs.map(id => [id, text] as const)),
			),
	);
	const storyOf = ({id, happened}: ScenarioResult): string | null =>
		happened === null ? null : [lostUsers.get(id) ?? [], happened].flat().join('; ');
	return result.scenarios
		.filter(({status}) => status !== 'not-applicable')
		.map(scenario => ({
			...scenario,
			title: scenarioTitle(scenario, result.scenarios),
			happened: storyOf(scenario),
			tone: scenario.status === 'failed' ? 'unknown' : (tones.get(scenario.id) ?? null),
		}));
}

const GRAVEST_FIRST = ['fail', 'unknown', 'risk', 'accepted', 'note', null, 'pass'];

export const gravestScenarios = (result: Result): readonly MarkedScenario[] =>
	markedScenarios(result).toSorted(
		(a, b) => GRAVEST_FIRST.indexOf(a.tone) - GRAVEST_FIRST.indexOf(b.tone),
	);

/** Orders the scenarios' ids by importance: the worst outage, the harm that the appendix lists, then by their marks. */
export function rankedIds(result: Result): readonly string[] {
	const ids = new Set(gravestScenarios(result).map(({id}) => id));
	const worst = result.consequences.find(({id}) => id === result.worstOutage?.failure);
	const named = [...(worst?.runs.slice(0, 1) ?? []), ...harmsOf(result).map(harm => harm.scenario)];
	return [...new Set([...named.filter(id => ids.has(id)), ...ids])];
}
