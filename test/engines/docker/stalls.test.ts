import test from 'ava';
import {watchStalls} from '../../../src/engines/docker/stalls.ts';
import {IDLE_MACHINE} from './_support/idle-machine.ts';

/** A watch whose looks come so many milliseconds after each other. */
function watched(hostStallUs = 0) {
	let nowMs = 0;
	const stalls = watchStalls({state: () => ({...IDLE_MACHINE, stallUs: hostStallUs})}, () => nowMs);
	stalls.stop();
	const after = (...gapsMs: readonly number[]): number | undefined =>
		gapsMs
			.map(gapMs => {
				nowMs += gapMs;
				return stalls.worst().stallMs;
			})
			.at(-1);
	return {after, restart: stalls.restart};
}

test('waits below a second add up while they follow each other, as beside real-time processes', t => {
	t.is(watched().after(950, 950, 950), 3 * 700);
	t.is(watched().after(950, 260, 950, 260, 950), 700);
});

test('a stall counts for the next scenario too if it was recent, but one of the bring-up does not', t => {
	const {after, restart} = watched();
	after(5250);
	restart();
	t.is(after(2250), 2000);
	restart();
	t.is(after(...Array.from({length: 200}, () => 250)), 2000);
	restart();
	t.is(after(250), 0);
});

test('this process’s own work is no stall, even if it gets no processor for it', t => {
	const stalls = watchStalls({state: () => IDLE_MACHINE});
	stalls.stop();
	Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600);
	t.is(stalls.worst().stallMs, 0);
});

test('a stall of the Docker host counts although this process was punctual', t => {
	t.is(watched(3_000_000).after(250), 3000);
});
