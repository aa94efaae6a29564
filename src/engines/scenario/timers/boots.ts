/** A node that was reset comes back under the same faults, and may then do harm again. */
import {maxOf} from '../../../core/lists.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {timeMs} from '../../../model/network/times.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {isReset} from '../../outcome/harm/incidents.ts';

/** Returns a function that says when the last node that was reset in the present scenario boots, or 0. Each call reads only the new events. */
export function watchBoots(network: Network): (history: readonly HistoryEvent[]) => number {
	const bootsMs = new Map<DeviceId, number>();
	let next = 0;
	return history => {
		for (const event of history.slice(next)) {
			if (event.kind === 'scenario') {
				bootsMs.clear();
			} else if (isReset(event)) {
				bootsMs.set(event.node, event.atMs + timeMs(network, 'reset-time'));
			} else if (event.kind === 'device' && event.state === 'running') {
				bootsMs.delete(event.device);
			}
		}
		next = history.length;
		return maxOf([...bootsMs.values()], 0);
	};
}
