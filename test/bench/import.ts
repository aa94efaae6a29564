/**
 * The processor time of `import 'ringproof'` in the packed and unpacked package, this build beside an old one.
 *
 *   npm run bench import                          builds the old revision first
 *   npm run bench import -- --old ../released     another revision, or the folder of a built checkout
 *   npm run bench import -- --pairs 21            how often each is measured, in turns; default 11
 */
import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, symlinkSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {parseArgs} from 'node:util';
import {LAST_RELEASE} from '../released/_support/releases.ts';
import {builtFolder} from './_support/built-folder.ts';

const {values: options} = parseArgs({
	options: {old: {type: 'string', default: LAST_RELEASE}, pairs: {type: 'string', default: '11'}},
});

/** The start of Node.js counts, as it does for a user. */
const PROGRAM = `await import('ringproof');
	const {user, system} = process.cpuUsage();
	console.log((user + system) / 1000);`;

const scratch = mkdtempSync(join(tmpdir(), 'ringproof-import-'));
try {
	const [newFolder, oldFolder] = [install('.', 'new'), install(builtFolder(options.old), 'old')];
	const pairs = Array.from({length: Number(options.pairs)}, () => ({
		newMs: importMs(newFolder),
		oldMs: importMs(oldFolder),
	}));
	const ratios = pairs.map(({newMs, oldMs}) => newMs / oldMs);
	const lines = [
		`Node.js ${process.versions.node}, user and system time, medians of ${pairs.length} pairs`,
		`new    ${median(pairs.map(({newMs}) => newMs)).toFixed(0)} ms`,
		`old    ${median(pairs.map(({oldMs}) => oldMs)).toFixed(0)} ms`,
		`ratio  ${median(ratios).toFixed(2)} (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`,
	];
	process.stdout.write(`${lines.join('\n')}\n`);
} finally {
	rmSync(scratch, {recursive: true, force: true});
}

/** Returns a user's folder that has the package of this checkout. The checkout lends it the dependencies. */
function install(checkout: string, name: string): string {
	const folder = join(scratch, name);
	const unpacked = join(folder, 'node_modules/ringproof');
	mkdirSync(unpacked, {recursive: true});
	const pack = ['pack', '--silent', '--ignore-scripts', '--pack-destination', folder];
	const said = execFileSync('npm', pack, {cwd: checkout, encoding: 'utf8'});
	const tarball = join(folder, said.trim().split('\n').at(-1) ?? '');
	execFileSync('tar', ['-xzf', tarball, '-C', unpacked, '--strip-components=1']);
	symlinkSync(resolve(checkout, 'node_modules'), join(unpacked, 'node_modules'));
	return folder;
}

function importMs(cwd: string): number {
	const args = ['--input-type=module', '--eval', PROGRAM];
	return Number(execFileSync(process.execPath, args, {cwd, encoding: 'utf8'}));
}

function median(values: readonly number[]): number {
	return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;
}
