/** A node that was reset comes back under the same faults, and may then do harm again. */
import {maxOf} from '../../../core/lists.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {timeMs} from '../../../model/network/times.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {onNewEvents} from '../../interface/events.ts';
import {isReset} from '../../interface/resets.ts';

/** The boots of the nodes that were reset in the present scenario. */
export type Boots = {
	/** The nodes that have not booted yet. */
	readonly pending: readonly DeviceId[];
	/** When the last of those boots, or 0. */
	readonly dueMs: number;
	/** When the last node boots, or did. It is 0 if none was reset. */
	readonly lastMs: number;
};

const NO_BOOTS: Boots = {pending: [], dueMs: 0, lastMs: 0};

/** Each call of the returned function reads only the new events. */
export function watchBoots(network: Network): (history: readonly HistoryEvent[]) => Boots {
	const bootsMs = new Map<DeviceId, number>();
	let boots = NO_BOOTS;
	const update = (atMs: number): void => {
		const dueMs = maxOf([...bootsMs.values()], 0);
		boots = {pending: [...bootsMs.keys()], dueMs, lastMs: Math.max(dueMs, atMs)};
	};
	const catchUp = onNewEvents(event => {
		if (event.kind === 'scenario') {
			bootsMs.clear();
			boots = NO_BOOTS;
		} else if (isReset(event)) {
			bootsMs.set(event.node, event.atMs + timeMs(network, 'reset-time'));
			update(event.atMs);
		} else if (event.kind === 'device' && event.state === 'running' && bootsMs.has(event.device)) {
			bootsMs.delete(event.device);
			update(event.atMs);
		}
	});
	return history => {
		catchUp(history);
		return boots;
	};
}
