/** Finds the tests near a change: those that use a changed file, then those that use these, and so on. */
import {existsSync, readFileSync} from 'node:fs';
import {posix} from 'node:path';
import {run} from '../../lab/setup/shell.mjs';
import {filesIn} from '../../scripts/source-files.mjs';
import {needsBundles} from './needs-bundles.mjs';

/** An import of types alone changes nothing at run time. */
const IMPORT =
	/\b(?:import|export)\s(?!type\b)(?:[^;'=]*?from\s)?'(\.[^']+)'|\bimport\('(\.[^']+)'/g;
const NAME_OR_PATH = /['`]([\w.:/-]+)(?:['`]|\$\{)/g;
/** As a test passes it, `['plan', …]`, or as a page shows it. */
const COMMAND = /\[\s*'([a-z-]+)'|\bringproof ([a-z-]+)/g;

/** A check, or another source of findings. */
const RULE = /^src\/judge\/(checks\/[\w-]+|scoring\/rules)\/(?!_|index\.)[\w-]+\.ts$/;
const RULE_ID = /\bid: '([\w:-]+)'/g;

/** These need a lab or many minutes. */
const LONG_SUITE = /^test\/(long|live|machine|contract)\//;
/** These start browsers or sweep over many inputs, so they are picked only if they use a changed file themselves. */
const SLOW = /^test\/(fuzz|hostile|studio)\//;
/** These try the whole product, so unit tests are nearly always nearer. They get turns of their own. */
const WHOLE_PRODUCT = /^test\/(cli|docs|reality)\//;
const UNIT_TESTS_PER_TURN = 2;
/** A file with these runs the simulator or searches for repairs, which takes seconds each time. */
const TAKES_SECONDS = /\b(?:advise|chaos|check|explore|prove)\(| \(long\)|_support\/long\.ts/;
/** A file's own tests come after the changed tests, and before all others that import it. */
const OWN_TEST_DISTANCE = 0.5;
/** The other tests of the folder that mirrors the file's follow at once, by however many imports they reach it. */
const MIRRORED_DISTANCE = 0.75;

/** Returns the tests to run in order, and the nearest ones of the long suites. */
export function relatedTests(changed, usersOf = readUsers()) {
	// Every judgement imports every rule. So a rule's own tests are only those that name or import it.
	const isNear = ([, imports]) =>
		imports <= 1 || !changed.every(file => RULE.test(file) || file.endsWith('.test.ts'));
	const tests = [...distances(usersOf, changed)]
		.filter(isNear)
		.filter(([file]) => file.endsWith('.test.ts') && existsSync(file))
		.map(([file, imports]) => ({
			file,
			imports,
			distance: Math.min(imports, distanceByName(file, changed)),
			isSlow: TAKES_SECONDS.test(readFileSync(file, 'utf8')),
			isLong: LONG_SUITE.test(file) || needsBundles(file),
			likeness: likeness(file, changed),
		}))
		.sort(
			(a, b) =>
				a.distance - b.distance ||
				a.imports - b.imports ||
				a.isSlow - b.isSlow ||
				b.likeness - a.likeness,
		);
	const isDirect = ({distance}) => distance <= 1;
	const quick = tests.filter(test => !test.isLong && (isDirect(test) || !SLOW.test(test.file)));
	const long = tests.filter(test => test.isLong && isDirect(test));
	return {files: inTurns(quick), long: long.map(({file}) => file)};
}

/** Returns how many steps of use lie between each file and the nearest changed one. */
export function distances(usersOf, changed) {
	const found = new Map(changed.map(file => [file, 0]));
	// What is added while the map is gone through has its turn, too.
	for (const [file, distance] of found) {
		for (const user of usersOf.get(file) ?? []) {
			if (!found.has(user)) found.set(user, distance + 1);
		}
	}
	return found;
}

function distanceByName(test, changed) {
	if (isOwnTest(test, changed)) return OWN_TEST_DISTANCE;
	const folder = posix.dirname(test);
	return changed.some(file => mirrorOf(file) === folder) ? MIRRORED_DISTANCE : Infinity;
}

/** The folder of `test` that mirrors a source's folder, or else the nearest one above it. */
function mirrorOf(file) {
	if (!file.startsWith('src/')) return undefined;
	let folder = posix.dirname(file).replace(/^src/, 'test');
	while (!existsSync(folder)) folder = posix.dirname(folder);
	return folder;
}

/** Whether a test is named after a changed file or its folder, or guards the registry that the file is in. */
function isOwnTest(test, changed) {
	const subject = test.replace(/^test/, 'src').replace(/(\/registry)?\.test\.ts$/, '');
	return changed.some(file => file.startsWith(`${subject}.`) || file.startsWith(`${subject}/`));
}

/** Tests mirror the source, so of two at the same distance the one whose path shares more words with a change is nearer. */
function likeness(test, changed) {
	const wordsOf = path => path.split('.')[0].split(/[/-]/).slice(1);
	const words = new Set(changed.flatMap(wordsOf));
	return wordsOf(test).filter(word => words.has(word)).length;
}

/** Changed tests and a file's own come first. Then each turn has the next unit tests, and the next test of each folder that tries the whole product. */
function inTurns(nearestFirst) {
	const taken = new Map();
	const turnOf = ({file, distance}) => {
		if (distance < 1) return -1;
		const folder = WHOLE_PRODUCT.exec(file)?.[1];
		const place = taken.get(folder) ?? 0;
		taken.set(folder, place + 1);
		return folder === undefined ? Math.floor(place / UNIT_TESTS_PER_TURN) : place;
	};
	return nearestFirst
		.map(test => ({file: test.file, turn: turnOf(test)}))
		.sort((a, b) => a.turn - b.turn)
		.map(({file}) => file);
}

/** The files that can bear on a test. */
export function projectFiles() {
	const folders = ['src', 'test', 'scripts', 'lab', 'docs', 'scenarios', 'topology'];
	return ['README.md', 'CONTRIBUTING.md', 'package.json', ...filesIn('.', folders)];
}

/** Maps each file to its users: code that imports it, tests that name it, and for a command the tests and pages that call it. */
export function readUsers() {
	const files = projectFiles();
	const named = filesByName(files);
	const commands = new Map(
		files
			.filter(file => file.endsWith('.command.ts'))
			.map(file => [posix.basename(file, '.command.ts'), file]),
	);
	const usersOf = new Map();
	for (const file of files.filter(one => /^(?!test\/fixtures).*\.(tsx?|mjs|md)$/.test(one))) {
		const text = readFileSync(file, 'utf8');
		const found = pattern => [...text.matchAll(pattern)].map(match => match[1] ?? match[2]);
		const callsCommands = file.endsWith('.md') || text.includes('_support/cli.ts');
		const used = [
			...found(IMPORT).map(path => sourceOf(posix.join(file, '..', path))),
			...(file.startsWith('test/') ? found(NAME_OR_PATH).flatMap(named) : []),
			...(callsCommands ? found(COMMAND).flatMap(name => commands.get(name) ?? []) : []),
		];
		for (const one of new Set(used)) addTo(usersOf, one, file);
	}
	for (const file of files.filter(one => one.startsWith('scenarios/'))) {
		addTo(usersOf, file, 'src/engines/scenario/shipped-texts.ts');
	}
	return usersOf;
}

/** Scripts import the compiled code. */
const sourceOf = path => path.replace(/^build\/(.*)\.js$/, '$1.ts');

/** Returns a look-up by a file's path, by a folder of data or pages, or by the name of a shipped design, a scenario or a rule. */
function filesByName(files) {
	const byName = new Map();
	for (const file of files) {
		addTo(byName, file, file);
		if (/^(topology|scenarios)\//.test(file)) addTo(byName, posix.basename(file, '.yaml'), file);
		if (RULE.test(file)) {
			for (const [, id] of readFileSync(file, 'utf8').matchAll(RULE_ID)) addTo(byName, id, file);
		}
		if (file.endsWith('.ts')) continue;
		for (let folder = posix.dirname(file); folder !== '.'; folder = posix.dirname(folder)) {
			if (folder !== 'test' && folder !== 'src') addTo(byName, folder, file);
		}
	}
	return name => byName.get(name.replace(/\/$/, '')) ?? [];
}

function addTo(lists, key, value) {
	if (!lists.has(key)) lists.set(key, []);
	lists.get(key).push(value);
}

/** Since the branch left its upstream, or else `main`; committed or not. */
export async function changedFiles() {
	const lists = await Promise.all([
		run('git', ['diff', '--name-only', await branchPoint()]),
		run('git', ['ls-files', '--others', '--exclude-standard']),
	]);
	const failed = lists.find(({code}) => code !== 0);
	if (failed)
		throw new Error(`Git cannot tell what has changed, so name the files: ${failed.output}`);
	return lists.flatMap(({output}) => output.split('\n')).filter(name => name !== '');
}

async function branchPoint() {
	for (const branch of ['@{upstream}', 'main']) {
		const {code, output} = await run('git', ['merge-base', 'HEAD', branch]);
		if (code === 0) return output.trim();
	}
	return 'HEAD';
}
