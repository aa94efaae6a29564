/** The README's test with `startLab`, copied from its page with its design, and run against the installed package. */
import {execFile} from 'node:child_process';
import {readFile, writeFile} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {ownFolder} from '../_support/folder.ts';
import {userFolder} from '../_support/user-folder.ts';
import {stepsOf} from '../docs/_support/steps.ts';

const AVA = resolve('node_modules/ava/entrypoints/cli.mjs');

test('the majority keeps quorum in the README’s example', async t => {
	const page = await readFile('README.md', 'utf8');
	const [, example = ''] = /^```js\n([^]*?)^```/m.exec(page) ?? [];
	t.regex(example, /startLab/);

	const folder = await ownFolder(t);
	await userFolder(folder, ['ava']);
	await writeFile(join(folder, 'quorum.test.mjs'), example);
	for (const step of stepsOf(page)) {
		if (step.kind === 'save') await writeFile(join(folder, step.file), step.text);
	}

	const {stdout, stderr} = await promisify(execFile)(process.execPath, [AVA, '--timeout=10m'], {
		cwd: folder,
	});
	t.regex(stdout, /1 test passed/);
	t.deepEqual((stdout + stderr).match(/ringproof:.*/g)?.slice(), [
		'ringproof: The live lab leaves out HA failover.',
	]);
});
