/**
 * When the LRM and the CRM have their rounds. A round begins with a write, the renewal of a lock; one at work ends with more, for
 * its status file. Each may block, and the daemon waits meanwhile.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {WatchdogClient} from '../../../model/cluster/ha/ha.types.ts';
import {HA_ROUND_MS, wholeSecondsMs} from '../../../model/cluster/ha/times.ts';
import {scattered} from '../hosts/scattered.ts';
import type {Timers} from '../hosts/timers.ts';
import type {World} from '../world.ts';
import type {Pmxcfs, Write} from './pmxcfs.ts';

/** PVE::Tools, file_set_contents: a temporary file is created, written and renamed. */
const STATUS_WRITES = 3;

/** A write that waits is looked at this often. */
const WRITE_AWAITED_MS = 100;

/** What a round's own work takes on average. An estimate: all that matters is that rounds drift against each other. */
const WORK_MS = 100;

/** Real daemons start at any time, and these all at once. So a first round at work within this time is cut short. */
const START_MS = 30_000;

type Daemon = {
	readonly name: WatchdogClient;
	readonly localNode: DeviceId;
	readonly timers: Timers<WatchdogClient>;
	readonly pmxcfs: Pmxcfs;
	/** Runs a round, and returns the wait for the next. Exactly `HA_ROUND_MS` marks a round at work, and `null` means that `end` follows. */
	readonly round: () => number | null;
	readonly end: () => void;
};

export function runRounds(
	world: World,
	{name, localNode, timers, pmxcfs, round, end}: Daemon,
): void {
	const prng = world.prng.fork(`${name} ${localNode} ${world.nowMs}`);
	const random = (): number => prng.next();
	const sleep = (durationMs: number, then: () => void): void => {
		timers.arm(name, durationMs, then);
	};
	let firstRoundUntilMs = world.nowMs + START_MS;
	const awaitWrite = (write: Write, then: (isWritten: boolean) => void): void => {
		const outcome = write();
		if (outcome === 'waits') {
			sleep(WRITE_AWAITED_MS, () => {
				awaitWrite(write, then);
			});
		} else {
			then(outcome === 'written');
		}
	};
	/** Does a round's remaining writes, and then sleeps whole seconds until the next round is due (PVE2.pm, sleep_until). */
	const endWork = (dueMs: number, writes: number): void => {
		if (writes === 0) {
			const workMs = scattered(WORK_MS, random);
			sleep(workMs + Math.max(0, Math.ceil((dueMs - world.nowMs - workMs) / 1000)) * 1000, begin);
			return;
		}
		awaitWrite(pmxcfs.startWrite(), isWritten => {
			endWork(dueMs, isWritten ? writes - 1 : 0);
		});
	};
	const begin = (): void => {
		awaitWrite(pmxcfs.startWrite(), canWrite => {
			pmxcfs.isRefusing = !canWrite;
			const waitMs = round();
			pmxcfs.isRefusing = false;
			if (waitMs === null) {
				end();
			} else if (waitMs === HA_ROUND_MS && world.nowMs < firstRoundUntilMs) {
				firstRoundUntilMs = 0;
				sleep(firstRoundMs(world, random), begin);
			} else if (waitMs === HA_ROUND_MS) {
				endWork(wholeSecondsMs(world.nowMs) + HA_ROUND_MS, STATUS_WRITES);
			} else {
				sleep(waitMs + scattered(WORK_MS, random), begin);
			}
		});
	};
	begin();
}

/**
 * Returns the wait after a daemon's first round at work, which sets the phase of all its later rounds.
 * Daemons that have waited for the same new ring read the clock together, and stay in step. That gives the slowest failovers: the master
 * just misses the end of a lock, and the LRM the master's order. Half of all seeds have such a past, and the others random phases.
 */
function firstRoundMs({prng, nowMs}: World, random: () => number): number {
	const shared = prng.fork('rounds in step');
	return shared.next() < 0.5
		? HA_ROUND_MS - ((nowMs + HA_ROUND_MS * shared.next()) % HA_ROUND_MS)
		: HA_ROUND_MS * random();
}
