/** How a loss began: which nodes it hit and in what manner, and the symptoms that led up to it. */
import {minOf} from '../../../core/lists.ts';
import type {Absence} from './absences.ts';
import type {LossKind} from '../weighing/causes.ts';
import {type NodeStop, WATCHDOG_RESET_MS} from './node-stops.ts';
import type {Observation} from '../reading/observation.types.ts';
import {type BreakExtent, findBreakExtent} from './break-extent.ts';
import {type ClusterLog, bootsOf, hasSource, linesOfNode} from '../reading/cluster-log.ts';
import {isSameRingAgain} from '../reading/memberships.ts';
import {indexAt, itemsBetween} from '../reading/time-search.ts';
import {isAway} from './node-states.ts';
import type {Timelines} from './node-timelines.ts';
import {QDEVICE_MS} from './votes.ts';
import type {LogEvent, LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {hasKind, isKind} from '../reading/lines.ts';

export type Onset = {
	/** When the loss began. */
	readonly atMs: number;
	/** The time of the first symptom of the break that caused the loss. */
	readonly breakMs: number;
	/** Symptoms that followed each other without a pause up to the loss, in the order of time. */
	readonly symptoms: readonly Observation[];
	/** The nodes at which a cause is expected, each with the kinds of loss that fit the logs. */
	readonly suspects: ReadonlyMap<string, readonly LossKind[]>;
	/** Which nodes lost contact with which, or `null` if the logs do not show it. */
	readonly reach: BreakExtent | null;
};

export type ReconstructedCluster = {
	readonly log: ClusterLog;
	readonly timelines: Timelines;
	readonly ends: readonly NodeStop[];
	readonly absences: readonly Absence[];
};

/** How far back symptoms are followed at most. */
const LEAD_MS_MAX = 900_000;

export function findOnset(loss: Absence, state: ReconstructedCluster): Onset {
	const {log, timelines, absences} = state;
	const atMs = beginOf(loss, log);
	if (loss.isFailedReturn) {
		const suspects = new Map([[loss.node, ['return'] as const]]);
		return {atMs, breakMs: atMs, symptoms: [], suspects, reach: null};
	}
	const {detectionMs, members} = log;
	// A node that dies is down before its peers form a new membership, and a node that is stopped can take quorum with it.
	const lost = absences
		.map(absence => (absence === loss ? {...absence, fromMs: atMs} : absence))
		.filter(
			({fromMs, toMs}) =>
				toMs >= atMs && fromMs >= atMs - 5000 && fromMs <= atMs + detectionMs + 2000,
		);
	const present = members.filter(({name}) => {
		const states = timelines.get(name) ?? [];
		return (
			!isAway(states[indexAt(states, atMs - 5000) - 1]?.status ?? 'unknown') ||
			itemsBetween(states, atMs - 5000, atMs - 1).some(({status}) => status === 'quorate')
		);
	});
	// The links and members that were lost in an earlier planned stop say nothing about this loss.
	const returnMs =
		absences.findLast(stop => stop.isPlanned && stop.isBack && stop.toMs < atMs)?.toMs ?? -Infinity;
	const formedMs = loss.status === 'down' ? atMs + detectionMs : atMs;
	const near = log.between(Math.max(atMs - 2 * detectionMs - 5000, returnMs), formedMs + 2000);
	const reach = reachByQDevice(present, atMs, log) ?? findBreakExtent(present, near, log);
	const suspects = new Map(lost.map(absence => [absence.node, lossKindsOf(absence, state)]));
	// Either of two nodes may have lost the other.
	if (present.length === 2 && suspects.get(loss.node)?.includes('cut') === true) {
		present
			.filter(({name}) => !suspects.has(name))
			.forEach(({name}) => suspects.set(name, ['cut']));
	}
	// A confirmed fencing follows the break by about the same delay as a watchdog reset.
	const isReset =
		suspects.get(loss.node)?.[0] === 'reset' ||
		(loss.status === 'out' && near.every(({kind}) => kind !== 'membership'));
	const symptoms = symptomsBefore(log, {atMs, isReset}).filter(({lastMs}) => lastMs >= returnMs);
	const recent = symptoms.filter(
		symptom => symptom.atMs >= atMs - (isReset ? WATCHDOG_RESET_MS.max : detectionMs + 2000),
	);
	return {
		atMs,
		symptoms,
		suspects,
		reach,
		breakMs: minOf(
			recent.map(symptom => symptom.atMs),
			atMs,
		),
	};
}

/** corosync counts the votes of a new membership only when the QDevice has answered or timed out. The loss began with that membership. */
function beginOf({node, status, fromMs}: Absence, log: ClusterLog): number {
	const last = linesOfNode(log, node)(fromMs - QDEVICE_MS - 2000, fromMs).findLast(
		({kind, atMs}) => kind === 'membership' || (kind === 'synced' && atMs < fromMs),
	);
	return status === 'no-quorum' && last?.left?.[0] !== undefined ? last.atMs : fromMs;
}

/** Finds which of two nodes that lost each other is at fault. That node also loses the QDevice, whose vote the other one keeps. */
function reachByQDevice(
	present: ClusterLog['members'],
	atMs: number,
	log: ClusterLog,
): BreakExtent | null {
	if (present.length !== 2) {
		return null;
	}
	const near = log.between(atMs - 2 * log.detectionMs, atMs + QDEVICE_MS);
	const logging = (kind: LogEventKind) =>
		present.filter(({name}) => near.some(line => line.node === name && line.kind === kind));
	const [node, other] = logging('device-vote-lost');
	const isPeerServed = near.some(line => line.kind === 'synced' && line.node !== node?.name);
	return node !== undefined &&
		other === undefined &&
		isPeerServed &&
		logging('link-down').length === 2
		? {kind: 'one-node', node: node.name, isSure: true}
		: null;
}

/** Lists the kinds of loss that fit an absence. Callers take `reset` in the first place as a reset, and `cut` alone as a node that ran on. */
function lossKindsOf(
	{node, fromMs, status}: Absence,
	{log, ends}: ReconstructedCluster,
): readonly LossKind[] {
	const near = linesOfNode(log, node)(fromMs - log.detectionMs - 2000, fromMs + 2000);
	const end = itemsBetween(ends, fromMs - 2000, fromMs + 2000).find(stop => stop.node === node);
	if (wasFencedFirst(node, fromMs, log)) {
		return ['reset', 'fenced'];
	}
	const wasCut = status === 'down' && hasKind(near, 'link-down', 'token-lost');
	if (hasKind(near, 'watchdog-expired', 'was-fenced')) {
		return wasCut ? ['reset', 'cut'] : ['reset', 'fenced'];
	}
	if (status === 'no-quorum') {
		return hasKind(near, 'membership', 'token-lost', 'link-down') ? ['cut'] : ['votes', 'cut'];
	}
	if (status === 'down') {
		return hasKind(near, 'daemon-stopped', 'daemon-died')
			? ['stopped']
			: lossKindsOfStop(end, wasCut);
	}
	return hasNoticedNothing(node, fromMs, log)
		? ['paused', 'dead', 'stopped', 'reset']
		: ['cut', 'paused', 'dead', 'stopped', 'reset'];
}

/** Whether a node's log continues without the lines that corosync writes when it is cut off. */
const hasNoticedNothing = (node: string, atMs: number, log: ClusterLog): boolean =>
	hasSource(log, node, 'corosync') &&
	bootsOf(log, node).some(
		({fromMs, toMs}) => fromMs < atMs - log.detectionMs && toMs > atMs + log.detectionMs,
	) &&
	!hasKind(linesOfNode(log, node)(atMs - 2 * log.detectionMs, atMs), 'link-down', 'token-lost');

const lossKindsOfStop = (end: NodeStop | undefined, wasCut: boolean): readonly LossKind[] =>
	end === undefined
		? ['stopped']
		: [...(LOSS_KINDS_BY_STOP[end.how] ?? ['reset']), ...(wasCut ? ['cut' as const] : [])];

const LOSS_KINDS_BY_STOP: Partial<Record<NodeStop['how'], readonly LossKind[]>> = {
	shutdown: ['stopped'],
	panic: ['dead'],
	// The last lines before a reset by the watchdog are often lost.
	abrupt: ['dead', 'reset'],
	unknown: ['dead', 'stopped', 'reset'],
};

/** Whether Pacemaker had its own reason to fence the node before corosync lost it. */
const wasFencedFirst = (node: string, atMs: number, {between}: ClusterLog): boolean =>
	between(atMs - WATCHDOG_RESET_MS.max, atMs).some(
		({kind, node: writer, names = kind === 'resource-failed' ? [writer] : []}) =>
			(kind === 'resource-failed' || kind === 'fence-reason') && names.includes(node),
	) &&
	between(atMs - WATCHDOG_RESET_MS.max, atMs).find(isKind('fencing', 'token-lost', 'peer-lost'))
		?.kind === 'fencing';

const isComplaint = isKind(
	'link-down',
	'ring-faulty',
	'retransmit',
	'token-late',
	'messages-lost',
	'token-lost',
	'sync-stuck',
	// These come from pmxcfs, the HA manager and the watchdog.
	'writes-stuck',
	'lock-lost',
	'watchdog-warns',
);

export const isSymptom = (sign: LogEvent): boolean => isComplaint(sign) || isSameRingAgain(sign);

function symptomsBefore(
	{between, detectionMs}: ClusterLog,
	{atMs, isReset}: {readonly atMs: number; readonly isReset: boolean},
): readonly Observation[] {
	const found: Observation[] = [];
	let beginMs = atMs;
	for (const line of between(atMs - LEAD_MS_MAX, atMs)
		.filter(isSymptom)
		.toReversed()) {
		// The watchdog fires a minute after whatever kept the HA manager from renewing it.
		const pauseMs =
			isReset && beginMs > atMs - WATCHDOG_RESET_MS.usual
				? WATCHDOG_RESET_MS.usual + 20_000
				: detectionMs + 2000;
		if (beginMs - line.lastMs <= pauseMs) {
			found.push(line);
			beginMs = Math.min(beginMs, line.atMs);
		}
	}
	return found.toReversed();
}
