/** A full disk costs no result, and never looks like success. */
import {execFile} from 'node:child_process';
import {mkdir, readdir, readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {MAIN, ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {OWN_STEADY_STATE} from '../_support/own-scenarios.ts';

const DESIGN = 'topology/openvpn-two-node.yaml';
const UNAVAILABLE = 69;

/** The command's exit code and standard error; its standard output goes where the line of shell sends it. */
async function shell(
	line: string,
	...words: readonly string[]
): Promise<{code: number; stderr: string}> {
	try {
		const {stderr} = await promisify(execFile)('bash', [
			'-c',
			line,
			'bash',
			process.execPath,
			MAIN,
			...words,
		]);
		return {code: 0, stderr};
	} catch (error) {
		return error as {code: number; stderr: string};
	}
}

test('half a document is no success (long)', async t => {
	const file = join(await ownFolder(t), 'result.json');
	// The limit on a file's size lets the first 16 KiB through, as a disk does that fills up meanwhile.
	const cut = await shell('ulimit -f 16; "$1" "$2" check "$3" --json >"$4"', DESIGN, file);
	t.is(cut.code, UNAVAILABLE, cut.stderr);
	t.regex(cut.stderr, /error\[output-lost\]/);
	t.is((await readFile(file)).length, 16 * 1024);
	const full = await shell('"$1" "$2" check "$3" --json >/dev/full', DESIGN);
	t.is(full.code, UNAVAILABLE, full.stderr);
	t.regex(full.stderr, /the disk is full/);
	const gone = await shell(
		'set -o pipefail; "$1" "$2" check "$3" --json | head -c 1 >/dev/null',
		DESIGN,
	);
	t.is(gone.code, 1, 'a reader that has enough is no fault');
});

test('a disk that fills up while a search runs is reported as such, and no fault of the tool (long)', async t => {
	const out = await ownFolder(t);
	const explore =
		'ulimit -f 4; "$1" "$2" explore "$3" --simulate none --depth 1 --quiet --out "$4"';
	const {code, stderr} = await shell(explore, DESIGN, out);
	t.is(code, UNAVAILABLE, stderr);
	t.regex(stderr, /^error\[cannot-write\]: .*\n$/);
});

test('a folder that cannot hold the result is reported before anything runs (long)', async t => {
	const folder = await ownFolder(t);
	const out = join(folder, 'file');
	await writeFile(out, 'mine\n');
	for (const args of [
		['prove', DESIGN, '--engine', 'simulator', '--out', out],
		['explore', DESIGN, '--out', join(out, 'runs')],
	]) {
		const {exitCode, stderr} = await ringproof(args);
		t.is(exitCode, UNAVAILABLE, stderr);
		t.regex(stderr, /^error\[cannot-write\]: .*\n$/);
	}
	t.is(await readFile(out, 'utf8'), 'mine\n');
});

test('a file called latest is left alone, and the run is kept', async t => {
	const out = join(await ownFolder(t), 'runs');
	await mkdir(out);
	await writeFile(join(out, 'latest'), 'mine\n');
	const args = ['--engine', 'simulator', '--scenario', OWN_STEADY_STATE, '--out', out];
	const {exitCode, stderr} = await ringproof(['prove', DESIGN, ...args]);
	t.is(exitCode, 1, stderr);
	t.regex(stderr, /latest was not created by Ringproof/);
	t.is(await readFile(join(out, 'latest'), 'utf8'), 'mine\n');
	t.is((await readdir(out)).length, 2);
});
