/** A lab's daemons have real time, but cannot take the host's processors with it. */
import {execFile} from 'node:child_process';
import {availableParallelism} from 'node:os';
import {setImmediate} from 'node:timers/promises';
import {promisify} from 'node:util';
import test, {type ExecutionContext} from 'ava';
import {deviceId} from '../../src/core/ids.ts';
import {RingproofError} from '../../src/core/errors.ts';
import {bringUpLiveLab, type LiveLab} from '../../src/engines/docker/bring-up.ts';
import {removeLab} from '../../src/engines/docker/cleanup.ts';
import {connectDocker} from '../../src/engines/docker/client.ts';
import {containerName} from '../../src/engines/docker/containers.ts';
import {labNodeOf} from '../../src/engines/docker/lab.ts';
import {nodeImageTag} from '../../src/engines/docker/image.ts';
import {newRunId, ownerName} from '../../src/engines/docker/labels.ts';
import {openLiveJournal} from '../../src/engines/docker/live-journal.ts';
import {startDaemon} from '../../src/engines/docker/processes/daemons.ts';
import {executeOrThrow} from '../../src/engines/docker/processes/exec.ts';
import {pidFileOf} from '../../src/engines/docker/processes/pid-file.ts';
import {watchCapacity} from '../../src/engines/docker/self-check/capacity.ts';
import {lanCluster} from '../_support/lab-networks.ts';
import {loadedDesign} from '../_support/loaded-design.ts';
import {networkOf} from '../_support/networks.ts';
import {skip} from '../_support/skip.ts';
import {underLoad} from '../fidelity/_support/under-load.ts';
import {openLab} from '../live/_support/lab.ts';

const run = promisify(execFile);

/** Waits for the scheduling class `$1` of corosync's main thread. */
const AWAIT_CLASS = 'until chrt -p "$(pgrep -xo corosync)" | grep -q "$1"; do sleep 0.1; done';

test.serial(
	'corosync that works without a pause loses its real time, and gets it back',
	async t => {
		await using lab = await openLab(lanCluster(4));
		await lab.isWhole();
		if ((await lab.engine.versions())['realTime']?.startsWith('refused') === true) {
			skip(t, 'it grants no real-time scheduling');
			return;
		}
		const shell = (script: string, ...words: readonly string[]) =>
			run('docker', [
				'exec',
				containerName(lab.engine.run, deviceId('n1')),
				'timeout',
				'120',
				'sh',
				'-c',
				script,
				'sh',
				...words,
			]);
		const flood = 'rp-cpg --interval-ms 1 --count 1000000 --size 60000 >/dev/null 2>&1';
		// The panel can slow that flood until corosync stays within its share. Local queries do not pass the panel.
		const queries = 'while :; do corosync-cmapctl -m stats; done >/dev/null 2>&1';
		const load = [flood, queries, queries].map(one => `${one} & pids="$pids $!";`).join(' ');
		await shell(AWAIT_CLASS, 'SCHED_RR');
		await shell(`${load} ${AWAIT_CLASS}; kill $pids`, 'SCHED_OTHER');
		await shell(AWAIT_CLASS, 'SCHED_RR');
		t.true(await lab.isWhole());
	},
);

/** A lab without daemons, in which the test starts processes as the lab does. */
async function bareLab(t: ExecutionContext): Promise<LiveLab> {
	const [client, name] = [connectDocker(), newRunId()];
	const lab = await bringUpLiveLab({
		client,
		network: lanCluster(2),
		seed: 1,
		journal: openLiveJournal(),
		active: () => [],
		reset: () => Promise.resolve(),
		onProgress: () => undefined,
		run: name,
		owner: ownerName(),
		captures: [],
		provideImage: nodeImageTag,
	});
	t.teardown(async () => {
		lab.close();
		await removeLab(client, name);
	});
	return lab;
}

/** Keeps every processor busy with a process of the lab, which ends by itself if nothing else can run. */
async function spin(lab: LiveLab, isPrompt: boolean): Promise<void> {
	const {container} = labNodeOf(lab, deviceId('n1'));
	const kind = isPrompt ? 'spin' : 'work';
	const command = ['bash', '-c', 'while ((SECONDS < 30)); do :; done'] as const;
	await Promise.all(
		Array.from({length: availableParallelism()}, (_, index) =>
			startDaemon(container, {
				name: `${kind}-${index}`,
				command,
				isPrompt,
				onLine: () => undefined,
			}),
		),
	);
}

test.serial('processes that take all processors lose their real time, and get it back', async t => {
	const lab = await bareLab(t);
	if (lab.realTime.refusal() !== null) {
		skip(t, 'it grants no real-time scheduling');
		return;
	}
	// Linux leaves ordinary processes 50 ms of each second, so they starve only if they need more.
	await spin(lab, false);
	await spin(lab, true);
	const awaitClass = (name: string) =>
		`until chrt -p "$(cat "$1")" | grep -q ${name}; do kill -0 "$(cat "$1")" || exit; sleep 0.1; done`;
	const script = ['SCHED_OTHER', 'SCHED_RR'].map(awaitClass).join('; ');
	const {container} = labNodeOf(lab, deviceId('n1'));
	await t.notThrowsAsync(
		executeOrThrow(container, ['sh', '-c', script, 'sh', pidFileOf('spin-0')]),
	);
	t.true((await lab.panel.machine()).pausedUs > 0);
});

test.serial(
	'labs that fill the host with bulk traffic together still come to their end',
	async t => {
		const network = networkOf(loadedDesign());
		const runs = await Promise.all([1, 2, 3, 4].map(() => underLoad(network)));
		t.true(runs.every(({liveRun}) => liveRun.events.some(({kind}) => kind === 'probe')));
	},
);

test.serial(
	'an owner that gets no processor for a while still hears its panel’s answer',
	async t => {
		const lab = await bareLab(t);
		// From this phase of the event loop, timers come before input.
		await setImmediate();
		const answer = lab.panel.machine();
		Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25_000);
		t.true((await answer).processors > 0);
	},
);

test.serial(
	'a lab that keeps the processors busy while it starts is too large, and an idle one is not',
	async t => {
		const lab = await bareLab(t);
		const window = {from: 500, to: 4000};
		watchCapacity(lab, window);
		await lab.journal.pass(2 * window.to);
		await spin(lab, false);
		watchCapacity(lab, window);
		const error = await t.throwsAsync(lab.journal.pass(25_000), {instanceOf: RingproofError});
		t.like(error, {problems: [{code: 'lab-too-large'}]});
	},
);
