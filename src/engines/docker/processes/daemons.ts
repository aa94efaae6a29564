/**
 * A daemon that the lab runs in a container and never loses sight of: its output comes line by line, its end is seen,
 * and signals reach exactly it, by the process id that was written down at its start.
 */
import type {Container} from 'dockerode';
import {unavailable} from '../../../core/errors.ts';
import {explainRefusal, PRINT_LABEL} from '../refused-signals.ts';
import {execute, lineSplitter, type Words} from './exec.ts';
import {launcherOf} from './launcher.ts';
import {pidFileOf} from './pid-file.ts';

export type Signal = 'KILL' | 'TERM' | 'STOP' | 'CONT' | 'INT';

export type DaemonRun = {
	readonly name: string;
	/** Resolves with the exit code when the daemon has ended; −1 when its container died first. */
	readonly ended: Promise<number>;
	/**
	 * Resolves with `false` if there is no such process, either not yet or no longer.
	 * @throws RingproofError (69) if the kernel refuses the signal
	 */
	readonly signal: (signal: Signal) => Promise<boolean>;
};

export type DaemonOptions = {
	/** Distinguishes the container's daemons; a checked name. */
	readonly name: string;
	readonly command: Words;
	readonly onLine: (line: string) => void;
	/** What the names of its further processes begin with: they die and stand still with it. */
	readonly helpers?: string;
	/** With real-time scheduling: how soon it answers is part of what is measured. */
	readonly isPrompt?: boolean;
};

/** The exit code by which `SEND` reports that the kernel refused the signal. */
const REFUSED = 77;

/**
 * Sends the signal `$1` to the process whose id the file `$2` holds, and to its helpers `$3`. A daemon passes TERM on to them itself.
 * pkill's exit code does not tell a refusal from a search that found nothing, but only a refusal has a message.
 */
const SEND = `
refused() { ${PRINT_LABEL}; exit ${REFUSED}; }
pid=$(cat "$2") && [ -n "$pid" ] || exit 1
kill -s "$1" "$pid" || { [ -d "/proc/$pid" ] && refused; exit 1; }
[ -z "$3" ] || [ "$1" = TERM ] || [ -z "$(pkill -"$1" "^$3" 2>&1)" ] || refused`;

/** Starts a daemon at once. */
export async function startDaemon(
	container: Container,
	options: DaemonOptions,
): Promise<DaemonRun> {
	return (await placeDaemon(container, options))();
}

/** Prepares a daemon, and returns a function that starts it without a wait, so that several can start at the same moment. */
export async function placeDaemon(
	container: Container,
	{name, command, onLine, helpers = '', isPrompt = false}: DaemonOptions,
): Promise<() => DaemonRun> {
	const pidFile = pidFileOf(name);
	const {run} = await launcherOf(container);
	return () => {
		let hasEnded = false;
		const output = {onStdout: lineSplitter(onLine), onStderr: lineSplitter(onLine)};
		const ended = run({words: command, isPrompt, pidFile, ...output}).finally(() => {
			hasEnded = true;
		});
		return {
			name,
			ended,
			signal: async signal => {
				// The number of a process that has ended may by now be another one's.
				if (hasEnded) {
					return false;
				}
				const words = ['sh', '-c', SEND, 'sh', signal, pidFile, helpers] as const;
				const {exitCode, stdout: label} = await execute(container, words);
				if (exitCode === REFUSED) {
					const {why, remedy} = explainRefusal(label);
					throw unavailable(
						'lab-command-failed',
						`The lab could not send SIG${signal} to ${name}: ${why}`,
						{remedy},
					);
				}
				return exitCode === 0;
			},
		};
	};
}
