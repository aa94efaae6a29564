/** The build in a small checkout, with the real compiler. */
import {existsSync, readdirSync} from 'node:fs';
import {mkdir, readFile, rename, rm, symlink, writeFile} from 'node:fs/promises';
import {dirname, join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import test from 'ava';
import {ownFolder} from '../_support/folder.ts';

const {build, GENERATED} = (await import(pathToFileURL('scripts/build.mjs').href)) as {
	build: (root: string, options?: Record<string, boolean>) => Promise<void>;
	GENERATED: Readonly<Record<string, string>>;
};

const compilerOptions = {
	rootDir: '.',
	outDir: 'build',
	declaration: true,
	incremental: true,
	tsBuildInfoFile: 'build/.tsbuildinfo',
	emitDeclarationOnly: true,
	allowImportingTsExtensions: true,
	lib: ['es5'],
	types: [],
};

const CHECKOUT = {
	...Object.fromEntries(Object.entries(GENERATED).flatMap(files => files.map(file => [file, '']))),
	'tsconfig.json': JSON.stringify({compilerOptions, include: ['src', 'test', 'scripts']}),
	'package.json': '{"type": "module"}',
	'scripts/town-table.ts': '',
	'build/site/towns.txt': '',
	'scripts/bundle.mjs': `import fs from 'node:fs';
		for (const name of ['bundle', 'library']) fs.mkdirSync('build/src/' + name, {recursive: true});
		fs.appendFileSync('bundled.log', 'x');`,
	'src/votes.ts': 'export const votes: number = 3;',
	'test/old.test.ts': 'export {};',
};

test('a build follows edits and deletions, stays failed until it is repaired, and is otherwise not repeated', async t => {
	t.timeout(300_000);
	const root = await ownFolder(t);
	const write = async (path: string, text: string): Promise<void> => {
		await mkdir(dirname(join(root, path)), {recursive: true});
		await writeFile(join(root, path), text);
	};
	const read = (path: string): Promise<string> => readFile(join(root, path), 'utf8');
	await Promise.all(Object.entries(CHECKOUT).map(([path, text]) => write(path, text)));
	await symlink(resolve('node_modules'), join(root, 'node_modules'));
	// A build that was killed has left its lock. No process has such an id.
	await write('build/.lock', String(2 ** 30));
	await build(root);
	t.true(existsSync(join(root, 'build/test/old.test.js')));

	await rm(join(root, 'test/old.test.ts'));
	await build(root);
	t.false(existsSync(join(root, 'build/test/old.test.js')));
	t.is(await read('bundled.log'), 'x');

	await write('src/votes.ts', 'export const votes: number = "five";');
	await t.throwsAsync(build(root));
	await t.throwsAsync(build(root));

	await write('src/votes.ts', 'export const votes: number = 5;');
	await build(root);
	t.regex(await read('build/src/votes.js'), /votes = 5/);
	t.is(await read('bundled.log'), 'xx');

	await write('src/votes.ts', 'export const votes: number = 7;');
	await build(root, {bundles: false});
	t.regex(await read('build/src/votes.js'), /votes = 7/);
	t.false(existsSync(join(root, 'build/src/library')));
	await build(root);
	t.is(await read('bundled.log'), 'xxx');

	// A quick build runs what has a wrong type, and the next whole one still finds it.
	const quick = {tests: false, types: false, bundles: false};
	await write('src/votes.ts', 'export const votes: string = 9;');
	await write('test/new.test.ts', "import {votes} from '../src/votes.ts';\nexport {votes};");
	await build(root, quick);
	t.regex(await read('build/src/votes.js'), /votes = 9/);
	t.false(existsSync(join(root, 'build/src/bundle')));
	t.false(existsSync(join(root, 'build/test/new.test.js')));
	await t.throwsAsync(build(root), {message: 'checking the types failed'});
	t.regex(await read('build/test/new.test.js'), /from "..\/src\/votes.js"/);

	await write('src/votes.ts', 'export const votes = ;');
	await t.throwsAsync(build(root, quick), {message: 'compiling failed'});
	await t.throwsAsync(build(root, quick));
	await write('src/votes.ts', 'export const votes = 11;');
	await build(root);
	t.regex(await read('build/src/votes.js'), /votes = 11/);

	// A source that was away during a quick build gets its declaration back, although its text and its time are the same.
	await rename(join(root, 'src/votes.ts'), join(root, 'aside'));
	await build(root, quick);
	await rename(join(root, 'aside'), join(root, 'src/votes.ts'));
	await build(root);
	t.regex(await read('build/src/votes.d.ts'), /votes = 11/);

	// An import may be written before its file. A text that only looks like one stays as it is.
	await write(
		'src/early.ts',
		'import "./late.ts";\nexport const text = `${1}\nimport "./votes.ts"`;',
	);
	await build(root, quick);
	await write('src/late.ts', 'export {};');
	await build(root);
	t.regex(await read('build/src/early.js'), /^import ".\/late.js";[^]*^import ".\/votes.ts"/m);

	await rm(join(root, 'node_modules'));
	await t.notThrowsAsync(build(root));
});

test('every configuration of AVA builds first', async t => {
	const names = readdirSync('test/ava').filter(name => name.endsWith('.config.js'));
	const texts = await Promise.all(names.map(name => readFile(`test/ava/${name}`, 'utf8')));
	const builds = /^import (base from '.*\.config\.js'|'.*\/fresh-build\.js');$/m;
	t.regex(await readFile('ava.config.js', 'utf8'), builds);
	t.deepEqual(
		names.filter((_, index) => !builds.test(texts[index] ?? '')),
		[],
	);
});
