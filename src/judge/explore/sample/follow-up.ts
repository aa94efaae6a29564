/**
 * What is simulated after the samples. No case takes its outcome from another: one that is not simulated keeps its own
 * forecast. So where a sample is not what the forecast says, the rest of its group is simulated too.
 */
import {CLUSTER_OUTCOMES, outcomeOf} from '../../impact/forecast/index.ts';
import {type CaseVerdict, verdictOf, type VerdictRequest} from '../conclude/verdicts.ts';
import {tasksOf} from '../run/search-plan.ts';
import type {Task} from '../run/tasks.ts';
import {type CaseGroup, forecastOfCase} from './groups.ts';

/** Runs that can only improve on the forecast are made up to this many: about a minute of processor time at 8 nodes. */
const IMPROVING_RUNS_MAX = 1000;

/** `answers` has those of the plan's own tasks; further ones make no difference. */
export function followUpTasks(request: VerdictRequest): readonly Task[] {
	const {network, plan} = request;
	const compared = plan.groups.map(group => ({group, result: sampleResult(request, group)}));
	const tasksFor = (wanted: SampleResult): readonly Task[] =>
		tasksOf(
			{...plan, network},
			compared
				.filter(({result}) => result === wanted)
				.flatMap(({group}) => (group.isOneOrder ? [group.sample, ...group.others] : group.others)),
		);
	const improving = tasksFor('better');
	return [...tasksFor('worse'), ...(improving.length <= IMPROVING_RUNS_MAX ? improving : [])];
}

type SampleResult = 'as-forecast' | 'better' | 'worse';

export function sampleResult(request: VerdictRequest, {sample}: CaseGroup): SampleResult {
	const {verdict, troubles} = forecastOfCase(request.plan, sample);
	const failing = {elements: sample, forecast: outcomeOf(verdict), troubles};
	const simulated = verdictOf(request, failing);
	const forecast = verdictOf({...request, answers: new Map()}, failing);
	if (isWorse(simulated, forecast) || hurtsGuests(simulated)) {
		return 'worse';
	}
	return isWorse(forecast, simulated) ? 'better' : 'as-forecast';
}

/** Whether one verdict is worse than the other in any respect. */
function isWorse(one: CaseVerdict, other: CaseVerdict): boolean {
	return (
		CLUSTER_OUTCOMES.indexOf(one.outcome) > CLUSTER_OUTCOMES.indexOf(other.outcome) ||
		((one.isSplit || one.hasOverlap) && !other.isSplit) ||
		[...one.troubles.keys()].some(subject => !other.troubles.has(subject))
	);
}

/** What no forecast shows: a guest that runs twice, and the failover after a single failure, which the yearly figures count. */
function hurtsGuests({elements, simulated}: CaseVerdict): boolean {
	return simulated.some(({finding, services}) => {
		const guests = services?.services ?? [];
		const costs =
			(services ?? finding).row?.status === 'violated' ||
			(services?.resets.length ?? 0) > 0 ||
			guests.some(({awayMs}) => awayMs > 0);
		return guests.some(({twiceMs}) => twiceMs > 0) || (elements.length === 1 && costs);
	});
}
