/** What the beginning and the end of a run's steps add to its story, which an outcome does not tell. */
import {aroundPhase, type RunTimeline, type Span} from '../../interface/timeline.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {followBeliefs, isQuorate} from '../../interface/beliefs.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {reformMsOf} from '../recovery.ts';
import {isFaultStart} from '../../interface/events.ts';
import {hasUsersContainers} from '../../interface/busyness.ts';

/** Whether the steps ended so soon after a fault that the nodes still report the quorum that they had before it. */
export function isUnnoticed({cluster}: Network, {events}: ScenarioRun, steps: Span): boolean {
	const {during} = aroundPhase(events, 'faults');
	const last = during.findLast(event => event.kind === 'membership' || isFaultStart(event));

	return last?.kind === 'fault' && steps.toMs - last.atMs < reformMsOf(cluster);
}

/** Whether any node was quorate before the first step. */
export function hadQuorum({nodes}: RunTimeline, {events}: ScenarioRun): boolean {
	const {before} = aroundPhase(events, 'faults');
	const beliefs = followBeliefs(nodes.map(({node}) => node)).read(before);
	return [...beliefs.values()].some(isQuorate);
}

/** Describes the recovery, if a node had been missing. */
export function recoveryWords(timeline: RunTimeline, steps: Span): readonly string[] {
	const {nodes, toMs} = timeline;
	const healthySinceMs = Math.max(
		...nodes.map(({spans}) => {
			const last = spans.at(-1);
			const isHealthy =
				last !== undefined && isQuorate(last) && last.members.length === nodes.length;
			return isHealthy ? last.fromMs : Infinity;
		}),
	);
	if (nodes.length === 0 || healthySinceMs <= steps.toMs || toMs <= steps.toMs) {
		return [];
	}
	return [
		healthySinceMs === Infinity
			? 'not all joined again after the repair'
			: `all joined again ${formatDurationMs(healthySinceMs - steps.toMs)} after the repair`,
	];
}

/** A history does not show whether the user's own services were interrupted. */
export const hasContainers = ({events}: ScenarioRun): boolean => hasUsersContainers(events);
