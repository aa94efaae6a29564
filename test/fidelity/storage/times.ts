/** Reads from a raw history how long its one fault kept nodes from writing. */
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {momentsOf} from '../timed/fault.ts';
import type {Times} from '../timed/timed.types.ts';

/**
 * `stall` is the longest wait of a node that the fault did not hit, and `all write` the time from the repair until no node waits.
 * A node waits while any of its stores is not available, which includes Ceph's monitor and sanlock's lockspace.
 */
export function storageTimes(events: readonly HistoryEvent[]): Times {
	const {startMs, repairMs, endMs} = momentsOf(events);
	const hit = events.find(event => event.kind === 'fault')?.targets?.join(' ') ?? '';
	const waits = waitsIn(events, endMs).filter(({toMs}) => toMs > startMs);
	const stallsMs = waits
		.filter(({node}) => !hit.includes(node))
		.map(({fromMs, toMs}) => toMs - Math.max(fromMs, startMs));
	return {
		stall: Math.max(0, ...stallsMs) / 1000,
		'all write': Math.max(0, ...waits.map(({toMs}) => toMs - repairMs)) / 1000,
	};
}

type Wait = {readonly node: string; readonly fromMs: number; toMs: number};

export function waitsIn(events: readonly HistoryEvent[], endMs: number): readonly Wait[] {
	const waits: Wait[] = [];
	const open = new Map<string, {readonly wait: Wait; readonly stores: Set<string>}>();
	// A stall is recorded late, with the time of the write that began it.
	for (const event of events.toSorted((one, other) => one.atMs - other.atMs)) {
		if (event.kind !== 'storage' || event.atMs > endMs) continue;
		const {node, store, state, atMs} = event;
		const waiting = open.get(node);
		if (state !== 'available' && waiting === undefined) {
			const wait = {node, fromMs: atMs, toMs: endMs};
			waits.push(wait);
			open.set(node, {wait, stores: new Set([store])});
		} else if (state !== 'available') {
			waiting?.stores.add(store);
		} else if (waiting?.stores.delete(store) === true && waiting.stores.size === 0) {
			waiting.wait.toMs = atMs;
			open.delete(node);
		}
	}
	return waits;
}
