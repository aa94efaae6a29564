/** The committed source, installed as users install it, works outside the checkout. */
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import {readdir, rm, writeFile} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import {promisify} from 'node:util';
import test, {type ExecutionContext} from 'ava';
import {ownFolder} from '../_support/folder.ts';

const run = promisify(execFile);

const INSTALL = ['install', '--prefer-offline', '--no-audit'];

/** `tool` is the installed command, and `home` the folder of its package. */
async function use(t: ExecutionContext, tool: string, home: string) {
	const cwd = await ownFolder(t);
	const design = join(home, 'topology/gallery/three-mini-pcs.yaml');
	const {stdout} = await run(tool, ['prove', design, '--engine', 'simulator', '--json'], {cwd});
	t.like(JSON.parse(stdout), {verdict: 'ready'});

	const studio = spawn(tool, ['studio', '--no-open'], {cwd});
	t.teardown(() => void studio.kill());
	const said = await Promise.race([once(studio.stdout, 'data'), once(studio, 'exit')]);
	const address = String(said[0]).trim();
	t.regex(await (await fetch(address)).text(), /<title>.*Ringproof/);
	t.true((await fetch(new URL('main.js', address))).ok);
}

test('a package installed from git proves a design and serves the studio', async t => {
	t.timeout(1_200_000);
	const cwd = await ownFolder(t);
	await writeFile(join(cwd, 'package.json'), '{}');
	await run('npm', [...INSTALL, '--allow-git=root', `git+file://${resolve('.')}`], {cwd});
	await use(t, join(cwd, 'node_modules/.bin/ringproof'), join(cwd, 'node_modules/ringproof'));
});

test('so does one packed in a fresh clone, and installed under a prefix', async t => {
	t.timeout(1_200_000);
	const folder = await ownFolder(t);
	const clone = join(folder, 'clone');
	await run('git', ['clone', '--quiet', resolve('.'), clone]);
	await run('npm', ['pack', '--silent', '--pack-destination', folder], {cwd: clone});
	await rm(clone, {recursive: true});
	const [packed = ''] = await readdir(folder);
	await run('npm', [
		...INSTALL,
		'--ignore-scripts',
		'--global',
		'--prefix',
		folder,
		join(folder, packed),
	]);
	await use(t, join(folder, 'bin/ringproof'), join(folder, 'lib/node_modules/ringproof'));
});
