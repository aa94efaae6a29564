/** The outcomes of all calls: as a build gives them now, and as a release gave them. */
import {execFile} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {promisify} from 'node:util';
import {brotliCompressSync, brotliDecompressSync} from 'node:zlib';

/** By the call's command line, or its name in `LIBRARY_CALLS`. */
export type Outcomes = Readonly<Record<string, unknown>>;

const PROGRAM = fileURLToPath(new URL('make-calls.js', import.meta.url));

const fileOf = (commit: string): string => `test/fixtures/released/calls-${commit}.json.br`;

export async function makeCalls(builtCheckout: string): Promise<Outcomes> {
	// A pipeline's variables, such as GITHUB_ACTIONS, would change what is printed.
	const options = {maxBuffer: 2 ** 28, env: {PATH: process.env['PATH'], TZ: 'UTC'}};
	const {stdout} = await promisify(execFile)(process.execPath, [PROGRAM, builtCheckout], options);
	return JSON.parse(stdout) as Outcomes;
}

export function saveRecording(commit: string, outcomes: Outcomes): void {
	writeFileSync(fileOf(commit), brotliCompressSync(JSON.stringify(outcomes)));
}

export const readRecording = (commit: string): Outcomes =>
	JSON.parse(brotliDecompressSync(readFileSync(fileOf(commit))).toString()) as Outcomes;
