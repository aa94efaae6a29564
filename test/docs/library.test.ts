import {execFile} from 'node:child_process';
import {copyFile, readFile, writeFile} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {ownFolder} from '../_support/folder.ts';
import {userFolder} from '../_support/user-folder.ts';

const run = promisify(execFile);

test('the test that the page shows passes from the packed tool, and its types are those of the functions', async t => {
	t.timeout(900_000);
	const folder = await ownFolder(t);
	await userFolder(folder, ['ava', '@types/node']);
	const page = await readFile('docs/reference/library.md', 'utf8');
	const [, example = ''] = /^```js\n([^]*?)^```/m.exec(page) ?? [];
	t.regex(example, /from 'ringproof'/);
	await writeFile(join(folder, 'cluster.test.js'), example);
	await copyFile('topology/reference-three-node.yaml', join(folder, 'cluster.yaml'));
	const ava = resolve('node_modules/ava/entrypoints/cli.mjs');
	const {stdout} = await run(process.execPath, [ava, '--timeout=14m', 'cluster.test.js'], {
		cwd: folder,
	});
	t.regex(stdout, /our cluster survives any single failure/);
	t.regex(stdout, /1 test passed/);

	const [, script = ''] = /^```js\n(import assert[^]*?)^```/m.exec(page) ?? [];
	const [scenario = ''] =
		/^schemaVersion: 2\ntitle: Any node loses power\n[^`]+/m.exec(
			await readFile('docs/reference/ci.md', 'utf8'),
		) ?? [];
	await writeFile(join(folder, 'chaos.js'), script);
	await writeFile(join(folder, 'any-node-dies.yaml'), scenario);
	t.is((await run(process.execPath, ['chaos.js'], {cwd: folder})).stderr, '');
	t.regex(await readFile(join(folder, 'junit.xml'), 'utf8'), /tests="4" failures="0" errors="0"/);

	const typed = `import {prove} from 'ringproof';
		export const verdict: 'ready' | 'ready-with-risks' | 'inconclusive' | 'not-ready' =
			(await prove('')).result.verdict;
		// @ts-expect-error -- a seed is a number, which only real types know
		await prove('', {seed: 'one'});`;
	await writeFile(join(folder, 'typed.ts'), typed);
	const options = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext'];
	const tsc = resolve('node_modules/typescript/bin/tsc');
	await t.notThrowsAsync(
		run(process.execPath, [tsc, ...options, '--target', 'es2023', 'typed.ts'], {cwd: folder}),
	);
});
