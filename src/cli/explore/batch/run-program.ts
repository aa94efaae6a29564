/** Runs another program with the given input, and returns its output. */
import {spawn} from 'node:child_process';

export type ProgramCall = {
	readonly program: string;
	readonly args: readonly string[];
	readonly input?: string;
	/** More output than this many characters is a failure. */
	readonly outputMax?: number;
	/** The call fails if the program prints nothing for this long. */
	readonly silenceMsMax?: number;
	readonly signal?: AbortSignal | undefined;
	/** Makes the error for a program that cannot start, exits with a code other than 0, or prints too much. */
	readonly failure: (why: string) => Error;
};

export function runProgram({
	program,
	args,
	input = '',
	outputMax = Number.POSITIVE_INFINITY,
	silenceMsMax,
	signal,
	failure,
}: ProgramCall): Promise<string> {
	return new Promise((resolve, reject) => {
		const child = spawn(program, args, {stdio: ['pipe', 'pipe', 'pipe'], signal});
		const giveUp = (why: string): void => {
			child.kill();
			// Its own children may keep the pipes open.
			child.stdout.destroy();
			child.stderr.destroy();
			reject(failure(why));
		};
		const silence =
			silenceMsMax === undefined
				? undefined
				: setTimeout(giveUp, silenceMsMax, `it has not answered for ${silenceMsMax / 1000} s`);
		let [output, errors] = ['', ''];
		child.stdout.setEncoding('utf8').on('data', (text: string) => {
			output += text;
			silence?.refresh();
			if (output.length > outputMax) giveUp('its answer is too long');
		});
		child.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
		child.on('error', error => giveUp(error.message));
		child.on('close', code => {
			clearTimeout(silence);
			if (code === 0) {
				resolve(output);
			} else {
				const last = errors.trim().split('\n').at(-1) ?? '';
				reject(failure(last === '' ? `it ended with ${code}` : last));
			}
		});
		child.stdin.on('error', () => undefined);
		child.stdin.end(input);
	});
}
