/** Picks the resets from a history. */
import type {DeviceId} from '../../core/ids.ts';
import type {HistoryEvent} from './history.types.ts';
import {groupBy} from '../../core/group-by.ts';
import {isFaultStart} from './events.ts';
import {uniq} from 'es-toolkit/array';

type Fence = Extract<HistoryEvent, {kind: 'fence'}>;

/** Whether an event is a node's reset, by its watchdog or by a fence device. */
export const isReset = (event: HistoryEvent): event is Fence & {readonly state: 'reset'} =>
	event.kind === 'fence' && event.state === 'reset';

/** Returns the nodes that were reset, in the order of their first reset. */
export function listResetNodes(events: readonly HistoryEvent[]): readonly DeviceId[] {
	return uniq(events.filter(isReset).map(({node}) => node));
}

/** A second reset may still be the last, as when a node has booted while the others were down. */
const LOOP_RESETS = 3;

/** Whether a node was reset so often under the same faults that this will not end by itself. */
export function hasResetLoop(events: readonly HistoryEvent[]): boolean {
	const lastFault = events.findLastIndex(isFaultStart);
	const resets = groupBy(events.slice(lastFault + 1).filter(isReset), ({node}) => node);
	return [...resets.values()].some(({length}) => length >= LOOP_RESETS);
}
