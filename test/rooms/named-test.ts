/** What a test file in a room gets for AVA: it notes the tests, and whose they are, until all files are read. */
import type {ExecutionContext} from 'ava';
import {noted, type Body, type NotedFile} from './noted.ts';
import {titlePrefixOf} from './slow.ts';

const prefix = titlePrefixOf(new URL(import.meta.url).searchParams.get('file') ?? '');

const own: NotedFile = {tests: [], before: [], after: []};
noted.push(own);

function note<Args extends readonly unknown[]>(
	title: string,
	body: (t: ExecutionContext, ...args: Args) => unknown,
	...args: Args
): void {
	own.tests.push({title: prefix + title, run: t => body(t, ...args)});
}

export default Object.assign(note, {
	serial: note,
	before: (body: Body) => own.before.push(body),
	after: {always: (body: Body) => own.after.push(body)},
});
