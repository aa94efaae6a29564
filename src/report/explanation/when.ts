/** When something happened, as far as the logs tell: a date, a time of day, the time since the node’s start, or a line. */
import {compact} from 'es-toolkit/array';
import type {Explanation} from '../../operations/explain/explanation.types.ts';
import {wallClock} from '../words.ts';

type Logs = Pick<Explanation['logs'], 'since' | 'zoneMinutes'>;

const DAY_MS = 86_400_000;

export function formatLogTime({since, zoneMinutes}: Logs, atMs: number): string {
	switch (since) {
		case 'epoch':
			return wallClock(atMs, zoneMinutes).slice(11);
		case 'midnight':
			return wallClock(atMs, 0).slice(11);
		case 'boot':
			return `${String(Math.floor(atMs / DAY_MS))} d ${wallClock(atMs, 0).slice(11)}`;
		case 'first-line':
			// Lines without timestamps are given their line number as their time in seconds.
			return `line ${String(Math.round(atMs / 1000))}`;
	}
}

/** Formats a time, with the day if that is known. */
export const dayTimeText = (logs: Logs, atMs: number): string =>
	logs.since === 'epoch' ? wallClock(atMs, logs.zoneMinutes) : formatLogTime(logs, atMs);

/** Formats a period, such as `From 03:00:20 to 03:03:27:`. The end includes its date if it is on another day. */
export function periodText(
	logs: Logs,
	{fromMs, toMs}: {readonly fromMs: number; readonly toMs: number},
): string {
	const from = formatLogTime(logs, fromMs);
	const to =
		onDay(logs, fromMs) === onDay(logs, toMs) ? formatLogTime(logs, toMs) : dayTimeText(logs, toMs);
	return from === to ? `At ${from}:` : `From ${from} to ${to}:`;
}

/** Returns a suffix such as ` on 2026-11-21`, which is empty if the logs have no dates. */
export const onDay = (logs: Logs, atMs: number): string =>
	logs.since === 'epoch' ? ` on ${wallClock(atMs, logs.zoneMinutes).slice(0, 10)}` : '';

const NOTES: Partial<Record<Logs['since'], string>> = {
	boot: 'Times are counted from the start of the node; `dmesg -T` and `journalctl` show the time of day.',
	'first-line':
		'These lines have no timestamps, so durations are unknown: `journalctl -o short-iso` prints them.',
};

/** Returns notes on how to read the times, and on files whose times could not be aligned. */
export function timeNotes({since, unplacedFiles}: Explanation['logs']): readonly string[] {
	return compact([
		NOTES[since],
		unplacedFiles.length > 0 &&
			`Left out, because their times cannot be compared with the others’: ${unplacedFiles.join(', ')}.`,
	]);
}
