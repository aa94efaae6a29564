/** The pauses of storage that follow from a design's own figures, and what a shorter one costs. */
import type {Network} from '../network/network.types.ts';
import {arraysServing} from '../network/queries/arrays.ts';
import {TIME_ASSUMPTIONS} from '../network/times.ts';
import type {GlusterVolume, StorageName} from '../network/workload.types.ts';
import {pingTimeoutSecondsBelow, stallMsMax} from './storage/gluster.ts';

export type StoragePause = {
	readonly store: StorageName;
	readonly pauseMs: number;
	/** What pauses I/O, in the words that come before the time. */
	readonly cause: string;
	/** The volume that waits for a silent brick, or `null` for the takeover in an array. */
	readonly volume: GlusterVolume | null;
};

/** The longest first. A takeover that is only guessed is left out. */
export function storagePauses({workload, guesses}: Network): readonly StoragePause[] {
	const takeovers = workload.sharedDisks.flatMap(disk =>
		arraysServing(workload, disk)
			.filter(({name}) => !guesses.takeover.includes(name))
			.map(({title, takeoverMs, mirror}) => ({
				store: disk.store,
				pauseMs: Math.max(takeoverMs, mirror?.takeoverMs ?? 0),
				cause: `A takeover in ${title} pauses I/O for`,
				volume: null,
			})),
	);
	const silentBricks = workload.gluster
		.filter(({bricks}) => bricks.length > 1)
		.map(volume => ({
			store: `gluster:${volume.name}` as const,
			pauseMs: stallMsMax(volume.pingTimeoutMs),
			cause: `A silent brick pauses I/O to the volume ${volume.name} for up to`,
			volume,
		}));
	return [...takeovers, ...silentBricks].sort((a, b) => b.pauseMs - a.pauseMs);
}

/** The guests' stated disk timeout, or else the shortest that is common. */
export const shortestDiskTimeoutMs = ({times}: Network): number =>
	times?.['guest-disk-timeout'] ?? TIME_ASSUMPTIONS['guest-disk-timeout'].range[0];

/** How to keep a volume's pause below a limit. A client that has dropped too many bricks fails its writes, and now does so sooner. */
export function shorterPingTimeout({name}: GlusterVolume, limitMs: number): string {
	const seconds = pingTimeoutSecondsBelow(limitMs);
	return (
		`Set \`network.ping-timeout\` of the volume ${name} to at most ${seconds} s. ` +
		`A network outage of over ${seconds} s can then fail writes, and those guests need a restart.`
	);
}
