/** Records the processor time of a room's tests for `npm run task slow-tests`, which names a file in RINGPROOF_TIMES. It needs Linux. */
import {appendFileSync, readdirSync, readFileSync} from 'node:fs';

/** `seconds` is missing for a test that the room has, and does not run. */
export type TestTime = {readonly title: string; readonly seconds?: number};

const LOG = process.env['RINGPROOF_TIMES'];

/** The unit of the times in /proc (USER_HZ). */
const TICKS_PER_SECOND = 100;

export function recordTime(time: TestTime): void {
	if (LOG !== undefined) appendFileSync(LOG, `${JSON.stringify(time)}\n`);
}

export async function timed(title: string, run: () => unknown): Promise<void> {
	const ticksSoFar = (): number => (LOG === undefined ? 0 : ticksOf(String(process.pid)));
	const startTicks = ticksSoFar();
	await run();
	recordTime({title, seconds: (ticksSoFar() - startTicks) / TICKS_PER_SECOND});
}

/** The user and system time of a process and of all that it has started, such as a browser that is still running. */
function ticksOf(pid: string): number {
	try {
		const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
		// Fields 14 to 17 of proc_pid_stat(5) are its own times, and those of the children that have ended.
		const own = stat
			.slice(stat.lastIndexOf(')') + 2)
			.split(' ')
			.slice(11, 15);
		const children = readdirSync(`/proc/${pid}/task`).flatMap(
			task => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').match(/\d+/g) ?? [],
		);
		return [...own.map(Number), ...children.map(ticksOf)].reduce((sum, ticks) => sum + ticks, 0);
	} catch {
		// It has ended meanwhile.
		return 0;
	}
}
