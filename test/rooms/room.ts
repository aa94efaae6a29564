/** One process for several test files, each of which would start one of its own otherwise. */
import {readFileSync} from 'node:fs';
import {readdir} from 'node:fs/promises';
import {register} from 'node:module';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {LONG_MARK} from '../_support/long.ts';
import {skipIfProgramIsMissing} from '../_support/skip.ts';
import {isInHalf} from './halves.ts';
import {noted, type NotedFile, runHooks} from './noted.ts';
import {isIn, ROOMS} from './rooms.ts';
import {hasSlowTest, SLOW_TITLES} from './slow.ts';
import {recordTime, timed} from './times.ts';

/** The compiled tests. */
const TESTS = new URL('../', import.meta.url);

/** Declares the room's slow tests if RINGPROOF_SLOW is set, or else its quick ones, each with its file's name in its title. */
export async function openRoom(name: Exclude<keyof typeof ROOMS, 'long'>): Promise<void> {
	const wantsSlow = process.env['RINGPROOF_SLOW'] === 'true';
	const isWanted = (path: string): boolean =>
		!isInLongRoom(path) && (!wantsSlow || (hasSlowTest(path) && isInHalf(path)));
	for (const file of await readFiles(ROOMS[name], isWanted)) {
		const tests = file.tests.filter(one => !isLong(one));
		const [slow, quick] = [tests.filter(isSlow), tests.filter(one => !isSlow(one))];
		declare({...file, tests: wantsSlow ? slow : quick});
		for (const {title} of slow) recordTime({title});
	}
}

/** Declares all tests of the files that are left to the long suites. */
export async function openLongRoom(): Promise<void> {
	(await readFiles(ROOMS.long, isInHalf)).forEach(declare);
}

/** Declares the tests that the other rooms leave to the long suites. */
export async function openSweeps(): Promise<void> {
	const marksTests = (path: string): boolean =>
		isInHalf(path) &&
		!isInLongRoom(path) &&
		/ \(long\)|\/_support\/long\.js/.test(readFileSync(new URL(path, TESTS), 'utf8'));
	for (const file of await readFiles(Object.values(ROOMS).flat(), marksTests)) {
		declare({...file, tests: file.tests.filter(isLong)});
	}
}

const isLong = ({title}: {readonly title: string}): boolean => title.endsWith(LONG_MARK);

const isSlow = ({title}: {readonly title: string}): boolean => SLOW_TITLES.has(title);

/** The file's hooks are part of its first and its last test. If the first hook fails or lacks a program, so does each test. */
function declare({tests, before, after}: NotedFile): void {
	let prepared: Promise<void> | undefined;
	for (const [index, {title, run}] of tests.entries()) {
		// One after the other: side by side, tests that wait for nothing would keep AVA from hearing of any until the last.
		test.serial(title, t =>
			skipIfProgramIsMissing(t, async () => {
				await setImmediate();
				prepared ??= runHooks(before, t);
				await prepared;
				// Teardowns run in reverse order, so this one follows the test's own.
				t.teardown(() => runHooks(index === tests.length - 1 ? after : [], t));
				await timed(title, () => run(t));
			}),
		);
	}
}

const isInLongRoom = (path: string): boolean => ROOMS.long.some(part => isIn(part, path));

/** Each file once, in the order of the parts that name it. */
export async function readFiles(
	parts: readonly string[],
	isWanted: (path: string) => boolean = () => true,
): Promise<readonly NotedFile[]> {
	register('./hooks.js', import.meta.url);
	const files = (await readdir(TESTS, {recursive: true})).filter(path => path.endsWith('.test.js'));
	for (const part of parts) {
		for (const file of files.filter(path => isIn(part, path) && isWanted(path)).sort()) {
			await import(new URL(file, TESTS).href);
		}
	}
	// What a file declares later would be lost; now it is an error.
	noted.forEach(({tests}) => Object.freeze(tests));
	return noted;
}
