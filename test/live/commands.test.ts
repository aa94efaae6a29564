/** Commands in a lab's containers: their input and output, and that nothing of them is left. A launcher that stayed would keep this file from ending. */
import test from 'ava';
import type {Container} from 'dockerode';
import {connectDocker} from '../../src/engines/docker/client.ts';
import {CONFINED} from '../../src/engines/docker/containers.ts';
import {startDaemon} from '../../src/engines/docker/processes/daemons.ts';
import {pidFileOf} from '../../src/engines/docker/processes/pid-file.ts';
import {execute} from '../../src/engines/docker/processes/exec.ts';
import {putFiles} from '../../src/engines/docker/files.ts';
import {nodeImageTag} from '../../src/engines/docker/image.ts';
import {lanCluster} from '../_support/lab-networks.ts';
import {openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

const client = connectDocker();

async function started(): Promise<Container> {
	const container = await client.createContainer({
		Image: await nodeImageTag(),
		Entrypoint: ['sleep', 'infinity'],
		HostConfig: {...CONFINED, Init: true},
		NetworkDisabled: true,
	});
	await container.start();
	return container;
}

test('words arrive as they are, and both outputs and the exit code come back', async t => {
	const container = await started();
	const script = 'echo "$1"; echo no >&2; exit 3';
	const word = 'it\'s "$HOME"\nand `more` \\';
	t.deepEqual(await execute(container, ['sh', '-c', script, 'sh', word]), {
		exitCode: 3,
		stdout: `${word}\n`,
		stderr: 'no\n',
	});
	const numbers = await Promise.all(
		['1', '2', '3'].map(async number => execute(container, ['echo', number])),
	);
	t.deepEqual(
		numbers.map(({stdout}) => stdout),
		['1\n', '2\n', '3\n'],
	);
	const endless = execute(container, ['sleep', 'infinity']);
	await execute(container, ['true']);
	await container.remove({force: true});
	t.is((await endless).exitCode, -1);
});

test('long outputs stay complete and apart, and every kind of end is reported', async t => {
	const container = await started();
	t.teardown(async () => {
		await container.remove({force: true});
	});
	const shell = async (script: string) => execute(container, ['sh', '-c', script]);
	// Characters of several bytes, and lines that look like the launcher's own.
	const lines = ['é€', '1 x 0'];
	const outputs = await Promise.all(
		lines.map(async line => shell(`yes '${line}' | head -n 100000`)),
	);
	t.true(
		outputs.every(
			({stdout, stderr}, index) =>
				stderr === '' && stdout === `${lines[index] ?? ''}\n`.repeat(100_000),
		),
	);
	t.like(await execute(container, ['no-such-program']), {exitCode: 127});
	t.like(await shell('kill -s KILL 0'), {exitCode: 128 + 9});
	// What stays in the background holds nobody up, and may go on printing.
	t.like(
		await shell('(until [ -e /go ]; do sleep 0.1; done; echo late && touch /done) & echo first'),
		{stdout: 'first\n'},
	);
	t.like(await shell('touch /go; timeout 30 sh -c "until [ -e /done ]; do sleep 0.1; done"'), {
		exitCode: 0,
	});
});

test('a file that several write at once is complete for each of them', async t => {
	const container = await started();
	t.teardown(async () => {
		await container.remove({force: true});
	});
	const read = await Promise.all(
		Array.from({length: 30}, async () => {
			await putFiles(container, [{path: '/etc/lab/file', content: 'whole', mode: 0o400}]);
			return (await execute(container, ['cat', '/etc/lab/file'])).stdout;
		}),
	);
	t.deepEqual(new Set(read), new Set(['whole']));
});

test('a node’s first process buries orphans, and its corosync has the lab’s tick and real time', async t => {
	await using lab = await openLab(lanCluster(2));
	t.true(await lab.isWhole());
	const shell = async (script: string): Promise<string> =>
		(await onDevice(lab, 'n1', 'sh', '-c', script)).trim();
	t.is(await shell('cat /proc/1/comm'), 'rp-run');
	const orphan = await shell('sleep 0.2 >/dev/null 2>&1 & echo $!');
	const isBuried = `for _ in $(seq 300); do [ -e /proc/${orphan} ] || exec echo buried; sleep 0.1; done`;
	t.is(await shell(isBuried), 'buried');
	t.regex(
		await shell('cat $(grep -ls /usr/sbin/corosync /proc/[0-9]*/maps) /dev/null'),
		/rp-tick\.so/,
	);
	t.regex(await shell('chrt --pid $(pidof corosync)'), /SCHED_RR\n.*: 10$/);
});

test('a daemon starts only after its pid file is written, so that it may replace the file', async t => {
	const container = await started();
	t.teardown(async () => {
		await container.remove({force: true});
	});
	// A named pipe holds the launcher up, as a busy disk would, until the pipe is read.
	const pipe = pidFileOf('early');
	const readLate = `mkfifo ${pipe}; (sleep 1; touch /released; cat ${pipe}) >/dev/null 2>&1 &`;
	await execute(container, ['sh', '-c', readLate]);
	const {ended} = await startDaemon(container, {
		name: 'early',
		command: ['test', '-e', '/released'],
		onLine: () => undefined,
	});
	t.is(await ended, 0);
});
