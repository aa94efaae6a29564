import test from 'ava';
import {watchRoom} from '../../src/cli/prove/room-for-labs.ts';

/** A lab that is expected to take a sixth of the host, which then shows these loads in turn. */
function roomAt(...loads: number[]) {
	return watchRoom(1 / 6, () => Promise.resolve(loads.shift() ?? 1));
}

const TWO_UP = {running: 2, starting: 0};

test('a second lab always fits, and a large third one waits until the others show their load', async t => {
	t.true(await roomAt(1)({running: 1, starting: 1}));
	t.false(await roomAt(0.1)({running: 2, starting: 2}));
	t.true(await roomAt(0.33)(TWO_UP));
});

test('small labs start together', async t => {
	t.true(await watchRoom(0.04, () => Promise.resolve(0.3))({running: 4, starting: 4}));
});

test('labs count with their measured load on a slow host, also in a quiet moment', async t => {
	const hasRoom = roomAt(0.56, 0.7, 0.68, 0.3);
	for (let sample = 0; sample < 4; sample++) {
		t.false(await hasRoom(TWO_UP));
	}
});
