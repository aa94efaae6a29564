/**
 * The unit tests that take most of the processor time. `npm test` leaves them to the group `slow`, which has the two halves of
 * the long suites. `npm run task slow-tests` keeps the list. A test that is renamed returns to `npm test` until then.
 */
import {readFileSync} from 'node:fs';

/** Each line is a title as a room prints it, which begins with the file's path. */
export const SLOW_LIST = 'test/rooms/slow-tests.txt';

export const SLOW_TITLES: ReadonlySet<string> = new Set(
	readFileSync(SLOW_LIST, 'utf8')
		.split(/\r?\n/)
		.filter(line => line !== ''),
);

/** How the titles of a file begin. The path is below `test`, and has no extension. */
export const titlePrefixOf = (file: string): string => `${file.replaceAll('/', ' › ')} › `;

/** Whether a compiled test file has a slow test. */
export function hasSlowTest(path: string): boolean {
	const prefix = titlePrefixOf(path.replace('.test.js', ''));
	return [...SLOW_TITLES].some(title => title.startsWith(prefix));
}
