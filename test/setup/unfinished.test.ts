/** The command line in a checkout whose set-up has ended early. */
import {spawnSync} from 'node:child_process';
import {cp, mkdir, symlink, writeFile} from 'node:fs/promises';
import {dirname, join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import test, {type ExecutionContext} from 'ava';
import {EXIT} from '../../src/core/errors.ts';
import {ownFolder} from '../_support/folder.ts';

const {FIRST_PACKAGES} = (await import(pathToFileURL('lab/setup/first-packages.mjs').href)) as {
	FIRST_PACKAGES: readonly string[];
};

const COPIED = ['package.json', 'lab/image', 'scripts/build.mjs', 'build/src'];
const STAMPS = ['build/.transpiled', 'build/.generated', 'node_modules/.package-lock.json'];
const ONE_LINE = /^error\[not-installed\]: .* Run `npm run build` in .*\n$/;

/** Copies the compiled tool without its bundles and its packages. */
async function bareCheckout(t: ExecutionContext): Promise<string> {
	const root = await ownFolder(t);
	const filter = (path: string) => !/src.(bundle|library)$|\.(map|d\.ts)$/.test(path);
	for (const path of COPIED) await cp(path, join(root, path), {recursive: true, filter});
	return root;
}

test('without all its packages, a command works or says in one line how to get them (long)', async t => {
	t.timeout(120_000);
	const root = await bareCheckout(t);
	const ringproof = (...args: string[]) =>
		spawnSync(process.execPath, [join(root, 'build/src/cli/main.js'), ...args], {
			encoding: 'utf8',
			env: {...process.env, DOCKER_HOST: `unix://${root}/no-daemon.sock`},
		});
	const withoutAny = ringproof('--version');
	t.is(withoutAny.status, EXIT.unavailable);
	t.regex(withoutAny.stderr, ONE_LINE);

	for (const name of FIRST_PACKAGES.filter(each => each !== 'dockerode')) {
		await mkdir(dirname(join(root, 'node_modules', name)), {recursive: true});
		await symlink(resolve('node_modules', name), join(root, 'node_modules', name));
	}
	for (const stamp of STAMPS) await writeFile(join(root, stamp), '');
	t.is(ringproof('--version').status, 0);
	const needsDocker = ringproof('prove', 'topology/gallery/three-mini-pcs.yaml', '--quiet');
	t.is(needsDocker.status, EXIT.unavailable);
	t.regex(needsDocker.stderr, ONE_LINE);
});
