/** Runs one schedule in a fresh simulator and says which properties it violates. */
import {bug, ifRefused} from '../../../core/errors.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {parseScenario} from '../../../engines/scenario/load-scenario.ts';
import {planRuns} from '../../../engines/scenario/plan.ts';
import type {PlannedRun} from '../../../engines/scenario/plan.types.ts';
import {runWithoutHa} from '../cases/simulate.ts';
import {type Violation, findPropertyViolations} from './properties.ts';
import {formatScheduleAsScenario, SCRATCH_WORDS} from './scenario-text.ts';
import type {SingleStep, Schedule} from './schedule.types.ts';

export type ScheduleFinding = {
	readonly eventCount: number;
	readonly violations: readonly Violation[];
};

export async function trySchedule(
	network: Network,
	schedule: Schedule,
	seed: number,
): Promise<ScheduleFinding> {
	const [plan] = plansOf(network, schedule);
	if (plan === undefined) {
		bug('A schedule has one run.');
	}
	const run = await runWithoutHa(network, plan, seed);
	return {eventCount: schedule.events.length, violations: findPropertyViolations(network, run)};
}

/** Whether the network has the target and can bring the fault about there. */
export function isRealisable(network: Network, step: SingleStep): boolean {
	try {
		const plans = plansOf(network, {events: [{...step, atMs: 0, forMs: null}]});
		return plans.every(({refusal}) => refusal === null);
	} catch (error) {
		return ifRefused(false)(error);
	}
}

/** Throws invalid input where the network lacks a target, or a fault cannot be realised on it. */
function plansOf(network: Network, schedule: Schedule): readonly PlannedRun[] {
	const text = formatScheduleAsScenario(schedule, SCRATCH_WORDS);
	// Every target has its name, so the plan's own seed decides nothing.
	return planRuns([parseScenario(text, 'schedule.yaml')], {network, seed: 0});
}
