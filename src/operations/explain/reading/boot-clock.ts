/**
 * A node whose hardware clock is ahead sets its time back soon after the boot. Its later lines then seem to come before the
 * boot, which looks like a crash. The lines up to that step are therefore moved onto the corrected clock.
 */
import type {Quote} from '../explanation.types.ts';
import type {FileLine} from './file-reader.ts';
import {type Timed, shiftTime} from './summer-time.ts';
import {hasKind} from './lines.ts';

/** systemd, journald, resolved, timesyncd and chrony report the step. Without such a line, files may just be joined out of order. */
const CLOCK_SET =
	/Clock change detected|Time has been changed|Time jumped backwards|Initial (?:clock )?synchronization|System clock was stepped/;

/** Some lines of a boot come this long before the one that names the kernel. */
const EARLY_MS = 5000;

type BootClock = {
	/** Takes each line in the file's order, with its time since the line before. */
	readonly read: (line: FileLine, stepMs: number) => void;
	readonly correct: (lines: readonly (Timed & {readonly quote: Quote})[]) => void;
};

export function bootClock(): BootClock {
	const steps: {bootMs: number; number: number; stepMs: number}[] = [];
	let lastBootMs = -Infinity;
	return {
		read({logged, number, signs}, stepMs) {
			if (hasKind(signs, 'boot')) {
				lastBootMs = logged.unixMs;
			} else if (stepMs < 0 && logged.unixMs < lastBootMs && CLOCK_SET.test(logged.message)) {
				steps.push({bootMs: lastBootMs, number, stepMs});
				lastBootMs += stepMs;
			}
		},
		correct(lines) {
			for (const {bootMs, number, stepMs} of steps) {
				const early = lines.filter(
					({atMs, quote}) => quote.line < number && atMs >= bootMs - EARLY_MS,
				);
				early.forEach(line => shiftTime(line, stepMs));
			}
		},
	};
}
