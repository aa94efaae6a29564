/**
 * Some syslog daemons keep the time that each program has stamped, and a program in a chroot may have another time zone. Its lines
 * can then seem to come before the boot, which looks like a crash. They show as a jump by a multiple of 30 minutes that is soon reversed.
 */
import type {Quote} from '../explanation.types.ts';

const HALF_HOUR_MS = 1_800_000;
const ZONE_MS_MAX = 14 * 3_600_000;

/** The most real time that may pass between the two lines on either side of a jump. */
const PAUSE_MS_MAX = 300_000;

/** Lines are stamped to the second, and not always written in order. */
const JITTER_MS = 2000;

type Line = {atMs: number; readonly quote: Quote};

type OtherZones = {
	/** Takes each line's number, and its time since the line before. */
	readonly read: (line: number, stepMs: number) => void;
	/**
	 * Corrects the times of the pulses, which are lines that show only that the node ran. A line with a meaning keeps its time,
	 * because excerpts that were pasted out of order can look like another time zone.
	 */
	readonly correct: (pulses: readonly Line[], meaningful: readonly Line[]) => void;
};

export function otherZones(): OtherZones {
	const stretches: {readonly first: number; readonly end: number; readonly zoneMs: number}[] = [];
	let open: {readonly first: number; readonly zoneMs: number} | null = null;
	return {
		read(line, stepMs) {
			const zoneMs = Math.floor((stepMs + JITTER_MS) / HALF_HOUR_MS) * HALF_HOUR_MS;
			const isZone = stepMs - zoneMs <= PAUSE_MS_MAX && Math.abs(zoneMs) <= ZONE_MS_MAX;
			if (isZone && open?.zoneMs === -zoneMs) {
				stretches.push({...open, end: line});
				open = null;
			} else if (zoneMs !== 0 || !isZone) {
				open = isZone && zoneMs !== 0 ? {first: line, zoneMs} : null;
			}
		},
		correct(pulses, meaningful) {
			const kept = new Set(stretches.length === 0 ? [] : meaningful.map(({quote}) => quote.line));
			for (const pulse of pulses.filter(({quote}) => !kept.has(quote.line))) {
				const {line} = pulse.quote;
				pulse.atMs -= stretches.find(({first, end}) => first <= line && line < end)?.zoneMs ?? 0;
			}
		},
	};
}
