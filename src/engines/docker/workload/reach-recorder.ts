/** Turns the answers to a path's probes, and the silences between them, into `reach` events for each of its guests. */
import type {DeviceId} from '../../../core/ids.ts';
import type {LiveJournal} from '../live-journal.ts';
import {recordStampedChange} from '../../interface/stamped-change.ts';

export const PROBE_INTERVAL_MS = 250;

/**
 * The silence after which users count as cut off. It is longer than a busy host's delays, and shorter than any
 * router's failover.
 */
const SILENCE_MS_MAX = 1500;

export type ReachRecorder = {
	readonly onStart: () => void;
	/** An answer counts from when it arrived in the node, so reading it late does not change any time. */
	readonly onAnswer: (atMs: number) => void;
	/** To be called once in every interval. */
	readonly lookForSilence: () => void;
	readonly onEnd: () => void;
};

/**
 * Returns when the answer in a line of rp-probe arrived. Its probe may be seconds older, because the kernel keeps packets while it
 * asks for a neighbour. Counted from then, an outage would end before its repair.
 */
export function answeredUnixMs(line: string): number {
	const {sentUnixMs, rttUs} = JSON.parse(line) as {sentUnixMs: number; rttUs: number};
	return sentUnixMs + rttUs / 1000;
}

export function reachRecorder(
	journal: Pick<LiveJournal, 'history' | 'record' | 'nowMs'>,
	{node, services}: {readonly node: DeviceId; readonly services: readonly string[]},
): ReachRecorder {
	let reached: boolean | null = null;
	let answeredMs = 0;
	let wasSilentBefore = false;
	const setReached = (isReached: boolean, atMs: number): void => {
		if (isReached !== reached) {
			reached = isReached;
			for (const service of services) {
				recordStampedChange(journal, {kind: 'reach', node, service, reached}, atMs);
			}
		}
	};
	const setCutOff = (): void => setReached(false, answeredMs + PROBE_INTERVAL_MS);
	return {
		onStart: () => {
			answeredMs = journal.nowMs();
			wasSilentBefore = false;
		},
		onAnswer: atMs => {
			// An outage can begin and end while this process is held up.
			if (reached === true && atMs - answeredMs > SILENCE_MS_MAX) {
				setCutOff();
			}
			answeredMs = atMs;
			wasSilentBefore = false;
			setReached(true, atMs);
		},
		// After this process was held up, its timers run before it reads the answers that wait. So a silence takes two looks.
		lookForSilence: () => {
			const silentMs = journal.nowMs() - answeredMs;
			if (wasSilentBefore && silentMs > SILENCE_MS_MAX) {
				setCutOff();
			}
			wasSilentBefore = silentMs > SILENCE_MS_MAX - PROBE_INTERVAL_MS;
		},
		onEnd: () => setReached(false, journal.nowMs()),
	};
}
