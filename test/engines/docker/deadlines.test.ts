import test from 'ava';
import {RingproofError} from '../../../src/core/errors.ts';
import {dockerAnswers, statusOf} from '../../../src/engines/docker/client.ts';
import {openLiveJournal} from '../../../src/engines/docker/live-journal.ts';
import {watchContainers} from '../../../src/engines/docker/watch.ts';
import {fakeDocker} from './_support/fake-docker.ts';

const UNAVAILABLE = 69;
const SHORT = {answerMs: 300, pingMs: 100} as const;
const silent = (): void => undefined;

test('a daemon that never answers is reported as one error, by every kind of request', async t => {
	const client = (await fakeDocker(t, silent)).connect(SHORT);
	const container = client.getContainer('0123456789abcdef');
	const requests = [
		[client.ping(), /no answer to `_ping` within 0\.1 s/],
		[container.start(), /no answer to `containers start` within 0\.3 s/],
		[container.exec({Cmd: ['true']}), /no answer to `containers exec`/],
		[container.putArchive(Buffer.of(1), {path: '/'}), /no answer to `containers archive`/],
		[client.getEvents(), /no answer to `events`/],
	] as const;
	for (const [request, message] of requests) {
		const error = await t.throwsAsync<RingproofError>(request, {instanceOf: RingproofError});
		t.is(error.exitCode, UNAVAILABLE);
		t.is(error.problems[0]?.code, 'docker-gone');
		t.regex(error.problems[0]?.message ?? '', message);
	}
});

test('on a busy host a ping has as long as any other request', async t => {
	const client = (await fakeDocker(t, silent)).connect({...SHORT, isHostBusy: () => true});
	await t.throwsAsync(client.ping(), {message: /no answer to `_ping` within 0\.3 s/});
});

test('a daemon that is not there is the same error at once', async t => {
	const {connect} = await fakeDocker(t, (_, response) => {
		response.destroy();
	});
	const problem = await dockerAnswers(connect());
	t.is(problem?.problems[0]?.code, 'docker-gone');
	t.regex(problem?.problems[0]?.remedy ?? '', /Start the Docker daemon/);
});

test('a refusal keeps its status and says what was refused and why', async t => {
	const {connect} = await fakeDocker(t, (_, response) => {
		response.writeHead(500, {'content-type': 'application/json'});
		response.end('{"message":"no space left on device"}');
	});
	const error = await t.throwsAsync<RingproofError>(connect().getContainer('abc').start());
	t.is(statusOf(error), 500);
	t.is(error.exitCode, UNAVAILABLE);
	t.regex(error.message, /Docker refused `containers abc start`: no space left on device/);
});

test('a refused exec leaves no connection that would keep the process alive', async t => {
	const closings: Promise<unknown>[] = [];
	const {connect} = await fakeDocker(t, ({socket}, response) => {
		closings.push(new Promise(resolve => socket.once('close', resolve)));
		// As with Docker, the answer is complete and the connection stays open.
		response.writeHead(409, {'content-length': '2'}).write('{}');
	});
	const error = await t.throwsAsync(connect().getExec('abc').start({hijack: true, stdin: true}));
	t.is(statusOf(error), 409);
	t.is((await Promise.all(closings)).length, 1);
});

test('a lab whose Docker falls silent ends, and whoever waits for its streams goes on', async t => {
	let speaks = true;
	const {connect} = await fakeDocker(t, (request, response) => {
		if (request.url?.includes('/events') === true) {
			response.writeHead(200).flushHeaders();
		} else if (speaks) {
			response.end('OK');
		}
	});
	const journal = openLiveJournal();
	const client = connect(SHORT);
	const panel = {guard: () => Promise.reject(new Error('No container starts here'))};
	const watch = await watchContainers(client, {run: 'r', nodes: new Map(), journal, panel});
	const output = await client.getEvents();
	const ended = new Promise(resolve => output.once('close', resolve));
	speaks = false;
	const error = await t.throwsAsync<RingproofError>(journal.pass(60_000));
	t.is(error.problems[0]?.code, 'docker-gone');
	await ended;
	watch.stop();
});
