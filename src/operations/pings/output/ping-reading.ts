/** The state of the runs of `ping` while their lines are read. */
import {maxOf, minOf} from '../../../core/lists.ts';
import {type Field, windowsCounts} from './ping-lines.ts';
import type {OpenRun, OutputLine, PingRun} from './ping-run.types.ts';

export type PingReading = {
	readonly run: OpenRun;
	readonly prompt: OutputLine['prompt'];
	/** The sequence numbers of replies and errors, counted on where the program begins again at 0. */
	readonly sequence: Set<number>;
	readonly answered: Set<number>;
	lastNumber: number;
	/** This language's word for the sequence number. */
	sequenceKey: string | null;
	hasHead: boolean;
	isAbridged: boolean;
	/** Windows counts a router's "Destination host unreachable" as received. */
	errorReplies: number;
	/** The first line among the replies that may stand for a lost request. */
	unread: OutputLine | null;
};

export type Reader = {
	readonly lines: readonly OutputLine[];
	readonly readings: PingReading[];
	readonly unread: OutputLine[];
	/** The first line like a reply outside a run. Counts that follow it account for it. */
	stray: OutputLine | null;
};

/** A line with its index in `Reader.lines`, and its `key=number` fields. */
export type At = OutputLine & {readonly index: number; readonly fields: readonly Field[]};

export function beginReading({readings}: Reader, run: OpenRun, {prompt}: OutputLine): PingReading {
	const reading = {
		run,
		prompt,
		sequence: new Set<number>(),
		answered: new Set<number>(),
		lastNumber: 0,
		sequenceKey: null,
		hasHead: false,
		isAbridged: false,
		errorReplies: 0,
		unread: null,
	};
	readings.push(reading);
	return reading;
}

/** Returns the last run, unless a prompt has ended it. */
export function currentReading({readings}: Reader, {prompt}: OutputLine): PingReading | undefined {
	const last = readings.at(-1);
	return last?.prompt === prompt ? last : undefined;
}

/** Returns the last run if its summary is still to come. */
export function unfinished(reader: Reader, line: OutputLine): PingReading | undefined {
	const last = currentReading(reader, line);
	return last?.run.counts === null && last.run.times === null ? last : undefined;
}

export const textAt = ({lines}: Reader, index: number): string => lines[index]?.text ?? '';

export const windowsCountsAt = (reader: Reader, index: number) =>
	windowsCounts(textAt(reader, index), textAt(reader, index + 1));

const SEQUENCE_NUMBERS = 2 ** 16;

/** Sequence numbers have 16 bits. Returns the number's place in a run that may be longer. */
export function countedOn({lastNumber}: PingReading, number: number): number {
	const rounds = Math.max(0, Math.round((lastNumber - number) / SEQUENCE_NUMBERS));
	return number + rounds * SEQUENCE_NUMBERS;
}

export function closed(reading: PingReading): PingRun {
	const {run, errorReplies} = reading;
	const {counts} = run;
	return {
		...run,
		counts: counts && {...counts, received: Math.max(0, counts.received - errorReplies)},
		unanswered: run.unanswered + Math.max(0, requestsOf(reading) - run.samplesMs.length),
	};
}

/** Counts the requests by their sequence numbers. Linux prints no line for a request that is lost. */
function requestsOf({run, sequence, hasHead, isAbridged}: PingReading): number {
	if (isAbridged || sequence.size === 0) return sequence.size;
	const firstOfProgram = run.program === 'iputils' ? 1 : 0;
	return maxOf(sequence) - minOf(sequence, hasHead ? firstOfProgram : Infinity) + 1;
}
