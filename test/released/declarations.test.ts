/** The reader behind `npm run task declarations`, and the published declarations themselves. */
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import {ownFolder} from '../_support/folder.ts';
import {differences} from '../differences/output.ts';
import {gainingAny, publishedDeclarations} from './_support/declarations.ts';

async function packageOf(t: ExecutionContext, files: Record<string, string>) {
	const root = await ownFolder(t);
	const manifest = JSON.stringify({exports: {'.': {types: './index.d.ts'}}});
	for (const [name, text] of Object.entries({'package.json': manifest, ...files})) {
		await writeFile(join(root, name), text);
	}
	return publishedDeclarations(root);
}

const FILES = {
	'index.d.ts': "export { run as prove, } from './run.ts';\n",
	'run.d.ts': `import type { Step } from './step.ts';
/** Takes any step. */
export declare function run(steps: [...Step[]]): import("./step.js").Answer;
export declare function hidden(): any;
`,
	'step.d.ts': `import * as z from 'zod';
type Target = 'any' | '/*';
export type Step = {
    readonly target: Target;
    readonly any?: z.ZodString;
};
export type Answer = boolean;
export {};
`,
};

test('a declaration is published if an entry point reaches it', async t => {
	const declarations = await packageOf(t, FILES);
	const names = [...declarations.keys()].toSorted();
	t.deepEqual(names, ['Answer', 'Step', 'Target', 'exports of ringproof', 'run']);
	t.deepEqual(gainingAny(new Map(), declarations), []);
});

test('a new comment or another file is no difference', async t => {
	const moved = {
		'index.d.ts': FILES['index.d.ts'],
		'run.d.ts': FILES['run.d.ts'].replaceAll('/step.', '/moved.').replace('Takes', 'Runs'),
		'moved.d.ts': FILES['step.d.ts'],
	};
	t.deepEqual(differences(await packageOf(t, FILES), await packageOf(t, moved)), []);
});

for (const [old, loose, name] of [
	["'/*'", 'readonly any[]', 'Target'],
	['ZodString', 'ZodAny', 'Step'],
] as const) {
	test(`${loose} deep in a type is a difference, and a gained any`, async t => {
		const before = await packageOf(t, FILES);
		const changed = FILES['step.d.ts'].replace(old, loose);
		const after = await packageOf(t, {...FILES, 'step.d.ts': changed});
		t.is(differences(before, after).length, 1);
		t.deepEqual(gainingAny(before, after), [name]);
	});
}

test('the only published `any` is the one that was released in a step’s target', t => {
	const released = new Map([['FaultStep', 'readonly any[]']]);
	const declarations = publishedDeclarations('.');
	t.true(declarations.has('Result'));
	t.deepEqual(gainingAny(released, declarations), []);
});
