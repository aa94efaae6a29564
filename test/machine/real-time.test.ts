/** corosync has real time in a lab, but cannot take the host's processors with it. */
import {execFile} from 'node:child_process';
import {promisify} from 'node:util';
import test from 'ava';
import {deviceId} from '../../src/core/ids.ts';
import {containerName} from '../../src/engines/docker/containers.ts';
import {lanCluster} from '../_support/lab-networks.ts';
import {skip} from '../_support/skip.ts';
import {openLab} from '../live/_support/lab.ts';

const run = promisify(execFile);

/** Waits for the scheduling class `$1` of corosync's main thread. */
const AWAIT_CLASS = 'until chrt -p "$(pgrep -xo corosync)" | grep -q "$1"; do sleep 0.1; done';

test('corosync that works without a pause loses its real time, and gets it back', async t => {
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
});
