/** Notices when processes without real-time scheduling starve: Ceph and Pacemaker on the Docker host, or this process on its own. */
import {performance} from 'node:perf_hooks';
import {addTo} from '../../core/files/write.ts';
import {starvationOf, type Starvation} from '../interface/busyness.ts';
import type {DockerHost} from './docker-host.ts';

const LOOK_MS = 250;

/** How long a stall still counts. Storage that was starved at the end of one scenario may still be recovering in the next. */
const AFTERMATH_MS = 30_000;

/** One sample of the host's state. `atMs` is on the clock of `idleMs`. */
type Look = Starvation & {readonly atMs: number};

export type Stalls = {
	/** Starts a scenario. The first call forgets the lab's bring-up. */
	readonly restart: () => void;
	readonly worst: () => Starvation;
	readonly stop: () => void;
};

/** Watches for stalls of the host. `idleMs` is a clock that stands still while this process computes. */
export function watchStalls(
	machine: Pick<DockerHost, 'state'>,
	idleMs: () => number = idleClockMs,
): Stalls {
	let looks: Look[] = [];
	let beforeMs = idleMs();
	let stallMs = 0;
	let knownPausedUs = 0;
	let hasStarted = false;
	const look = (): void => {
		const atMs = idleMs();
		// Lateness adds up until a check is on time. Real-time processes leave others 50 ms of each second, so no single
		// wait shows a long stall.
		const lateMs = atMs - beforeMs - LOOK_MS;
		stallMs = lateMs > LOOK_MS ? Math.round(stallMs + lateMs) : 0;
		beforeMs = atMs;
		const {load, processors, stallUs, pausedUs} = machine.state();
		const now = {
			atMs,
			stallMs: Math.max(stallMs, Math.round(stallUs / 1000)),
			pausedMs: (pausedUs - knownPausedUs) / 1000,
			load,
			processors,
		};
		knownPausedUs = pausedUs;
		looks.push(now);
		logStall(starvationOf(now));
	};
	const timer = setInterval(look, LOOK_MS).unref();
	return {
		restart: () => {
			look();
			looks = looks.filter(({atMs}) => hasStarted && atMs > beforeMs - AFTERMATH_MS);
			hasStarted = true;
		},
		worst: () => {
			look();
			return looks.reduce((a, b) => ({
				...b,
				stallMs: Math.max(a.stallMs, b.stallMs),
				pausedMs: a.pausedMs + b.pausedMs,
				load: Math.max(a.load, b.load),
			}));
		},
		stop: () => {
			clearInterval(timer);
		},
	};
}

/**
 * The time that the event loop has spent waiting, which includes a late wake-up. Its own work does not count however long it takes: beside a
 * lab that starts, that is many times its processor time, although nothing starves.
 */
const idleClockMs = (): number => performance.eventLoopUtilization().idle;

/** Logs a stall for the test runner, which repeats a failed live test only if the host stalled during it. */
export function logStall(text: string | null): void {
	const file = process.env['RINGPROOF_STALL_LOG'];
	if (text !== null && file !== undefined) {
		// If the line cannot be written, the test is simply not repeated.
		addTo(file, `${Date.now()} ${text}\n`).catch(() => undefined);
	}
}
