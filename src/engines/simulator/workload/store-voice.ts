/** Records how a daemon sees its store. A stall counts from the first write that waits, although it shows only later. */
import type {DeviceId} from '../../../core/ids.ts';
import type {StoreState} from '../../interface/history.types.ts';
import {recordStampedChange} from '../../interface/stamped-change.ts';
import type {Process} from './process.ts';

/** Every client writes this often. */
export const WRITE_INTERVAL_MS = 500;

/** A client reports a write that is still unanswered after this long, as the live lab's writers do. */
export const PATIENCE_MS = 2000;

export type StoreVoice = {
	/** Records the daemon's view if it has changed. `waitingSinceMs` is when the write was sent that blocks it. */
	readonly say: (state: StoreState, members: readonly DeviceId[], waitingSinceMs?: number) => void;
	/** Records the stall of a write that has just ended, if that was over before `say` could report it. */
	readonly noteWrite: (sentMs: number) => void;
};

export function storeVoice({world, host}: Process, store: string): StoreVoice {
	const {journal} = world;
	const subject = {kind: 'storage', node: host.server.id, store} as const;
	let last: {readonly state: StoreState; readonly members: readonly DeviceId[]} | null = null;
	let lastText = '';
	let longest = {faults: world.active, waitMs: 0};
	return {
		say: (state, members, waitingSinceMs) => {
			const text = `${state} ${members.join(' ')}`;
			if (text === lastText) {
				return;
			}
			if (state === 'blocked' && last?.state === 'available' && waitingSinceMs !== undefined) {
				recordStampedChange(journal, {...subject, state, members}, waitingSinceMs);
			} else {
				journal.record({...subject, state, members});
			}
			last = {state, members};
			lastText = text;
		},
		noteWrite: sentMs => {
			const waitMs = world.nowMs - sentMs;
			// On a slow or lossy line one write waits after the other, so only the longest under the same faults is news.
			const knownMs = longest.faults === world.active ? longest.waitMs : 0;
			if (last?.state === 'available' && waitMs > Math.max(WRITE_INTERVAL_MS, knownMs + 1)) {
				longest = {faults: world.active, waitMs};
				recordStampedChange(journal, {...subject, state: 'blocked', members: []}, sentMs);
				journal.record({...subject, ...last});
			}
		},
	};
}
