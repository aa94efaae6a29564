/** Runs commands inside a container. A command is always an array of arguments, and never a shell line. */
import type {Container} from 'dockerode';
import {unavailable} from '../../../core/errors.ts';
import type {CommandResult} from '../../interface/engine.types.ts';
import {launcherOf, type Words} from './launcher.ts';

export type {Words} from './launcher.ts';

/** Runs a command to its end. A non-zero exit code is the caller's to judge. */
export async function execute(container: Container, words: Words): Promise<CommandResult> {
	const printed = {stdout: '', stderr: ''};
	const {run} = await launcherOf(container);
	const exitCode = await run({
		words,
		onStdout: text => (printed.stdout += text),
		onStderr: text => (printed.stderr += text),
	});
	return {exitCode, ...printed};
}

/** Like `execute`, but returns `null` if the command has not ended in time. It is left to end with its container. */
export async function executeWithin(
	container: Container,
	words: Words,
	limitMs: number,
): Promise<CommandResult | null> {
	let timer: NodeJS.Timeout | undefined;
	const overdue = new Promise<null>(resolve => {
		timer = setTimeout(() => resolve(null), Math.max(0, limitMs));
	});
	try {
		return await Promise.race([execute(container, words), overdue]);
	} finally {
		clearTimeout(timer);
	}
}

/** The lab's own commands take seconds at most. This allows for an emulated or overloaded host. */
export const COMMAND_MS_MAX = 180_000;

/** Runs a command of the lab's own, which has to end. A non-zero exit code is the caller's to judge. */
export async function executeOwn(container: Container, words: Words): Promise<CommandResult> {
	const result = await executeWithin(container, words, COMMAND_MS_MAX);
	if (result === null) {
		throw unavailable(
			'lab-command-failed',
			`\`${words.slice(0, 2).join(' ')}\` in the lab did not end within ${COMMAND_MS_MAX / 1000} s.`,
		);
	}
	return result;
}

/** Runs a command of the lab's own that has to succeed, and returns its standard output. */
export async function executeOrThrow(container: Container, words: Words): Promise<string> {
	const {exitCode, stdout, stderr} = await executeOwn(container, words);
	if (exitCode !== 0) {
		const printed = (stderr.trim() || stdout.trim()).slice(-2000);
		throw unavailable(
			'lab-command-failed',
			`\`${words.join(' ')}\` in the lab ended with ${exitCode}: ${printed}`,
		);
	}
	return stdout;
}

/** Cuts a stream of text into whole lines; what follows the last newline waits for the rest of its line, up to `restMax` characters. */
export function lineSplitter(
	onLine: (line: string) => void,
	restMax = Infinity,
): (text: string) => void {
	let rest = '';
	return text => {
		const lines = (rest + text).split('\n');
		rest = (lines.pop() ?? '').slice(0, restMax);
		for (const line of lines) {
			onLine(line.endsWith('\r') ? line.slice(0, -1) : line);
		}
	};
}
