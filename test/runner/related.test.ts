import {pathToFileURL} from 'node:url';
import test from 'ava';
import {readFileSync} from 'node:fs';

type Users = ReadonlyMap<string, readonly string[]>;
type Related = {readonly files: readonly string[]; readonly long: readonly string[]};

const {distances, readUsers, relatedTests} = (await import(
	pathToFileURL('test/runner/related.mjs').href
)) as {
	distances: (usersOf: Users, changed: readonly string[]) => ReadonlyMap<string, number>;
	readUsers: () => Users;
	relatedTests: (changed: readonly string[], usersOf: Users) => Related;
};

const users = readUsers();

/** About as many files as a small machine gets through in the minute. This file names the changed ones, so it is left out. */
const firstFor = (...changed: string[]): readonly string[] =>
	relatedTests(changed, users)
		.files.filter(file => !file.endsWith('related.test.ts'))
		.slice(0, 6);

test('what imports a changed file comes before what imports only that, and a circle ends', t => {
	const usersOf = new Map([
		['core', ['check', 'core.test']],
		['check', ['check.test', 'core']],
		['other', ['other.test']],
	]);
	t.deepEqual(Object.fromEntries(distances(usersOf, ['core'])), {
		core: 0,
		check: 1,
		'core.test': 1,
		'check.test': 2,
	});
});

test('a command’s tests are near it, although they only start the program', t => {
	t.true(firstFor('src/cli/compare/compare.command.ts').includes('test/cli/compare.test.ts'));
});

test('a check’s own tests come first: those of its category and of the registry', t => {
	const changed = ['src/judge/checks/quorum/even-votes.ts', 'src/judge/checks/index.ts'];
	t.deepEqual(
		firstFor(...changed)
			.slice(0, 2)
			.sort(),
		['test/judge/checks/quorum.test.ts', 'test/judge/checks/registry.test.ts'],
	);
});

test('of equally near tests the quick one comes first, and one that needs the bundles is not run', t => {
	const [slow, quick, packed] = [
		'test/judge/checks/findings.test.ts',
		'test/judge/checks/registry.test.ts',
		'test/docs/library.test.ts',
	] as const;
	t.deepEqual(relatedTests(['findings'], new Map([['findings', [slow, quick, packed]]])), {
		files: [quick, slow],
		long: [packed],
	});
});

test('the tests of the mirrored folder come first, however far they are by imports', t => {
	const first = firstFor('src/judge/expectations/first-loss.ts');
	t.true(first.includes('test/judge/expectations/one-span.test.ts'));
	t.regex(first[0] ?? '', /^test\/judge\/expectations\//);
});

test('after its own tests, a change of the verdict reaches the command line, the manual and the known cases', t => {
	const folders = relatedTests(['src/judge/scoring/judge.ts'], users)
		.files.filter(file => !/^test\/(judge\/scoring|runner)\//.test(file))
		.slice(0, 6)
		.map(file => file.split('/')[1]);
	t.deepEqual(
		['cli', 'docs', 'reality'].filter(folder => !folders.includes(folder)),
		[],
	);
});

test('a change of one rule runs only the tests that name or import it', t => {
	const rule = 'src/judge/checks/storage/monitors-odd.ts';
	const {files} = relatedTests([rule], users);
	t.true(files.length > 0);
	t.deepEqual(
		files.filter(file => !readFileSync(file, 'utf8').includes('monitors-odd')),
		[],
	);
});

test('pages and fixtures lead to the tests that read them', t => {
	t.true(firstFor('README.md').includes('test/docs/readme.test.ts'));
	t.true(firstFor('docs/architecture.md').includes('test/docs/pages.test.ts'));
	const fixture = [...users.keys()].find(file => file.startsWith('test/fixtures/reality/')) ?? '';
	t.true(firstFor(fixture).includes('test/reality/designs.test.ts'));
});

test('a changed test comes first, and one of a long suite is named and not run', t => {
	const changed = ['src/core/errors.ts', 'test/cli/usage.test.ts', 'test/live/bfd.test.ts'];
	const {files, long} = relatedTests(changed, users);
	t.is(files[0], 'test/cli/usage.test.ts');
	t.true(long.includes('test/live/bfd.test.ts'));
	t.false(files.includes('test/live/bfd.test.ts'));
});
