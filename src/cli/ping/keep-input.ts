/** Reads a piped or pasted ping, and keeps it after any error, so that nobody has to measure again. */
import {join} from 'node:path';
import {PassThrough} from 'node:stream';
import type {Placing} from '../../app/ping/place-runs.ts';
import {invalid, invalidInput, RingproofError} from '../../core/errors.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {readStreamText} from '../../core/files/lines.ts';
import {spareFolder, writeAtomically} from '../../core/files/write.ts';
import {formatBytes} from '../../core/quantity-text.ts';
import {shellLine} from '../../core/shell-line.ts';
import {visibleLine} from '../../core/visible.ts';
import type {Terminal} from '../text/terminal.ts';

/** After Ctrl-C, the ping gets this long to print its summary. */
const LAST_WORDS_MS = 2000;

/** Returns `null` if Ctrl-C came before any text. In a pipe it also reaches the ping, so the first one only ends the input. */
export async function standardInput(terminal: Terminal): Promise<string | null> {
	const {stdin} = process;
	const input = stdin.pipe(new PassThrough());
	stdin.on('error', error => input.destroy(error));
	let timer: NodeJS.Timeout | undefined;
	const endSoon = (): void => {
		timer = setTimeout(() => {
			stdin.unpipe(input);
			input.end();
		}, LAST_WORDS_MS);
	};
	if (stdin.isTTY) {
		terminal.err('Paste the output of the ping, then press Ctrl-D on an empty line.');
	} else {
		process.once('SIGINT', endSoon);
		terminal.status('reading the ping from standard input');
	}
	try {
		const text = await readToEnd(input);
		return timer !== undefined && text === '' ? null : text;
	} finally {
		clearTimeout(timer);
		process.off('SIGINT', endSoon);
		stdin.destroy();
		terminal.status('');
	}
}

async function readToEnd(input: PassThrough): Promise<string> {
	let text = '';
	for await (const piece of readStreamText(input, {
		file: 'Standard input',
		onBytes: () => undefined,
	})) {
		text += piece;
		if (text.length > FILE_LIMITS.imported) {
			const message = `Standard input has more than ${formatBytes(FILE_LIMITS.imported)}.`;
			throw invalid('file-too-large', message, 'A ping of 1000 requests is enough.');
		}
	}
	return text;
}

const OPTIONS = ['between', 'over', 'target'] as const;

/** The errors that other options correct, each with the option at fault. */
const OF_OPTIONS = new Map<string, keyof Placing>([
	['unknown-pair', 'between'],
	['unknown-sender', 'between'],
	['unknown-name', 'between'],
	['unknown-target', 'target'],
	['several-targets', 'target'],
	['ping-without-path', 'over'],
]);

/** A ping's summary has at most this many lines. */
const SUMMARY_LINES = 4;

/** Returns what `add` returns. After an error, it names the command that reads the kept text. */
export async function keptOnError<Result>(
	output: string,
	{file, terminal, ...placing}: Placing & {readonly file: string; readonly terminal: Terminal},
	add: () => Promise<Result>,
): Promise<Result> {
	try {
		return await add();
	} catch (error) {
		if (output.trim() === '') throw error;
		const kept = await keep(output).catch(() => null);
		if (kept === null) {
			const summary = output.trimEnd().split(/\r?\n/).slice(-SUMMARY_LINES).map(visibleLine);
			terminal.err(['The ping could not be saved. It ended with:', ...summary].join('\n'));
			throw error;
		}
		const [problem] = error instanceof RingproofError ? error.problems : [];
		const options = OPTIONS.filter(name => name !== OF_OPTIONS.get(problem?.code ?? '')).flatMap(
			name => (placing[name] === undefined ? [] : [`--${name}`, placing[name]].flat()),
		);
		const command = shellLine(['ringproof', 'ping', file, kept, ...options]);
		if (problem === undefined || !OF_OPTIONS.has(problem.code)) {
			terminal.err(`The ping is kept. To read it again, run \`${visibleLine(command)}\`.`);
			throw error;
		}
		const remedy = `${problem.remedy} The ping is kept, so add that to \`${command}\`.`;
		throw invalidInput([{...problem, remedy}]);
	}
}

async function keep(output: string): Promise<string> {
	const file = join(await spareFolder(), 'ping.txt');
	await writeAtomically(file, output);
	return file;
}
