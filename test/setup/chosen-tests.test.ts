/** Set-up provides only what the chosen tests need, and a test that still lacks a program is skipped. */
import {spawnSync} from 'node:child_process';
import test, {type ExecutionContext} from 'ava';
import {ownFolder} from '../_support/folder.ts';
import {requirePrograms, skipIfProgramIsMissing} from '../_support/skip.ts';

/** Runs Node.js on a machine that has a browser and no other program. */
async function withoutPrograms(t: ExecutionContext, args: readonly string[]) {
	const env = {PATH: await ownFolder(t), RINGPROOF_CHROMIUM: 'chromium'};
	return spawnSync(process.execPath, args, {env, encoding: 'utf8'});
}

const UNIT = 'gcc libc6-dev make shellcheck openssl';
const LIVE = 'docker-compose openssh-client';

for (const [args, packages] of [
	[['--only', 'static'], ''],
	[['--only', 'daemons'], ''],
	[[], UNIT],
	[['--only', 'core'], `${UNIT} ${LIVE}`],
	[['--all'], `${UNIT} ${LIVE} rootlesskit slirp4netns uidmap iproute2 curl`],
] as const) {
	test(`${['npm test', ...args].join(' ')} needs ${packages || 'no tool'}`, async t => {
		const script = `import {missingTools} from './lab/setup/test-tools.mjs';
			import {roundsOf} from './test/runner/rounds.mjs';
			const tools = await missingTools(roundsOf(${JSON.stringify(args)}).flat());
			console.log(...tools.flatMap(tool => tool.packages));`;
		const {stdout, stderr} = await withoutPrograms(t, ['--input-type=module', '--eval', script]);
		t.is(stdout, `${packages}\n`, stderr);
	});
}

test('a mistyped group is refused before anything is installed', async t => {
	const {status, stderr} = await withoutPrograms(t, ['lab/setup.mjs', 'test', '--only', 'units']);
	t.is(status, 64);
	t.regex(stderr, /^usage: npm test .*\|unit\|.*\n$/);
});

test('a missing program skips a test by its name, and any other error still fails it', async t => {
	const logged: string[] = [];
	const inner = {log: (line: string) => logged.push(line), pass: () => undefined};
	const run = (body: () => void) =>
		skipIfProgramIsMissing(inner as unknown as ExecutionContext, () =>
			Promise.resolve().then(body),
		);
	await run(() => requirePrograms('sh'));
	await run(() => requirePrograms('sh', 'no-such-program'));
	await t.throwsAsync(run(() => void JSON.parse('{')));
	t.deepEqual(logged, ['skipped on this host: no-such-program is not installed.']);
});
