/** All live tests in one process. They mostly wait for timers: several files run side by side, the tests of each in turn. */
import {readdirSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test, {type ExecutionContext} from 'ava';
import {roomFor} from '../_support/room-for.ts';
import {skip, skipIfProgramIsMissing} from '../_support/skip.ts';
import {isInHalf} from '../rooms/halves.ts';
import {type NotedFile, runHooks} from '../rooms/noted.ts';
import {readFiles} from '../rooms/room.ts';
import {DAEMON_TESTS} from './_support/daemon-tests.ts';

const FILES_AT_ONCE = 4;

/** What takes minutes begins first, so that nothing long is left to run alone at the end. */
const LONGEST_FIRST = [
	'rehearsal-pcs',
	'rehearsal-pcs-changes',
	'rehearsal-ceph',
	'rehearsal-links',
	'lan-faults',
	'openvpn-star',
	'findings',
	'snooping',
	'main-job',
	'pacemaker',
	'import',
];

const inRoom = roomFor(FILES_AT_ONCE);

const all = readdirSync('test/live').flatMap(name => /^(.+)\.test\.ts$/.exec(name)?.[1] ?? []);
const wanted = [...LONGEST_FIRST, ...all].filter(isWanted).map(name => `live/${name}`);
const missing = process.env['RINGPROOF_NO_LAB'];
(await readFiles(wanted, isInHalf)).forEach(missing === undefined ? declare : skippedFor(missing));

/** `test/run.mjs` asks for one kind at a time. */
function isWanted(name: string): boolean {
	const labs = process.env['RINGPROOF_LABS'];
	return labs === undefined || labs === kindOf(name);
}

function kindOf(name: string): 'daemons' | 'rehearsals' | 'others' {
	if (DAEMON_TESTS.includes(name)) return 'daemons';
	return name.startsWith('rehearsal-') ? 'rehearsals' : 'others';
}

/** Where no lab can be built, each test is counted as skipped, with the reason that `test/run.mjs` gives. */
function skippedFor(reason: string) {
	return ({tests}: NotedFile): void => {
		for (const {title} of tests) {
			test(title.replace('live › ', ''), t => skip(t, reason));
		}
	};
}

/** The file's hooks are part of its first and its last test. */
function declare({tests, before, after}: NotedFile): void {
	let prepared: Promise<void> | undefined;
	let first: ExecutionContext | undefined;
	/** Ends when all tests that were started so far have; AVA starts them all at once. */
	let queue: Promise<unknown> | undefined;
	const enter = (): Promise<void> =>
		new Promise(entered => {
			void inRoom(async () => {
				await setImmediate();
				entered();
				await queue;
			});
		});
	for (const [index, {title, run}] of tests.entries()) {
		test(title.replace('live › ', ''), async t => {
			// Teardowns run in reverse order, so this one follows the test's own. Beside the next test, they could remove what it has just made.
			const cleanedUp = new Promise<void>(done => t.teardown(done));
			const turn = (queue ?? enter()).then(async () => {
				// The runner looks for stalls of the host from here on.
				t.log(`started at ${new Date().toISOString()}`);
				try {
					first ??= t;
					t.context = first.context;
					prepared ??= runHooks(before, t);
					await prepared;
					await run(t);
				} finally {
					await runHooks(index === tests.length - 1 ? after : [], t);
				}
			});
			queue = cleanedUp;
			await skipIfProgramIsMissing(t, () => turn);
		});
	}
}
