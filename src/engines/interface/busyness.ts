/**
 * Detects whether the host was too busy for a live lab's figures to be reliable. A process that waits for a processor
 * looks like a slow network, or like a node that does not answer.
 */
import {maxOf} from '../../core/lists.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {HistoryEvent} from './history.types.ts';
import type {RttPair} from './probe.types.ts';
import {
	beyondCablesMs,
	hostDoubtMs,
	isDoubtful,
	isSlowMotion,
	roundTripsOf,
} from './round-trip-bounds.ts';
import type {ScenarioRun} from './run.types.ts';
import {notesOnTopic} from './events.ts';

export type BusySign = {
	/**
	 * What the load made unreliable. With `times`, measurements came out too slow. With `behaviour`, the cluster stalled
	 * for so long that the host may have caused what it did.
	 */
	readonly spoils: 'times' | 'behaviour';
	/** A clause that states the figure and its limit. */
	readonly text: string;
};

/**
 * On a quiet machine the panel's p99 is 0.03 to 0.17 ms (`npm run bench panel`). A round trip crosses at least two of its
 * cables, so beyond this a millisecond of what is measured may be its own.
 */
const PANEL_P99_US_MAX = 500;

/**
 * The largest acceptable share of probes that were sent a millisecond late. A round trip passes about five places that
 * wait for a processor just as often, so this limit skews one round trip in a hundred.
 */
const LATE_PROBES_RATIO_MAX = 0.002;

/** The largest acceptable share of time in which some process on the host waited for a processor. */
const WAITING_RATIO_MAX = 0.5;

/** The longest acceptable stall. It is half of the time after which the lab's writers report blocked storage. */
const STALL_MS_MAX = 1000;

/** The load per processor above which daemons count as starved. It is a chosen margin: Ceph was seen to stop writing at 43. */
const STARVING_LOAD = 16;

/** Why the figures of a pair with `missesTunnelQueue` are too low. */
export const MISSED_TUNNEL_QUEUE =
	'the bulk traffic would fill a tunnel’s queue, which the lab cannot show';

/** Returns the signs that the host was overloaded during a run. A simulated run has none. */
export function busySigns(
	network: Network,
	{evidence, events}: Pick<ScenarioRun, 'evidence' | 'events'>,
): readonly BusySign[] {
	if (evidence !== 'measured') {
		return [];
	}
	const probes = roundTripsOf(events);
	const ofHost = hostSigns(network, events);
	// A measurement in slow motion has its own bounds, which hold however busy the host was.
	const hasBounds = probes.length > 0 && probes.every(isSlowMotion);
	const mayQueue = ofHost.length === 0 ? roundTripsOf(besideUsersContainers(events)).flat() : [];
	return [
		...doubtSigns(probes.flat(), new Set(mayQueue)),
		...ofHost.filter(({spoils}) => spoils === 'behaviour' || !hasBounds),
	];
}

/** The signs that the lab saw on the host itself, whatever the round trips were. */
export const hostSigns = (
	network: Network,
	events: readonly HistoryEvent[],
): readonly BusySign[] => {
	const [lateFrames, stalledPanel] = describePanel(network, events);
	return [
		...signs('times', [describeSlowHost(events), lateFrames]),
		...signs('behaviour', [stalledPanel]),
		...signs('times', [describeLateProbes(events), describeSwitch(events), describeLoad(events)]),
		...signs('behaviour', [describeStall(events), describeStarvation(events)]),
	];
};

/** The clause of a sign, or `false` if the host does not show that. */
type Clause = string | false;

const signs = (spoils: BusySign['spoils'], clauses: readonly Clause[]): readonly BusySign[] =>
	clauses.filter(text => text !== false).map(text => ({spoils, text}));

/** The events since the first of a user's containers was attached. Their traffic cannot have delayed an earlier probe. */
export function besideUsersContainers(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
	const [first] = notesOnTopic(events, 'container');
	return first === undefined ? [] : events.slice(events.indexOf(first));
}

export const hasUsersContainers = (events: readonly HistoryEvent[]): boolean =>
	besideUsersContainers(events).length > 0;

/** Whether the host may have raised these round trips of the run so much that they are no result. */
export function areSkewed(
	network: Network,
	run: Pick<ScenarioRun, 'evidence' | 'events'>,
	pairs: readonly RttPair[],
): boolean {
	return isSlowMotion(pairs) ? pairs.some(isDoubtful) : busySigns(network, run).length > 0;
}

/** Reports round trips that the host may have raised. For the pairs in `mayQueue`, a delay that no cable explains is the user's own traffic, and no sign. */
function doubtSigns(
	pairs: readonly RttPair[],
	mayQueue: ReadonlySet<RttPair>,
): readonly BusySign[] {
	const isUnexplained = (pair: RttPair): boolean => beyondCablesMs(pair) > hostDoubtMs(pair) / 2;
	const doubtful = pairs.filter(
		pair => isDoubtful(pair) && !(mayQueue.has(pair) && isUnexplained(pair)),
	);
	if (doubtful.length === 0) {
		return [];
	}
	const doubt = formatDurationMs(maxOf(doubtful.map(hostDoubtMs)));
	const cause = doubtful.some(isUnexplained)
		? 'a queue or a relay on the path, or waiting for a processor,'
		: 'waiting for a processor';
	return signs('times', [`${cause} may have added ${doubt} to the slowest round trips`]);
}

/** Describes a stall of the host that may have caused the harm in this run. Returns `null` if there was none. */
export const stallOf = (...run: Parameters<typeof busySigns>): string | null =>
	busySigns(...run).find(({spoils}) => spoils === 'behaviour')?.text ?? null;

function describePanel(
	{cluster}: Network,
	events: readonly HistoryEvent[],
): readonly [Clause, Clause] {
	// Round trips that were measured in slow motion are divided by the slowdown, and so is the panel's part in them.
	const p99UsMax = PANEL_P99_US_MAX * slowdownOf(events);
	const p99Us = worst(events, 'panel-lateness', 'p99Us');
	const maxMs = worst(events, 'panel-lateness', 'maxUs') / 1000;
	// kronosnet declares a link down after half a token timeout, so a panel that is this late can change what the
	// cluster does.
	const behaviourMs = (cluster?.totem.effectiveTokenMs ?? Infinity) / 2;
	return [
		p99Us > p99UsMax &&
			`one frame in a hundred left the patch panel more than ${formatDurationMs(p99Us / 1000)} late (limit ${formatDurationMs(p99UsMax / 1000)})`,
		maxMs > behaviourMs &&
			`a frame left the patch panel ${formatDurationMs(maxMs)} late, more than half a token`,
	];
}

function describeLoad(events: readonly HistoryEvent[]): Clause {
	// The lab's own bulk traffic, or its Open vSwitch, keeps processes waiting. The panel and the probes run in real time, and have their own signs.
	if (worst(events, 'load-scale', 'factor') > 0 || slowdownOf(events) > 1) {
		return false;
	}
	const ratio = worst(events, 'machine-load', 'waitingRatio');
	if (ratio > WAITING_RATIO_MAX) {
		return `for ${percent(ratio)} of the time some process waited for a processor (limit ${percent(WAITING_RATIO_MAX)})`;
	}
	// A kernel without pressure stall information reports only the load average.
	const load = worst(events, 'machine-load', 'load');
	const processors = worst(events, 'machine-load', 'processors');
	return (
		ratio === 0 &&
		processors > 0 &&
		load > processors &&
		`${load.toFixed(1)} processes wanted the ${processors} processors`
	);
}

/** Reports that Open vSwitch lost its real-time priority. The timing of the panel and the probes would not show that. */
const describeSwitch = (events: readonly HistoryEvent[]): Clause =>
	notesOnTopic(events, 'real-time-lost').length > 0 &&
	'Open vSwitch had to drop its real-time scheduling';

/** Reports a host that was slow for most packets. The lab records that only then. */
function describeSlowHost(events: readonly HistoryEvent[]): Clause {
	const us = Math.max(
		worst(events, 'slow-host', 'handOverUs'),
		worst(events, 'slow-host', 'lateUs'),
	);
	return us > 0 && `a process of the lab typically needed ${formatDurationMs(us / 1000)} to react`;
}

function describeLateProbes(events: readonly HistoryEvent[]): Clause {
	const ratio = worst(events, 'probe-lateness', 'lateRatio');
	return (
		ratio > LATE_PROBES_RATIO_MAX &&
		`${percent(ratio, 1)} of the probes left 1 ms or more after their time (limit ${percent(LATE_PROBES_RATIO_MAX, 1)})`
	);
}

/**
 * Reports the longest stall that corosync logged. It logs only pauses of 80 % of its token timeout (exec/main.c), so
 * each one matters.
 */
function describeStall(events: readonly HistoryEvent[]): Clause {
	const stallMs = worst(events, 'scheduler-stall', 'stallMs');
	const longest = notesOnTopic(events, 'scheduler-stall').find(
		({values}) => Number(values['stallMs']) === stallMs,
	);
	return (
		longest !== undefined &&
		`corosync on ${String(longest.values['node'])} did not run for ${formatDurationMs(stallMs)}`
	);
}

/** Reports a load that can starve storage daemons and Pacemaker. Unlike corosync and the panel, they have no real-time priority. */
function describeStarvation(events: readonly HistoryEvent[]): Clause {
	const figure = (name: string): number => worst(events, 'machine-load', name);
	const text = starvationOf({
		stallMs: figure('stallMs'),
		pausedMs: figure('pausedMs'),
		load: Math.max(figure('load'), figure('loadMax')),
		processors: figure('processors'),
	});
	return text ?? false;
}

export type Starvation = {
	/** How long a process without real-time scheduling was starved. */
	readonly stallMs: number;
	/** How long the lab ran without real-time priority, because it had crowded other processes out. */
	readonly pausedMs: number;
	readonly load: number;
	readonly processors: number;
};

/** Describes the figure that exceeds its limit, or returns `null` if none does. */
export function starvationOf({stallMs, pausedMs, load, processors}: Starvation): string | null {
	if (stallMs > STALL_MS_MAX) {
		return `a process without real time waited ${formatDurationMs(stallMs)} for a processor (limit ${formatDurationMs(STALL_MS_MAX)})`;
	}
	if (pausedMs > 0) {
		return `real-time processes overloaded the host, so the lab ran without that priority for ${formatDurationMs(pausedMs)}`;
	}
	return processors > 0 && load > STARVING_LOAD * processors
		? `${load.toFixed(0)} processes wanted the ${String(processors)} processors`
		: null;
}

const slowdownOf = (events: readonly HistoryEvent[]): number =>
	Math.max(1, worst(events, 'load-scale', 'slowdown'));

const percent = (ratio: number, digits = 0): string => `${(100 * ratio).toFixed(digits)} %`;

/** Returns the largest value of this name in the lab's notes on a topic, or 0 if there is none. */
const worst = (events: readonly HistoryEvent[], topic: string, name: string): number =>
	maxOf(
		notesOnTopic(events, topic).map(({values}) => Number(values[name] ?? 0)),
		0,
	);
