import base from './unit.config.js';

const {isInHalf} = await import('../../build/test/rooms/halves.js');
const {ROOMS, isIn} = await import('../../build/test/rooms/rooms.js');
const {SLOW_TITLES} = await import('../../build/test/rooms/slow.js');

const paths = [...SLOW_TITLES]
	.map(title => title.replaceAll(' › ', '/'))
	.filter(path => isInHalf(path));

// AVA fails a room without a test.
const rooms = Object.keys(ROOMS).filter(
	name => name !== 'long' && ROOMS[name].some(part => paths.some(path => isIn(part, path))),
);

// The unit tests that `npm test` leaves out, in the same rooms: see test/rooms/slow.ts.
export default {
	...base,
	files: rooms.map(name => `test/rooms/${name}.room.ts`),
	environmentVariables: {...base.environmentVariables, RINGPROOF_SLOW: 'true'},
	concurrency: 2,
	timeout: '20m',
};
