/** What a run's history says about the exits and restarts of the user's containers. */
import {groupBy} from '../../../core/group-by.ts';
import {containerText} from '../../interface/containers.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {inTimeOrder} from '../../interface/timeline.ts';
import {testTimeText} from '../faults/fault-words.ts';
import {ofKind} from '../../../core/of-kind.ts';

export type ContainerLifeEvent = HistoryEvent & {readonly kind: 'container'};

type Run = Pick<ScenarioRun, 'events'>;

export const lifeEventsIn = ({events}: Run): readonly ContainerLifeEvent[] =>
	inTimeOrder(ofKind(events, 'container'));

export const crashesIn = (run: Run): readonly ContainerLifeEvent[] =>
	lifeEventsIn(run).filter(({state}) => state === 'crashed');

export const containerNameOf = ({
	container,
	node,
}: Pick<ContainerLifeEvent, 'container' | 'node'>): string =>
	containerText({name: container, node});

/** A clause such as "db@node1 exited with code 42". */
export function lifeWords(event: ContainerLifeEvent): string {
	const code = `with code ${event.exitCode ?? 0}`;
	const what = {
		started: 'started',
		restarted: 'was restarted by its restart policy',
		halted: `was stopped and exited ${code}`,
		finished: `finished ${code}`,
		crashed: `${event.isOutOfMemory === true ? 'ran out of memory and ' : ''}exited ${code}`,
	}[event.state];
	return `${containerNameOf(event)} ${what}`;
}

/** A time on the clock of a test, which starts at its first step. */
export const whenWords = (atMs: number, firstStepMs: number): string =>
	atMs < firstStepMs ? 'before the first step' : `at ${testTimeText(atMs - firstStepMs)}`;

/** One clause for each container, with its first crash. */
export function crashTexts(
	crashes: readonly ContainerLifeEvent[],
	firstStepMs: number,
): readonly string[] {
	return [...groupBy(crashes, containerNameOf).values()].map(([first, ...later]) => {
		const more = later.length === 0 ? '' : `, the first of ${later.length + 1} crashes`;
		return `${lifeWords(first)} ${whenWords(first.atMs, firstStepMs)}${more}`;
	});
}

/** The exits by which containers that these effects aim at were already down after these events. */
export function exitsOfTargets(
	effects: readonly Effect[],
	events: Run['events'],
): readonly ContainerLifeEvent[] {
	return ofKind(effects, 'container')
		.flatMap(
			({name, device}) =>
				lifeEventsIn({events}).findLast(
					({container, node}) => container === name && node === device,
				) ?? [],
		)
		.filter(({state}) => state === 'crashed' || state === 'finished');
}

/** A clause for each fault that found its container dead. */
export function missedFaults({events}: Run, firstStepMs: number): readonly string[] {
	return ofKind(events, 'fault')
		.filter(({action}) => action === 'start')
		.flatMap(({title, effects, atMs}) =>
			exitsOfTargets(
				effects,
				events.filter(event => event.atMs < atMs),
			).map(
				exit => `“${title}” hit nothing: ${lifeWords(exit)} ${whenWords(exit.atMs, firstStepMs)}`,
			),
		);
}
