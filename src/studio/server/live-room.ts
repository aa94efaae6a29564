/** One live lab at a time, for the page that asked for it: what happens goes out as a stream, clicks come in one by one. */
import type {IncomingMessage, ServerResponse} from 'node:http';
import type {Click} from '../play/clicks.ts';
import {formatErrorForPage} from '../play/error-text.ts';
import type {WorkerReply} from '../play/messages.types.ts';

export type LabOptions = {
	readonly design: string;
	readonly steps: () => readonly Click['step'][];
	readonly say: (reply: WorkerReply) => void;
	readonly signal: AbortSignal;
};

/** Builds the lab, runs it until the signal, and takes it down. */
export type StartLab = (options: LabOptions) => Promise<void>;

export type LiveRoom = {
	readonly answer: (request: IncomingMessage, response: ServerResponse) => Promise<void>;
	/** Returns when nothing of the lab is left. */
	readonly close: () => Promise<void>;
};

/** More than the largest design that is read. */
const BODY_BYTES_MAX = 2_000_000;

export function openLiveRoom(startLab: StartLab): LiveRoom {
	let running: {readonly end: AbortController; readonly done: Promise<void>} | null = null;
	let steps: Click['step'][] = [];
	const listeners = new Set<ServerResponse>();
	const say = (reply: WorkerReply): void => {
		for (const listener of listeners) {
			listener.write(`data: ${JSON.stringify(reply)}\n\n`);
		}
	};
	const close = async (): Promise<void> => {
		const ending = running;
		running = null;
		ending?.end.abort();
		await ending?.done;
	};
	const start = async (design: string): Promise<void> => {
		await close();
		const end = new AbortController();
		steps = [];
		const taken = (): readonly Click['step'][] => steps.splice(0);
		const done = startLab({design, steps: taken, say, signal: end.signal}).catch(
			(error: unknown) => {
				if (!end.signal.aborted) {
					say({kind: 'failed', message: formatErrorForPage(error)});
				}
			},
		);
		running = {end, done};
	};
	const listen = (response: ServerResponse): void => {
		response.writeHead(200, {'content-type': 'text/event-stream', 'cache-control': 'no-store'});
		response.write(': here\n\n');
		listeners.add(response);
		response.on('close', () => {
			listeners.delete(response);
			if (listeners.size === 0) {
				// The page has gone, so nobody else would end the lab.
				void close();
			}
		});
	};
	return {
		close,
		answer: async (request, response) => {
			if (request.method === 'GET') {
				listen(response);
				return;
			}
			const body = (await bodyOf(request)) as {
				readonly design?: unknown;
				readonly step?: Click['step'];
			};
			if (typeof body.design === 'string') {
				await start(body.design);
			} else if (typeof body.step === 'object') {
				steps.push(body.step);
			} else {
				await close();
			}
			response.writeHead(204).end();
		},
	};
}

async function bodyOf(request: IncomingMessage): Promise<object> {
	let text = '';
	for await (const part of request.setEncoding('utf8')) {
		text += part as string;
		if (text.length > BODY_BYTES_MAX) {
			throw new Error('More than a design');
		}
	}
	return (JSON.parse(text) ?? {}) as object;
}
