/** Which end of a process breaks the lab. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {RingproofError} from '../../../src/core/errors.ts';
import type {Lab, LabNode} from '../../../src/engines/docker/lab.ts';
import {openLiveJournal} from '../../../src/engines/docker/live-journal.ts';
import type {DaemonRun} from '../../../src/engines/docker/processes/daemons.ts';
import {watchInstrument} from '../../../src/engines/docker/processes/instruments.ts';
import {beginStartUp, watchStart} from '../../../src/engines/docker/processes/start-up.ts';

/** Lets a watched process end, and returns the code of the error with which the lab's waits fail then. */
async function afterEnd(
	watch: (lab: Lab, node: LabNode, run: DaemonRun) => void,
	{exitCode = 7, ending = false} = {},
): Promise<string | undefined> {
	const lab = {journal: openLiveJournal()} as Lab;
	const node = {device: {id: 'n1'}, container: {}, ending} as LabNode;
	watch(lab, node, {
		name: 'one',
		ended: Promise.resolve(exitCode),
		signal: () => Promise.resolve(false),
	});
	await setImmediate();
	return lab.journal.pass(0).then(
		() => undefined,
		(error: unknown) => (error instanceof RingproofError ? error.problems[0]?.code : String(error)),
	);
}

test('a daemon that ends during the start breaks the lab, unless the design explains it', async t => {
	const starting = (isExcused: boolean) => (lab: Lab, node: LabNode, run: DaemonRun) => {
		beginStartUp(lab);
		watchStart(lab, node, {
			run,
			programs: [],
			isExpectedEnd: () => false,
			isExcused: () => isExcused,
		});
	};
	t.is(await afterEnd(starting(false)), 'daemon-not-serving');
	t.is(await afterEnd(starting(true)), undefined);
});

test('a watcher that ends breaks the lab at any time, unless its node went down', async t => {
	const watcher = (lab: Lab, node: LabNode, run: DaemonRun) =>
		watchInstrument(lab, node, {run, lastLine: () => ''});
	t.is(await afterEnd(watcher), 'lab-process-ended');
	t.is(await afterEnd(watcher, {exitCode: 0}), 'lab-process-ended');
	t.is(await afterEnd(watcher, {ending: true}), undefined);
	t.is(await afterEnd(watcher, {exitCode: -1}), undefined);
});
