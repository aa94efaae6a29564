import {printable, visibleLine} from '../../core/visible.ts';
import {outputTo} from '../../core/files/output.ts';
import {createTicker} from '../../core/files/ticker.ts';

/** Where a command's words go: answers to standard output, everything else (progress, errors) to standard error. */
export type Terminal = {
	/** Writes one line, or several, to standard output. */
	readonly out: (text: string) => void;
	/** Writes to standard error. */
	readonly err: (text: string) => void;
	/**
	 * Shows the current activity after the elapsed seconds: the changing line at the bottom of the screen, or a line after a
	 * minute of silence in a log. An empty text ends it, and so does anything else that is written. `details` are further lines below it.
	 */
	readonly status: (text: string, details?: readonly string[]) => void;
	/** Restarts the elapsed seconds, for example after the user has answered questions. */
	readonly restartClock?: () => void;
	readonly columns: number;
	/** Whether standard error is an interactive terminal, which gets one changing line instead of a line per step. */
	readonly interactive: boolean;
	/** Whether to use colour on standard output and on standard error. */
	readonly outColour: boolean;
	readonly errColour: boolean;
};

/** Clears the cursor's line and all below it. */
const CLEAR_STATUS = '\r\u001B[J';
const DEFAULT_COLUMNS = 80;
const DEFAULT_ROWS = 24;
/** The width of the elapsed seconds in the status line. */
const SECONDS_COLUMNS = 9;

/** A terminal that shows whatever it is given as text: nothing that a stranger wrote moves the cursor or runs a command. */
export type GuardedTerminal = Terminal & {
	/** Writes workflow commands for a CI runner. The caller must have escaped their content. */
	readonly commands: (text: string) => void;
};

export function guardedTerminal(terminal: Terminal): GuardedTerminal {
	return {
		...terminal,
		out: text => terminal.out(printable(text)),
		err: text => terminal.err(printable(text)),
		status: (text, details) => terminal.status(visibleLine(text), details?.map(visibleLine)),
		commands: terminal.out,
	};
}

export type ProcessTerminal = Terminal & {
	/** Resolves when everything is written, with the reason when something could not be. */
	readonly end: () => Promise<string | null>;
};

/** The process's own terminal. NO_COLOR (https://no-color.org) and TERM=dumb switch colour off, FORCE_COLOR switches it on. */
export function processTerminal(): ProcessTerminal {
	const {stdout, stderr, env} = process;
	const [output, errors] = [outputTo(stdout), outputTo(stderr)];
	const dumb = env['TERM'] === 'dumb';
	const colour = (stream: NodeJS.WriteStream): boolean => {
		if ((env['NO_COLOR'] ?? '') !== '') {
			return false;
		}
		return (env['FORCE_COLOR'] ?? '0') !== '0' || (stream.isTTY && !dumb);
	};
	const interactive = stderr.isTTY && !dumb && env['CI'] === undefined;
	const columns = stdout.columns || stderr.columns || DEFAULT_COLUMNS;
	const ticker = createTicker(
		interactive
			? {before: CLEAR_STATUS, after: '', firstAfterMs: 100, everyMs: 100}
			: {before: '', after: '\n', firstAfterMs: 1800, everyMs: 60_000},
	);
	let hasStatus = false;
	const clear = (): void => {
		ticker.stop();
		if (hasStatus && interactive) {
			stderr.write(CLEAR_STATUS);
		}
		hasStatus = false;
	};
	return {
		out: text => {
			clear();
			output.write(`${text}\n`);
		},
		err: text => {
			clear();
			ticker.postpone();
			errors.write(`${text}\n`);
		},
		status: (text, details = []) => {
			if (text === '') {
				clear();
			} else {
				const lines = [text, ...details];
				ticker.show(interactive ? inPlace(lines, columns, stderr.rows) : lines.join('\n'));
				hasStatus = true;
			}
		},
		restartClock: ticker.restart,
		columns,
		interactive,
		outColour: colour(stdout),
		errColour: colour(stderr),
		end: async () => {
			clear();
			const [lost] = await Promise.all([output.end(), errors.end()]);
			return lost;
		},
	};
}

/** Cuts the lines to the screen, and returns the cursor to the first one, from where they are cleared. */
function inPlace(lines: readonly string[], columns: number, rows: number): string {
	const shown = lines.slice(0, Math.max(1, (rows || DEFAULT_ROWS) - 1));
	const back = shown.length > 1 ? `\u001B[${shown.length - 1}A` : '';
	return shown.map(line => line.slice(0, columns - SECONDS_COLUMNS)).join('\n') + back;
}
