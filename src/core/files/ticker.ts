/**
 * Writes a status line to standard error again and again, with the seconds since the program began. It runs in a thread of
 * its own, since judging a large design keeps the main thread busy for seconds.
 */
import {Worker} from 'node:worker_threads';

export type Ticker = {
	/** Replaces the text of the line. */
	readonly show: (text: string) => void;
	/** Stops the ticker. Once this returns, nothing is written until the next `show`. */
	readonly stop: () => void;
	/** Something else was written just now, so the next line can wait. */
	readonly postpone: () => void;
	/** Restarts the count of seconds. */
	readonly restart: () => void;
};

export type TickerOptions = {
	/** The text before each line, which clears the previous one. */
	readonly before: string;
	readonly after: string;
	/** How long after the program's start the first line comes, if nothing else was written by then. */
	readonly firstAfterMs: number;
	/** How long after any other output each further line comes. */
	readonly everyMs: number;
};

// The slots of the array that both threads share: a lock that is held during a write, and the count of calls to `stop`.
const LOCK = 0;
const STOPS = 1;

/** The thread's code is a string, so that it also runs from the bundle and the single binary. */
const THREAD = `
const {parentPort, workerData: {shared, before, after, firstAfterMs, everyMs}} = require('node:worker_threads');
const {writeSync} = require('node:fs');
let line = null;
let writtenAtMs = null;
parentPort.on('message', message => {
	if (message.otherOutputAtMs > (writtenAtMs ?? 0)) writtenAtMs = message.otherOutputAtMs;
	line = message;
});
setInterval(() => {
	if (line === null) return;
	const elapsedMs = Date.now() - line.originMs;
	const dueAtMs = writtenAtMs === null ? line.originMs + firstAfterMs : writtenAtMs + everyMs;
	if (Date.now() < dueAtMs || Atomics.compareExchange(shared, ${LOCK}, 0, 1) !== 0) return;
	try {
		if (Atomics.load(shared, ${STOPS}) === line.stops) {
			writeSync(2, before + String(Math.floor(elapsedMs / 1000)).padStart(3) + ' s  ' + line.text + after);
			writtenAtMs = Date.now();
		}
	} catch {
		// If the pipe is full or closed, the progress line is dropped.
	} finally {
		Atomics.store(shared, ${LOCK}, 0);
		Atomics.notify(shared, ${LOCK});
	}
}, 100);
`;

export function createTicker(options: TickerOptions): Ticker {
	const shared = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
	let thread: Worker | null | undefined;
	let originMs = performance.timeOrigin;
	let otherOutputAtMs = 0;
	return {
		postpone: () => {
			otherOutputAtMs = Date.now();
		},
		restart: () => {
			originMs = Date.now();
		},
		show: text => {
			thread = thread === undefined ? start({...options, shared}) : thread;
			thread?.postMessage({text, originMs, otherOutputAtMs, stops: Atomics.load(shared, STOPS)});
		},
		stop: () => {
			Atomics.add(shared, STOPS, 1);
			// A line that is being written is finished first.
			Atomics.wait(shared, LOCK, 1, 1000);
		},
	};
}

/** Starts the thread, or returns `null` if this process gets none, which is no reason to fail a run. */
function start(workerData: object): Worker | null {
	try {
		const thread = new Worker(THREAD, {eval: true, execArgv: [], workerData});
		thread.on('error', () => undefined).unref();
		return thread;
	} catch {
		return null;
	}
}
