/** What a test file in a room gets for AVA: it notes the tests, and whose they are, until all files are read. */
import type {ExecutionContext} from 'ava';
import {noted, type Body, type NotedFile} from './noted.ts';

const file = (new URL(import.meta.url).searchParams.get('file') ?? '').replaceAll('/', ' › ');

const own: NotedFile = {tests: [], before: [], after: []};
noted.push(own);

function note<Args extends readonly unknown[]>(
	title: string,
	body: (t: ExecutionContext, ...args: Args) => unknown,
	...args: Args
): void {
	own.tests.push({title: `${file} › ${title}`, run: t => body(t, ...args)});
}

export default Object.assign(note, {
	serial: note,
	before: (body: Body) => own.before.push(body),
	after: {always: (body: Body) => own.after.push(body)},
});
