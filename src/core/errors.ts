import {withoutSecrets} from './secrets.ts';
import {visibleLine} from './visible.ts';

/** The exit codes of the program. `ringproof --help` lists them. */
export const EXIT = {
	ready: 0,
	notReady: 1,
	inconclusive: 2,
	readyWithRisks: 3,
	usage: 64,
	invalidInput: 65,
	unavailable: 69,
	internal: 70,
	interrupted: 130,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** A place in a file that a person wrote; line and column count from 1. */
export type Place = {readonly file: string; readonly line: number; readonly column: number};

/** One mistake, worded so that the reader can fix it without opening the manual. */
export type Problem = {
	/** A stable, kebab-case code, such as `unknown-name` or `address-outside-subnet`. */
	readonly code: string;
	/** What is wrong, in one sentence. */
	readonly message: string;
	/** How to correct it, in one sentence. */
	readonly remedy?: string;
	readonly place?: Place;
	/** The key, value or name that it is about. Problems with the same code, word and remedy are one mistake. */
	readonly word?: string;
	/** The kind of name that was expected, such as `a site`. If it is set, it distinguishes mistakes instead of the remedy. */
	readonly expected?: string;
	/** The correction for `word`. */
	readonly meant?: string;
	/** What another program printed about it, such as the end of a log. */
	readonly quoted?: readonly string[];
	/** The line at `place`, and the same line with the corrections of all its problems where they are known. */
	readonly excerpt?: {readonly written: string; readonly corrected?: string};
};

/** An expected error, with an explanation for the user and an exit code. A broken invariant is a `bug` instead. */
export class RingproofError extends Error {
	readonly exitCode: ExitCode;
	readonly problems: readonly Problem[];

	constructor(exitCode: ExitCode, problems: readonly Problem[], options?: ErrorOptions) {
		super(problems.map(formatProblem).join('\n'), options);
		this.name = 'RingproofError';
		this.exitCode = exitCode;
		this.problems = problems;
	}
}

/** Throws for a broken invariant, where an expression is needed: `ports.get(name) ?? bug('…')`. */
export function bug(message: string): never {
	throw new Error(message);
}

/** Formats a problem as `file:line:column: error[code]: message. remedy`, which editors and CI annotations understand. */
export function formatProblem(problem: Problem): string {
	const {place} = problem;
	const where =
		place === undefined ? '' : `${place.file}:${String(place.line)}:${String(place.column)}: `;
	const remedy = problem.remedy === undefined ? '' : ` ${problem.remedy}`;
	// A name with a line break would begin a line of its own, which a pipeline's runner may take for a command.
	return [`${where}error[${problem.code}]: ${problem.message}${remedy}`, ...quotedLines(problem)]
		.map(line => visibleLine(withoutSecrets(line)))
		.join('\n');
}

export const quotedLines = ({quoted = []}: Problem): readonly string[] =>
	quoted.map(line => `  | ${line}`);

export const located = (problem: Problem, place: Place | undefined): Problem =>
	place === undefined ? problem : {...problem, place};

/** Returns the error for a mistake that concerns a whole file. */
export const invalidFile = (file: string | undefined, problem: Problem): RingproofError =>
	invalidInput([located(problem, file === undefined ? undefined : {file, line: 1, column: 1})]);

/** Returns one error for all mistakes in an input, with exit code 65. */
export function invalidInput(problems: readonly Problem[]): RingproofError {
	return new RingproofError(EXIT.invalidInput, problems);
}

/** Returns the error for one mistake in an input, with exit code 65. */
export function invalid(code: string, message: string, remedy: string): RingproofError {
	return invalidInput([{code, message, remedy}]);
}

/** Returns the error for a wrong command line, with exit code 64. */
export function usage(code: string, message: string, remedy: string): RingproofError {
	return new RingproofError(EXIT.usage, [{code, message, remedy}]);
}

/** Returns the error for an engine, daemon or machine that cannot do what was asked, with exit code 69. */
export function unavailable(
	code: string,
	message: string,
	{cause, ...details}: {remedy?: string; quoted?: readonly string[]; cause?: unknown} = {},
): RingproofError {
	return new RingproofError(
		EXIT.unavailable,
		[{code, message, ...details}],
		cause === undefined ? undefined : {cause},
	);
}

/** Whether the error is an expected one with one of these exit codes. */
export const isFailure = (
	error: unknown,
	...exitCodes: readonly ExitCode[]
): error is RingproofError => error instanceof RingproofError && exitCodes.includes(error.exitCode);

/** Whether the error is an expected one with a problem of this code. */
export const hasProblem = (error: unknown, code: string): error is RingproofError =>
	error instanceof RingproofError && error.problems.some(problem => problem.code === code);

/** Returns a handler for `catch` that turns an expected error into `fallback`, and throws any other again. */
export const ifRefused =
	<Fallback>(fallback: Fallback) =>
	(error: unknown): Fallback => {
		if (error instanceof RingproofError) {
			return fallback;
		}
		throw error;
	};

export const messageOf = (error: unknown): string =>
	error instanceof Error ? error.message : String(error);
