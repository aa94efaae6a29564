/** The manual's tests of replicated services, copied from their page. The one in JavaScript runs against the installed package. */
import {execFile} from 'node:child_process';
import {readFile, writeFile} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import test from 'ava';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {ownFolder} from '../_support/folder.ts';
import {ringproof} from '../_support/cli.ts';
import {userFolder} from '../_support/user-folder.ts';
import {serviceImage} from './_support/service-image.ts';

const AVA = resolve('node_modules/ava/entrypoints/cli.mjs');

const firstBlock = (text: string, language: string): string =>
	new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, 'm').exec(text)?.[1] ?? '';

const savedAs = (page: string, name: string): string =>
	page
		.split('```yaml\n')
		.find(block => block.startsWith(`# ${name}\n`))
		?.split('```')[0] ?? '';

test('Redis loses acknowledged writes in a partition, and `min-replicas-to-write` bounds the loss', async t => {
	const page = await readFile('docs/guide/own-service.md', 'utf8');
	const compose = savedAs(page, 'compose.yaml').replaceAll('redis:7', await serviceImage());
	const [, setting = ''] = /Add `(--min-replicas.*?)`/.exec(page) ?? [];
	const prove = async (composeText: string) => {
		const folder = await ownFolder(t);
		await writeFile(join(folder, 'compose.yaml'), composeText);
		for (const name of ['rack.yaml', 'lost-writes.yaml']) {
			await writeFile(join(folder, name), savedAs(page, name));
		}
		const scenario = ['--scenario', join(folder, 'lost-writes.yaml')];
		const ran = await ringproof([
			'prove',
			join(folder, 'rack.yaml'),
			...scenario,
			'--json',
			'--out',
			join(folder, 'runs'),
		]);
		t.not(ran.stdout, '', ran.stderr);
		const claims = (JSON.parse(ran.stdout) as Result).tests?.[0]?.claims ?? [];
		t.log(claims.map(({found}) => found).join('\n'));
		const [, lost] = /(\d+) acknowledged writes/.exec(claims.map(({found}) => found).join()) ?? [];
		const junit = await readFile(join(folder, 'runs/latest/junit.xml'), 'utf8');
		return {
			exitCode: ran.exitCode,
			lost: Number(lost),
			junit,
			missed: claims.filter(({status}) => status !== 'pass'),
		};
	};

	const unbounded = await prove(compose);
	t.true(unbounded.lost > 50);
	t.deepEqual(
		unbounded.missed.map(({moment}) => moment),
		['step 8'],
	);
	t.is(unbounded.exitCode, 1);
	t.true(unbounded.junit.includes(`${unbounded.lost} acknowledged writes`));
	const bounded = await prove(compose.replace('--protected-mode no', `$& ${setting}`));
	t.deepEqual([bounded.missed, bounded.exitCode], [[], 0]);
	t.true(bounded.lost > 0 && bounded.lost <= 50);
});

test('etcd loses no acknowledged write, unless it keeps its data in memory', async t => {
	const page = await readFile('docs/guide/own-service.md', 'utf8');
	t.regex(firstBlock(page, 'js'), /lab\.inject/);

	const folder = await ownFolder(t);
	const [image] = await Promise.all([
		serviceImage(),
		userFolder(folder, ['ava', 'testcontainers']),
	]);
	await writeFile(join(folder, 'cluster.yaml'), savedAs(page, 'cluster.yaml'));
	const safe = firstBlock(page, 'js').replace("'my-etcd'", `'${image}'`);
	const [, setting = ''] = /Add `(\.withTmpFs.*?)`/.exec(page) ?? [];
	const unsafe = safe.replace('.withExposedPorts(', `${setting}.withExposedPorts(`);
	const run = async (name: string, text: string): Promise<{failed: boolean; output: string}> => {
		await writeFile(join(folder, name), text);
		return new Promise(done => {
			execFile(
				process.execPath,
				[AVA, '--timeout=6m', name],
				{cwd: folder},
				(error, stdout, stderr) => {
					done({failed: error !== null, output: stdout + stderr});
				},
			);
		});
	};

	const kept = await run('safe.test.js', safe);
	t.log(kept.output.trim());
	t.false(kept.failed, kept.output);
	t.regex(kept.output, /1 test passed/);
	t.notRegex(kept.output, /ringproof:/, 'nothing is warned of');
	const lost = await run('unsafe.test.js', unsafe);
	t.true(lost.failed, lost.output);
	t.regex(lost.output, /[1-9]\d+ of \d+ acknowledged writes are lost/);
});
