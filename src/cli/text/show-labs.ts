/** Shows the live labs of a proof: the time that is left, and a line for each lab. */
import type {Progress} from '../../app/progress.types.ts';
import {counted} from '../../core/text.ts';
import {stopwatchText} from '../../core/units.ts';

type Labs = Extract<Progress, {kind: 'labs'}>;

/** `ratio` is the share of the expected time that has passed. */
type Show = (title: string, details: readonly string[], ratio: number | null) => void;

const COUNT_DOWN_MS = 1000;

/** The time that a lab which still runs is taken to need at least. It is a guess. */
const OVERDUE_MS = 10_000;

/** A lab may wait for a minute without an event, so the times count down by themselves. */
export function makeLabsReporter(show: Show): (labs: Labs) => void {
	let timer: NodeJS.Timeout | undefined;
	let beganAtMs: number | undefined;
	let ratio: number | null = null;
	return ({running, openCount, leftMs}) => {
		const toldAtMs = performance.now();
		beganAtMs ??= toldAtMs;
		const earlierMs = toldAtMs - beganAtMs;
		const draw = (): void => {
			const sinceMs = performance.now() - toldAtMs;
			const left = (ms: number): string => (ms > sinceMs ? stopwatchText(ms - sinceMs) : '');
			const title = [
				counted(running.length, 'lab'),
				...(openCount > 0 ? [`${counted(openCount, 'run')} waiting`] : []),
				...(leftMs === null
					? []
					: [leftMs > sinceMs ? `about ${left(leftMs)} left` : 'taking longer than expected']),
			];
			if (leftMs !== null) {
				// The bar never moves back, and only creeps on if more time is needed.
				const passedMs = earlierMs + sinceMs;
				const openMs = Math.max(leftMs - sinceMs, OVERDUE_MS);
				ratio = Math.max(ratio ?? 0, passedMs / (passedMs + openMs));
			}
			show(
				title.join(', '),
				running.map(
					lab => `${left(lab.leftMs).padStart(5)}  ${short(lab.title)}  ${lab.waitingFor}`,
				),
				ratio,
			);
		};
		clearInterval(timer);
		if (running.length > 0) {
			draw();
			timer = setInterval(draw, COUNT_DOWN_MS).unref();
		} else if (openCount === 0) {
			ratio = 1;
			show('evaluating', [], ratio);
		}
	};
}

/** With this width, what a lab waits for still begins on a screen of 80 columns. */
const TITLE_COLUMNS = 34;

/** Cuts a title in its middle, because its end names the target. */
function short(title: string): string {
	const [named = ''] = title.split(' (');
	const half = TITLE_COLUMNS / 2;
	return named.length > TITLE_COLUMNS
		? `${named.slice(0, half)}…${named.slice(1 - half)}`
		: named.padEnd(TITLE_COLUMNS);
}
