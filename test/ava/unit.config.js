import {availableParallelism} from 'node:os';
import {basename} from 'node:path';
import base from '../../ava.config.js';

// A static import would be read before the build that the base configuration makes.
const {ROOMS} = await import('../../build/test/rooms/rooms.js');

/** What takes longest begins first, so that nothing long is left to run alone at the end. */
const LONGEST_FIRST = Object.keys(ROOMS).map(name => `${name}.room.ts`);

function order(file) {
	const place = LONGEST_FIRST.indexOf(basename(file));
	return place === -1 ? LONGEST_FIRST.length : place;
}

const shared = Object.values(ROOMS).flat();

// All unit tests. Those that can share a process do: test/rooms/rooms.ts says which.
export default {
	...base,
	files: [
		...base.files,
		'!test/long/**',
		'test/rooms/*.room.ts',
		'!test/rooms/{long,sweeps}.room.ts',
		...shared.map(part => `!test/${part}{/**,.test.ts}`),
	],
	nodeArguments: ['--max-semi-space-size=64'],
	// Mostly one of them waits for something.
	concurrency: availableParallelism() + 1,
	sortTestFiles: (first, second) => order(first) - order(second),
};
