import {readdirSync, readFileSync} from 'node:fs';
import {pathToFileURL} from 'node:url';
import test from 'ava';

type Lock = {readonly packages: Readonly<Record<string, {readonly version?: string}>>};

const {FIRST_PACKAGES, lockOf} = (await import(
	pathToFileURL('lab/setup/first-packages.mjs').href
)) as {FIRST_PACKAGES: readonly string[]; lockOf: (lock: Lock) => Lock};

test('the first packages are all that the tool, the studio and the builder of its page import', t => {
	const filesIn = (folder: string) =>
		readdirSync(folder, {recursive: true, encoding: 'utf8'}).map(name => `${folder}/${name}`);
	const imported = [...filesIn('src'), ...filesIn('scripts/site'), 'scripts/build-site.mjs']
		.filter(name => /\.(tsx?|mjs)$/.test(name))
		.flatMap(name => [
			...readFileSync(name, 'utf8').matchAll(
				/(?:^import (?!type )[^;]*? from |\bimport\()'(?!node:)((?:@[\w-]+\/)?[a-z][\w.-]*)/gm,
			),
		])
		.map(([, name = '']) => name);
	t.deepEqual(
		[...new Set(imported)].filter(name => !FIRST_PACKAGES.includes(name)),
		[],
	);
});

test('their lock file has what they depend on, at the project’s versions, and no tools', t => {
	const whole = JSON.parse(readFileSync('package-lock.json', 'utf8')) as Lock;
	const {packages} = lockOf(whole);
	for (const path of ['node_modules/@esbuild/linux-x64', 'node_modules/decimal.js']) {
		t.is(packages[path]?.version, whole.packages[path]?.version ?? 'missing');
	}
	t.false('node_modules/typescript' in packages);
});
