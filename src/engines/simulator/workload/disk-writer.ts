/** What a server writes to a block of its own on a shared disk, twice a second, and what it says of the disk. */
import type {StoreState} from '../../interface/history.types.ts';
import {pathsFrom} from '../../../model/network/queries/disk-paths.ts';
import type {SharedDisk, StackEnd} from '../../../model/network/workload.types.ts';
import type {OpenDisk} from './disk.types.ts';
import type {Process} from './process.ts';
import {PATIENCE_MS, storeVoice, WRITE_INTERVAL_MS} from './store-voice.ts';

export type DiskWriter = {
	/** Records the disk's state in the history, if it has changed. */
	readonly say: (state: StoreState) => void;
};

/**
 * The first of an initiator's ranks in the event queue, which order the timers that are due at the same moment. The initiator gets a new
 * block of ranks whenever its writer starts or runs late, as after a freeze.
 */
export type Rank = {value: number};

/** The timers of a session, in the order of their ranks. The writer's rank follows those of all sessions, and multipathd's two come last. */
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
	const rankCount = writerRank + (disk.multipath === null ? 1 : 3);
	const voice = storeVoice(process, disk.store);
	const say: DiskWriter['say'] = state =>
		voice.say(state, state === 'available' ? opened.reached() : []);
	let pendingSinceMs: number | null = null;

	let nextMs = NaN;
	const plan = (atMs: number): void => {
		nextMs = atMs;
		timers.armAt('write', {atMs, rank: rank.value + writerRank}, beat);
	};
	const write = (): void => {
		const sentMs = world.nowMs;
		pendingSinceMs = sentMs;
		opened.submit(null, ({ok}) => {
			pendingSinceMs = null;
			voice.noteWrite(sentMs);
			say(ok ? 'available' : 'failed');
		});
	};
	const beat = (): void => {
		const {nowMs} = world;
		if (nowMs !== nextMs) {
			rank.value = world.ranks;
			world.ranks += rankCount;
		}
		plan(nowMs + WRITE_INTERVAL_MS);
		if (pendingSinceMs === null) {
			write();
		} else if (nowMs - pendingSinceMs > PATIENCE_MS) {
			voice.say('blocked', [], pendingSinceMs);
		}
	};
	say('blocked');
	beat();
	return {say};
}
