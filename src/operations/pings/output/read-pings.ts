/** The one reader for the output of ping programs. It finds their runs among whatever else was copied from a terminal. */
import {plainLine} from '../../../core/input.ts';
import {isOfManyTargets, manyTargetRuns} from './many-targets.ts';
import {isRowOfMtr, mtrRuns} from './mtr.ts';
import type {OutputLine, ShellPrompt, ReadPings} from './ping-run.types.ts';
import {pingRuns} from './ping.ts';

/** Only `fping -C` prints a longer line, with all the times of a target. Any other is many lines that a chat has joined. */
const LINE_CHARACTERS_MAX = 2000;

const ALL_TIMES = / : [\d., -]+$/;

/** A reply or a summary of ping, fping or omping, or the beginning of a list of times. */
const PART_OF_PING =
	/(?:ttl|hlim)=\d| : (?:\[\d+\], |xmt\/|unicast, |(?:(?:\d+[.,]\d+|\d{3}|-) ){9})/i;

/** Returns the runs and the unread lines in the order of the text. */
export function readPings(lines: readonly string[]): ReadPings {
	const all = outputLines(lines);
	const short = all.filter(isShort);
	const {runs, unread} = pingRuns(
		short.filter(line => !isOfManyTargets(line) && !isRowOfMtr(line)),
	);
	// `isOfManyTargets` matches replies and summaries, but not a list of times. So a long line is read only if it is such a list from its start.
	const ofManyTargets = manyTargetRuns(
		all.filter(line => isShort(line) || (ALL_TIMES.test(line.text) && !isOfManyTargets(line))),
	);
	const readNumbers = new Set(ofManyTargets.map(({line}) => line));
	const tooLong = all.filter(
		line => !isShort(line) && !readNumbers.has(line.number) && PART_OF_PING.test(line.text),
	);
	return {
		runs: [...runs, ...ofManyTargets, ...mtrRuns(short)].toSorted((a, b) => a.line - b.line),
		unread: [...unread, ...tooLong].toSorted((a, b) => a.number - b.number),
	};
}

const isShort = ({text}: OutputLine): boolean => text.length <= LINE_CHARACTERS_MAX;

/** How mails, Markdown and source code quote a line. */
const QUOTING = /^(?:[>|] ?)+|^(?:#|\/\/) /;

/** `root@pve1:~# `, `[root@pve1 ~]# `, `me@mac ~ % `, `C:\Users\me>` or a bare `$ `, and then the command. That of mtr counts without a prompt too. */
const PROMPT =
	/^(?:(?:\(\S{1,40}\) )?\[?[\w.-]{1,64}@(?<host>[\w.-]{1,253})[^#$%>]{0,200}[#$%>]|(?:PS )?[A-Z]:\\[^>]{0,260}>|\$ |(?=(?:sudo )?mtr -)) ?(?<command>.*)/;

/** Returns the lines that are not empty. */
function outputLines(lines: readonly string[]): readonly OutputLine[] {
	let prompt: ShellPrompt | null = null;
	return lines.flatMap((written, index) => {
		if (written === '') return [];
		// Zeros are left of UTF-16 that was decoded as something else.
		const spaced = plainLine(written.replaceAll('\0', '')).replaceAll(/\s{2,}|[^\S ]/g, ' ');
		const text = spaced.trim().replace(QUOTING, '').trim();
		const {host = null, command} = PROMPT.exec(text)?.groups ?? {};
		if (command !== undefined) {
			// The prompt is not the sender's if the command runs ping somewhere else.
			prompt = {host: /\b(?:ssh|exec)\b/.test(command) ? null : host, command};
		}
		return text === '' ? [] : {text, number: index + 1, prompt};
	});
}
