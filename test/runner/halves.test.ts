import {readdirSync, readFileSync} from 'node:fs';
import {resolve} from 'node:path';
import test from 'ava';
import {DAEMON_TESTS} from '../live/_support/daemon-tests.ts';
import {isInHalf, SAMPLED, sampled, SIDE} from '../rooms/halves.ts';
import {isIn, OWN_PROCESS, ROOMS} from '../rooms/rooms.ts';

const FILES = readdirSync('test', {recursive: true, encoding: 'utf8'}).filter(path =>
	path.endsWith('.test.ts'),
);

const halvesOf = (path: string) => ['core', 'side'].filter(half => isInHalf(path, half));

test('every test file is in one half of the long suites, or in both if the core samples it', t => {
	const isSampled = (path: string) =>
		!path.startsWith('runner/') &&
		/\bsampled\b.*halves\.ts/.test(readFileSync(`test/${path}`, 'utf8'));
	t.deepEqual(
		FILES.filter(path => halvesOf(path).length !== (isSampled(path) ? 2 : 1)),
		[],
	);
	t.deepEqual(halvesOf('long/package.test.ts'), ['side']);
	t.deepEqual(halvesOf('operations/plan/orders.test.js'), ['side']);
});

test('only the core leaves cases out', t => {
	const cases = [1, 2, 3, 4, 5, 6];
	t.deepEqual(sampled(cases, 'core'), [1, 5]);
	t.deepEqual(sampled(cases, 'side'), cases);
});

test('new files, the laws, the contract and a lab for each daemon are the core’s', t => {
	const core = [
		'long/package-new.test.ts',
		'live/new.test.ts',
		...FILES.filter(path => /^contract\/|^long\/.*-laws\./.test(path)),
		...DAEMON_TESTS.map(name => `live/${name}.test.ts`),
	];
	t.deepEqual(
		core.filter(path => !isInHalf(path, 'core')),
		[],
	);
});

test('the core has no test of the machine, because `--only core` does not run that group', t => {
	t.deepEqual(
		FILES.filter(path => path.startsWith('machine/') && isInHalf(path, 'core')),
		[],
	);
});

test('CI runs the slow unit tests, which `npm test` leaves out', async t => {
	const {roundsOf} = (await import(resolve('test/runner/rounds.mjs'))) as {
		roundsOf: (args: readonly string[]) => string[][];
	};
	const runsThem = (...args: readonly string[]) => roundsOf(args).flat().includes('slow');
	t.deepEqual([runsThem(), runsThem('--only', 'core'), runsThem('--all')], [false, true, true]);
	t.regex(readFileSync('.ci/run', 'utf8'), /^npm test -- --only core$/m);
});

test('a unit test is in a room unless it changes its process, since only a room leaves its long tests out', t => {
	const placed = [
		...Object.values(ROOMS).flat(),
		...OWN_PROCESS,
		'contract',
		'live',
		'long',
		'machine',
	];
	t.deepEqual(
		FILES.filter(path => !placed.some(part => isIn(part, path))),
		[],
		'Add it to test/rooms/rooms.ts.',
	);
});

test('the side half and the rooms name only tests that exist', t => {
	const parts = [...SIDE, ...SAMPLED, ...OWN_PROCESS, ...Object.values(ROOMS).flat()];
	t.deepEqual(
		parts.filter(part => !FILES.some(path => isIn(part, path))),
		[],
	);
});
