/** The answers in docs/guide/questions.md: their commands run, with the scenarios they show, and say what is quoted. */
import {copyFile, readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

/** These need nodes to ask, or their logs. */
const NEEDS_NODES = /--ssh|^explain /;

/** Not ready and inconclusive are answers; everything above is an error. */
const EXIT_CODE_MAX = 2;

const page = await readFile('docs/guide/questions.md', 'utf8');

test.serial(
	'every command that answers a question works, with the scenarios of the page',
	async t => {
		t.timeout(900_000);
		const cwd = await ownFolder(t);
		for (const name of ['cluster', 'new']) {
			await copyFile('topology/gallery/three-mini-pcs.yaml', join(cwd, `${name}.yaml`));
		}
		for (const [scenario, name = ''] of page.matchAll(/^schemaVersion: 1\nname: (\S+)\n[^`]+/gm)) {
			await writeFile(join(cwd, `${name}.yaml`), scenario);
		}
		const before = process.cwd();
		process.chdir(cwd);
		t.teardown(() => process.chdir(before));
		const commands = [...page.matchAll(/^ {4}ringproof (.+)$/gm)].map(([, line = '']) => line);
		for (const line of commands.filter(command => !NEEDS_NODES.test(command))) {
			const {exitCode, stderr} = await ringproofHere(line.split(' '));
			t.true(exitCode <= EXIT_CODE_MAX, `${line}\n${stderr}`);
		}
	},
);

test('two sites at 10 ms are told what the page quotes', async t => {
	const {stdout} = await ringproofHere([
		'check',
		'topology/gallery/two-sites-10ms.yaml',
		'--verbose',
	]);
	const [, quote = ''] = /^> (.+)$/m.exec(page) ?? [];
	t.not(quote, '');
	t.true(stdout.replace(/\s+/g, ' ').includes(quote), stdout);
});
