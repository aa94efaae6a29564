import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';
import test, {type ExecutionContext} from 'ava';
import {EXIT} from '../../src/core/errors.ts';
import {toolVersion} from '../../src/cli/version.ts';
import {ringproofHere} from '../_support/cli.ts';

/** A registry whose newest version is this one; gives its address. */
async function registry(t: ExecutionContext, version: string): Promise<string> {
	const server = createServer(({url}, response) => {
		response.statusCode = url === '/ringproof/latest' ? 200 : 404;
		response.end(JSON.stringify({version}));
	});
	t.teardown(() => server.close());
	await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
	return `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

const ask = async (address: string) => ringproofHere(['update-check', '--registry', address]);

test('update-check compares this version with the newest of the registry', async t => {
	const installed = await toolVersion();
	const current = await ask(await registry(t, installed));
	t.is(current.exitCode, EXIT.ready);
	t.is(current.stdout.trim(), `${installed} is the newest version.`);
	const old = await ask(`${await registry(t, '10.0.0')}/`);
	t.is(old.exitCode, 1);
	t.is(old.stdout.trim(), `10.0.0 is out; this is ${installed}.`);
	t.is((await ask(await registry(t, '0.0.9'))).exitCode, EXIT.ready);
});

test('update-check says why a registry cannot be asked', async t => {
	const address = await registry(t, '1.0.0');
	const missing = await ask(`${address}/elsewhere`);
	t.is(missing.exitCode, EXIT.unavailable);
	t.regex(missing.stderr, /has no package `ringproof`/);
	const offline = await ask('http://nowhere.invalid');
	t.is(offline.exitCode, EXIT.unavailable);
	t.regex(offline.stderr, /cannot be queried: .*nowhere\.invalid.*\. Try again with a network/);
	t.is((await ask('nonsense')).exitCode, EXIT.unavailable);
});
