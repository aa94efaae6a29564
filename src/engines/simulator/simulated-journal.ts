/** The run's history on the simulator's clock. */
import {roundedToUs} from '../../core/units.ts';
import type {Happening, HistoryEvent} from '../interface/history.types.ts';
import {watchStuckNodes} from '../interface/stuck-nodes.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Happenings} from './net/frames.ts';

export type SimulatedJournal = {
	/**
	 * Appends what happens now, or will have happened once a process is done with it at `atMs`; nothing when the process
	 * `isGone` by then, so that a daemon that is killed has no last word.
	 */
	readonly record: (happening: Happening, atMs?: number, isGone?: () => boolean) => void;
	readonly history: () => readonly HistoryEvent[];
};

export function createSimulatedJournal(
	queue: Happenings,
	nowMs: () => number,
	cluster: Cluster | null,
): SimulatedJournal {
	const events: HistoryEvent[] = [];
	const watch = watchStuckNodes(cluster, {
		record: happening => {
			append(happening, nowMs());
		},
		after: (delayMs, call) => {
			queue.push(nowMs() + delayMs, {kind: 'call', call});
		},
	});
	const append = (happening: Happening, atMs: number): void => {
		events.push({seq: events.length, atMs: roundedToUs(atMs), ...happening});
		watch(happening);
	};
	return {
		record: (happening, atMs = nowMs(), isGone = () => false) => {
			if (atMs <= nowMs()) {
				append(happening, atMs);
			} else {
				// The history stays in the order of its times.
				queue.push(atMs, {
					kind: 'call',
					call: () => {
						if (!isGone()) {
							append(happening, atMs);
						}
					},
				});
			}
		},
		history: () => events,
	};
}
