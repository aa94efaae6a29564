/** The connection to the worker that edits and simulates. All parts of the page share it. */
import {batch} from '@preact/signals';
import type {WorkerReply, Request} from '../play/messages.types.ts';
import {startWorker} from './start-worker.ts';

const listeners: ((reply: WorkerReply) => void)[] = [];

/** All listeners get a reply. The page is redrawn only once, after the last of them. */
const worker = startWorker<WorkerReply>('worker', reply =>
	batch(() => listeners.forEach(hear => hear(reply))),
);

export function sendToWorker(request: Request): void {
	worker.postMessage(request);
}

export function listen(hear: (reply: WorkerReply) => void): void {
	listeners.push(hear);
}
