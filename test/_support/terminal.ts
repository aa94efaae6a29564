/** A terminal that keeps what is written to it. */
import type {Terminal} from '../../src/cli/text/terminal.ts';

export function memoryTerminal(options: Partial<Terminal> = {}): {
	readonly terminal: Terminal;
	readonly written: {out: string; err: string; status: string[]};
} {
	const written = {out: '', err: '', status: [] as string[]};
	const terminal: Terminal = {
		out: text => {
			written.out += `${text}\n`;
		},
		err: text => {
			written.err += `${text}\n`;
		},
		status: (text, details = []) => {
			written.status.push([text, ...details].join('\n'));
		},
		columns: 80,
		interactive: false,
		outColour: false,
		errColour: false,
		...options,
	};
	return {terminal, written};
}
