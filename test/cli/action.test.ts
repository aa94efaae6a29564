import {execFile, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {copyFile, mkdir, readdir, readFile, writeFile} from 'node:fs/promises';
import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';
import {join, resolve} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {parse} from 'yaml';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {MAIN, ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {runAction, runnerWith} from '../_support/pipelines.ts';

const PROVE = resolve('.ci/action/prove.sh');
const DESIGN = 'topology/openvpn-two-node.yaml';

/** A checkout whose design was another one on the branch that it is compared with. */
async function changedSinceMain(cwd: string): Promise<void> {
	const git = (...args: readonly string[]): unknown =>
		spawnSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args], {cwd});
	const design = await readFile(join(cwd, 'design.yaml'), 'utf8');
	await writeFile(join(cwd, 'design.yaml'), design.replace(/^ {2}vpn:$/m, '  vpn: # the old one'));
	git('init', '--quiet', '--initial-branch=main');
	git('add', 'design.yaml');
	git('commit', '--quiet', '--message=before');
	git('commit', '--quiet', '--allow-empty', '--message=later');
	git('remote', 'add', 'origin', cwd);
	await writeFile(join(cwd, 'design.yaml'), design);
}

test('the action’s step proves, annotates, sums up and ends with the verdict’s exit code', async t => {
	const cwd = await ownFolder(t);
	const temporary = await ownFolder(t);
	await copyFile(DESIGN, join(cwd, 'design.yaml'));
	await copyFile('topology/gallery/old-pcs.yaml', join(cwd, 'second.yaml'));
	// Named like the folders of runs, in every place that one may be looked for.
	for (const parent of ['ringproof-runs', 'reports/runs', '.']) {
		const planted = join(cwd, parent, '20990101-000000-planted');
		await mkdir(planted, {recursive: true});
		for (const file of ['result.json', 'annotations.txt', 'report.md']) {
			await writeFile(join(planted, file), '::set-output name=run::planted\n');
		}
	}
	await changedSinceMain(cwd);
	const {status, stdout, stderr} = spawnSync(PROVE, {
		cwd,
		encoding: 'utf8',
		env: {
			...process.env,
			// The second is no file; were it text of the script, it would make one.
			DESIGNS: 'design.yaml second.yaml $(touch${IFS}made)',
			ENGINE: 'simulator',
			SEED: '3',
			BASELINE: '',
			STRICT: 'false',
			COMPARE: 'false',
			RUNNER_TEMP: temporary,
			GITHUB_BASE_REF: 'main',
			GITHUB_OUTPUT: 'output',
			GITHUB_STEP_SUMMARY: 'summary.md',
		},
	});
	t.is(status, 65, 'a file that is not there is worse than a design that is not ready');
	t.regex(stdout, /^::error file=design\.yaml,line=\d+,col=\d+,title=.*::/m);
	t.regex(stderr, /cannot be read/);
	const summary = readFileSync(join(cwd, 'summary.md'), 'utf8');
	t.regex(summary, /^# Not ready: .*<summary>The forecast beside that of main<.*Neither is ready/s);
	const [, run = ''] = /^run=(.*)$/m.exec(readFileSync(join(cwd, 'output'), 'utf8')) ?? [];
	const files = await readdir(run);
	t.true(['design.sarif', 'junit.xml', 'report.html'].every(file => files.includes(file)));
	t.false((await readdir(cwd)).includes('made'));
	const sarif = readFileSync(join(run, '../all.sarif'), 'utf8');
	t.is((JSON.parse(sarif) as {runs: unknown[]}).runs.length, 1);
	t.regex(sarif, /"uri":"design\.yaml".*"uri":"second\.yaml"/);
	t.true(run.startsWith(temporary));
	t.notRegex(stdout + summary, /planted/);
	t.is(spawnSync('git', ['rev-list', '--count', 'main'], {cwd, encoding: 'utf8'}).stdout, '2\n');
	const kept = await readdir(join(cwd, '.git'));
	// oxlint-disable-next-line ringproof/can-fail -- Git writes these files
	t.false(kept.includes('shallow') || kept.includes('FETCH_HEAD'), 'the checkout is as it was');
});

test('a later step of a job leaves out the annotations of an earlier one (long)', async t => {
	const cwd = await ownFolder(t);
	await copyFile(DESIGN, join(cwd, 'first.yaml'));
	await copyFile(DESIGN, join(cwd, 'second.yaml'));
	const inputs = {ENGINE: 'simulator', SEED: '1', BASELINE: '', STRICT: '', GITHUB_BASE_REF: ''};
	const annotatedBy = (designs: string) => {
		const env = {
			...process.env,
			...inputs,
			DESIGNS: designs,
			RUNNER_TEMP: cwd,
			GITHUB_OUTPUT: 'output',
			GITHUB_STEP_SUMMARY: 'summary.md',
		};
		const {status, stdout} = spawnSync(PROVE, {cwd, env, encoding: 'utf8'});
		t.is(status, 1);
		t.regex(stdout, /^::notice title=Ringproof::Not ready/m);
		return [...new Set(stdout.match(/(?<=^::\w+ file=)[^,]+/gm))];
	};
	t.deepEqual(['first.yaml', 'first.yaml second.yaml'].map(annotatedBy), [
		['first.yaml'],
		['second.yaml'],
	]);
});

test('each job of a matrix runs its folder of tests, and has an artifact name of its own (long)', async t => {
	const cwd = await ownFolder(t);
	await mkdir(join(cwd, 'chaos'));
	const calm =
		'schemaVersion: 1\nname: calm\ntitle: t\npurpose: p\nsteps: []\nexpect: {quorate: members}';
	await writeFile(join(cwd, 'chaos/calm.yaml'), calm);
	const nameIn = (matrix: string): string | undefined => {
		const inputs = {DESIGNS: resolve(DESIGN), SCENARIOS: 'chaos', SEEDS: '2', SEED: '1'};
		const files = {GITHUB_OUTPUT: 'output', GITHUB_STEP_SUMMARY: 'summary.md', RUNNER_TEMP: cwd};
		const rest = {
			ENGINE: 'simulator',
			BASELINE: '',
			STRICT: '',
			GITHUB_BASE_REF: '',
			MATRIX: matrix,
		};
		t.is(spawnSync(PROVE, {cwd, env: {...process.env, ...inputs, ...files, ...rest}}).status, 0);
		return [...readFileSync(join(cwd, 'output'), 'utf8').matchAll(/^name=(.*)$/gm)].at(-1)?.[1];
	};
	const names = ['null', '{"site": "a"}', '{"site": "b"}'].map(nameIn);
	t.is(names[0], 'ringproof');
	t.is(new Set(names).size, 3);
	t.regex(readFileSync(join(cwd, 'summary.md'), 'utf8'), /^# Passed: .*in each of 2 runs/s);
});

test('with its defaults, the action tries a test with the seeds of the command (long)', async t => {
	const runner = await runnerWith(
		t,
		{},
		{
			'design.yaml': readFileSync('topology/reference-three-node.yaml', 'utf8'),
			'crash.yaml':
				"schemaVersion: 2\nsteps: [{fault: node-kill, target: 'node:node1'}]\nexpect: {quorate: others}",
		},
	);
	const inputs = {
		designs: 'design.yaml',
		scenarios: 'crash.yaml',
		engine: 'simulator',
		compare: 'false',
	};
	const words = 'prove design.yaml --scenario crash.yaml --engine simulator --json'.split(' ');
	const testsOf = (json: string) =>
		(JSON.parse(json) as Result).tests?.map(({outcome, seeds}) => ({outcome, seeds}));
	const byAction = async (given: Record<string, string>) => {
		const {uploaded = ''} = await runAction(runner, {...inputs, ...given});
		return testsOf(await readFile(join(uploaded, 'latest/result.json'), 'utf8'));
	};
	const byCommand = testsOf((await ringproof(words, {cwd: runner.cwd})).stdout);
	t.deepEqual(await byAction({}), byCommand);
	t.notDeepEqual(await byAction({seed: '1'}), byCommand);
});

test('the action leaves the job’s Node.js alone, and saves the image before a proof can fail', t => {
	const text = readFileSync('.ci/action/action.yml', 'utf8');
	// oxlint-disable-next-line ringproof/can-fail -- it is the usual way to get Node.js in an action
	t.notRegex(text, /setup-node/);
	t.regex(text, /uses: actions\/cache\/save@.*name: Prove/s);
});

test('the action’s inputs reach its scripts through the environment, never as their text', t => {
	const action = parse(readFileSync('.ci/action/action.yml', 'utf8')) as {
		runs: {steps: {run?: string; env?: Record<string, string>}[]};
		inputs: Record<string, {description: string}>;
	};
	const scripts = action.runs.steps.flatMap(({run}) => run ?? []);
	t.true(scripts.length >= 2);
	for (const script of scripts) {
		t.false(script.includes('${{'), script);
	}
	const handed = action.runs.steps.flatMap(({env = {}}) => Object.values(env)).join(' ');
	for (const input of Object.keys(action.inputs)) {
		t.true(handed.includes(`inputs.${input} `) || handed.includes(`inputs.${input}}`), input);
	}
});

test('GitLab’s job without a comparison says what changes, and ends with the verdict’s exit code (long)', async t => {
	const cwd = await ownFolder(t);
	const programs = await ownFolder(t);
	await copyFile(DESIGN, join(cwd, 'design.yaml'));
	await changedSinceMain(cwd);
	// The package is installed already.
	await writeFile(join(programs, 'npm'), '#!/bin/sh\n', {mode: 0o755});
	const tool = `#!/bin/sh\nexec ${process.execPath} ${MAIN} "$@"\n`;
	await writeFile(join(programs, 'ringproof'), tool, {mode: 0o755});
	const {ringproof: job} = parse(readFileSync('.ci/gitlab.yml', 'utf8')) as {
		ringproof: {script: string[]; variables: Record<string, string>};
	};
	// As GitLab's runner does: one shell for all lines.
	const {status, stdout} = spawnSync('bash', ['-eo', 'pipefail', '-c', job.script.join('\n')], {
		cwd,
		encoding: 'utf8',
		env: {
			...process.env,
			...job.variables,
			RINGPROOF_PACKAGE: 'ringproof.tgz',
			RINGPROOF_COMPARE: 'false',
			RINGPROOF_DESIGN: 'design.yaml',
			CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main',
			PATH: `${programs}:${process.env['PATH'] ?? ''}`,
		},
	});
	t.is(status, 1, 'the design is not ready');
	t.regex(stdout, /Not ready/);
	t.regex(
		readFileSync(join(cwd, 'runs/changes.txt'), 'utf8'),
		/^Neither is ready\..*before\.yaml +design\.yaml/s,
	);
	t.true((await readdir(join(cwd, 'runs/latest'))).includes('junit.xml'));
});

test('both pipelines install a release by its address although npm refuses addresses, as version 12 does (long)', async t => {
	const cwd = await ownFolder(t);
	await mkdir(join(cwd, 'package/lab/image'), {recursive: true});
	await writeFile(
		join(cwd, 'package/package.json'),
		'{"name": "ringproof", "version": "1.0.0", "bin": "tool"}',
	);
	await writeFile(join(cwd, 'package/tool'), '#!/bin/sh\necho "the release ran $1"\n', {
		mode: 0o755,
	});
	await writeFile(join(cwd, 'package/lab/image/recipe.mjs'), '');
	const archive = spawnSync('tar', ['-cz', 'package'], {cwd}).stdout;
	let downloads = '';
	const server = createServer((request, response) => {
		downloads += `${request.headers['user-agent']?.split('/')[0]} `;
		response.end(archive);
	}).listen(0, '127.0.0.1');
	t.teardown(() => void server.close());
	await once(server, 'listening');
	const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/ringproof-1.0.0.tgz`;
	const {ringproof: job} = parse(readFileSync('.ci/gitlab.yml', 'utf8')) as {
		ringproof: {script: string[]; variables: Record<string, string>};
	};
	const settings = {
		npm_config_offline: 'true',
		npm_config_audit: 'false',
		no_proxy: '127.0.0.1',
		RUNNER_TEMP: cwd,
		GITHUB_OUTPUT: 'output',
	};
	const env = {
		...process.env,
		...job.variables,
		...settings,
		PACKAGE: address,
		RINGPROOF_PACKAGE: address,
	};
	const run = promisify(execFile);
	await run(resolve('.ci/action/prepare.sh'), {cwd, env});
	t.true((await readdir(join(cwd, 'ringproof/bin'))).includes('ringproof'));
	const {stdout} = await run('bash', ['-eo', 'pipefail', '-c', job.script.join('\n')], {cwd, env});
	t.regex(stdout, /the release ran prove/);
	t.is(downloads, 'curl curl ');
});
