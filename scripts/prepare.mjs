// npm runs this before it packs the checkout or installs it from git: the package needs the bundles, the studio's page and their licences.
import {createHash} from 'node:crypto';
import {existsSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {fileURLToPath} from 'node:url';
import {installPackages} from '../lab/setup/packages.mjs';
import {must} from '../lab/setup/shell.mjs';
import {build} from './build.mjs';
import {writeContents} from './release/contents.mjs';
import {packOnlyUsedDeclarations} from './release/declarations.mjs';
import {filesIn, versionOf} from './source-files.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

/** What the studio's page, the manual and the licences are made from. */
const FOLDERS = [
	'src',
	'scripts',
	'scenarios',
	'topology',
	'docs',
	'test/fixtures/reality/incidents',
];
const FILES = ['package.json', 'package-lock.json', 'LICENSE'];

/** One file of each step's result. */
const RESULTS = ['build/site/index.html', 'build/bom.cdx.json'];

/** npm runs this twice for one installation from git. The stamp holds the fingerprint of the sources and results of the last run. */
const STAMP = join(ROOT, 'build/.prepared');

// The outer npm's options arrive in the environment, and are not meant for the build's own packages.
for (const option of ['global', 'location', 'dry_run', 'omit', 'prefix']) {
	delete process.env[`npm_config_${option}`];
}
process.env.npm_config_include = 'dev';

await installPackages(ROOT);
await build(ROOT, {tests: false, types: false, declarations: true});
packOnlyUsedDeclarations(ROOT);
if (!existsSync(STAMP) || readFileSync(STAMP, 'utf8') !== fingerprint()) {
	rmSync(STAMP, {force: true});
	await must('building the studio', [process.execPath, 'scripts/build-site.mjs'], {cwd: ROOT});
	await writeContents(ROOT);
	writeFileSync(STAMP, fingerprint());
}

function fingerprint() {
	const paths = [...FILES, ...filesIn(ROOT, FOLDERS), ...RESULTS];
	const versions = paths.map(path => `${path} ${versionOf(join(ROOT, path))}`);
	return createHash('sha256').update(versions.join('\n')).digest('hex');
}
