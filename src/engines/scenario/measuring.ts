import type {PlannedRun} from './plan.types.ts';

export function measuresRoundTrips({steps}: Pick<PlannedRun, 'steps'>): boolean {
	return steps.some(step => 'probes' in step && step.probes.some(({kind}) => kind === 'rtt'));
}

/** Whether any other work on a live lab's host would skew the run's round trips. Of a ramp only the medians count, which hold on a busy host. */
export const runsAlone = (plan: PlannedRun): boolean =>
	(measuresRoundTrips(plan) && !plan.tags.includes('ramp')) || plan.timesRoundTrips === true;
