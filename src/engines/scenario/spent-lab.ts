/** A live lab is used again only if its last run left it as it was. A fresh one starts in seconds, and a server's boot takes minutes. */
import type {HistoryEvent} from '../interface/history.types.ts';
import {aroundPhase} from '../interface/timeline.ts';
import {isReset} from '../interface/resets.ts';

/** Whether a run had a reset, a power loss or a store that stalled. Their traces outlast a cluster that looks healthy, such as Ceph's recovery. */
export function leavesTraces(events: readonly HistoryEvent[]): boolean {
	return events
		.slice(aroundPhase(events, 'faults').before.length)
		.some(
			event =>
				isReset(event) ||
				(event.kind === 'device' && (event.state === 'killed' || event.state === 'stopped')) ||
				(event.kind === 'storage' && event.state !== 'available'),
		);
}
