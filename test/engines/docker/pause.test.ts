/** A real daemon's late event cannot be brought about on demand, so a stand-in gives its refusals. */
import test from 'ava';
import type {Container} from 'dockerode';
import {setContainerPaused} from '../../../src/engines/docker/pause.ts';

function refusing(refusals: string[], isRunning = true) {
	const answer = () => {
		const refusal = refusals.shift();
		return refusal === undefined ? Promise.resolve() : Promise.reject(new Error(refusal));
	};
	const inspect = () => Promise.resolve({State: {Running: isRunning}});
	return {pause: answer, unpause: answer, inspect} as unknown as Container;
}

test('a freeze waits until Docker has caught up with the thaw before it', async t => {
	const refusals = ['Container c is already paused', 'Container c is already paused'];
	await setContainerPaused(refusing(refusals), true);
	t.deepEqual(refusals, []);
});

test('another refusal stands, and so does that for a container which has exited', async t => {
	await t.throwsAsync(setContainerPaused(refusing(['no freezer']), true), {message: 'no freezer'});
	await t.throwsAsync(setContainerPaused(refusing(['c is not paused'], false), false), {
		message: /paused/,
	});
});
