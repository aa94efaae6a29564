/** All live tests in one process. They mostly wait for timers: several files run side by side, the tests of each in turn. */
import {setImmediate} from 'node:timers/promises';
import test, {type ExecutionContext} from 'ava';
import {roomFor} from '../_support/room-for.ts';
import type {Body, NotedFile} from '../rooms/noted.ts';
import {readFiles} from '../rooms/room.ts';

const FILES_AT_ONCE = 4;

/** What takes minutes begins first, so that nothing long is left to run alone at the end. */
const LONGEST_FIRST = ['lan-faults', 'openvpn-star', 'findings', 'snooping', 'pacemaker', 'import'];

const inRoom = roomFor(FILES_AT_ONCE);

(await readFiles([...LONGEST_FIRST.map(name => `live/${name}`), 'live'])).forEach(declare);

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
			const turn = (queue ?? enter()).then(async () => {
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
			queue = turn.catch(() => undefined);
			await turn;
		});
	}
}

async function runHooks(hooks: readonly Body[], t: ExecutionContext): Promise<void> {
	for (const hook of hooks) {
		await hook(t);
	}
}
