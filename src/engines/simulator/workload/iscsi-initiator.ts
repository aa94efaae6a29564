/** A server that is logged in to a shared disk, and writes to a block of its own there, twice a second. */
import type {SharedDisk, StackEnd} from '../../../model/network/workload.types.ts';
import type {Host} from '../hosts/host.ts';
import type {World} from '../world.ts';
import type {Arrays} from './array.ts';
import {keepWriting} from './disk-writer.ts';
import type {DiskAccess, OpenDisk} from './disk.types.ts';
import {openSessions} from './disk-sessions.ts';
import {addProcess} from './process.ts';

/** From starting the initiator to its first login. */
const START_MS = 200;

type Part = {readonly disk: SharedDisk; readonly localEnd: StackEnd; readonly arrays: Arrays};

export function addDiskInitiator(
	world: World,
	host: Host,
	{disk, localEnd, arrays}: Part,
): DiskAccess {
	let running: OpenDisk | null = null;
	addProcess(world, host, {
		name: disk.store,
		startMs: START_MS,
		begin: process => {
			const rank = {value: 0};
			const opened = openSessions(process, {disk, device: localEnd.device, rank, arrays});
			running = opened;
			const writer = keepWriting(process, opened, {disk, localEnd, rank});
			const end = (): void => {
				running = null;
				opened.stop();
				writer.say('blocked');
			};
			return {receive: opened.receive, refused: opened.refused, stop: end, killed: end};
		},
	});
	return {
		submit: (body, done) => {
			if (running === null) {
				done({ok: false});
			} else {
				running.submit(body, done);
			}
		},
		isStuck: () => running?.isStuck() === true,
	};
}
