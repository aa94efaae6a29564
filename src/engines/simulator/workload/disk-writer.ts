/** What a server writes to a block of its own on a shared disk, twice a second, and what it says of the disk. */
import type {StoreState} from '../../interface/history.types.ts';
import {pathsFrom} from '../../../model/network/queries/disk-paths.ts';
import type {SharedDisk, StackEnd} from '../../../model/network/workload.types.ts';
import type {OpenDisk} from './disk.types.ts';
import type {Process} from './process.ts';
import {PATIENCE_MS, storeVoice, WRITE_INTERVAL_MS} from './store-voice.ts';

export type DiskWriter = {
	/** Says what has become of the disk, if that is news. */
	readonly say: (state: StoreState) => void;
};

/**
 * The place of a session among all that do something at the same moment, as the event queue has it. Given anew whenever
 * the writer's rhythm is.
 */
export type Rank = {value: number};

/** Each of each session has a rank of its own; the writer comes after them, and multipathd's two timers after it. */
export const SESSION_TIMERS = ['retransmit', 'nop', 'login', 'replacement', 'give-up'] as const;

type Written = {
	readonly disk: SharedDisk;
	readonly localEnd: StackEnd;
	readonly rank: Rank;
};

export function keepWriting(process: Process, opened: OpenDisk, written: Written): DiskWriter {
	const {timers, world} = process;
	const {rank, disk, localEnd} = written;
	const writerRank = pathsFrom(disk, localEnd.device).length * SESSION_TIMERS.length;
	const ranks = writerRank + (disk.multipath === null ? 1 : 3);
	const voice = storeVoice(process, disk.store);
	const say: DiskWriter['say'] = state =>
		voice.say(state, state === 'available' ? opened.reached() : []);
	let sinceMs: number | null = null;

	let nextMs = NaN;
	const plan = (atMs: number): void => {
		nextMs = atMs;
		timers.armAt('write', {atMs, rank: rank.value + writerRank}, beat);
	};
	const write = (): void => {
		const sentMs = world.nowMs;
		sinceMs = sentMs;
		opened.submit(null, ({ok}) => {
			sinceMs = null;
			voice.noteWrite(sentMs);
			say(ok ? 'available' : 'failed');
		});
	};
	const beat = (): void => {
		const {nowMs} = world;
		if (nowMs !== nextMs) {
			rank.value = world.ranks;
			world.ranks += ranks;
		}
		plan(nowMs + WRITE_INTERVAL_MS);
		if (sinceMs === null) {
			write();
		} else if (nowMs - sinceMs > PATIENCE_MS) {
			voice.say('blocked', [], sinceMs);
		}
	};
	say('blocked');
	beat();
	return {say};
}
