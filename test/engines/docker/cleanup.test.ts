import test, {type ExecutionContext} from 'ava';
import {removeLab} from '../../../src/engines/docker/cleanup.ts';
import {fakeDocker} from './_support/fake-docker.ts';

/** Removes a lab of one container from a Docker daemon that fails so many times first. */
async function removeAfter(t: ExecutionContext, failures: number): Promise<number> {
	let removals = 0;
	const {connect} = await fakeDocker(t, ({method}, response) => {
		const reply = (status: number, body: unknown): void => {
			response.writeHead(status, {'content-type': 'application/json'}).end(JSON.stringify(body));
		};
		if (method === 'DELETE') {
			removals += 1;
			reply(removals > failures ? 204 : 500, {message: 'directory not empty'});
		} else {
			reply(200, removals > failures ? [] : [{Id: 'abc', Labels: {}}]);
		}
	});
	return removeLab(connect(), 'run');
}

test('a removal that Docker fails once costs no finished run, and one that keeps failing is reported', async t => {
	t.is(await removeAfter(t, 1), 1);
	await t.throwsAsync(removeAfter(t, 2), {message: /directory not empty/});
});
