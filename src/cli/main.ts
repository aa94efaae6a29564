#!/usr/bin/env node
/** The `ringproof` command. It imports no package itself, so that it can report a missing one. */
import './tune-v8.ts';
import {formatProblem} from '../core/errors.ts';
import {entryPoint} from '../core/files/entry-points.ts';
import {unfinishedInstallation} from '../core/files/installation.ts';

try {
	await import(entryPoint('cli/program').href);
} catch (error) {
	const unfinished = unfinishedInstallation(error);
	if (unfinished === undefined) throw error;
	// oxlint-disable-next-line ringproof/no-syntax -- The Terminal needs a package that may be missing.
	for (const problem of unfinished.problems) process.stderr.write(`${formatProblem(problem)}\n`);
	process.exitCode = unfinished.exitCode;
}
