/**
 * The report of `mtr`, or a copy of its screen. It has a row for each hop, and only the last row can be the target.
 *
 *   HOST: pve1            Loss%   Snt   Last   Avg  Best  Wrst StDev
 *     1.|-- 10.1.0.254     0.0%    10    0.3   0.3   0.2   0.4   0.1
 *     2.|-- 10.2.0.2       0.0%    10    0.8   0.8   0.6   1.1   0.1
 */
import {parseLocalizedNumber, openPingRun, timesOf} from './_runs.ts';
import type {OutputLine, PingRun} from './ping-run.types.ts';

/** `mtr --order` chooses the columns, so they are found by their names. */
const HEADING =
	/^(?:HOST: (?<host>\S+)|Host) .{0,200}?(?<columns>\b(?:Loss%|Snt|Drop|Rcv|Last|Best|Avg|Wrst)(?: \S+){4,20})$/;
const DEFAULT_COLUMNS = ['Loss%', 'Snt', 'Last', 'Avg', 'Best', 'Wrst', 'StDev'];
const ROW = /^(?<hop>\d{1,3})\.(?:\|--|\|[–—]|`\|--)? (?:AS\S+ )?(?<rest>.{1,500})$/;
const ROW_OF_REPORT = /^\d{1,3}\.\|/;
const SILENT_HOP = /^\(waiting|^\?\?\?/;
/** A figure that is too wide for its column ends in its decimal point. */
const FIGURE = /^\d{1,9}(?:[.,]\d*)?%?$/;
const IPV4 = /^\d+\.\d+\.\d+\.\d+$/;

export const isRowOfMtr = ({text}: OutputLine): boolean => ROW_OF_REPORT.test(text);

type Table = {readonly columns: readonly string[]; readonly host: string | undefined};

export function mtrRuns(lines: readonly OutputLine[]): readonly PingRun[] {
	const runs: PingRun[] = [];
	let table: Table | null = null;
	let lastHop = Infinity;
	for (const line of lines) {
		const {host, columns} = HEADING.exec(line.text)?.groups ?? {};
		if (columns !== undefined) {
			table = {host, columns: columns.split(' ')};
			lastHop = Infinity;
		}
		const row = rowOf(line, table);
		if (row === null) continue;
		if (row.hop > lastHop) runs.pop();
		runs.push(row.run);
		lastHop = row.hop;
	}
	return runs;
}

function rowOf(line: OutputLine, table: Table | null): {hop: number; run: PingRun} | null {
	const {hop, rest} = ROW.exec(line.text)?.groups ?? {};
	const isOfReport = ROW_OF_REPORT.test(line.text);
	if (rest === undefined || (table === null && !isOfReport)) return null;
	const run = runOf(line, rest.split(' '), table ?? {columns: DEFAULT_COLUMNS, host: undefined});
	if (run !== null) {
		return {hop: Number(hop), run: {...run, hop: {number: Number(hop), asked: askedFor(line)}}};
	}
	// A last row without figures must not make the hop before it the target.
	return isOfReport || SILENT_HOP.test(rest)
		? {hop: Number(hop), run: openPingRun('mtr', line, [])}
		: null;
}

function runOf(line: OutputLine, words: readonly string[], {columns, host}: Table): PingRun | null {
	const [names, figures] = [words.slice(0, -columns.length), words.slice(-columns.length)];
	if (names.length === 0 || !figures.every(figure => FIGURE.test(figure))) return null;
	const figureOf = (column: string): string | undefined =>
		figures[columns.indexOf(column)]?.replace('%', '');
	const numberOf = (column: string): number => parseLocalizedNumber(figureOf(column));
	const [sent, lossPercent] = [numberOf('Snt'), numberOf('Loss%')];
	const times = ['Best', 'Avg', 'Wrst'].map(figureOf);
	if (Number.isNaN(sent + lossPercent) || times.includes(undefined)) return null;
	const hop = names.toReversed().map(name => name.replaceAll(/[()]/g, ''));
	const missed = missedTarget(line, hop);
	const run = openPingRun(
		'mtr',
		line,
		missed === null ? hop.filter(name => name !== '???') : [missed],
	);
	// One decimal of a percentage hides a single loss among thousands.
	const counted = [numberOf('Rcv'), sent - numberOf('Drop')].find(count => !Number.isNaN(count));
	const received = missed === null ? (counted ?? Math.round(sent * (1 - lossPercent / 100))) : 0;
	return {
		...run,
		from: host === undefined ? run.from : [host],
		counts: {sent, received: Math.max(0, received)},
		times: received > 0 ? timesOf(times) : null,
	};
}

/** The options of mtr whose value can look like a host. */
const TAKES_NAME = /^(?:-[a-zA-Z]*[aIoF]|--(?:address|interface|order|filename))$/;

/** Returns the target in the command, if the text has that. */
function askedFor({prompt}: OutputLine): string | null {
	const [, written = ''] = /(?:^|[ /])mtr ([^|>;&#]*)/.exec(prompt?.command ?? '') ?? [];
	const words = written.replaceAll(/"[^"]*"|'[^']*'/g, '""').split(' ');
	const isHost = (word: string, index: number): boolean =>
		/^[\w:][\w.:%-]*$/.test(word) &&
		!/^\d*\.?\d+$/.test(word) &&
		!TAKES_NAME.test(words[index - 1] ?? '');
	return words.findLast(isHost) ?? null;
}

/** Returns the address in the command if the last row has another one, as when a router answers "unreachable". */
function missedTarget(line: OutputLine, hop: readonly string[]): string | null {
	const asked = askedFor(line) ?? '';
	const answered = hop.find(name => IPV4.test(name));
	return answered !== undefined && IPV4.test(asked) && asked !== answered ? asked : null;
}
