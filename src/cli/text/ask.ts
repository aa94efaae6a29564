/** Questions at the terminal. Lines that are typed ahead or pasted wait for their question. */
import {createInterface, type Interface} from 'node:readline/promises';
import {wrappedLines} from '../../report/wrap.ts';
import type {Terminal} from './terminal.ts';

/** Asks a question and returns the trimmed reply, which is empty once the input has ended. */
export type AskUser = (question: string) => Promise<string>;

/** The input is opened only by the first question. */
export async function asking<Result>(
	terminal: Terminal,
	talk: (ask: AskUser) => Promise<Result>,
): Promise<Result> {
	let lines: Interface | undefined;
	let replies: AsyncIterator<string> | undefined;
	try {
		return await talk(async question => {
			terminal.err(wrappedLines(question, terminal.columns));
			lines ??= createInterface({input: process.stdin});
			replies ??= lines[Symbol.asyncIterator]();
			const reply = await replies.next();
			return reply.done === true ? '' : reply.value.trim();
		});
	} finally {
		lines?.close();
	}
}
