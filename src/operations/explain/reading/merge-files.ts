/** Merges files, in any order and overlapping, into one sequence of observations for each node and boot. */
import {uniq} from 'es-toolkit/array';
import {itemsBetween} from './time-search.ts';
import {groupBy} from '../../../core/group-by.ts';
import {pushAll} from '../../../core/lists.ts';
import {SINCE} from '../../../engines/logs/lines/line.types.ts';
import {lineReader} from '../../../engines/logs/lines/read-line.ts';
import {ids} from '../../../engines/logs/words/sign.types.ts';
import {type FileLine, fileReader} from './file-reader.ts';
import {hostOfFile, nodeNameOfHost, namesOfLocalhosts, UNNAMED} from './host-names.ts';
import type {MergedLog, Observation, BootSpan} from './observation.types.ts';
import {type Timed, undoClockChanges, shiftTime} from './summer-time.ts';
import {type Pulse, type LogTrack, trackWriter, type TrackWriter} from './tracks.ts';
import {nameReader} from './posted-node-names.ts';
import {type ProgramCounter, programCounter} from './programs.ts';
import {byTime, isKind, namesIn, onlyKind} from './lines.ts';

export type LogMerger = {
	/** A reader for one file’s lines, in their order. */
	readonly file: (name: string) => (line: string) => void;
	readonly finish: () => MergedLog;
};

type Writing = {
	readonly tracks: TrackWriter[];
	/** The node id that a track's node has logged as its own. */
	readonly nodeids: Map<TrackWriter, number>;
	readonly peerNames: Map<number, string>;
	/** The callbacks to run when all files have been read. */
	readonly atEnd: (() => void)[];
	readonly programs: ProgramCounter;
	lineCount: number;
	zoneMinutes: number | null;
};

/** @param servers the names of a design's servers, which confirm that a file is named after one */
export function logMerger(nowUnixMs: number, servers: readonly string[] = []): LogMerger {
	const writing: Writing = {
		tracks: [],
		nodeids: new Map(),
		peerNames: new Map(),
		atEnd: [],
		programs: programCounter(),
		lineCount: 0,
		zoneMinutes: null,
	};
	return {
		file: name => readerOf(writing, name, nowUnixMs),
		finish: () => {
			writing.atEnd.forEach(end => end());
			return mergeTracks(writing, servers);
		},
	};
}

function readerOf(writing: Writing, file: string, nowUnixMs: number): (line: string) => void {
	const tracks = new Map<string, TrackWriter>();
	let promptHost: string | null = null;
	const hostOf = hostFollower();
	let followsBootMark = false;
	const reader = fileReader(lineReader(nowUnixMs), {
		aside: nameReader(writing.peerNames),
		stray: (text, line) => writing.programs.addStray({file, line, text}),
		prompt: host => {
			promptHost = host;
		},
		bootMark: () => {
			followsBootMark = true;
		},
		line: line => {
			const {since, zoneMinutes} = line.logged;
			const host = hostOf(line.logged.host) ?? promptHost;
			// A file has a track for each host and kind of timestamp. Local times are kept apart from those with a zone.
			const key =
				since === 'epoch' && zoneMinutes === null ? (host ?? '') : `${host ?? ''} ${since}`;
			let track = tracks.get(key);
			if (track === undefined) {
				track = trackWriter(file, host === null ? null : nodeNameOfHost(host), line);
				tracks.set(key, track);
				writing.tracks.push(track);
			}
			writing.zoneMinutes ??= zoneMinutes;
			track.add(line, followsBootMark);
			followsBootMark = false;
			learnNames(writing, track, line);
			writing.programs.add(file, line);
		},
	});
	writing.atEnd.push(reader.end);
	return text => {
		writing.lineCount += 1;
		reader.read(text);
	};
}

/** A node calls itself `localhost` early in each boot. In the file of one node, those lines are its own. */
function hostFollower(): (host: string | null) => string | null {
	const hosts = new Set<string>();
	return host => {
		if (host === 'localhost' || host === 'localhost.localdomain') {
			return hosts.size === 1 ? ([...hosts][0] ?? host) : host;
		}
		if (host !== null) hosts.add(host);
		return host;
	};
}

function learnNames(
	{nodeids, peerNames}: Writing,
	track: TrackWriter,
	{signs, logged}: FileLine,
): void {
	for (const {kind, what = '', nodes = [], names = []} of signs) {
		if (kind === 'peer-name') {
			nodes.forEach((id, index) => peerNames.set(id, nodeNameOfHost(names[index] ?? '')));
		} else if (kind === 'own-id' && logged.host !== null) {
			// In a list such as `2/1697, 3/1701`, find the member whose process wrote the line. Two nodes may use the same process id.
			const entriesWithPid = what.split(',').filter(member => ids(member)[1] === logged.pid);
			const [id] = entriesWithPid.length === 1 ? ids(entriesWithPid[0]) : [];
			if (id !== undefined) {
				nodeids.set(track, id);
			}
		}
	}
}

/** Merges the tracks onto one clock, and sets aside those whose times cannot be aligned with the rest. */
function mergeTracks(
	{programs, tracks: writers, zoneMinutes, lineCount, nodeids, peerNames}: Writing,
	servers: readonly string[],
): MergedLog {
	const finished = writers.map(writer => writer.finish());
	const all = withoutFalseHosts(finished);
	const withEvents = all.filter(({observations}) => observations.length > 0);
	const since = SINCE.find(candidate =>
		(withEvents.length > 0 ? withEvents : all).some(t => t.since === candidate),
	);
	const localhosts = namesOfLocalhosts(filesOfLocalhost(all));
	const nodeOf = nodeNamer(all, localhosts, [...servers, ...peerNames.values()]);
	all.forEach(track => {
		const node = nodeOf(track);
		track.observations.forEach(observation => (observation.node = node));
	});
	const tracks = all.filter(track => track.since === since);
	const local = tracks.filter(({isLocal}) => isLocal && since === 'epoch');
	const clockChanges = undoClockChanges(local.map(inOrderOfLogging));
	// Local times are taken to be in the zone that other files name.
	if (zoneMinutes !== null) {
		local.flatMap(inOrderOfLogging).forEach(timed => shiftTime(timed, -zoneMinutes * 60_000));
	}
	const byNode = [...groupBy(tracks, nodeOf)].map(([node, nodeTracks]) =>
		nodeLogOf(node, nodeTracks),
	);
	const others = all.filter(track => track.since !== since);
	return {
		nodeids: new Map(
			writers.flatMap((writer, index) => {
				const [id, track] = [nodeids.get(writer), finished[index]];
				return id === undefined || track === undefined ? [] : [[nodeOf(track), id] as const];
			}),
		),
		localhosts: uniq([...localhosts.values()]).sort(),
		peerNames,
		lineCount,
		zoneMinutes,
		clockChanges,
		since: since ?? null,
		programs: programs.finish(),
		observations: byNode.flatMap(({observations}) => observations),
		bootSpans: byNode.flatMap(({bootSpans}) => bootSpans),
		unplaced: others.flatMap(({observations}) => observations),
		unplacedFiles: uniq(others.map(({file}) => file)).filter(file =>
			tracks.every(track => track.file !== file),
		),
	};
}

/** A log without hosts may have lines such as `TLS Error: …`, whose first word is no host. They are dropped, unless there are no others. */
function withoutFalseHosts(tracks: readonly LogTrack[]): readonly LogTrack[] {
	const certain = tracks.filter(({host, program}) => host === null || program !== undefined);
	return certain.length > 0 ? certain : tracks.map(track => ({...track, host: null}));
}

const hostsOf = (tracks: readonly LogTrack[]): readonly string[] =>
	uniq(tracks.flatMap(({host}) => host ?? []));

const filesOfLocalhost = (all: readonly LogTrack[]): readonly string[] =>
	[...groupBy(all, ({file}) => file)].flatMap(([file, fileTracks]) =>
		hostsOf(fileTracks).join() === UNNAMED ? file : [],
	);

function nodeNamer(
	all: readonly LogTrack[],
	localhosts: ReadonlyMap<string, string>,
	known: readonly string[],
): (track: LogTrack) => string {
	const inAll = uniq(all.flatMap(({host, file}) => localhosts.get(file) ?? host ?? []));
	const allFiles = uniq(all.map(({file}) => file));
	const named = all.flatMap(({observations}) => namesIn(observations));
	const mentioned = [...known, ...uniq(named).map(nodeNameOfHost)];
	return ({host, file, program = ''}) => {
		const alike = all.flatMap(other =>
			other.host === null && (other.program ?? '') === program ? other.file : [],
		);
		const inFile = hostsOf(all.filter(other => other.file === file));
		// A file that begins with a boot has lines of `localhost` before the node knows its name.
		return host === UNNAMED && inFile.length === 2
			? (inFile.find(name => name !== UNNAMED) ?? host)
			: (localhosts.get(file) ??
					host ??
					hostOfFile(file, {program, inAll, inFile, allFiles, alike, mentioned}));
	};
}

const inOrderOfLogging = ({observations, pulses, isBackwards}: LogTrack): readonly Timed[] =>
	[...observations, ...pulses].sort(
		(a, b) => (isBackwards ? -1 : 1) * (a.quote.line - b.quote.line),
	);

function nodeLogOf(
	node: string,
	tracks: readonly LogTrack[],
): {readonly observations: readonly Observation[]; readonly bootSpans: readonly BootSpan[]} {
	// Of lines that two files hold, those of the fuller file are kept, whichever was given first.
	const fullestFirst = tracks.toSorted((a, b) => b.observations.length - a.observations.length);
	const observations = withoutCopies(
		withEachBootOnce(fullestFirst).sort(byTime),
		tracks.length > 1,
	);
	const pulses = [...observations, ...tracks.flatMap(track => track.pulses)].sort(byTime);
	const sources = new Set(tracks.flatMap(track => [...track.sources]));
	const bootsMs = onlyKind(observations, 'boot').map(boot => beginOfBoot(boot, observations));
	return {
		observations,
		bootSpans: bootSpansOf(pulses, bootsMs).map(bootSpan => ({...bootSpan, node, sources})),
	};
}

/** dmesg computes its times from the uptime, and syslog stamps a boot when its own daemon has started. */
const BOOT_SKEW_MS = 120_000;

function withEachBootOnce(fullestFirst: readonly LogTrack[]): Observation[] {
	const known: number[] = [];
	return fullestFirst.flatMap(({observations}) => {
		const keptLines = observations.filter(
			({kind, atMs}) =>
				kind !== 'boot' || known.every(bootMs => Math.abs(bootMs - atMs) > BOOT_SKEW_MS),
		);
		pushAll(
			known,
			onlyKind(keptLines, 'boot').map(({atMs}) => atMs),
		);
		return keptLines;
	});
}

/** syslog stamps a line a little later than the journal, and dmesg computes its times. */
const COPY_WITHIN_MS = 2000;
/** One boot announces itself in several lines. */
const SAME_BOOT_MS = 30_000;

function withoutCopies(
	nodeLines: readonly Observation[],
	isMerged: boolean,
): readonly Observation[] {
	const seen = new Map<string, Observation>();
	return nodeLines.filter(observation => {
		const {kind, nodes, link, what, ring, atMs, quote} = observation;
		// corosync may log to syslog twice, directly and through its standard error.
		const isUniqueEvent = kind === 'boot' || ring !== undefined;
		if (!isMerged && !isUniqueEvent) {
			return true;
		}
		const key = [kind, nodes, link, what, ring, observation.daemon].join();
		const before = seen.get(key);
		const isCopy =
			before !== undefined &&
			atMs - before.atMs <= (kind === 'boot' ? SAME_BOOT_MS : COPY_WITHIN_MS) &&
			(isUniqueEvent || before.quote.file !== quote.file);
		if (!isCopy) {
			seen.set(key, observation);
		}
		return !isCopy;
	});
}

/** Lines this close before the one that names the kernel belong to its boot. */
const EARLY_MS = 5000;

/** The earliest time that belongs to a boot. A VM can restart within seconds, and its shutdown still belongs to the boot before. */
function beginOfBoot({atMs}: Observation, observations: readonly Observation[]): number {
	const stop = itemsBetween(observations, atMs - EARLY_MS, atMs - 1).findLast(
		isKind('shutdown', 'daemon-stopped'),
	);
	return stop === undefined ? atMs - EARLY_MS : stop.atMs + 1;
}

function bootSpansOf(
	pulses: readonly (Pulse & {readonly lastMs?: number})[],
	bootsMs: readonly number[],
): readonly Omit<BootSpan, 'node' | 'sources'>[] {
	const bootSpans: {fromMs: number; toMs: number; last: Pulse['quote']; hasBoot: boolean}[] = [];
	let next = 0;
	for (const {atMs, lastMs = atMs, quote} of pulses) {
		const hasBoot = atMs >= (bootsMs[next] ?? Infinity);
		next += Number(hasBoot);
		const open = bootSpans.at(-1);
		// Repeats that were counted together may reach beyond a quick restart.
		const toMs = lastMs < (bootsMs[next] ?? Infinity) ? lastMs : atMs;
		if (open === undefined || hasBoot) {
			bootSpans.push({fromMs: atMs, toMs, last: quote, hasBoot});
		} else if (toMs >= open.toMs) {
			open.toMs = toMs;
			open.last = quote;
		}
	}
	return bootSpans;
}
