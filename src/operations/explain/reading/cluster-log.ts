/** The merged logs in time order on one clock, with indexes for frequent lookups. */
import {TOTEM_DEFAULTS, totemTimers} from '../../../model/cluster/totem/timers.ts';
import {groupBy} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {Nodelist} from './nodelist.ts';
import type {Clocks} from './clocks.ts';
import {withMembers} from './memberships.ts';
import type {MergedLog, Observation, BootSpan} from './observation.types.ts';
import {itemsBetween} from './time-search.ts';
import {type LoggedStack, detectLoggedStack} from './programs.ts';
import type {Source} from '../../../engines/logs/words/index.ts';
import {byTime, latestMs, onlyOfNode, nodeGroupsOf} from './lines.ts';

export type ClusterLog = Nodelist & {
	/** The observations of all nodes, sorted by the common clock. */
	readonly observations: readonly Observation[];
	/** The boots of each node, in time order. */
	readonly bootSpans: readonly BootSpan[];
	/** Whether the logs have times. Without them, each line counts as one second. */
	readonly isTimed: boolean;
	readonly stack: LoggedStack;
	readonly localhosts: MergedLog['localhosts'];
	/** Whether some of corosync's lines were not understood, for example because they are shortened. */
	readonly isRingUnclear: boolean;
	/** The longest time from a fault to the membership that follows from it: token and consensus timeout. */
	readonly detectionMs: number;
	/** The token timeout alone. */
	readonly tokenMs: number;
	/** Returns the observations in a period, including both ends. */
	readonly between: (fromMs: number, toMs: number) => readonly Observation[];
	readonly ofKind: (kind: LogEventKind) => readonly Observation[];
};

export function clusterLogOf(merged: MergedLog, nodelist: Nodelist, {correct}: Clocks): ClusterLog {
	const corrected = (observation: Observation): Observation => {
		const {node, atMs, lastMs} = observation;
		const byMs = correct(node, atMs) - atMs;
		return byMs === 0 ? observation : {...observation, atMs: atMs + byMs, lastMs: lastMs + byMs};
	};
	// Lines of one second keep the order in which they were logged.
	const observations = nodeGroupsOf(merged.observations)
		.map(nodeLines => nodeLines.map(corrected).sort(byTime))
		.flatMap(nodeLines => withMembers(withoutKills(withoutSecondInstances(nodeLines))))
		.sort(byTime);
	const byKind = groupBy(observations, ({kind}) => kind);
	const ofKind = (kind: LogEventKind): readonly Observation[] => byKind.get(kind) ?? [];
	const isTimed = merged.since !== 'first-line';
	const detectionMs = isTimed ? detectionMsOf(ofKind, nodelist) : UNTIMED_DETECTION_LINES * 1000;
	return {
		...nodelist,
		observations,
		isTimed,
		ofKind,
		detectionMs,
		localhosts: merged.localhosts,
		stack: detectLoggedStack(merged.programs),
		isRingUnclear: merged.programs.some(
			({name, unknownCount}) => name === 'corosync' && unknownCount > 0,
		),
		tokenMs: detectionMs / (1 + CONSENSUS_FACTOR),
		between: (fromMs, toMs) => itemsBetween(observations, fromMs, toMs),
		bootSpans: merged.bootSpans.map(bootSpan => ({
			...bootSpan,
			fromMs: correct(bootSpan.node, bootSpan.fromMs),
			toMs: correct(bootSpan.node, bootSpan.toMs),
		})),
	};
}

export const bootsOf = ({bootSpans}: ClusterLog, node: string): readonly BootSpan[] =>
	onlyOfNode(bootSpans, node);

/** Whether any of the node's files has lines of this source. */
export const hasSource = (log: ClusterLog, node: string, source: Source): boolean =>
	bootsOf(log, node).some(({sources}) => sources.has(source));

/** The time of the node's last line, or `-Infinity` if it has no log. */
export const lastLineMs = (log: ClusterLog, node: string): number => latestMs(bootsOf(log, node));

/** The node's boot whose log has lines from before this period to after it. */
export const bootCovering = (
	log: ClusterLog,
	node: string,
	[beginMs, endMs]: readonly [number, number],
): BootSpan | undefined =>
	bootsOf(log, node).find(({fromMs, toMs}) => fromMs <= beginMs && toMs >= endMs);

/** The node's id, or -1 if it is no member. */
export const nodeidOf = ({members}: ClusterLog, node: string): number =>
	members.find(({name}) => name === node)?.nodeid ?? -1;

/** The longest time for an orderly shutdown, which has to wait for the guests. */
export const SHUTDOWN_MS = 900_000;

/** Drops the deaths of daemons during a shutdown. systemd kills those that delay it, which is not a crash. */
function withoutKills(nodeLines: readonly Observation[]): readonly Observation[] {
	let shutdownMs = -Infinity;
	return nodeLines.filter(({kind, atMs}) => {
		if (kind === 'shutdown' || kind === 'boot' || kind === 'daemon-started') {
			shutdownMs = kind === 'shutdown' ? atMs : -Infinity;
		}
		return kind !== 'daemon-died' || atMs - shutdownMs > SHUTDOWN_MS;
	});
}

/** A corosync that finds another one running exits at once. Its start and its end say nothing about the node. */
function withoutSecondInstances(nodeLines: readonly Observation[]): readonly Observation[] {
	const refusals = nodeLines.filter(({detail}) => detail === 'second-instance');
	return nodeLines.filter(
		({kind, what, atMs}) =>
			what !== 'corosync' ||
			kind === 'daemon-stopped' ||
			itemsBetween(refusals, atMs - 1000, atMs + 1000).length === 0,
	);
}

/** Stands in for `detectionMs` in logs without times, where each line counts as a second. */
const UNTIMED_DETECTION_LINES = 60;

/** The token timeout of corosync 3.1, before its coefficient. */
const DEFAULT_TOKEN_MS = 3000;
const DEFAULT_TIMERS = totemTimers({tokenMs: DEFAULT_TOKEN_MS}, 2);
const CONSENSUS_FACTOR = DEFAULT_TIMERS.consensusMs / DEFAULT_TIMERS.tokenMs;

/**
 * Returns the token timeout plus the consensus timeout, which corosync 3.1 logs. Without that line, it takes the longest of three estimates:
 * from the defaults, from the warning about a late token, and from the wait between a lost token and the next membership.
 */
function detectionMsOf(ofKind: ClusterLog['ofKind'], {members}: Nodelist): number {
	const logged = maxOf(ofKind('token-lost').map(({ms = 0, consensusMs = 0}) => ms + consensusMs));
	if (logged > 0) {
		return logged;
	}
	const [late] = ofKind('token-late');
	const [lost] = ofKind('token-lost');
	const formed = ofKind('membership').find(
		({node, atMs}) => node === lost?.node && atMs >= lost.atMs && atMs - lost.atMs < 60_000,
	);
	const waitedMs = formed && lost ? formed.atMs - lost.atMs : 0;
	const defaultMs = totemTimers({tokenMs: DEFAULT_TOKEN_MS}, members.length).tokenMs;
	return (
		(1 + CONSENSUS_FACTOR) *
		Math.max(
			defaultMs,
			(late?.ms ?? 0) / TOTEM_DEFAULTS.tokenWarningRatio,
			waitedMs / CONSENSUS_FACTOR,
		)
	);
}

/** Returns a function that finds one node's observations of a given kind between two times. */
export const linesBy =
	({ofKind}: ClusterLog, node: string) =>
	(kind: LogEventKind, fromMs: number, toMs: number): readonly Observation[] =>
		onlyOfNode(itemsBetween(ofKind(kind), fromMs, toMs), node);

/** Like `linesBy`, but the function only says whether there is such an observation. */
export const loggedBy =
	(log: ClusterLog, node: string) =>
	(kind: LogEventKind, fromMs: number, toMs: number): boolean =>
		linesBy(log, node)(kind, fromMs, toMs).length > 0;

/** Returns a function that finds all of one node's observations between two times. */
export const linesOfNode =
	({between}: ClusterLog, node: string) =>
	(fromMs: number, toMs: number): readonly Observation[] =>
		onlyOfNode(between(fromMs, toMs), node);
