/** Prints errors: in full if the user can fix them, and briefly if they are bugs in Ringproof. */
import {
	EXIT,
	type ExitCode,
	formatProblem,
	type Problem,
	RingproofError,
	messageOf,
} from '../../core/errors.ts';
import {unfinishedInstallation} from '../../core/files/installation.ts';
import {withoutSecrets} from '../../core/secrets.ts';
import {visibleLine} from '../../core/visible.ts';
import {visibleText} from '../../report/markup.ts';
import type {Terminal} from './terminal.ts';

/** The most problems to print. Those of a very long input would bury the first one. */
const PROBLEMS_MAX = 50;

/** Prints the error on standard error and returns its exit code. */
export function printFailure(error: unknown, terminal: Terminal): ExitCode {
	const known = error instanceof RingproofError ? error : unfinishedInstallation(error);
	if (known !== undefined) {
		printProblems(known.problems, terminal);
		return known.exitCode;
	}
	const message = messageOf(error);
	terminal.err(`internal error: ${visibleText(message)}`);
	terminal.err(
		'This is a bug in Ringproof, not a mistake in your design. RINGPROOF_DEBUG=1 shows where it happened.',
	);
	if (process.env['RINGPROOF_DEBUG'] !== undefined && error instanceof Error) {
		terminal.err(error.stack ?? '');
	}
	return EXIT.internal;
}

function printProblems(problems: readonly Problem[], terminal: Terminal): void {
	const shown = problems.slice(0, PROBLEMS_MAX);
	for (const [index, problem] of shown.entries()) {
		terminal.err(visibleText(formatProblem(problem)));
		// A line is shown once, below the last of its problems.
		const next = shown[index + 1];
		if (next?.excerpt === undefined || next.place?.line !== problem.place?.line) {
			for (const line of excerptLines(problem)) terminal.err(line);
		}
	}
	const more = problems.length - PROBLEMS_MAX;
	if (more > 0) {
		terminal.err(`and ${more} more`);
	}
}

function excerptLines({excerpt, place}: Problem): readonly string[] {
	if (excerpt === undefined) return [];
	const row = (label: string, line: string): string =>
		visibleLine(withoutSecrets(`${label.padStart(7)} | ${line}`));
	const {written, corrected} = excerpt;
	return [
		row(String(place?.line ?? ''), written),
		...(corrected === undefined ? [] : [row('write', corrected)]),
	];
}
