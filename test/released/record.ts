/** Pins a release: `npm run record release -- BUILT_CHECKOUT COMMIT` writes its surface, declarations and calls to test/fixtures/released. */
import {execFile} from 'node:child_process';
import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {publishedDeclarations} from './_support/declarations.ts';
import {pinDeclarations} from './_support/frozen.ts';
import {makeCalls, saveRecording} from './_support/replay/recordings.ts';
import {type Run, surfaceOf} from './_support/surface.ts';

const [root, commit] = process.argv.slice(2);
if (root === undefined || commit === undefined) {
	throw new Error('usage: npm run record release -- BUILT_CHECKOUT COMMIT');
}
const main = join(root, 'build/src/cli/main.js');
const run: Run = args =>
	new Promise(resolve => {
		execFile(process.execPath, [main, ...args], {maxBuffer: 2 ** 26}, (_, text) => resolve(text));
	});
const out = await mkdtemp(join(tmpdir(), 'ringproof-surface-'));
const names = await surfaceOf(root, run, out);
await rm(out, {recursive: true});
await writeFile(`test/fixtures/released/surface-${commit}.txt`, `${names.join('\n')}\n`);
pinDeclarations(commit, publishedDeclarations(root));
saveRecording(commit, await makeCalls(root));
