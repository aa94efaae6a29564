/**
 * Brings `build/` up to date. `npm run build`, set-up and every way to run a test come here, so a call that finds nothing to do
 * only lists the sources. Plain Node without dependencies, because set-up imports it before it has installed any.
 */
import {createHash} from 'node:crypto';
import {existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {run, say, seconds, SetupError} from '../lab/setup/shell.mjs';
import {filesIn, versionOf} from './source-files.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

const COMPILED_FOLDERS = ['src', 'test', 'scripts'];
const SETTINGS = ['package.json', 'package-lock.json', 'tsconfig.json'];

/** The modules that are written before each compilation, and the script that writes each. */
export const GENERATED = {
	'src/engines/scenario/shipped-texts.ts': 'scripts/shipped-scenarios.mjs',
	'src/report/picture/icon-elements.ts': 'scripts/icons.mjs',
};

/** What scripts/bundle.mjs writes. */
const BUNDLES = ['build/src/bundle', 'build/src/library'];

/**
 * Of these folders, a package has only the declarations, because the bundles hold their code. Patterns in package.json's `files` would
 * do the same, but npm 12 makes a rule of each file that they match, and then takes minutes to pack.
 */
const NOT_PACKED = ['*.js.map', '/{app,engines,judge,model,operations,report}/**/*.js'];

/** Each holds the fingerprint of the sources that its step last succeeded with. */
const BUILT_STAMP = 'build/.sources';
const BUNDLED_STAMP = 'build/.bundled';

const LOCK = 'build/.lock';
const LOCK_POLL_MS = 200;

/**
 * Builds if a source has changed since the last build. Of several calls at once, one builds and the others wait for it.
 * With `bundles: false` it only compiles, and removes bundles that are out of date.
 */
export async function build(root = ROOT, {bundles = true} = {}) {
	const isBuilt = sources => isCompiled(root, sources) && (!bundles || isBundled(root, sources));
	if (isBuilt(sourcesOf(root))) return;
	await lock(join(root, LOCK));
	try {
		// The sources are listed before they are compiled, so an edit during the build leads to another one.
		const sources = sourcesOf(root);
		if (!isBuilt(sources)) await rebuild(root, sources, {bundles});
	} finally {
		rmSync(join(root, LOCK), {force: true});
	}
}

/** Builds, or ends the process with the compiler's errors. */
export async function buildOrExit(options) {
	try {
		await build(ROOT, options);
	} catch (error) {
		if (!(error instanceof SetupError)) throw error;
		console.error(`${error.log}\n${error.message}`);
		process.exit(1);
	}
}

async function rebuild(root, {all, product}, {bundles}) {
	const startMs = performance.now();
	const node = async (what, script) => {
		const {code, output} = await run(process.execPath, [script], {cwd: root});
		if (code !== 0) throw new SetupError(`${what} failed`, {log: output.trimEnd()});
	};
	say('compiling');
	rmSync(join(root, BUILT_STAMP), {force: true});
	await Promise.all(Object.entries(GENERATED).map(([file, script]) => node(file, script)));
	await node('compiling', 'node_modules/typescript/bin/tsc');
	removeOrphans(root);
	writeFileSync(join(root, 'build/src/.npmignore'), `${NOT_PACKED.join('\n')}\n`);
	await node('the table of towns', 'build/scripts/town-table.js');
	if (isBundled(root, {product})) {
		markBundleCurrent(root);
	} else {
		for (const path of [BUNDLED_STAMP, ...BUNDLES])
			rmSync(join(root, path), {recursive: true, force: true});
		if (bundles) {
			await node('bundling', 'scripts/bundle.mjs');
			writeFileSync(join(root, BUNDLED_STAMP), product);
		}
	}
	writeFileSync(join(root, BUILT_STAMP), all);
	say(`compiled in ${seconds(startMs)}`);
}

/** Returns the fingerprints of all that a build reads, and of that without the tests. */
function sourcesOf(root) {
	const isTest = path => path.startsWith('test/');
	const sources = [...SETTINGS, ...filesIn(root, [...COMPILED_FOLDERS, 'scenarios'])]
		.filter(path => !(path in GENERATED) && (!isTest(path) || /\.(ts|json)$/.test(path)))
		.map(path => `${path} ${versionOf(join(root, path))}`);
	const hash = lines => createHash('sha256').update(lines.join('\n')).digest('hex');
	return {all: hash(sources), product: hash(sources.filter(line => !isTest(line)))};
}

function isCompiled(root, {all}) {
	const hasTowns = existsSync(join(root, 'build/site/towns.txt'));
	return textOf(join(root, BUILT_STAMP)) === all && hasTowns;
}

function isBundled(root, {product}) {
	const hasBundles = BUNDLES.every(folder => existsSync(join(root, folder)));
	return textOf(join(root, BUNDLED_STAMP)) === product && hasBundles;
}

/** The command line passes over a bundle that is older than the last compilation, also one of tests alone. */
function markBundleCurrent(root) {
	const now = new Date();
	for (const path of filesIn(root, BUNDLES)) utimesSync(join(root, path), now, now);
}

/** The compiler keeps what it made of a file that has since been deleted or renamed, and a room would still run such a test. */
function removeOrphans(root) {
	const folders = COMPILED_FOLDERS.map(folder => `build/${folder}`);
	for (const path of filesIn(root, folders)) {
		const stem = /^build\/(.+?)\.(?:js|js\.map|d\.ts)$/.exec(path)?.[1];
		if (stem === undefined || BUNDLES.some(folder => path.startsWith(`${folder}/`))) continue;
		const hasSource = ['ts', 'tsx'].some(type => existsSync(join(root, `${stem}.${type}`)));
		if (!hasSource) rmSync(join(root, path));
	}
}

/** The file holds its owner's process id, so the lock of a build that was killed is taken over. */
async function lock(file) {
	mkdirSync(join(file, '..'), {recursive: true});
	for (let attempt = 0; ; attempt++) {
		try {
			writeFileSync(file, String(process.pid), {flag: 'wx'});
			return;
		} catch (error) {
			if (error.code !== 'EEXIST') throw error;
		}
		// An owner writes its id right after it has created the file.
		await setTimeout(LOCK_POLL_MS);
		const owner = textOf(file);
		if (owner === undefined) continue;
		if (!isAnotherProcess(Number(owner))) rmSync(file, {force: true});
		else if (attempt === 0) say(`waiting for the build of process ${owner}, which holds ${LOCK}`);
	}
}

function isAnotherProcess(pid) {
	try {
		return pid > 0 && pid !== process.pid && process.kill(pid, 0);
	} catch (error) {
		return error.code === 'EPERM';
	}
}

function textOf(file) {
	try {
		return readFileSync(file, 'utf8');
	} catch (error) {
		if (error.code === 'ENOENT') return undefined;
		throw error;
	}
}

if (resolve(process.argv[1] ?? '') === fileURLToPath(import.meta.url)) {
	await buildOrExit({bundles: !process.argv.includes('--no-bundles')});
}
