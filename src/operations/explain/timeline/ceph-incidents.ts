/** The times in which Ceph was in trouble. Its daemons have their own membership, so corosync may have noticed nothing. */
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import {UNNAMED} from '../reading/host-names.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {earliestMs, groupNearby, isKind, latestMs} from '../reading/lines.ts';

export type CephIncident = {
	readonly fromMs: number;
	readonly toMs: number;
	/** The incident's log lines, in time order. */
	readonly lines: readonly Observation[];
	/** Whether some reads or writes had to wait. */
	readonly blocksIo: boolean;
};

const isTrouble = isKind(
	'osd-no-reply',
	'osd-marked-down',
	'osd-refused',
	'osd-still-running',
	'osd-flapped',
	'osd-disk-error',
	'osd-disk-slow',
	'osd-slow-requests',
	'osd-full',
	'ceph-died',
	'ceph-start-failed',
	'ceph-health',
	'monitors-down',
	'monitor-out',
	'monitor-without-quorum',
);

const BLOCKING: ReadonlySet<LogEventKind> = new Set([
	'osd-no-reply',
	'osd-marked-down',
	'osd-slow-requests',
	'osd-full',
	'monitor-without-quorum',
]);

/** Ceph's health checks (doc/rados/operations/health-checks.rst) under which clients wait. */
const BLOCKING_CHECKS =
	/^(?:PG_AVAILABILITY|SLOW_OPS|REQUEST_(?:SLOW|STUCK)|OSD_FULL|POOL_FULL|MDS_ALL_DOWN|OSDMAP_FLAGS)$/;

/** Placement groups peer for a moment after every change of the map. */
const ONLY_PEERING = /: \d+ pgs? peering$/;

/** Whether a line shows that clients wait. An OSD whose beacon misses the monitors may still serve them, since no peer has reported it. */
export const blocksIo = ({kind, what = '', detail = ''}: Observation): boolean =>
	(BLOCKING.has(kind) && detail !== 'beacon') ||
	(kind === 'ceph-health' && BLOCKING_CHECKS.test(what) && !ONLY_PEERING.test(detail));

/** An OSD that flaps exits within this time, and lines that are further apart belong to different incidents. */
const PAUSE_MS = 600_000;
/** The monitors repeat a raised check every ten minutes, and older releases every hour. */
const REMINDER_MS = 3_900_000;

/** Groups Ceph's trouble into incidents, the worst first. */
export function findCephIncidents(log: ClusterLog): readonly CephIncident[] {
	return groupNearby(troubleOf(log), ({toMs}) => toMs + PAUSE_MS)
		.map(troubles => {
			const lines = troubles.map(({line}) => line);
			return {
				lines,
				fromMs: earliestMs(troubles),
				toMs: latestMs(troubles),
				blocksIo: lines.some(blocksIo),
			};
		})
		.sort((a, b) => Number(b.blocksIo) - Number(a.blocksIo) || b.lines.length - a.lines.length);
}

type Trouble = {readonly line: Observation; readonly fromMs: number; toMs: number};

/** A health check from its first line to its latest. */
type RaisedCheck = {
	readonly isPlanned: boolean;
	readonly isBlocking: boolean;
	readonly latest: Trouble;
};

const healthCheckOf = ({kind, what}: Observation): string | undefined => {
	if (kind === 'monitors-down' || kind === 'monitor-out') {
		return 'MON_DOWN';
	}
	return kind === 'ceph-health' ? what : undefined;
};

/** The lines that show trouble. A check under which clients wait lasts until it is cleared, and one that a planned stop raised is no trouble. */
function troubleOf(log: ClusterLog): readonly Trouble[] {
	const all: Trouble[] = [];
	const raised = new Map<string | undefined, RaisedCheck>();
	for (const line of log.observations) {
		if (line.kind === 'ceph-cleared') {
			clear(raised, line);
		} else if (isTrouble(line) && !isBriefElection(line)) {
			const latest = {line, fromMs: line.atMs, toMs: line.lastMs};
			const before = raised.get(healthCheckOf(line));
			const isPlanned = continuesPlanned(before, line) || followsOrderlyStop(line, log);
			extend(before, line);
			// A warning that has stood for days would join all incidents into one.
			const isOld = before !== undefined && line.isReminder === true && !blocksIo(line);
			all.push(...(isPlanned || isOld ? [] : [latest]));
			raised.set(healthCheckOf(line), {isPlanned, isBlocking: blocksIo(line), latest});
			// A line that belongs to no health check has just been stored under `undefined`.
			raised.delete(undefined);
		}
	}
	return all;
}

/**
 * Whether a line continues a check that a planned stop raised. Data stays degraded until the OSD is back, but placement groups
 * should not stay inactive.
 */
const continuesPlanned = (check: RaisedCheck | undefined, line: Observation): boolean =>
	check?.isPlanned === true &&
	line.what !== 'PG_AVAILABILITY' &&
	line.atMs - check.latest.toMs <= REMINDER_MS;

function extend(check: RaisedCheck | undefined, {atMs}: Observation): void {
	if (check?.isBlocking === true && atMs - check.latest.toMs <= REMINDER_MS) {
		check.latest.toMs = Math.max(check.latest.toMs, atMs);
	}
}

function clear(raised: Map<string | undefined, RaisedCheck>, line: Observation): void {
	for (const [code, check] of raised) {
		if (line.what === undefined || line.what === code) {
			extend(check, line);
			raised.delete(code);
		}
	}
}

/** The longest time that an election waits for a missing monitor. */
const ELECTION_MS = 20_000;

const isBriefElection = ({detail, atMs, lastMs}: Observation): boolean =>
	detail === 'electing' && lastMs - atMs < ELECTION_MS;

/** The time within which the monitors notice a stop, and placement groups peer after a start. */
const NOTICED_MS = 60_000;

/** The time within which placement groups finish peering. */
const PEERING_MS = 30_000;

/** Whether a line is one that every orderly restart of a daemon or its node causes. */
function followsOrderlyStop(line: Observation, log: ClusterLog): boolean {
	const {kind, what = '', atMs} = line;
	const follows = (...kinds: readonly LogEventKind[]): boolean =>
		kinds.some(
			earlier => itemsBetween(log.ofKind(earlier), atMs - NOTICED_MS, atMs + 1000).length > 0,
		);
	if (kind === 'ceph-health' && what === 'PG_AVAILABILITY') {
		return isBriefPeering(line, log) && follows('ceph-stopped', 'osd-up');
	}
	if (kind === 'monitor-without-quorum') {
		return isJoining(line, log);
	}
	const isAbsence =
		['osd-refused', 'monitors-down', 'monitor-out'].includes(kind) ||
		(kind === 'ceph-health' &&
			/^(?:OSD_(?:\w+_)?DOWN|MGR_DOWN|PG_DEGRADED|OBJECT_MISPLACED)$/.test(what));
	return isAbsence && follows('ceph-stopped', 'shutdown', 'peer-stopped');
}

/** A monitor that was stopped on purpose refuses its clients for a moment after its start, until it is in the quorum again. */
const isJoining = ({what, atMs, lastMs}: Observation, log: ClusterLog): boolean =>
	lastMs - atMs < ELECTION_MS &&
	itemsBetween(log.ofKind('ceph-stopped'), atMs - PAUSE_MS, atMs).some(
		stop => stop.what === what,
	) &&
	itemsBetween(log.ofKind('monitors-quorum'), lastMs, lastMs + ELECTION_MS).length > 0;

/** Whether placement groups were only peering briefly. One that has long been idle counts as inactive as soon as it peers. */
function isBriefPeering({detail = '', atMs, lastMs}: Observation, log: ClusterLog): boolean {
	const clearedMs = itemsBetween(log.ofKind('ceph-cleared'), lastMs, Infinity).find(
		({what = 'PG_AVAILABILITY'}) => what === 'PG_AVAILABILITY',
	)?.atMs;
	if (clearedMs !== undefined && clearedMs - atMs <= PEERING_MS) {
		return true;
	}
	return (
		ONLY_PEERING.test(detail) ||
		(clearedMs === undefined &&
			lastMs - atMs <= PEERING_MS &&
			/ inactive, \d+ pgs? peering$/.test(detail))
	);
}

/** The orderly stop just before a line, if there is one. */
export const stopBefore = ({atMs}: Observation, log: ClusterLog): Observation | undefined =>
	itemsBetween(log.ofKind('ceph-stopped'), atMs - STOP_LEAD_MS, atMs).at(-1);

/** Ceph calls a placement group inactive after 60 s (`mon_pg_stuck_threshold`). */
const STOP_LEAD_MS = 90_000;

/** Finds the host of each OSD. An OSD's own lines count more than the CRUSH location that a monitor logs. */
export function osdHostsOf({observations}: ClusterLog): ReadonlyMap<string, string> {
	const hosts = new Map<string, string>();
	for (const {what = '', daemon, node, names = []} of observations) {
		const [crushHost] = names;
		if (daemon !== undefined && node !== UNNAMED) {
			hosts.set(daemon, node);
		} else if (what.startsWith('osd.') && crushHost !== undefined && !hosts.has(what)) {
			hosts.set(what, crushHost);
		}
	}
	return hosts;
}
