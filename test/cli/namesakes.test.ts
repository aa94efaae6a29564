/** Test files that share a name stay apart in results, baselines and accepted lines. */
import {mkdir, readFile, rm, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

const DESIGN = `schemaVersion: 2
name: three
servers:
  pve1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {lan: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eth0, lan]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
`;

const crashOf = (node: string, within: string): string => `schemaVersion: 2
steps:
  - {fault: node-kill, target: 'node:${node}'}
  - expect: {quorate: members, within: ${within}}
`;

/** Both fail, because the dead node has no quorum. */
const [KNOWN, OTHER] = [crashOf('pve1', '20s'), crashOf('pve2', '20s')];
const passing = (within: string): string => crashOf('pve3', within).replace('members', 'others');

async function write(folder: string, files: Record<string, string>): Promise<void> {
	for (const [name, text] of Object.entries({'design.yaml': DESIGN, ...files})) {
		await mkdir(dirname(join(folder, name)), {recursive: true});
		await writeFile(join(folder, name), text);
	}
}

/** Returns a function that runs exactly these files as tests. */
async function repository(t: ExecutionContext) {
	const cwd = await ownFolder(t);
	const prove = async (files: Record<string, string>, ...options: readonly string[]) => {
		await rm(join(cwd, 'chaos'), {recursive: true, force: true});
		await write(cwd, files);
		const words =
			'prove design.yaml --engine simulator --seed 1 --scenario chaos --out runs --json';
		const {stdout} = await ringproof([...words.split(' '), ...options], {cwd});
		return JSON.parse(stdout) as Result;
	};
	return {cwd, prove};
}

const blockedTests = ({pipeline}: Result) => pipeline?.blockers.map(({id}) => id.split(',')[0]);

test('namesakes and files without Latin names are named by their paths (long)', async t => {
	const {cwd, prove} = await repository(t);
	const names = ['a/node.yaml', 'b/node.yaml', 'other', 'сбой.yaml', '停電.yaml'];
	const files = names.map(name => [`chaos/${name.replace('other', 'other.yaml')}`, KNOWN] as const);
	const {
		tests = [],
		scenarios,
		inputs,
	} = await prove(Object.fromEntries(files), '--scenario', './chaos/other.yaml');
	t.deepEqual(tests.map(({name}) => name).sort(), names);
	t.deepEqual(scenarios.map(({id}) => id).sort(), names);
	t.deepEqual(Object.keys(inputs?.scenarios ?? {}).sort(), names);
	const junit = await readFile(join(cwd, 'runs/latest/junit.xml'), 'utf8');
	t.is(new Set(junit.match(/<testsuite name="[^"]*"/g)).size, names.length);
});

test('a hidden file, such as macOS leaves in archives, is no test (long)', async t => {
	const {prove} = await repository(t);
	const {tests} = await prove({'chaos/node.yaml': KNOWN, 'chaos/._node.yaml': '\0\u0005Mac OS X'});
	t.deepEqual(
		tests?.map(({name}) => name),
		['node'],
	);
});

test('a saved baseline excuses only the file that failed in it (long)', async t => {
	const {cwd, prove} = await repository(t);
	const saved = await prove({'chaos/b/node.yaml': KNOWN});
	const withoutPaths = {...saved, inputs: {...saved.inputs, files: undefined}};
	for (const baseline of [saved, withoutPaths]) {
		await write(cwd, {'baseline.json': JSON.stringify(baseline)});
		const blocked = async (files: Record<string, string>) =>
			blockedTests(await prove(files, '--baseline', 'baseline.json'));
		t.deepEqual(await blocked({'chaos/a/node.yaml': OTHER, 'chaos/b/node.yaml': KNOWN}), [
			'a/node.yaml',
		]);
		t.deepEqual(await blocked({'chaos/a/node.yaml': OTHER}), ['node']);
		t.deepEqual(await blocked({'chaos/moved.yaml': KNOWN}), []);
	}
});

test('a deleted namesake is a removed test, and the other one stays known (long)', async t => {
	const {cwd, prove} = await repository(t);
	const saved = await prove({'chaos/a/node.yaml': OTHER, 'chaos/b/node.yaml': KNOWN});
	await write(cwd, {'baseline.json': JSON.stringify(saved)});
	const {pipeline} = await prove({'chaos/b/node.yaml': KNOWN}, '--baseline', 'baseline.json');
	t.like(pipeline, {blockers: [], removedTests: ['a/node.yaml']});
});

test('against a checkout, a namesake does not make a known failure worse (long)', async t => {
	const {prove} = await repository(t);
	const main = await ownFolder(t);
	await write(main, {'chaos/b/node.yaml': KNOWN});
	const files = {'chaos/a/node.yaml': passing('30s'), 'chaos/b/node.yaml': KNOWN};
	for (const design of [DESIGN, `${DESIGN}title: Edited\n`]) {
		t.deepEqual(
			blockedTests(await prove({...files, 'design.yaml': design}, '--against', main)),
			[],
		);
	}
});

test('an accepted line covers one namesake, by its path or by its short name (long)', async t => {
	const {prove} = await repository(t);
	const main = await ownFolder(t);
	await write(main, {});
	const files = {'chaos/a/node.yaml': OTHER, 'chaos/b/node.yaml': KNOWN};
	const {pipeline} = await prove(files, '--against', main);
	const key = pipeline?.acceptable?.find(line => line.startsWith('b/node.yaml')) ?? '';
	for (const line of [key, key.replace('b/node.yaml', 'node~2')]) {
		const design = `${DESIGN}acceptRegressions: {${JSON.stringify(line)}: It is known.}\n`;
		const result = await prove({...files, 'design.yaml': design}, '--against', main);
		t.deepEqual(blockedTests(result), ['a/node.yaml']);
	}
});
