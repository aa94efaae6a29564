/** The published declarations are frozen. The first tests try the reader and the rule on small packages. */
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import {ownFolder} from '../_support/folder.ts';
import {differences} from '../differences/output.ts';
import {gainingAny, publishedDeclarations} from './_support/declarations.ts';
import {breaches, pinnedDeclarations} from './_support/frozen.ts';
import {LAST_RELEASE} from './_support/releases.ts';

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
    readonly schema: z.ZodObject<{
        name: z.ZodString;
        kind: z.ZodEnum<{
            a: "a";
        }>;
    }>;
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

const ALLOWED = [
	['step.d.ts', 'readonly any?', 'readonly seed?: number;\n    readonly any?'],
	['step.d.ts', 'name: z.ZodString;', 'note: z.ZodOptional<z.ZodString>;\nname: z.ZodString;'],
	['step.d.ts', "'any' |", '"any" |'],
	['index.d.ts', 'run as prove,', 'run as prove, run,'],
] as const;

const REFUSED = [
	['step.d.ts', "'any' |", "'any' | 'all' |", /^Target had .*, and has .*"all"/],
	['step.d.ts', "'any' |", '', /^Target had .*"any"/],
	['step.d.ts', 'readonly any?', 'seed: {low?: 1};\nreadonly any?', /^Step.seed is new and not/],
	['step.d.ts', 'readonly any?', 'readonly any', /^Step.any had /],
	['step.d.ts', 'readonly target', 'readonly target?', /^Step.target had /],
	['step.d.ts', 'readonly any?: z.ZodString;', '', /^Step.any is gone/],
	['step.d.ts', 'a: "a";', 'a: "a";\nb: "b";', /^Step.schema.kind.b is new and not optional/],
	[
		'step.d.ts',
		'name:',
		'size: z.ZodDefault<z.ZodOptional<1>>;\nname:',
		/^Step.schema.size is new/,
	],
	['run.d.ts', 'Step[]]', 'Step[]], seed: number', /^run had /],
	['index.d.ts', 'run as prove', 'run', /^exports of ringproof: prove is gone/],
] as const;

async function breachesAfter(t: ExecutionContext, file: keyof typeof FILES, edit: string[]) {
	const [old = '', changed = ''] = edit;
	t.true(FILES[file].includes(old), old);
	const edited = {...FILES, [file]: FILES[file].replace(old, changed)};
	return breaches(await packageOf(t, FILES), await packageOf(t, edited));
}

test('a declaration may gain exports and optional members', async t => {
	for (const [file, ...edit] of ALLOWED) t.deepEqual(await breachesAfter(t, file, edit), []);
});

test('any other change of a declaration is refused, and named', async t => {
	for (const [file, old, changed, expected] of REFUSED) {
		t.regex((await breachesAfter(t, file, [old, changed])).join('\n'), expected);
	}
});

test('the published types have only gained exports or optional members since the last release', t => {
	t.deepEqual(breaches(pinnedDeclarations(LAST_RELEASE), publishedDeclarations('.')), []);
});

test('the only published `any` is the one that was released in a step’s target', t => {
	const released = new Map([['FaultStep', 'readonly any[]']]);
	const declarations = publishedDeclarations('.');
	t.true(declarations.has('Result'));
	t.deepEqual(gainingAny(released, declarations), []);
});
