import {NOT_LOADED} from '../play/error-text.ts';

type Failed = {readonly kind: 'failed'; readonly message: string};

/** Starts one of the page's workers. If it does not load or stops, that arrives as a reply too. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- It names what the worker sends, which no other type can tell.
export function startWorker<Reply>(name: string, hear: (reply: Reply | Failed) => void): Worker {
	const worker = new Worker(new URL(`${name}.js`, import.meta.url), {type: 'module'});
	worker.addEventListener('message', ({data}: MessageEvent<Reply>) => hear(data));
	worker.addEventListener('error', () => hear({kind: 'failed', message: NOT_LOADED}));
	return worker;
}
