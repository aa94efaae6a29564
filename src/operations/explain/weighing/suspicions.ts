/**
 * Finds the suspicions in the logs. A suspicion is an event that may have caused an outage, with the time span in
 * which it was in effect. `CAUSE_RULES` says which kinds of event qualify, and how much each weighs.
 */
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {CAUSE_RULES, type CauseRule} from './causes.ts';
import {refineByContext, STOP_MS} from './context.ts';
import {findUnloggedDeaths} from './deaths.ts';
import {followsFromTunnelEnd, findTunnelDeaths} from './tunnels.ts';
import {INFERRED_WEIGHTS} from './factors.ts';
import {WATCHDOG_RESET_MS} from '../timeline/node-stops.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {ReconstructedCluster} from '../timeline/onset.ts';
import {type ClusterLog, loggedBy, lastLineMs} from '../reading/cluster-log.ts';
import type {Suspicion} from './suspicion.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {memberNameOf, describeObservation} from '../wording/describe.ts';
import {byStart, byTime} from '../reading/lines.ts';

export function findSuspicions(state: ReconstructedCluster): readonly Suspicion[] {
	const found = [
		...[...CAUSE_RULES].flatMap(([kind, rule]) => suspicionsOfKind(kind, rule, state)),
		...findUnloggedDeaths(state),
		...findTunnelDeaths(state),
	].sort(byStart);
	const tunnelEnds = found.filter(({cause}) => cause === 'tunnel-stopped');
	const all = found.filter(
		suspicion => !tunnelEnds.some(end => followsFromTunnelEnd(end, suspicion, state.log)),
	);
	const origins = all
		.filter(({cause}) => cause === 'port-down' || cause === 'lockup')
		.map(origin => ({...origin, atMs: origin.fromMs}));
	return all.map(suspicion =>
		itemsBetween(origins, suspicion.fromMs - LOST_LINK_LEAD_MS, suspicion.fromMs).some(origin =>
			origin.cause === 'lockup'
				? followsFromLockup(origin, suspicion)
				: followsFrom(origin, suspicion),
		)
			? {...suspicion, rule: {...suspicion.rule, weight: INFERRED_WEIGHTS.afterEarlierFault}}
			: suspicion,
	);
}

/** How long a lost link can explain later events. A switch restarts within this time. */
const LOST_LINK_LEAD_MS = 300_000;
/** A switch that has just started may loop frames, or ignore LACP, for this long. */
const SETTLING_MS = 60_000;

/** A CPU that is stuck serves no interrupts, so the queues of a NIC time out and its driver resets the link. */
const followsFromLockup = (lockup: Suspicion, {cause, node, fromMs}: Suspicion): boolean =>
	cause === 'card-hangs' &&
	node === lockup.node &&
	fromMs > lockup.fromMs &&
	fromMs <= lockup.toMs + SETTLING_MS;

/**
 * Whether a fault follows from a lost port. A driver resets a NIC that loses its link with frames queued, and a tunnel or a
 * lease ends with its port.
 */
function followsFrom(port: Suspicion, {cause, node, what, fromMs, quote}: Suspicion): boolean {
	const isEarlier =
		port.fromMs < fromMs || (port.quote.file === quote.file && port.quote.line < quote.line);
	if (port.node !== node || !isEarlier) {
		return false;
	}
	if (cause === 'network-loop' || cause === 'lacp-lost') {
		return fromMs <= port.toMs + SETTLING_MS;
	}
	return (
		fromMs <= port.toMs &&
		(cause === 'card-hangs'
			? what === port.what
			: cause === 'tunnel-down' || cause === 'address-lost')
	);
}

function suspicionsOfKind(
	kind: LogEventKind,
	rule: CauseRule,
	state: ReconstructedCluster,
): readonly Suspicion[] {
	const {log} = state;
	const spans = rule.until === undefined ? null : endTimesOf(kind, rule.until, log);
	return log.ofKind(kind).flatMap(line => {
		const {atMs, lastMs, ms = 0, quote, what = ''} = line;
		const toMs = spans === null ? lastMs : spans.get(line);
		if (toMs === undefined || isRoutine(line, toMs, log)) {
			return [];
		}
		const suspicion = {
			cause: kind,
			rule,
			node: subjectOf(line, log),
			detail: line.detail,
			peer: kind === 'tunnel-down' ? line.names?.[0] : undefined,
			what,
			toMs,
			quote,
			fromMs: rule.isDatedBack === true && log.isTimed ? atMs - ms : atMs,
			text: () => describeObservation(line, log),
		};
		return [refineByContext(suspicion, line, state)];
	});
}

/** The node that a log line is about, which may differ from the node that logged it. */
function subjectOf({kind, node, names, nodes = []}: Observation, log: ClusterLog): string {
	if (kind === 'peer-stopped') {
		return names?.[0] ?? memberNameOf(log, nodes[0] ?? 0);
	}
	return kind === 'tunnel-down' ? node : (names?.[0] ?? node);
}

/**
 * Finds when each event of `kind` ended: at the matching `until` event, at the next boot, or never. Driver, bond and
 * bridge all report the same port, so only the first of their lines gets an entry.
 */
function endTimesOf(
	kind: LogEventKind,
	until: LogEventKind,
	{ofKind}: ClusterLog,
): ReadonlyMap<Observation, number> {
	const spans = new Map<Observation, number>();
	const open = new Map<string, Observation>();
	const changes = [...ofKind('boot'), ...ofKind(kind), ...ofKind(until)].sort(byTime);
	for (const change of changes) {
		const key = `${change.node} ${change.what ?? ''} ${change.names?.join() ?? ''}`;
		if (change.kind === kind) {
			open.set(key, open.get(key) ?? change);
			continue;
		}
		for (const [other, begun] of open) {
			if (other === key || (change.kind === 'boot' && begun.node === change.node)) {
				spans.set(begun, change.atMs);
				open.delete(other);
			}
		}
	}
	open.forEach(begun => spans.set(begun, Infinity));
	return spans;
}

/** The time in which a booting node sets up its network and starts corosync. */
const BOOT_MS = 120_000;

/** Whether the same node logged an event of this kind within the time span. */
type NodeLogged = ReturnType<typeof loggedBy>;
type IsRoutine = (line: Observation & {readonly toMs: number}, nodeLogged: NodeLogged) => boolean;

const isSetUpOrTornDown: IsRoutine = ({atMs, toMs}, nodeLogged) =>
	nodeLogged('boot', atMs - BOOT_MS, atMs)
		? toMs - atMs < BOOT_MS
		: nodeLogged('shutdown', atMs - BOOT_MS, atMs);

/** Tests that recognise harmless events, which every boot, shutdown or restart of corosync logs. */
const ROUTINE: Partial<Record<LogEventKind, IsRoutine>> = {
	'waiting-for-all': ({toMs}, nodeLogged) => nodeLogged('quorum', toMs, toMs + BOOT_MS),
	'daemon-missing': ({atMs, toMs}, nodeLogged) =>
		nodeLogged('quorum', atMs, toMs + BOOT_MS) ||
		nodeLogged('daemon-started', atMs, toMs + BOOT_MS),
	'daemon-away': ({atMs}, nodeLogged) =>
		nodeLogged('daemon-stopped', atMs - STOP_MS, atMs + STOP_MS),
	'daemon-stopped': ({what}) => what !== 'corosync',
	// A bridge briefly disables a port that is added to it.
	'port-down': (line, nodeLogged) =>
		line.toMs - line.atMs < 500 || isSetUpOrTornDown(line, nodeLogged),
	'clock-stepped': ({atMs, what, ms = 0}, nodeLogged) =>
		what !== 'forward' ||
		ms < WATCHDOG_RESET_MS.min ||
		nodeLogged('boot', atMs - ms - BOOT_MS, atMs),
	// Two ends that start together both connect, and then close one of the two connections.
	'tunnel-down': ({atMs, toMs}, nodeLogged) =>
		nodeLogged('daemon-started', atMs - LINK_UP_MS, atMs + BOOT_MS) &&
		(toMs - atMs <= LINK_UP_MS || nodeLogged('tunnel-up', atMs - 1000, atMs)),
	'tunnel-stopped': ({atMs}, nodeLogged) =>
		nodeLogged('daemon-stopped', atMs - STOP_MS, atMs + STOP_MS) ||
		nodeLogged('shutdown', atMs - BOOT_MS, atMs),
	// corosync may start a moment before its interface is up, and then waits for it.
	'address-lost': ({atMs}, nodeLogged) =>
		nodeLogged('daemon-started', atMs - STOP_MS, atMs) &&
		nodeLogged('address-back', atMs + 500, atMs + LINK_UP_MS),
	'network-restarted': isSetUpOrTornDown,
	'lacp-lost': isSetUpOrTornDown,
};

/** The time in which a port negotiates its link. */
const LINK_UP_MS = 15_000;

/** systemd-networkd gives an interface's lease up when it is asked to configure the interface again. */
const isLeaseGivenUp = (
	{kind, node, what, atMs}: Observation,
	restarts: readonly Observation[],
): boolean =>
	kind === 'address-lost' &&
	itemsBetween(restarts, atMs - BOOT_MS, atMs).some(
		restart => restart.node === node && restart.what === what && restart.lastMs >= atMs - 1000,
	);

function isRoutine(line: Observation, toMs: number, log: ClusterLog): boolean {
	// If the node's log ends right after the event, a missing end does not mean that the event lasted.
	const isCutShort = toMs === Infinity && lastLineMs(log, line.node) < line.atMs + LINK_UP_MS;
	if (isLeaseGivenUp(line, log.ofKind('network-restarted'))) return true;
	return (
		ROUTINE[line.kind]?.(
			{...line, toMs: isCutShort ? line.atMs + LINK_UP_MS : toMs},
			loggedBy(log, line.node),
		) ?? false
	);
}
