import {copyFile, readFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {ringproof, ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

const TWO = 'topology/openvpn-two-node.yaml';
const THREE = 'topology/reference-three-node.yaml';

test('compare: opens with what became better, and exits with 0 (long)', async t => {
	const {exitCode, stdout, stderr} = await ringproof(['compare', TWO, THREE, '--static']);
	t.is(exitCode, 0, stderr);
	t.regex(
		stdout.replaceAll(/\s+/g, ' '),
		/^“[^”]+” is the better one.* avoids .*flaw.*the other is not ready\./,
	);
	const all = await ringproofHere(['compare', TWO, THREE, '--static', '--all']);
	t.regex(all.stdout, /✓ Guests survive every required failure \(mandatory\): fail → pass/);
});

test('compare: the other way round it became worse, and exits with 1', async t => {
	const {exitCode, stdout} = await ringproofHere(['compare', THREE, TWO, '--static', '--json']);
	t.is(exitCode, 1);
	const {checks, verdict} = JSON.parse(stdout) as {
		readonly verdict: readonly string[];
		readonly checks: readonly {readonly id: string; readonly change: string}[];
	};
	t.is(verdict[1], 'not-ready');
	t.is(checks.find(({id}) => id === 'quorum-through-every-single-failure')?.change, 'worse');
});

test('compare: of two designs without a verdict, neither is known to be as ready', async t => {
	t.is((await ringproofHere(['compare', THREE, THREE, '--static'])).exitCode, 2);
});

test('compare: a design that does not exist is refused', async t => {
	const {exitCode, stderr} = await ringproofHere(['compare', TWO, 'none.yaml', '--static']);
	t.is(exitCode, 65);
	t.regex(stderr, /none\.yaml/);
});

test('compare: a file’s ending chooses the page, the exit code stays, and a design is not overwritten', async t => {
	const folder = await ownFolder(t);
	const [page, design] = [join(folder, 'quotes.html'), join(folder, 'two.yaml')];
	await copyFile(TWO, design);
	const call = ['compare', THREE, design, '--static'];
	t.is((await ringproofHere([...call, '-o', page])).exitCode, 1);
	t.regex(await readFile(page, 'utf8'), /^<!doctype html>.*class="side-by-side"/s);
	t.regex((await ringproofHere([...call, '--format', 'markdown'])).stdout, /^# .*\| Total \|/s);
	t.is((await ringproofHere([...call, '-o', design])).exitCode, 64);
	t.is(await readFile(design, 'utf8'), await readFile(TWO, 'utf8'));
});
