/** Starts, stops and watches a node's daemons, and records that in the history. */
import {channel} from 'node:diagnostics_channel';
import {setTimeout as sleep} from 'node:timers/promises';
import {unavailable} from '../../../core/errors.ts';
import type {DaemonName} from '../../interface/effect.types.ts';
import {type DaemonRun, placeDaemon, type Signal} from './daemons.ts';
import type {Words} from './exec.ts';
import type {Lab, LabNode} from '../lab.ts';
import {logRecorder} from '../records.ts';
import {followLogFile, type ProgramLogFile} from './log-files.ts';
import {watchStart} from './start-up.ts';

export type RunOptions = {
	readonly daemon: DaemonName;
	readonly command: Words;
	readonly onLine: (line: string) => void;
	/** The program's name in the node's log, if it differs from the daemon's name. */
	readonly program?: string;
	/** The files to which the daemon logs, in addition to its standard output. */
	readonly logFiles?: readonly ProgramLogFile[];
	/** Whether the daemon runs without real-time scheduling, because its timers are seconds long. */
	readonly isOrdinary?: boolean;
	readonly helpers?: string;
	/** Whether the design explains why the daemon does not serve, so that the lab is not broken. */
	readonly isExcused?: () => boolean;
	/** Whether `onExit` starts the daemon again after an exit with this code. */
	readonly isRetried?: (exitCode: number) => boolean;
	/** Called when the daemon has exited for any reason. */
	readonly onEnd?: () => void;
	/** This is called when the daemon has exited unexpectedly, after the exit is in the history. */
	readonly onExit?: (exitCode: number) => void;
};

/** Publishes every line that a daemon logs, for tools that record a lab. */
const daemonLines = channel('ringproof:daemon-line');

/** How many of a daemon's last lines are reported when it exits unexpectedly. */
const LAST_LINES = 5;

/** The time that a daemon gets to stop before it is killed. */
const ORDERLY_END_MS = 15_000;

/** Starts the daemon at once. */
export async function runDaemon(lab: Lab, node: LabNode, options: RunOptions): Promise<void> {
	const start = await prepareDaemon(lab, node, options);
	start();
}

/**
 * Does the slow preparations for a daemon, and returns the function that starts it. Several daemons can then start at
 * the same moment, with real-time priority from the beginning.
 */
export async function prepareDaemon(
	lab: Lab,
	node: LabNode,
	options: RunOptions,
): Promise<() => void> {
	const {daemon, command, onLine, onEnd, onExit, isOrdinary = false, helpers = ''} = options;
	const {program = daemon, logFiles = []} = options;
	await Promise.all(logFiles.map(file => followLogFile(lab, node, file)));
	const record = logRecorder(lab, node, program);
	const lastLines: string[] = [];
	const start = await placeDaemon(node.container, {
		name: daemon,
		command,
		helpers,
		isPrompt: !isOrdinary,
		onLine: line => {
			lastLines.splice(0, Math.max(0, lastLines.length + 1 - LAST_LINES));
			lastLines.push(line);
			daemonLines.publish({node: node.device.id, daemon, line});
			record(line);
			onLine(line);
		},
	});
	return () => {
		const run = start();
		node.expectedEnds.delete(daemon);
		node.running.set(daemon, run);
		watchStart(lab, node, {
			run,
			programs: [program, ...logFiles.map(file => file.program)],
			isExcused: options.isExcused,
			isExpectedEnd: exitCode =>
				node.expectedEnds.has(daemon) || options.isRetried?.(exitCode) === true,
		});
		lab.journal.record({kind: 'daemon', node: node.device.id, daemon, state: 'started'});
		void run.ended.then(exitCode => {
			if (node.running.get(daemon) === run) {
				node.running.delete(daemon);
			}
			onEnd?.();
			if (!node.expectedEnds.delete(daemon) && !node.ending) {
				recordExit(lab, node, {daemon, exitCode, lastLines});
				onExit?.(exitCode);
			}
		});
	};
}

type Exit = {
	readonly daemon: DaemonName;
	readonly exitCode: number;
	readonly lastLines: readonly string[];
};

function recordExit(
	{journal}: Lab,
	{device: {id: node}}: LabNode,
	{daemon, exitCode, lastLines}: Exit,
): void {
	journal.record({kind: 'daemon', node, daemon, state: 'exited'});
	journal.record({
		kind: 'note',
		topic: 'daemon-exited',
		text: `${daemon} on ${node} ended with ${exitCode}: ${lastLines.join(' | ')}`,
		values: {node, daemon, exitCode},
	});
}

/** Kills a daemon with SIGKILL. */
export async function killLabDaemon(lab: Lab, node: LabNode, daemon: DaemonName): Promise<void> {
	const run = node.running.get(daemon);
	if (run === undefined) {
		return;
	}
	await askToEnd(node, {daemon, run}, 'KILL');
	// The time is taken after the signal was delivered, which can take seconds on a busy host.
	const atMs = lab.journal.nowMs();
	await run.ended;
	lab.journal.record({kind: 'daemon', node: node.device.id, daemon, state: 'killed'}, atMs);
}

/** Stops a daemon with SIGTERM, and kills it after a timeout. */
export async function stopLabDaemon(lab: Lab, node: LabNode, daemon: DaemonName): Promise<void> {
	const run = node.running.get(daemon);
	if (run === undefined) {
		return;
	}
	await askToEnd(node, {daemon, run}, 'TERM');
	// A frozen daemon handles SIGTERM only once it runs again.
	await run.signal('CONT');
	const timer = setTimeout(() => void run.signal('KILL').catch(lab.journal.fail), ORDERLY_END_MS);
	await run.ended;
	clearTimeout(timer);
	lab.journal.record({kind: 'daemon', node: node.device.id, daemon, state: 'stopped'});
}

export async function freezeLabDaemon(lab: Lab, node: LabNode, daemon: DaemonName): Promise<void> {
	const run = node.running.get(daemon);
	if (run !== undefined) {
		const atMs = lab.journal.nowMs();
		if (await deliver(run, 'STOP')) {
			lab.journal.record({kind: 'daemon', node: node.device.id, daemon, state: 'frozen'}, atMs);
		}
	}
}

export async function thawLabDaemon(lab: Lab, node: LabNode, daemon: DaemonName): Promise<void> {
	const run = node.running.get(daemon);
	if (run !== undefined) {
		node.thawedAtMs = lab.journal.nowMs();
		if (await deliver(run, 'CONT')) {
			lab.journal.record({kind: 'daemon', node: node.device.id, daemon, state: 'thawed'});
		}
	}
}

/** If the signal fails, a later exit of the daemon is unexpected again. */
async function askToEnd(
	node: LabNode,
	{daemon, run}: {readonly daemon: DaemonName; readonly run: DaemonRun},
	signal: Signal,
): Promise<void> {
	node.expectedEnds.add(daemon);
	try {
		await deliver(run, signal);
	} catch (error) {
		node.expectedEnds.delete(daemon);
		throw error;
	}
}

/** How long a daemon that has just been started gets to write its process id: half a minute in all, which is a guess. */
const SIGNAL_ATTEMPTS_MAX = 300;
const SIGNAL_INTERVAL_MS = 100;

/**
 * Returns `false` if the daemon has ended before the signal reached it.
 * @throws RingproofError (69) if it runs on without having got the signal
 */
async function deliver(run: DaemonRun, signal: Signal): Promise<boolean> {
	for (let attempt = 0; attempt < SIGNAL_ATTEMPTS_MAX; attempt += 1) {
		if (await run.signal(signal)) {
			return true;
		}
		if (await Promise.race([run.ended.then(() => true), sleep(SIGNAL_INTERVAL_MS, false)])) {
			return false;
		}
	}
	throw unavailable(
		'lab-command-failed',
		`The lab could not send SIG${signal} to ${run.name}: its process was not found.`,
	);
}
