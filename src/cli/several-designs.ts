/** Runs one command on several designs. Each gets its own output, a table sums them up, and the worst outcome is the exit code. */
import {EXIT, type ExitCode, RingproofError} from '../core/errors.ts';
import type {Result} from '../judge/scoring/result.types.ts';
import {columns} from './text/columns.ts';
import {printFailure} from './text/failure.ts';
import {answerCells} from './text/print-result.ts';
import type {Terminal} from './text/terminal.ts';

export type Concluded = {readonly exitCode: ExitCode; readonly result: Result};

export type SeveralOptions = {
	readonly terminal: Terminal;
	/** After a design that is invalid or could not be run, go on with the next. */
	readonly keepGoing: boolean;
	/** Suppresses the table, since standard output holds something else. */
	readonly quiet: boolean;
};

/** How serious each exit code is. Any error outranks any answer. */
const SEVERITIES: Readonly<Record<ExitCode, number>> = {
	[EXIT.ready]: 0,
	[EXIT.readyWithRisks]: 1,
	[EXIT.inconclusive]: 2,
	[EXIT.notReady]: 3,
	[EXIT.usage]: 4,
	[EXIT.invalidInput]: 5,
	[EXIT.unavailable]: 6,
	[EXIT.internal]: 7,
	[EXIT.interrupted]: 8,
};

const worseOf = (a: ExitCode, b: ExitCode): ExitCode => (SEVERITIES[b] > SEVERITIES[a] ? b : a);

type Row = {readonly file: string; readonly exitCode: ExitCode; readonly result: Result | null};

/** Returns the results in the designs' order, and the worst exit code. */
export async function eachDesign(
	files: readonly string[],
	work: (file: string) => Promise<Concluded>,
	options: SeveralOptions,
): Promise<{readonly exitCode: ExitCode; readonly results: readonly Result[]}> {
	const rows: Row[] = [];
	for (const file of files) {
		try {
			rows.push({file, ...(await work(file))});
		} catch (error) {
			const mayGoOn = options.keepGoing && error instanceof RingproofError;
			if (!mayGoOn) {
				throw error;
			}
			rows.push({file, exitCode: printFailure(error, options.terminal), result: null});
		}
	}
	if (rows.length > 1 && !options.quiet) {
		options.terminal.out(`\n${table(rows, options.terminal.columns)}`);
	}
	return {
		exitCode: rows.map(({exitCode}) => exitCode).reduce(worseOf, EXIT.ready),
		results: rows.flatMap(({result}) => (result === null ? [] : [result])),
	};
}

/** The verdict's first reason gets the rest of a table's line, and is left out if fewer columns than this remain. */
const REASON_COLUMNS_MIN = 24;

/** Design, verdict, score, and the reason that decided, a line each. */
function table(rows: readonly Row[], width: number): string {
	const lines = columns(rows.map(cells)).split('\n');
	const used = Math.max(...lines.map(line => line.length));
	const left = width - used - 2;
	return rows
		.map(({result}, index) => {
			const line = lines[index] ?? '';
			const reason = result?.outcome === undefined ? result?.reasons[0] : undefined;
			return reason === undefined || left < REASON_COLUMNS_MIN
				? line
				: `${line.padEnd(used)}  ${shortened(reason, left)}`;
		})
		.join('\n');
}

function shortened(text: string, length: number): string {
	return text.length <= length ? text : `${text.slice(0, length - 1).trimEnd()}…`;
}

function cells({file, exitCode, result}: Row): readonly string[] {
	return result === null
		? ['  ', file, exitCode === EXIT.invalidInput ? 'invalid' : 'could not be run', '']
		: ['  ', file, ...answerCells(result)];
}
