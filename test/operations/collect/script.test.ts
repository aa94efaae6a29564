/** The scripts for nodes, run by the real `sh`. */
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdir, readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import test from 'ava';
import {runProgram} from '../../../src/cli/explore/batch/run-program.ts';
import {
	atOnce,
	isMissing,
	readAnswers,
	reportOf,
	recordedCommand,
	script,
} from '../../../src/operations/collect/script.ts';
import {ownFolder} from '../../_support/folder.ts';

test('a report keeps whole outputs, and names a command that timed out instead of its first half', t => {
	const commands = [
		['echo', 'whole'],
		['no-such-tool'],
		['sh', '-c', 'echo half; exec sleep 60'],
		['sh', '-c', 'echo inquorate; echo warning >&2; exit 2'],
	];
	const {text: input} = script(commands.map(recordedCommand), {limitSeconds: 2, start: 'quiet'});
	const [report, ...problems] = reportOf(
		'pve1',
		execFileSync('sh', ['-s'], {input, encoding: 'utf8'}),
	);
	t.deepEqual(
		report?.text.split('\n').filter(line => /^[^#]/.test(line)),
		['whole', 'inquorate'],
	);
	t.notRegex(report?.text ?? '', /no-such-tool|^# exit/m);
	t.deepEqual(
		problems.map(({problem}) => problem),
		['`sh -c echo half; exec sleep 60` timed out on pve1.'],
	);
});

test('a program is missing also where the search for it meets something that may not be run', async t => {
	const folder = await ownFolder(t);
	// timeout(1) ends with 126 here, as with an unreadable folder, which root could read all the same.
	await mkdir(join(folder, 'no-such-tool'));
	const env = {PATH: `${folder}:${process.env['PATH'] ?? ''}`};
	const {text: input} = script([
		recordedCommand(['no-such-tool']),
		recordedCommand(['sh', '-c', 'exit 126']),
	]);
	const answers = readAnswers(execFileSync('sh', ['-s'], {input, env, encoding: 'utf8'}));
	t.true(isMissing(answers, ['no-such-tool']));
	t.false(isMissing(answers, ['sh', '-c', 'exit 126']));
});

test('a program that stays silent is given up', async t => {
	const failure = (why: string): Error => new Error(why);
	await t.throwsAsync(runProgram({program: 'sleep', args: ['600'], silenceMsMax: 100, failure}), {
		message: /not answered for 0.1 s/,
	});
});

test('load ends when its connection does, without a signal', async t => {
	t.timeout(60_000);
	const log = join(await ownFolder(t), 'log');
	const load = [
		'sh',
		'-c',
		`trap 'echo ended >>${log}; exit' TERM; echo began >>${log}; sleep 600 & wait`,
	];
	const shell = spawn('sh', ['-s']);
	shell.stdin.end(script([atOnce([load])], {limitSeconds: 600, start: 'while-connected'}).text);
	while ((await readFile(log, 'utf8').catch(() => '')) === '') await setTimeout(50);
	shell.stdout.destroy();
	shell.stderr.destroy();
	await once(shell, 'exit');
	t.is(await readFile(log, 'utf8'), 'began\nended\n');
});
