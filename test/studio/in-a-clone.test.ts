/** The studio in a clone, where `npm start` has built the tool but not the page. */
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {cp, readdir, symlink} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import test from 'ava';
import {ownFolder} from '../_support/folder.ts';

/** These find the clone by their own paths, so they cannot be links. */
const COPIED = ['package.json', 'scripts', 'build/src', 'build/scripts', 'build/site/towns.txt'];

test('the first `studio` builds its page, and serves it (long)', async t => {
	t.timeout(600_000);
	const clone = await ownFolder(t);
	const filter = (path: string) => !/src.(bundle|library)$|\.(map|d\.ts)$/.test(path);
	for (const path of COPIED) await cp(path, join(clone, path), {recursive: true, filter});
	for (const name of await readdir('.')) {
		if (!COPIED.some(path => path.startsWith(name))) {
			await symlink(resolve(name), join(clone, name));
		}
	}

	const main = join(clone, 'build/src/cli/main.js');
	const studio = spawn(process.execPath, [main, 'studio', '--no-open', '--port', '0']);
	t.teardown(() => studio.kill());
	let messages = '';
	studio.stderr.on('data', (chunk: Buffer) => (messages += chunk.toString()));
	const [printed] = (await Promise.race([
		once(studio.stdout, 'data'),
		once(studio, 'close'),
	])) as unknown[];
	t.regex(String(printed), /^http:/, messages);

	const response = await fetch(new URL('main.js', String(printed).trim()));
	t.is(response.status, 200);
	t.regex(messages, /Building the studio’s page/);
});
