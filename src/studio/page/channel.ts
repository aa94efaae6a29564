/** The connection to the worker that edits and simulates. All parts of the page share it. */
import {batch} from '@preact/signals';
import type {WorkerReply, Request} from '../play/messages.types.ts';

const worker = new Worker(new URL('worker.js', import.meta.url), {type: 'module'});

export function sendToWorker(request: Request): void {
	worker.postMessage(request);
}

const listeners: ((reply: WorkerReply) => void)[] = [];

export function listen(hear: (reply: WorkerReply) => void): void {
	listeners.push(hear);
}

/** Passes a reply to all listeners. The page is redrawn only once, after the last of them. */
function dispatch(reply: WorkerReply): void {
	batch(() => listeners.forEach(hear => hear(reply)));
}

worker.addEventListener('message', ({data}: MessageEvent<WorkerReply>) => dispatch(data));
worker.addEventListener('error', () =>
	dispatch({
		kind: 'failed',
		message: 'The simulator did not load, or has stopped. Reload the page.',
	}),
);
