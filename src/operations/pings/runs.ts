/** Which runs of a text count. */
import {groupBy} from '../../core/group-by.ts';
import {minOf} from '../../core/lists.ts';
import type {Problem} from '../../core/errors.ts';
import type {Counts, PingRun} from './output/ping-run.types.ts';

export const pingTargetOf = ({to: [name]}: PingRun): string => name ?? 'an unnamed target';

/** Returns the requests and replies of a run. Without its summary, they are counted from its single lines. */
export function countsOf({counts, samplesMs, unanswered}: PingRun): Counts {
	return counts === null
		? {sent: samplesMs.length + unanswered, received: samplesMs.length}
		: {sent: Math.max(counts.sent, counts.received), received: counts.received};
}

export const hasTimes = ({times, samplesMs}: PingRun): boolean =>
	times !== null || samplesMs.length > 0;

/** Returns whether the text shows how many requests were sent. A last line of times by itself does not. */
export const hasRequestCount = (run: PingRun): boolean =>
	run.times === null || countsOf(run).received > 0;

/** Says why the figures of a run cannot all be true, or do not cover its replies. */
export function findPingFlaw(run: PingRun): Problem | null {
	const {times, samplesMs, counts} = run;
	const ping = `The ping to ${pingTargetOf(run)}`;
	const damaged = {
		code: 'damaged-ping',
		remedy: 'Copy the output again, from its first line to its last.',
	};
	if (times !== null && (times.minMs > times.meanMs || times.meanMs > times.maxMs)) {
		return {
			...damaged,
			message: `${ping} has a mean that is not between its minimum and its maximum.`,
		};
	}
	if (counts === null) return null;
	if (counts.received < Math.max(samplesMs.length, times === null ? 0 : 1)) {
		return {...damaged, message: `${ping} shows more replies than its summary counts.`};
	}
	return times === null && counts.received > samplesMs.length
		? {
				code: 'no-times',
				message: `${ping} counts ${samplesMs.length === 0 ? 'replies, but has no times' : 'more replies than it shows, and ends before its times'}.`,
				remedy:
					'Copy the output to its last line. Windows also counts “Destination host unreachable” as a reply.',
			}
		: null;
}

/** Two runs with this many different times, or with this many replies behind a summary in microseconds, are never equal by chance. */
const DISTINCT_TIMES = 10;
const DISTINCT_REPLIES = 100;

/**
 * Leaves out what was pasted twice, because it would pass for twice as many replies. Short runs, lost runs and those in whole
 * milliseconds are often equal in a log, and all count.
 */
export function withoutCopies(runs: readonly PingRun[]): readonly PingRun[] {
	const groups = [
		...groupBy(runs, run => JSON.stringify({...run, line: 0, from: run.from.at(-1)})).values(),
	];
	const isPastedTwice = groups.every(({length}) => length === 2) && runs.some(hasFineSpread);
	const copies = new Set(
		groups.flatMap(([first, ...others]) =>
			isPastedTwice || cannotRepeatByChance(first) ? others : [],
		),
	);
	return runs.filter(run => !copies.has(run));
}

const hasFineSpread = ({program, times, samplesMs}: PingRun): boolean =>
	program !== 'windows' &&
	(times === null ? new Set(samplesMs).size > 1 : times.minMs < times.maxMs);

const cannotRepeatByChance = (run: PingRun): boolean =>
	new Set(run.samplesMs).size >= DISTINCT_TIMES ||
	(run.program !== 'mtr' && hasFineSpread(run) && countsOf(run).received >= DISTINCT_REPLIES);

/** The default sizes of all programs are below this. */
const SMALL_PACKET_BYTES_MAX = 128;

/** Keeps the runs with small packets, or else those with the smallest. A test of the MTU takes longer, and is often meant to be lost. */
export function withSmallestPackets(
	runs: readonly [PingRun, ...PingRun[]],
): readonly [PingRun, ...PingRun[]] {
	const smallest = minOf(runs.flatMap(({packetBytes}) => packetBytes ?? []));
	const [first = runs[0], ...rest] = runs.filter(
		({packetBytes}) => (packetBytes ?? 0) <= Math.max(smallest, SMALL_PACKET_BYTES_MAX),
	);
	return [first, ...rest];
}
