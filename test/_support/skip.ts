/** Tests that this host cannot run. */
import {existsSync} from 'node:fs';
import {delimiter, join} from 'node:path';
import type {ExecutionContext} from 'ava';

/**
 * Marks a running test as skipped, because this host cannot run it. AVA has no such result, so test/runner/step.mjs
 * reads the log line and does not count the test as passed.
 */
export function skip(t: ExecutionContext, reason: string): void {
	t.log(`skipped on this host: ${reason}`);
	t.pass();
}

/** A room skips the test that throws this. In a file that is run by itself, the test fails with it. */
export class MissingProgram extends Error {
	constructor(program: string) {
		super(`${program} is not installed.`);
	}
}

/** Call it before starting a program that a minimal Debian with Node.js and Git lacks. */
export function requirePrograms(...programs: readonly string[]): void {
	const folders = (process.env['PATH'] ?? '').split(delimiter);
	const missing = programs.find(name => !folders.some(folder => existsSync(join(folder, name))));
	if (missing !== undefined) throw new MissingProgram(missing);
}

export async function skipIfProgramIsMissing(
	t: ExecutionContext,
	body: () => Promise<void>,
): Promise<void> {
	try {
		await body();
	} catch (error) {
		if (!(error instanceof MissingProgram)) throw error;
		skip(t, error.message);
	}
}
