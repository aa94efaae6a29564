import {readdirSync} from 'node:fs';
import base from './unit.config.js';

const {isInHalf} = await import('../../build/test/rooms/halves.js');
const {ROOMS, isIn} = await import('../../build/test/rooms/rooms.js');

const files = readdirSync('test/long', {recursive: true, encoding: 'utf8'})
	.filter(name => name.endsWith('.test.ts') && isInHalf(`long/${name}`))
	.filter(name => !ROOMS.long.some(part => isIn(part, `long/${name}`)))
	.map(name => `test/long/${name}`);

// Properties on many drawn designs, and the sweeps that the unit tests leave out. Labs run beside them.
export default {
	...base,
	files: [...files, 'test/rooms/{long,sweeps}.room.ts'],
	concurrency: 2,
	timeout: '20m',
	// The rooms take longest.
	sortTestFiles: (first, second) => second.endsWith('.room.ts') - first.endsWith('.room.ts'),
};
