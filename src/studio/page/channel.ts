/** The connection to the worker that edits and simulates. All parts of the page share it. */
import {batch} from '@preact/signals';
import type {Reply, Request} from '../play/messages.types.ts';

const worker = new Worker(new URL('worker.js', import.meta.url), {type: 'module'});

export function ask(request: Request): void {
	worker.postMessage(request);
}

const listeners: ((reply: Reply) => void)[] = [];

export function listen(hear: (reply: Reply) => void): void {
	listeners.push(hear);
}

/** Passes a reply to all listeners. The page is redrawn only once, after the last of them. */
function dispatch(reply: Reply): void {
	batch(() => listeners.forEach(hear => hear(reply)));
}

worker.addEventListener('message', ({data}: MessageEvent<Reply>) => dispatch(data));
worker.addEventListener('error', () =>
	dispatch({
		kind: 'failed',
		message: 'The simulator did not load, or has stopped. Reload the page.',
	}),
);
