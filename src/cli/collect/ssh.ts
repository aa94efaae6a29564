/** Runs scripts on nodes, with the user's own SSH keys and settings. */
import {joined} from '../../core/text.ts';
import {unavailable} from '../../core/errors.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import type {RunOnHost} from '../../operations/collect/script.ts';
import {runProgram} from '../explore/batch/run-program.ts';
import type {Terminal} from '../text/terminal.ts';

/** A password prompt among several machines would be answered for the wrong one. A node without network must not hold up the rest. */
const SSH_OPTIONS = ['BatchMode=yes', 'ConnectTimeout=30', 'ServerAliveInterval=20'];

/** Beyond a command's own limit: for the login, and for a busy node. A process that hangs in /etc/pve obeys no limit on the node. */
const GRACE_SECONDS = 40;

type SshOptions = {
	/** The configuration file that is passed to `ssh -F`. */
	readonly sshConfig?: string | undefined;
	/** Ends the connections. */
	readonly signal?: AbortSignal;
};

export function sshAsker({sshConfig, signal}: SshOptions, terminal: Terminal): RunOnHost {
	const awaited = new Set<string>();
	const showAwaited = (): void => {
		if (awaited.size > 0) terminal.status(`Waiting for ${joined(nameRanges([...awaited]))}`);
	};
	return (host, script, limitSeconds) => {
		awaited.add(host);
		showAwaited();
		return runProgram({
			program: 'ssh',
			args: [
				...(sshConfig === undefined ? [] : ['-F', sshConfig]),
				...SSH_OPTIONS.flatMap(option => ['-o', option]),
				'--',
				host,
				'sh -s',
			],
			input: script,
			outputMax: FILE_LIMITS.imported,
			silenceMsMax: (limitSeconds + GRACE_SECONDS) * 1000,
			signal,
			failure: why =>
				unavailable('ssh-failed', `\`${host}\` cannot be asked over SSH: ${why}.`, {
					remedy: `Try \`ssh ${host} true\`; it has to work without a password.`,
				}),
		}).finally(() => {
			awaited.delete(host);
			showAwaited();
		});
	};
}

export const indented = (text: string): string => text.replace(/^/gm, '    ');
