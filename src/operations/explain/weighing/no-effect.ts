/** Recognises events that had no effect on the cluster: warnings, spare ports, and the connections that end with a planned stop. */
import type {LoggedCause} from '../explanation.types.ts';
import {type ClusterLog, loggedBy, bootsOf, hasSource, lastLineMs} from '../reading/cluster-log.ts';
import type {ReconstructedCluster} from '../timeline/onset.ts';
import {EARLY_BOOT_MS} from './context.ts';
import type {Suspicion} from './suspicion.types.ts';
import {isMtuProbe} from './symptom-fit.ts';

/** These strain a node, and break nothing by themselves. They are a cause only of what followed. */
const WARNINGS: ReadonlySet<LoggedCause> = new Set([
	'high-load',
	'stall',
	'loop-slow',
	'clock-stepped',
	'clock-skew',
	'sbd-unhealthy',
	'lockup',
	'hardware-error',
	'power-out',
	'table-full',
	'network-loop',
	'mtu-differs',
	'key-differs',
	'packets-rejected',
	'tunnel-down',
]);

/**
 * Whether a suspicion is only a warning, as when the log continues and would have shown an effect. Pacemaker notes a high load
 * whenever it throttles itself.
 */
export const isMereWarning = (suspicion: Suspicion, state: ReconstructedCluster): boolean =>
	suspicion.cause === 'high-load' ||
	suspicion.cause === 'no-fence-device' ||
	suspicion.cause === 'tunnel-stopped' ||
	isMtuProbe(suspicion) ||
	isStillConnecting(suspicion, state) ||
	(WARNINGS.has(suspicion.cause) && isWatched({...suspicion, fromMs: suspicion.toMs}, state.log));

/** Whether a node had only just started when it failed to connect, or the logs end before a tunnel to a restarted node is due. */
function isStillConnecting(suspicion: Suspicion, state: ReconstructedCluster): boolean {
	const {cause, node, what, fromMs, toMs} = suspicion;
	const {log} = state;
	if (cause === 'tunnel-down') {
		const endMs = bootsOf(log, node).at(-1)?.toMs ?? toMs;
		return isOfPlannedStop({...suspicion, toMs: Math.min(toMs, endMs)}, state);
	}
	// A line with a reason, such as an expired certificate, reports a fault that waiting does not end.
	return (
		cause === 'device-vote-lost' &&
		what === '' &&
		loggedBy(log, node)('daemon-started', toMs - CONNECTIONS_MS, fromMs)
	);
}

/** The faults of ports that the cluster's daemons did not notice. Guests or storage may have used those ports. */
export const unnoticedPortsIn = (
	all: readonly Suspicion[],
	log: ClusterLog,
): readonly Suspicion[] => all.filter(suspicion => isUnmissed(suspicion, log));

/** These faults may concern a port that the cluster does not use. */
export const MAY_BE_SPARE: ReadonlySet<LoggedCause> = new Set([
	'port-down',
	'port-missing',
	'lacp-lost',
	'address-lost',
]);

/** Whether a fault concerns a port that the cluster did not need, given that corosync showed no symptom. */
export const isUnmissed = (suspicion: Suspicion, log: ClusterLog): boolean =>
	MAY_BE_SPARE.has(suspicion.cause) && (isWatched(suspicion, log) || isUncabled(suspicion, log));

/** How long a log must continue after the boot for a port without a link to count as spare. A shorter excerpt was probably cut out for that port. */
const RAN_ON_MS = 120_000;

/** Whether the port has no link anywhere in a log that holds the boot, while another port has one or the node runs on. Most nodes have spare ports. */
function isUncabled({cause, node, what, fromMs}: Suspicion, log: ClusterLog): boolean {
	if (cause !== 'port-down' || !loggedBy(log, node)('boot', fromMs - EARLY_BOOT_MS, fromMs)) {
		return false;
	}
	const links = log.ofKind('port-up').filter(line => line.node === node);
	const ranOn = hasSource(log, node, 'services') && lastLineMs(log, node) >= fromMs + RAN_ON_MS;
	return (links.length > 0 || ranOn) && links.every(line => line.what !== what);
}

/** Whether the node’s cluster daemons are in its log, which goes on for long enough that they would have complained. */
const isWatched = ({node, fromMs}: Suspicion, log: ClusterLog): boolean =>
	lastLineMs(log, node) > fromMs + log.detectionMs &&
	(hasSource(log, node, 'corosync') || hasSource(log, node, 'cluster'));

/** A node has closed its connections this long after corosync has stopped, and opened them this long after it has joined. */
const CONNECTIONS_MS = 30_000;

/** Whether a connection was lost only because one of its ends was away on purpose. */
export function isOfPlannedStop(
	{cause, node, peer, fromMs, toMs}: Suspicion,
	{absences, log}: ReconstructedCluster,
): boolean {
	if (cause !== 'tunnel-down' && cause !== 'device-vote-lost') {
		return false;
	}
	// The QDevice's client logs no return, so only a log that goes on without complaints shows one.
	const hasEnded = cause === 'tunnel-down' || lastLineMs(log, node) >= toMs + CONNECTIONS_MS;
	return absences
		.filter(
			stop =>
				stop.isPlanned &&
				(stop.node === node || (cause === 'tunnel-down' && (peer ?? stop.node) === stop.node)),
		)
		.some(
			stop =>
				fromMs >= stop.fromMs - CONNECTIONS_MS &&
				(stop.isBack ? toMs <= stop.toMs + (hasEnded ? CONNECTIONS_MS : 0) : fromMs <= stop.toMs),
		);
}
