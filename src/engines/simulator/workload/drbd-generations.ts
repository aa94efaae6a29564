/**
 * Which writes a DRBD copy has. DRBD starts a new generation of the data when a Primary writes while a copy is away, and connected
 * copies pass generations on by a resync. A copy whose generation is in its peer's history only catches up. They have diverged if
 * neither has the other's (drbd_receiver.c, drbd_uuid_compare). Counts for each writer stand for that history here.
 */
import type {DeviceId} from '../../../core/ids.ts';

type Counts = ReadonlyMap<DeviceId, number>;

/** For each disk, how often each node has written it while a copy was away. */
export type Generations = ReadonlyMap<string, Counts>;

export function afterWrite(
	known: Generations,
	writer: DeviceId,
	disks: readonly string[],
): Generations {
	const next = disks.map((disk): [string, Counts] => {
		const counts = new Map(known.get(disk));
		return [disk, counts.set(writer, (counts.get(writer) ?? 0) + 1)];
	});
	return new Map([...known, ...next]);
}

const isAhead = (counts: Counts, other: Counts | undefined): boolean =>
	[...counts].some(([writer, count]) => count > (other?.get(writer) ?? 0));

export const lacksWrites = (copy: Generations, newer: Generations, disk: string): boolean =>
	isAhead(newer.get(disk) ?? new Map(), copy.get(disk));

/** Whether each of two copies has writes to some disk that the other lacks. */
export const haveDiverged = (copy: Generations, other: Generations): boolean =>
	[...copy].some(([disk, counts]) => {
		const theirs = other.get(disk);
		return theirs !== undefined && isAhead(counts, theirs) && isAhead(theirs, counts);
	});

/** Returns a copy's generations after a resync. That is the same object if it lacked nothing. */
export function afterResync(copy: Generations, source: Generations): Generations {
	const newer = [...source]
		.filter(([disk, counts]) => isAhead(counts, copy.get(disk)))
		.map(([disk, counts]): [string, Counts] => [
			disk,
			// A map keeps the last entry of a key, so ascending order gives each writer its higher count.
			new Map([...(copy.get(disk) ?? []), ...counts].sort(([, a], [, b]) => a - b)),
		]);
	return newer.length === 0 ? copy : new Map([...copy, ...newer]);
}
