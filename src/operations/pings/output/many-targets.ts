/**
 * `fping` and `omping`, which ping several targets at once and begin each line with the target:
 *
 *   pve2 : [0], 64 bytes, 0.62 ms (0.62 avg, 0% loss)
 *   pve2 : xmt/rcv/%loss = 5/5/0%, min/avg/max = 0.62/0.81/1.07
 *   pve2 : 0.62 0.81 - 1.07
 *   pve2 :   unicast, seq=1, size=69 bytes, dist=0, time=0.620ms
 *   pve2 :   unicast, xmt/rcv/%loss = 5/5/0%, min/avg/max/std-dev = 0.620/0.810/1.070/0.150
 *
 * omping's multicast lines are left out: their replies take another way than their requests.
 */
import {groupBy} from '../../../core/group-by.ts';
import {NUMBER, parseLocalizedNumber, openPingRun, timesOf} from './_runs.ts';
import type {OpenRun, OutputLine, PingRun} from './ping-run.types.ts';

/** `fping -D` prints a time before the target, and `fping -A -n` its address behind it. */
const TARGET_LINE =
	/^(?:\[[^\]]{1,40}\] )?(?<name>[\w.:%-]{1,253})(?: \((?<address>[\w.:%-]{1,64})\))? (?:: |(?=is (?:alive|unreachable)))(?<rest>.+)/;

const REPLY = new RegExp(
	String.raw`^(?:\[\d+\], \d+ bytes, |is alive \(|unicast, seq=\d+, size=\d+ bytes,(?: dist=\d+,)? time=)(${NUMBER}) ?ms`,
);
const NO_REPLY = /^(?:\[\d+\], timed out|is unreachable|response message never received)/;
/** omping adds its duplicates to the replies as `+N`. */
const COUNTS = /^(?:unicast, )?xmt\/rcv\/%(?:loss|return) = (\d{1,9})\/(\d{1,9})(?:\+\d+)?\//;
const TIMES = new RegExp(
	String.raw`min/avg/max(?:/std-dev)? = (${NUMBER})/(${NUMBER})/(${NUMBER})(?:/(${NUMBER}))?`,
);
/** One word of `fping -C`, which prints a dash for a lost packet. */
const TIME_OR_DASH = new RegExp(`^(?:${NUMBER}|-)$`);
/** `fping -Q` heads each interval's summaries with the time. The summaries of the whole run follow the last of them. */
const INTERVAL_HEAD = /^\[\d\d:\d\d:\d\d\]$/;

const OWN_LINE = /^(?:\[\d+\], |xmt\/|(?:uni|multi)cast, |is (?:alive|unreachable))/;

export const isOfManyTargets = ({text}: OutputLine): boolean =>
	OWN_LINE.test(TARGET_LINE.exec(text)?.groups?.['rest'] ?? '');

export function manyTargetRuns(lines: readonly OutputLine[]): readonly PingRun[] {
	return [...groupBy(lines, ({prompt}) => prompt).values()].flatMap(runsOfCommand);
}

function runsOfCommand(lines: readonly OutputLine[]): readonly PingRun[] {
	const runs = new Set<OpenRun>();
	const open = new Map<string, OpenRun>();
	const intervals: Intervals = {runs: new Map(), summedUp: null};
	for (const line of lines) {
		if (INTERVAL_HEAD.test(line.text)) intervals.summedUp = new Set();
		const {name, address, rest = ''} = TARGET_LINE.exec(line.text)?.groups ?? {};
		if (name === undefined) continue;
		const program = /^(?:unicast|response)/.test(rest) ? 'omping' : 'fping';
		const run = open.get(name) ?? openPingRun(program, line, [address, name]);
		if (readReply(rest, run)) {
			runs.add(run);
			open.set(name, run);
		} else if (readSummary(rest, run) || readEachTime(rest, run)) {
			runs.add(Object.assign(run, {line: line.number}));
			open.delete(name);
			coveredBy(run, name, intervals).forEach(interval => runs.delete(interval));
		}
	}
	return [...runs];
}

type Intervals = {
	/** The summaries of each target's intervals so far. */
	readonly runs: Map<string, OpenRun[]>;
	/** The targets that have a summary of the current interval, or `null` without `-Q`. */
	summedUp: Set<string> | null;
};

/** Records a summary, and returns the earlier ones that it counts again. */
function coveredBy(run: OpenRun, name: string, {runs, summedUp}: Intervals): readonly OpenRun[] {
	const earlier = runs.get(name) ?? [];
	if (summedUp === null || summedUp.has(name)) return earlier.splice(0);
	summedUp.add(name);
	earlier.push(run);
	runs.set(name, earlier);
	return [];
}

function readReply(text: string, run: OpenRun): boolean {
	const [, ms] = REPLY.exec(text) ?? [];
	const isLost = NO_REPLY.test(text);
	if (ms !== undefined) run.samplesMs.push(parseLocalizedNumber(ms));
	if (isLost) run.unanswered += 1;
	return ms !== undefined || isLost;
}

function readSummary(text: string, run: OpenRun): boolean {
	const [, sent, received] = COUNTS.exec(text) ?? [];
	if (sent === undefined) return false;
	run.counts = {sent: Number(sent), received: Number(received)};
	const figures = TIMES.exec(text)?.slice(1);
	// After a total loss, omping prints times of 0.000.
	run.times = figures === undefined || run.counts.received === 0 ? null : timesOf(figures);
	return true;
}

function readEachTime(text: string, run: OpenRun): boolean {
	const words = text.split(' ');
	// Any `name : number` looks like a single time, and only times of 100 ms or more are whole.
	const isTimes =
		words.length > 1 && words.every(word => TIME_OR_DASH.test(word) && !/^\d\d?$/.test(word));
	if (!isTimes) return false;
	run.samplesMs = words.filter(word => word !== '-').map(parseLocalizedNumber);
	run.counts = {sent: words.length, received: run.samplesMs.length};
	return true;
}
