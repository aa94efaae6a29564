/** How and when nodes went down. The last line of a quiet journal may be long before the stop, so the peers' logs narrow the time down. */
import {maxOf} from '../../../core/lists.ts';
import type {Observation, BootSpan} from '../reading/observation.types.ts';
import type {Quote} from '../explanation.types.ts';
import {
	type ClusterLog,
	loggedBy,
	SHUTDOWN_MS,
	linesOfNode,
	nodeidOf,
} from '../reading/cluster-log.ts';
import {itemsBetween} from '../reading/time-search.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {byTime, hasKind, isKind, nodeGroupsOf} from '../reading/lines.ts';

/**
 * How a node went down. `watchdog` means that its own watchdog logged it. `silence-after-quorum` means that its log breaks off
 * after it lacked quorum for the HA watchdog's timeout; a reset often loses the last lines. `abrupt` means that the log breaks
 * off for no known reason. `unknown` means that the log lacks the programs that would report a shutdown.
 */
export type StopKind =
	| 'shutdown'
	| 'watchdog'
	| 'silence-after-quorum'
	| 'fenced'
	| 'panic'
	| 'abrupt'
	| 'unknown';

export type NodeStop = {
	readonly node: string;
	readonly atMs: number;
	/** Whether the time of the stop is known. If not, the node may have run long after its last line, and `atMs` is the latest possible time. */
	readonly isDated: boolean;
	/** The time of the next boot, or `null` if the log has none. */
	readonly bootMs: number | null;
	readonly how: StopKind;
	readonly last: Quote;
};

/**
 * The watchdog multiplexer waits 60 s for the HA manager, the device another 10 s, and the last renewal may have been 10 s
 * before the quorum was lost. (pve-ha-manager, src/watchdog-mux.c)
 */
export const WATCHDOG_RESET_MS = {min: 45_000, usual: 60_000, max: 150_000};
/** A longer silence before a boot may be a quiet journal as well as a dead node. */
const SILENCE_MS_MAX = 600_000;
/** The time within which a booting node mounts its root and opens its journal. */
const ROOT_MOUNTED_MS = 30_000;
const INITRAMFS_MS = 15_000;

export const isByWatchdog = ({how}: NodeStop): boolean =>
	how === 'watchdog' || how === 'silence-after-quorum';

export function findNodeStops(log: ClusterLog): readonly NodeStop[] {
	const ends = nodeGroupsOf(log.bootSpans).flatMap(nodeSpans =>
		nodeSpans.flatMap((bootSpan, index) => endOf(log, bootSpan, nodeSpans[index + 1]) ?? []),
	);
	const unseen = ends.filter(({silentMs}) => silentMs !== undefined);
	return ends.map(end => alignSharedStop(end, unseen)).sort(byTime);
}

/** A stop, with the time of the node's last line in `silentMs` if neither the node nor a peer logged the stop. */
type Found = NodeStop & {readonly silentMs?: number};

/** Gives one time to the stops of nodes that went down together: they were silent at the same time, and none logged the loss of another. */
function alignSharedStop({silentMs, ...end}: Found, unseen: readonly Found[]): NodeStop {
	const lastMs = unseen
		.filter(
			other =>
				(other.silentMs ?? 0) < (end.bootMs ?? 0) && (other.bootMs ?? 0) > (silentMs ?? Infinity),
		)
		.map(other => other.silentMs ?? 0);
	return lastMs.length > 1 ? {...end, atMs: maxOf(lastMs), isDated: true} : end;
}

function endOf(log: ClusterLog, bootSpan: BootSpan, next: BootSpan | undefined): Found | null {
	const {node, toMs, last} = bootSpan;
	const bootMs = next?.fromMs ?? null;
	const nodeLines = linesOfNode(log, node)(Math.max(bootSpan.fromMs, toMs - SHUTDOWN_MS), toMs);
	const stopAt = (atMs: number, how: StopKind): NodeStop => ({
		node,
		atMs,
		isDated: true,
		bootMs,
		how,
		last,
	});
	// The kernel may survive an oops, so a log that ends with one shows a stop only if a boot follows.
	const loggedKind = loggedStopKind(
		nodeLines.filter(({detail}) => detail !== 'oops' || bootMs !== null),
		toMs,
	);
	if (loggedKind !== null || bootMs === null) {
		return loggedKind && stopAt(toMs, loggedKind);
	}
	const dueMs = watchdogDueMs(nodeLines, bootSpan, bootMs);
	return dueMs === null
		? endBeforeBoot(log, bootSpan, {nodeLines, bootMs})
		: stopAt(dueMs, 'silence-after-quorum');
}

function endBeforeBoot(
	log: ClusterLog,
	bootSpan: BootSpan,
	{nodeLines, bootMs}: {readonly nodeLines: readonly Observation[]; readonly bootMs: number},
): Found {
	const {node, toMs, last} = bootSpan;
	const seen = seenByPeers(log, bootSpan, bootMs);
	const inferred = inferStopKind(log, bootSpan, {seen, nodeLines});
	const isUnclean = loggedBy(log, node)('unclean-boot', bootMs, bootMs + ROOT_MOUNTED_MS);
	const how = inferred === 'unknown' && isUnclean ? 'abrupt' : inferred;
	const isAsleep = nodeLines.some(({kind, atMs}) => kind === 'suspended' && toMs - atMs <= 1000);
	const isDated =
		seen.length > 0 || how === 'shutdown' || isAsleep || bootMs - toMs <= SILENCE_MS_MAX;
	const atMs = Math.min(bootMs - 1, isDated ? Math.max(seen[0]?.atMs ?? toMs, toMs) : bootMs);
	return {
		node,
		atMs,
		isDated,
		bootMs,
		last,
		how,
		...(how === 'abrupt' && seen.length === 0 && {silentMs: toMs}),
	};
}

function loggedStopKind(nodeLines: readonly Observation[], endMs: number): StopKind | null {
	const has = (kind: Observation['kind'], withinMs: number): boolean =>
		nodeLines.some(line => line.kind === kind && endMs - line.lastMs <= withinMs);
	if (has('watchdog-expired', WATCHDOG_RESET_MS.max)) {
		return 'watchdog';
	}
	// A power key may be ignored, and the kernel survives many an oops: then corosync goes on.
	const goesOn = (kind: Observation['kind']): boolean =>
		nodeLines
			.slice(nodeLines.findLastIndex(line => line.kind === kind))
			.some(line => line.kind === 'daemon-started');
	if (has('shutdown', SHUTDOWN_MS) && !goesOn('shutdown')) {
		return 'shutdown';
	}
	return has('panic', 30_000) ? 'panic' : null;
}

/** When the HA watchdog would have fired, if the log ends in time for that. */
function watchdogDueMs(
	nodeLines: readonly Observation[],
	{toMs, sources}: BootSpan,
	bootMs: number,
): number | null {
	const recent = nodeLines.slice(nodeLines.findLastIndex(avertsWatchdog) + 1);
	const warning = recent.findLast(isKind('watchdog-warns'));
	if (warning !== undefined && toMs - warning.atMs <= 30_000) {
		return toMs;
	}
	const lost = recent.find(isKind('quorum-lost', 'lock-lost'));
	const stuck = recent.findLast(isKind('writes-stuck'));
	const sinceMs = (lost ?? stuck)?.atMs ?? -Infinity;
	const isArmed = sources.has('ha') || toMs - sinceMs >= WATCHDOG_RESET_MS.min;
	return isArmed &&
		toMs - sinceMs <= WATCHDOG_RESET_MS.max &&
		bootMs - sinceMs >= WATCHDOG_RESET_MS.usual
		? Math.max(toMs, sinceMs + WATCHDOG_RESET_MS.usual)
		: null;
}

const avertsWatchdog = isKind('quorum', 'daemon-stopped');

/** What the others logged about losing the node, after its last line and before it was back. */
function seenByPeers(
	log: ClusterLog,
	{node, toMs}: BootSpan,
	bootMs: number,
): readonly Observation[] {
	const id = nodeidOf(log, node);
	const about = log
		.between(toMs - 2000, bootMs + log.detectionMs)
		.filter(
			({node: peer, kind, nodes = [], left = [], names = []}) =>
				peer !== node &&
				(left.includes(id) ||
					(ABOUT_A_PEER.has(kind) && (nodes.includes(id) || names.includes(node)))),
		);
	// One of several links may have come and gone long before.
	const leftMs = about.find(({kind}) => kind !== 'link-down')?.atMs ?? about.at(-1)?.atMs ?? 0;
	return about.filter(({atMs}) => atMs >= leftMs - log.detectionMs - 2000);
}

const ABOUT_A_PEER: ReadonlySet<LogEventKind> = new Set([
	'link-down',
	'went-silent',
	'peer-stopped',
	'peer-lost',
]);

function inferStopKind(
	log: ClusterLog,
	{node, fromMs, toMs, hasBoot, sources}: BootSpan,
	{
		seen,
		nodeLines,
	}: {readonly seen: readonly Observation[]; readonly nodeLines: readonly Observation[]},
): StopKind {
	const stop = nodeLines.findLast(
		({kind, what}) => kind.startsWith('daemon-') && what === 'corosync',
	);
	// The initramfs also stops its targets and its journal, before it switches to the real root.
	const bootedMs = hasBoot ? fromMs + INITRAMFS_MS : fromMs;
	// A log of one unit shows no more of a shutdown than that the unit was stopped.
	const wasStopping = nodeLines.some(
		({kind, atMs}) =>
			(kind === 'daemon-stopped' || (kind === 'log-closed' && atMs >= bootedMs)) &&
			toMs - atMs <= 10_000,
	);
	if (wasStopping || stop?.kind === 'daemon-stopped' || hasKind(seen, 'peer-stopped')) {
		return 'shutdown';
	}
	// The HA manager of Proxmox VE only waits for a node to fence itself. Pacemaker, whose lines have a `what`, resets it.
	const isFenced = itemsBetween(
		log.ofKind('fencing'),
		toMs - WATCHDOG_RESET_MS.max,
		seen[0]?.atMs ?? toMs + 30_000,
	).some(({names = [], what}) => what !== undefined && names.includes(node));
	if (isFenced || hasKind(nodeLines, 'was-fenced')) {
		return 'fenced';
	}
	return wouldShowShutdown(sources, seen) && !mayBeFiltered(stop, {seen, toMs})
		? 'abrupt'
		: 'unknown';
}

/** Whether the log is full enough to show a shutdown. The journal of one unit is not, and neither is Debian's /var/log/messages. */
const wouldShowShutdown = (sources: BootSpan['sources'], seen: readonly Observation[]): boolean =>
	seen.length > 0 ||
	sources.has('corosync') ||
	(sources.has('services') && sources.has('kernel')) ||
	(sources.has('system') && (sources.has('cluster') || sources.has('ha')));

/** Whether the log may hide a shutdown because it has only warnings. It then ends with daemons that lose corosync, and no peer reports a failure. */
const mayBeFiltered = (
	stop: Observation | undefined,
	{seen, toMs}: {readonly seen: readonly Observation[]; readonly toMs: number},
): boolean =>
	stop?.kind === 'daemon-away' &&
	toMs - stop.lastMs <= 30_000 &&
	seen.every(({kind}) => kind !== 'went-silent');
