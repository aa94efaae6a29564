/** The workflow and the job of docs/reference/ci.md, as they are written, on a change that is none, a worse one and a better one. */
import {execFileSync} from 'node:child_process';
import {existsSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import test from 'ava';
import {scenarioText} from '../_support/chaos.ts';
import {LACP_OFFICE} from '../_support/office.ts';
import {
	manualJob,
	manualSteps,
	ruleIn,
	runAction,
	runJob,
	runnerWith,
} from '../_support/pipelines.ts';

const DESIGN_FILE = 'network/design.yaml';

const {twoLinks: SOUND, oneLink: WEAK} = LACP_OFFICE;

const NODE_DIES = scenarioText(
	"steps: [{fault: node-kill, target: 'node:pve1'}]\nexpect: {quorate: others, within: 15s}",
);

const filesOf = (text: string) => ({
	[DESIGN_FILE]: text,
	'network/chaos/node-dies.yaml': NODE_DIES,
});

for (const [change, before, after, exitCode] of [
	['nothing', SOUND, SOUND, 0],
	['a worse design', SOUND, WEAK, 1],
	['a better design', WEAK, SOUND, 0],
] as const) {
	test.serial(`the manual’s workflow ends with ${exitCode} for ${change}`, async t => {
		const runner = await runnerWith(t, filesOf(before), filesOf(after));
		const uses = manualSteps().filter(({engine}) => engine === 'simulator');
		t.is(uses.length, 2);
		const summaries: string[] = [];
		for (const inputs of uses) {
			const {status, summary, rule} = await runAction(runner, inputs);
			t.deepEqual({status, rule}, {status: exitCode, rule: 'baseline'}, summary);
			t.true(summary.startsWith(exitCode === 0 ? '# ✓ Nothing got worse' : '# ✕ Worse than'));
			summaries.push(summary);
		}
		t.deepEqual(
			summaries.map(summary => summary.includes('The forecast beside that of main')),
			[true, false],
		);
		t.is(execFileSync('git', ['status', '--porcelain'], {cwd: runner.cwd, encoding: 'utf8'}), '');
	});

	test.serial(`the manual’s GitLab job ends with ${exitCode} for ${change}`, async t => {
		const runner = await runnerWith(t, filesOf(before), filesOf(after));
		t.is(await runJob(runner, manualJob('ringproof')), exitCode);
		t.is(ruleIn(join(runner.cwd, 'runs/latest/result.json')), 'baseline');
		t.true(existsSync(join(runner.cwd, 'runs/changes.txt')));
		t.is(readFileSync(join(runner.cwd, DESIGN_FILE), 'utf8'), after);
	});
}

test.serial('GitLab’s job installs no package that nobody has named', async t => {
	t.is(await runJob(await runnerWith(t, filesOf(SOUND), {}), {RINGPROOF_DESIGN: DESIGN_FILE}), 64);
});

const MISSED = {'network/chaos/node-dies.yaml': NODE_DIES.replace('15s', '1s')};

const NEEDS_A_LAB = {
	'network/chaos/service.yaml': scenarioText(
		"compose: {place: {app: pve1}}\nsteps: [{run: 'true', in: app}]",
		'service',
	),
};

const CHAOS = {
	designs: DESIGN_FILE,
	scenarios: 'network/chaos',
	engine: 'simulator',
	package: 'ringproof.tgz',
};

for (const [fault, before, after, exitCode] of [
	['a limit that is missed', {}, MISSED, 1],
	['a test that the simulator cannot run on either side', NEEDS_A_LAB, {}, 2],
] as const) {
	test.serial(`both jobs end with ${exitCode} for ${fault}`, async t => {
		const runner = await runnerWith(t, {...filesOf(SOUND), ...before}, after);
		t.like(await runAction(runner, CHAOS), {status: exitCode, rule: 'baseline'});
		t.is(
			await runJob(runner, {...manualJob('ringproof'), RINGPROOF_SCENARIO: 'network/chaos'}),
			exitCode,
		);
	});
}

for (const name of ['pull_request', 'merge_group', 'pull_request with an outdated base'] as const) {
	test.serial(
		`the action compares with the base commit of a ${name}, although main has moved on`,
		async t => {
			const runner = await runnerWith(t, filesOf(SOUND), {});
			const {git, commit} = runner;
			const outdated = git('rev-parse', 'main');
			const head = git('rev-parse', 'change');
			git('switch', '--quiet', 'main');
			const base = commit({[DESIGN_FILE]: WEAK});
			git('switch', '--quiet', '--create', 'merge');
			git('merge', '--quiet', '--no-ff', '--message=merge', 'change');
			git('-C', runner.cwd, 'fetch', '--quiet', '--depth=1', 'origin', 'merge');
			git('-C', runner.cwd, 'checkout', '--quiet', 'FETCH_HEAD');
			git('switch', '--quiet', 'main');
			commit({[DESIGN_FILE]: SOUND});
			const event = {
				pull_request: {pull_request: {base: {sha: base}}},
				merge_group: {merge_group: {base_ref: 'refs/heads/main', base_sha: base}},
				'pull_request with an outdated base': {
					pull_request: {base: {sha: outdated}, head: {sha: head}},
				},
			}[name];
			const {status, rule, summary} = await runAction(runner, CHAOS, event);
			t.deepEqual({status, rule}, {status: 0, rule: 'baseline'}, summary);
			t.regex(summary, /^# ✓ .*No setting has changed/s);
		},
	);
}
