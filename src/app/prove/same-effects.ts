/** Runs of the default suite that differ only in their names are made once, such as the crash of a node and that of the VPN server on it. */
import {uniqBy} from 'es-toolkit/array';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {effectsKey} from '../../engines/scenario/plan-shipped.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';

const keyOf = (plan: PlannedRun): string => (plan.refusal === null ? effectsKey(plan) : plan.id);

export const distinctPlans = (plans: readonly PlannedRun[]): readonly PlannedRun[] =>
	uniqBy(plans, keyOf);

/** Gives each plan its run, from the runs of the distinct plans. */
export function runsOfAll(
	plans: readonly PlannedRun[],
	runs: readonly ScenarioRun[],
): readonly ScenarioRun[] {
	const made = new Map(distinctPlans(plans).map(plan => [keyOf(plan), plan]));
	return plans.flatMap(plan => {
		const twin = made.get(keyOf(plan)) ?? plan;
		return runs
			.filter(({id}) => id === twin.id)
			.map(run => (twin === plan ? run : renamed(run, twin, plan)));
	});
}

const faultsOf = ({steps}: PlannedRun) =>
	steps.flatMap(step => (step.kind === 'fault' ? step.fault : []));

function renamed(run: ScenarioRun, from: PlannedRun, to: PlannedRun): ScenarioRun {
	const {id, scenario, title, tags, standsFor = []} = to;
	const faults = new Map(faultsOf(from).map((fault, index) => [fault.id, faultsOf(to)[index]]));
	const rename = (event: HistoryEvent): HistoryEvent => {
		const fault = event.kind === 'fault' ? faults.get(event.id) : undefined;
		if (event.kind === 'fault' && fault !== undefined) {
			const {fault: kind, targets = []} = fault;
			return {...event, id: fault.id, fault: kind, title: fault.title, targets: [...targets]};
		}
		return event.kind === 'scenario' ? {...event, scenario: id} : event;
	};
	return {...run, id, scenario, title, tags, standsFor, events: run.events.map(rename)};
}
