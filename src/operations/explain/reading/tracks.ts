/**
 * Collects one node's events from one file, which may be in reverse order. Memory grows with the events and not with the
 * file: repeated lines are counted, and lines without a meaning are dropped unless they are next to a boot.
 */
import type {Since} from '../../../engines/logs/lines/line.types.ts';
import {isKnownProgram, type Source, sourcesOf} from '../../../engines/logs/words/index.ts';
import type {LogEvent, LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {bootClock} from './boot-clock.ts';
import type {FileLine} from './file-reader.ts';
import {nodeNameOfHost} from './host-names.ts';
import type {Observation} from './observation.types.ts';
import {otherZones} from './other-zones.ts';
import type {Quote} from '../explanation.types.ts';
import {AT_A_JOIN} from '../timeline/retransmits.ts';
import {isNearClockChange} from './summer-time.ts';
import {withTexts} from './rename.ts';

/** An observation that can still be changed, as when repeats of its line are counted into it. */
export type Growing = {-readonly [Key in keyof Observation]: Observation[Key]};
/** A line that shows no more than that the node ran. */
export type Pulse = {atMs: number; readonly quote: Quote};

export type LogTrack = {
	readonly file: string;
	/** The host name, or `null` if the lines have none. */
	readonly host: string | null;
	/** The first program that is known or has a process id. Without one, the host may only be the first word of a message. */
	readonly program: string | undefined;
	readonly since: Since;
	/** Whether the timestamps lack a time zone. */
	readonly isLocal: boolean;
	readonly sources: ReadonlySet<Source>;
	/** The events, in the order in which they were logged. */
	readonly observations: Growing[];
	readonly pulses: Pulse[];
	readonly isBackwards: boolean;
};

/** These events are logged repeatedly while a state lasts. Only the first line is kept, and the rest are counted. */
const REPEATS: ReadonlySet<LogEventKind> = new Set([
	'retransmit',
	'token-late',
	'writes-stuck',
	'card-hangs',
	'key-differs',
	'mtu-differs',
	'cannot-send',
	'packets-rejected',
	'settings-refused',
	'settings-changed',
	'power-out',
	'daemon-away',
	'daemon-missing',
	'start-failed',
	'watchdog-left',
	'task-hangs',
	'disk-error',
	'disk-full',
	'database-broken',
	'hardware-error',
	'lockup',
	'panic',
	'high-load',
	'network-loop',
	'table-full',
	'lacp-lost',
	'monitors-vote',
	'device-vote-lost',
	'waiting-for-all',
	'backup',
	'migration',
	'storage-away',
	'storage-back',
	'path-down',
	'connect-failed',
	'io-failed',
	'transport-failed',
	'shutdown',
	'network-restarted',
	'resource-failed',
	'fence-disk-lost',
	'sbd-unhealthy',
	'fence-reason',
	'fence-failed',
	'fencing',
	'fenced',
	'unknown-error',
	'link-chosen',
	'no-links',
	'not-quorate',
	'clock-skew',
	'storage-split',
	'data-damaged',
	'replica-lost',
	'reservation-conflict',
	'no-fence-device',
	'pacemaker-started',
	'monitors-down',
	'osd-no-reply',
	'osd-disk-error',
	'osd-disk-slow',
	'osd-slow-requests',
	'osd-full',
	'ceph-health',
	'ceph-start-failed',
	'monitor-out',
	'monitor-without-quorum',
]);
/** Pairs of opposite events. A line of one kind ends the counted repeats of the other, so that each loss and each return keeps its place. */
const OPPOSITES: ReadonlyMap<LogEventKind, LogEventKind> = new Map([
	['storage-away', 'storage-back'],
	['storage-back', 'storage-away'],
	['path-up', 'path-down'],
	['ceph-cleared', 'ceph-health'],
]);
const REPEATS_WITHIN_MS = 60_000;
/** A node may join before all its links are up, and its first messages are then sent again. */
const JOIN_MS = 2000;
/** The shortest time in which a node can reboot. */
const RESTART_MS_MIN = 10_000;

export type TrackWriter = {
	/** Adds a line. `isMarked` says that journalctl's boot separator precedes it. */
	readonly add: (line: FileLine, isMarked: boolean) => void;
	readonly finish: () => LogTrack;
};

export function trackWriter(file: string, host: string | null, first: FileLine): TrackWriter {
	const writers: Writers = {sources: new Set(), program: undefined};
	const observations: Growing[] = [];
	const collected: Collected = {file, observations, latest: new Map()};
	const kept = new Set<FileLine>();
	const bootSeparators: (readonly [FileLine, FileLine])[] = [];
	let [previous, earliest, last] = [first, first, first];
	// Some of a boot’s lines stand before the one that names the kernel, so the silence before them is looked for.
	let silence: readonly FileLine[] = [];
	let [isAtBoot, forwards, backwards] = [false, 0, 0];
	const [clock, zones] = [bootClock(), otherZones()];
	let joinMs = -Infinity;
	const noteSilence = (line: FileLine): void => {
		silence = [previous, line];
		if (isAtBoot || isNearClockChange(timeOf(line))) {
			kept.add(previous).add(line);
		}
		isAtBoot = false;
	};
	const add = (line: FileLine, isMarked: boolean): void => {
		const stepMs = timeOf(line) - timeOf(previous);
		clock.read(line, stepMs);
		zones.read(line.number, stepMs);
		forwards += Number(stepMs > 0);
		backwards += Number(stepMs < 0);
		if (Math.abs(stepMs) >= RESTART_MS_MIN) noteSilence(line);
		if (isMarked) {
			bootSeparators.push([previous, line]);
			kept.add(previous).add(line);
		}
		noteWriter(writers, line);
		for (const sign of line.signs) {
			if (sign.kind === 'boot') {
				[...silence, previous].forEach(keptPulse => kept.add(keptPulse));
				isAtBoot = true;
			}
			joinMs = (sign.joined?.length ?? 0) > 0 ? timeOf(line) : joinMs;
			const isOfJoin = sign.kind === 'retransmit' && Math.abs(timeOf(line) - joinMs) <= JOIN_MS;
			observe(isOfJoin ? {...sign, what: AT_A_JOIN} : sign, line, collected);
		}
		earliest = timeOf(line) < timeOf(earliest) ? line : earliest;
		last = timeOf(line) >= timeOf(last) ? line : last;
		previous = line;
	};
	const finish = (): LogTrack => {
		const isBackwards = backwards > forwards && backwards > 1;
		for (const [above, below] of bootSeparators) {
			observe({kind: 'boot'}, isBackwards ? above : below, collected);
		}
		// A boot sorts before any other event from the same line.
		const order = ({quote, kind}: Growing): number =>
			(isBackwards ? -quote.line : quote.line) - (kind === 'boot' ? 0.5 : 0);
		const {since, zoneMinutes} = first.logged;
		const pulses = [...kept.add(earliest).add(last).add(previous)].map(line => pulseOf(file, line));
		if (!isBackwards) {
			zones.correct(pulses, observations);
			clock.correct([...observations, ...pulses]);
		}
		return {
			file,
			host,
			since,
			...writers,
			isBackwards,
			isLocal: zoneMinutes === null,
			observations: observations.sort((a, b) => order(a) - order(b)),
			pulses,
		};
	};
	return {add, finish};
}

type Writers = {readonly sources: Set<Source>; program: LogTrack['program']};

function noteWriter(writers: Writers, {logged: {program, pid}, signs}: FileLine): void {
	sourcesOf(program).forEach(source => writers.sources.add(source));
	writers.program ??=
		pid !== null || signs.length > 0 || isKnownProgram(program) ? program : undefined;
}

const timeOf = ({logged}: FileLine): number => logged.unixMs;

/** Copies a string. A slice keeps its whole source in memory, and lines are slices of large chunks of the file. */
const detached = (text: string): string => ` ${text}`.slice(1);

const quoteOf = (file: string, {number, text}: FileLine): Quote => ({
	file,
	line: number,
	text: detached(text),
});

const pulseOf = (file: string, line: FileLine): Pulse => ({
	atMs: timeOf(line),
	quote: quoteOf(file, line),
});

const NAMING: ReadonlySet<LogEventKind> = new Set<LogEventKind>(['own-id', 'peer-name']);

type Collected = {
	readonly file: string;
	readonly observations: Growing[];
	readonly latest: Map<string, Growing>;
};

function observe(sign: LogEvent, line: FileLine, {file, observations, latest}: Collected): void {
	const {kind, count = 1} = sign;
	const atMs = timeOf(line);
	if (NAMING.has(kind)) {
		return;
	}
	const subject = subjectOf(sign);
	const key = REPEATS.has(kind) ? `${kind} ${subject}` : null;
	if (OPPOSITES.has(kind)) {
		latest.delete(`${OPPOSITES.get(kind)} ${subject}`);
	}
	const before = key === null ? undefined : latest.get(key);
	if (before !== undefined && isNear(before, atMs)) {
		extend(before, sign, {atMs, quote: () => quoteOf(file, line)});
		return;
	}
	const quote = quoteOf(file, line);
	const observation: Growing = {
		node: '',
		atMs,
		lastMs: atMs,
		quote,
		...withTexts(sign, detached, name => nodeNameOfHost(detached(name))),
		...(sign.ring !== undefined && {ring: detached(sign.ring)}),
		count,
	};
	observations.push(observation);
	if (key !== null) {
		latest.set(key, observation);
	}
}

/** Lines of one kind are counted together if they have the same subject. An unknown error is the same apart from its numbers. */
function subjectOf(sign: LogEvent): string {
	const {kind, what = '', names = []} = sign;
	const about =
		kind === 'unknown-error'
			? what
					.slice(0, 100)
					.replace(/\b[\da-f]{8,}\b|\d+/g, '')
					.slice(0, 50)
			: `${what} ${variantOf(sign)}`;
	return `${about} ${names.join()}`;
}

/** Returns the detail that keeps otherwise equal lines from being counted together. */
const variantOf = ({kind, daemon = '', detail = ''}: LogEvent): string =>
	[
		'fence-failed',
		'monitor-without-quorum',
		'resource-failed',
		'panic',
		'disk-error',
		'storage-split',
		'data-damaged',
	].includes(kind)
		? detail
		: daemon;

const isNear = (run: Growing, atMs: number): boolean =>
	atMs >= run.atMs - REPEATS_WITHIN_MS && atMs <= run.lastMs + REPEATS_WITHIN_MS;

function extend(
	run: Growing,
	{count = 1, ms}: LogEvent,
	{atMs, quote}: {readonly atMs: number; readonly quote: () => Quote},
): void {
	if (atMs < run.atMs) {
		Object.assign(run, {atMs, quote: quote()}, ms === undefined ? {} : {ms});
	}
	run.lastMs = Math.max(run.lastMs, atMs);
	run.count += count;
}
