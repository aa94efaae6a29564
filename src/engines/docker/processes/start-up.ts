/**
 * Tells a broken lab from a bad design. A daemon that ends or does not serve before the first fault is the lab's failure, and
 * what happened afterwards would be blamed on the design. Each question here is local, so that no cable can change its answer.
 */
import {type RingproofError, unavailable} from '../../../core/errors.ts';
import type {Lab, LabNode} from '../lab.ts';
import {lastLogLines} from '../records.ts';
import type {DaemonRun} from './daemons.ts';
import {pidFileOf} from './pid-file.ts';
import {executeWithin, type Words} from './exec.ts';

/** A daemon's latest start on a node. */
type Start = {
	/** The names under which it logs. */
	readonly programs: readonly string[];
	/** Whether the design explains why it does not serve. */
	readonly isExcused: () => boolean;
	exitCode: number | null;
};

export type Started = Pick<Start, 'programs'> & {
	readonly run: DaemonRun;
	readonly isExcused?: (() => boolean) | undefined;
	/** Whether an exit with this code was asked for, or is followed by another start. */
	readonly isExpectedEnd: (exitCode: number) => boolean;
};

const starts = new WeakMap<LabNode, Map<string, Start>>();

/** For each lab that is being brought up or has yet to start its cluster, the first daemon that ended. */
const startUps = new WeakMap<Lab, {isUnderWay: boolean; failure: RingproofError | null}>();

/** From now on a daemon that ends breaks the lab. So does one that has ended since an earlier call. */
export function beginStartUp(lab: Lab): void {
	const {failure = null} = startUps.get(lab) ?? {};
	startUps.set(lab, {isUnderWay: true, failure});
	if (failure !== null) {
		lab.journal.fail(failure);
	}
}

/** @throws RingproofError (69) if a daemon has ended since `beginStartUp` */
export function endStartUp(lab: Lab): void {
	const {failure = null} = startUps.get(lab) ?? {};
	startUps.set(lab, {isUnderWay: false, failure});
	if (failure !== null) {
		throw failure;
	}
}

/** The exit code of a process whose container died first. */
export const CONTAINER_GONE = -1;

/** Follows a daemon that has just been started. */
export function watchStart(lab: Lab, node: LabNode, started: Started): void {
	const {run, programs, isExpectedEnd, isExcused = () => false} = started;
	const start: Start = {programs, isExcused, exitCode: null};
	starts.set(node, (starts.get(node) ?? new Map<string, Start>()).set(run.name, start));
	void run.ended.then(exitCode => {
		// The death of a whole container is reported by `watch.ts`.
		if (node.ending || exitCode === CONTAINER_GONE || isExpectedEnd(exitCode)) {
			return;
		}
		start.exitCode = exitCode;
		const startUp = startUps.get(lab);
		if (startUp !== undefined && !isExcused()) {
			startUp.failure ??= notServing(node, run.name, `ended with ${exitCode}`);
			if (startUp.isUnderWay) {
				lab.journal.fail(startUp.failure);
			}
		}
	});
}

/** The slowest daemon, glusterd, took up to 10 s on a busy host. */
const SERVING_MS_MAX = 60_000;

const ASK_AGAIN_MS = 100;

export type Serving = {
	readonly name: string;
	/** A command that succeeds once the daemon serves, or a function that knows it from the daemon's log. */
	readonly question: Words | (() => boolean);
	readonly limitMs?: number;
};

/** @throws RingproofError (69) with the daemon's last lines if it ends, or does not serve in time */
export async function awaitServing(lab: Lab, node: LabNode, serving: Serving): Promise<void> {
	const {name, question, limitMs = SERVING_MS_MAX} = serving;
	const {journal} = lab;
	const endMs = journal.nowMs() + limitMs;
	const exitCode = (): number | null => starts.get(node)?.get(name)?.exitCode ?? null;
	while (exitCode() === null && journal.nowMs() < endMs) {
		// A node may be fenced meanwhile.
		if (
			node.ending ||
			((await serves(node, question, endMs - journal.nowMs())) && exitCode() === null)
		) {
			return;
		}
		await journal.pass(ASK_AGAIN_MS);
	}
	if (starts.get(node)?.get(name)?.isExcused() !== true) {
		const code = exitCode();
		throw notServing(
			node,
			name,
			code === null ? `did not serve within ${limitMs / 1000} s` : `ended with ${code}`,
		);
	}
}

async function serves(
	node: LabNode,
	question: Serving['question'],
	limitMs: number,
): Promise<boolean> {
	return typeof question === 'function'
		? question()
		: (await executeWithin(node.container, question, limitMs))?.exitCode === 0;
}

/** A `question` that succeeds once a daemon has `count` sockets open. Unreadable descriptors count too: it has then got as far as changing its user. */
export const hasSocket = (name: string, count = 1): Words => [
	'sh',
	'-c',
	'read -r pid <"$1"; test -d /proc/$pid && { ! open=$(ls -l /proc/$pid/fd/) || test "$(echo "$open" | grep -c socket:)" -ge "$2"; }',
	'sh',
	pidFileOf(name),
	String(count),
];

const LAST_LINES = 8;

function notServing(node: LabNode, name: string, how: string): RingproofError {
	const lines = lastLogLines(node, starts.get(node)?.get(name)?.programs ?? [name], LAST_LINES);
	const log = lines.length === 0 ? 'It logged nothing.' : `Its last lines: ${lines.join(' | ')}`;
	return unavailable(
		'daemon-not-serving',
		`The lab is broken: ${name} on ${node.device.id} ${how}. ${log.replace(/\.?$/, '.')}`,
		{
			remedy:
				'This says nothing about the design. Run `ringproof doctor`, or use `--engine simulator`.',
		},
	);
}
