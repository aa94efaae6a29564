/** `ringproof studio` answers this machine's own browser, and nobody else. */
import {request} from 'node:http';
import test, {type ExecutionContext} from 'ava';
import type {StartLab} from '../../src/studio/server/live-room.ts';
import {startStudio, type Studio} from '../../src/studio/server/server.ts';

const noLab: StartLab = () => Promise.reject(new Error('No lab here'));

async function started(t: ExecutionContext, startLab = noLab): Promise<Studio> {
	const readPage = (name: string): Promise<Uint8Array> =>
		name === 'index.html'
			? Promise.resolve(Buffer.from('<html lang="en"><title>page</title></html>'))
			: Promise.reject(new Error(name));
	const studio = await startStudio({
		readPage,
		readDesign: () => Promise.resolve('name: mine'),
		port: 0,
		startLab,
	});
	t.teardown(studio.close);
	return studio;
}

type Asked = {readonly status: number | undefined; readonly body: string};

/** As `fetch`, which lets nobody choose the host's name. */
function ask(address: string, headers: Readonly<Record<string, string>> = {}): Promise<Asked> {
	return new Promise((resolve, reject) => {
		request(address, {headers}, response => {
			let body = '';
			response.setEncoding('utf8').on('data', (part: string) => (body += part));
			response.on('end', () => {
				resolve({status: response.statusCode, body});
			});
		})
			.on('error', reject)
			.end();
	});
}

test('the page comes with its mark, and with the design that the command was given', async t => {
	const {address} = await started(t);
	t.regex((await ask(address)).body, /<html data-studio /);
	t.deepEqual(JSON.parse((await ask(`${address}studio.json`)).body), {design: 'name: mine'});
});

test('without the secret, from another page or under another name there is nothing', async t => {
	const {address} = await started(t);
	const {origin, port} = new URL(address);
	const refused = [
		await ask(`${origin}/`),
		await ask(`${origin}/guess/studio.json`),
		await ask(`${address}studio.json`, {origin: 'https://example.org'}),
		await ask(`${address}studio.json`, {host: `evil.example:${port}`}),
	];
	t.deepEqual(
		refused.map(({status, body}) => [status, body]),
		refused.map(() => [403, '']),
	);
	t.is((await ask(`${address}studio.json`, {origin})).status, 200);
});

test('copied links lead to the static page, which has neither the design nor the lab', async t => {
	const shared = `${new URL((await started(t)).address).origin}/shared/`;
	t.regex((await ask(shared)).body, /<html lang/);
	t.deepEqual(
		[(await ask(`${shared}studio.json`)).status, (await ask(`${shared}live`)).status],
		[404, 404],
	);
	t.is((await fetch(`${shared}live`, {method: 'POST', body: '{}'})).status, 403);
});

test('no file outside the page is handed out', async t => {
	const {address} = await started(t);
	for (const path of [
		'..%2fpackage.json',
		'designs/..%2f..%2fpackage.json',
		'.hidden',
		'etc/passwd',
	]) {
		t.is((await ask(address + path)).status, 404, path);
	}
});

test('the page learns why there is no lab', async t => {
	const {address} = await started(t);
	const stream = await fetch(`${address}live`);
	await fetch(`${address}live`, {method: 'POST', body: JSON.stringify({design: 'x'})});
	const reader = stream.body?.pipeThrough(new TextDecoderStream()).getReader();
	let received = '';
	while (!received.includes('data: ')) {
		received += (await reader?.read())?.value ?? '';
	}
	t.regex(received, /"kind":"failed","message":"No lab here"/);
	await reader?.cancel();
});

test('a port that is in use is no bug of Ringproof', async t => {
	const options = {
		readPage: () => Promise.resolve(new Uint8Array()),
		readDesign: () => Promise.resolve(null),
		startLab: () => Promise.resolve(),
	};
	const first = await startStudio({...options, port: 0});
	t.teardown(first.close);
	await t.throwsAsync(startStudio({...options, port: Number(new URL(first.address).port)}), {
		message: /Port \d+ is in use/,
	});
});
