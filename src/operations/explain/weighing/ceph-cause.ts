/** Finds what began a Ceph incident: its earliest clue, and a fault on that node that explains it. */
import {uniq} from 'es-toolkit/array';
import {maxOf, minOf} from '../../../core/lists.ts';
import {groupBy} from '../../../core/group-by.ts';
import {OSD_HEARTBEAT_GRACE_MS} from '../../../model/cluster/ceph-osd/timing.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {LoggedCause} from '../explanation.types.ts';
import {UNNAMED} from '../reading/host-names.ts';
import type {Observation} from '../reading/observation.types.ts';
import {blocksIo, type CephIncident, osdHostsOf} from '../timeline/ceph-incidents.ts';
import {STOP_MS} from './context.ts';
import {type ClusterLog, linesBy} from '../reading/cluster-log.ts';
import {hasFailedOver} from './ports.ts';
import type {Suspicion} from './suspicion.types.ts';
import {isKind, onlyKind} from '../reading/lines.ts';
import {PORT_FAULTS} from './causes.ts';

export type CephCause = {
	/** The line of Ceph that is closest to the root cause. */
	readonly lead: Observation;
	/** The daemons at fault. The list is empty if the lines single none out. */
	readonly daemons: readonly string[];
	readonly hosts: readonly string[];
	/** A fault of the node or its network just before. */
	readonly behind: Suspicion | undefined;
	/** The error that the daemon logged just before it ended. */
	readonly reason: Observation | undefined;
};

const NODE: readonly LoggedCause[] = [
	'power-out',
	'overheated',
	'panic',
	'lockup',
	'out-of-memory',
	'machine-gone',
];
const DISK: readonly LoggedCause[] = ['disk-error', 'disk-full', 'task-hangs'];
const NETWORK: readonly LoggedCause[] = [...PORT_FAULTS, 'network-loop', 'table-full'];

/** These lines follow their fault by at least the grace period of Ceph's heartbeats. */
const isReportedLate = isKind(
	'osd-no-reply',
	'osd-marked-down',
	'monitor-without-quorum',
	'osd-slow-requests',
);

const OF_AN_OSD = [...NODE, ...DISK, ...NETWORK];
const OF_A_MONITOR: readonly LoggedCause[] = [...NODE, ...NETWORK, 'disk-full', 'clock-skew'];

/**
 * The events that can point to a cause, with the faults that may be behind each.
 * When several occur together, the one listed first is closest to the root cause.
 */
const LEADS: ReadonlyMap<LogEventKind, readonly LoggedCause[]> = new Map<
	LogEventKind,
	readonly LoggedCause[]
>([
	['osd-disk-error', ['disk-error']],
	['osd-full', []],
	['osd-disk-slow', DISK],
	['ceph-died', ['out-of-memory', ...DISK]],
	['ceph-start-failed', DISK],
	['osd-refused', ['out-of-memory', ...DISK]],
	['osd-no-reply', OF_AN_OSD],
	['osd-marked-down', OF_AN_OSD],
	['osd-flapped', NETWORK],
	['monitor-without-quorum', [...NETWORK, 'clock-skew']],
	['monitor-out', OF_A_MONITOR],
	['monitors-down', OF_A_MONITOR],
	['osd-slow-requests', [...DISK, ...NETWORK]],
]);

/** One fault shows in all of these lines within this time. */
const TOGETHER_MS = 30_000;

/** An OSD's disk driver retries, and a monitor's lease runs out, within this time. */
const BEHIND_MS = 90_000;

const faultMs = (line: Observation): number =>
	line.atMs - (isReportedLate(line) ? OSD_HEARTBEAT_GRACE_MS : 0);

type Context = {
	readonly suspicions: readonly Suspicion[];
	readonly log: ClusterLog;
};

export function findCephCause(
	incident: CephIncident,
	{suspicions, log}: Context,
): CephCause | null {
	const {lines} = incident;
	const candidates = possibleLeads(incident);
	const beginMs = minOf(candidates.filter(({kind}) => LEADS.has(kind)).map(faultMs));
	const early = candidates.filter(line => faultMs(line) <= beginMs + TOGETHER_MS);
	const first =
		[...LEADS.keys()].map(kind => early.find(line => line.kind === kind)).find(Boolean) ??
		lines.find(isKind('ceph-health')) ??
		lines[0];
	if (first === undefined) {
		return null;
	}
	const daemons =
		first.kind === 'osd-no-reply' ? silentOsds(lines, early) : daemonsOf(first, early);
	const lead =
		early.find(({kind, what = ''}) => kind === first.kind && daemons.includes(what)) ?? first;
	const places = hostsOf(first, daemons, osdHostsOf(log));
	const causes = LEADS.get(first.kind) ?? [];
	const [behind] = suspicions
		.filter(
			({cause, node, fromMs, rule}) =>
				causes.includes(cause) &&
				(places.length === 0 || places.includes(node) || rule.isAnywhere === true) &&
				fromMs >= faultMs(first) - BEHIND_MS &&
				fromMs <= first.atMs + 1000,
		)
		.filter(fault => canReachCeph(fault, first, {suspicions, log}))
		.sort((a, b) => b.rule.weight - a.rule.weight);
	return {
		lead: first.kind === 'osd-no-reply' ? lead : first,
		daemons,
		hosts: places,
		behind,
		reason: reasonFor(first, log),
	};
}

/** Returns the lines that may show the cause. If clients had to wait, the cause came earlier and is not a Ceph manager, which I/O does not need. */
function possibleLeads({lines}: CephIncident): readonly Observation[] {
	const blocked = lines.find(blocksIo);
	if (blocked === undefined) {
		return lines;
	}
	// A reminder does not date the beginning, and the cause may still be logged after it.
	const untilMs = blocked.isReminder === true ? Infinity : blocked.atMs + TOGETHER_MS;
	return lines.filter(line => faultMs(line) <= untilMs && line.what?.startsWith('mgr.') !== true);
}

/** The threads of Ceph's daemons, and those of the file systems below them. */
const CEPH_TASK =
	/^(?:ceph-(?:osd|mon)|bstore|tp_osd|tp_fstore|rocksdb|fn_|safe_timer|(?:xfsaild|jbd2)\/(?!rbd))/;

/** Whether the fault can have affected Ceph's daemons. When Ceph's clients hang or fail, that is an effect and not a cause. */
function canReachCeph(fault: Suspicion, lead: Observation, {suspicions, log}: Context): boolean {
	const {cause, what, toMs} = fault;
	if (cause === 'port-down') {
		return toMs >= lead.atMs - 2 * OSD_HEARTBEAT_GRACE_MS && !hasFailedOver(fault, suspicions, log);
	}
	if (cause === 'task-hangs') {
		return CEPH_TASK.test(what);
	}
	return cause !== 'disk-error' || !/^(?:rbd|nbd|loop)/.test(what);
}

const ENDS: ReadonlySet<LogEventKind> = new Set(['ceph-died', 'ceph-start-failed']);

function reasonFor({kind, node, atMs}: Observation, log: ClusterLog): Observation | undefined {
	return ENDS.has(kind)
		? linesBy(log, node)('unknown-error', atMs - STOP_MS, atMs + 1000).find(
				errorLine => errorLine.what?.startsWith('ceph') === true,
			)
		: undefined;
}

/** Returns the daemon that the lead is about, if any. A crashing daemon does not name itself; systemd does a moment later. */
function daemonsOf(lead: Observation, early: readonly Observation[]): readonly string[] {
	const named =
		lead.what ??
		early.find(
			({node, kind, what}) => node === lead.node && kind === 'ceph-died' && what !== undefined,
		)?.what;
	return named !== undefined && /^(?:osd|mon|mgr|mds)\./.test(named) ? [named] : [];
}

const isAboutOwnNode = isKind(
	'osd-disk-error',
	'osd-disk-slow',
	'osd-full',
	'ceph-died',
	'ceph-start-failed',
);

function hostsOf(
	lead: Observation,
	daemons: readonly string[],
	hosts: ReadonlyMap<string, string>,
): readonly string[] {
	if (isAboutOwnNode(lead)) {
		return lead.node === UNNAMED ? [] : [lead.node];
	}
	const found =
		lead.kind === 'monitor-out' ? (lead.names ?? []) : daemons.flatMap(osd => hosts.get(osd) ?? []);
	return uniq(found).sort();
}

/** Returns the OSDs that most others complain about, since one that is cut off complains about all. If that is unclear, the first that was marked down. */
function silentOsds(
	lines: readonly Observation[],
	early: readonly Observation[],
): readonly string[] {
	const complaints = groupBy(onlyKind(early, 'osd-no-reply'), ({what = ''}) => what);
	const counts = [...complaints].map(([osd, osdComplaints]) => ({
		osd,
		count: new Set(osdComplaints.map(({daemon, node}) => daemon ?? node)).size,
	}));
	const most = maxOf(counts.map(({count}) => count));
	const reported = counts.filter(({count}) => count === most).map(({osd}) => osd);
	const complainers = new Set([...complaints.values()].flat().map(({daemon}) => daemon));
	const isClear =
		counts.length === 1 ||
		(most > 1 && (reported.length < counts.length || reported.every(osd => !complainers.has(osd))));
	const judged = onlyKind(lines, 'osd-marked-down', 'osd-still-running', 'osd-flapped');
	return isClear ? reported : uniq(judged.slice(0, 1).flatMap(({what}) => what ?? []));
}
