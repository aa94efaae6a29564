/** The periods in which a node was not part of a quorate cluster, and whether they were planned. */
import type {Span} from '../../../engines/interface/timeline.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {
	type ClusterLog,
	bootsOf,
	lastLineMs,
	linesBy,
	linesOfNode,
} from '../reading/cluster-log.ts';
import {isSameRingAgain} from '../reading/memberships.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {isAway, type LoggedState, type NodeStatus} from './node-states.ts';
import type {Timelines} from './node-timelines.ts';
import {byStart, byTime, earliestMs, hasKind, latestMs} from '../reading/lines.ts';

export type Absence = Span & {
	readonly node: string;
	/** The node's status when the absence began. */
	readonly status: NodeStatus;
	/** Whether the logs show the node back in a quorate cluster. */
	readonly isBack: boolean;
	/** Whether this is an orderly stop, or the wait for quorum after a start. */
	readonly isPlanned: boolean;
	/** Whether the node had been started, but failed to rejoin. */
	readonly isFailedReturn: boolean;
	/** Whether this stop ends with such a start, which is an absence of its own. */
	readonly endsWithStart?: true;
};

/** The shortest absence that counts. The recount of votes after each new membership is shorter, and goes unnoticed. */
export const NOTICEABLE_MS = 1500;
/** A node that has started joins within seconds, unless it waits for others to boot. */
const JOINS_WITHIN_MS = 300_000;
/** If a log ends with commands that still fail for lack of quorum this long after the start, that needs an explanation. */
const REFUSED_MS = 30_000;
/** A node that merely waits for its peers forms no new membership. One that hears them and cannot join forms one after another. */
const FUTILE_RINGS_MIN = 2;

export function findAbsences(log: ClusterLog, timelines: Timelines): readonly Absence[] {
	// The state after the last line is given a second, since it would otherwise have no duration.
	const endMs = latestMs(log.bootSpans) + 1000;
	const all = [...timelines].flatMap(([node, states]) =>
		awayPeriodsOf(states, endMs).flatMap(period => absencesOf({...period, node}, log)),
	);
	return all.sort(byStart);
}

type AwayPeriod = Span & {readonly states: readonly LoggedState[]; readonly isBack: boolean};

function awayPeriodsOf(states: readonly LoggedState[], endMs: number): readonly AwayPeriod[] {
	const periods: AwayPeriod[] = [];
	let away: LoggedState[] = [];
	const close = (toMs: number, isBack: boolean): void => {
		const fromMs = away[0]?.atMs;
		// Even the briefest stop is a restart of everything that depends on corosync.
		if (
			fromMs !== undefined &&
			(!isBack || toMs - fromMs >= NOTICEABLE_MS || away[0]?.status === 'down')
		) {
			periods.push({fromMs, toMs: Math.max(fromMs, toMs), states: away, isBack});
		}
		away = [];
	};
	for (const state of states) {
		if (isAway(state.status)) {
			away.push(state);
		} else {
			close(state.atMs, state.status === 'quorate');
		}
	}
	close(endMs, false);
	return periods;
}

/** What keeps a node that has started from joining. */
const OBSTACLES: readonly LogEventKind[] = [
	'settings-refused',
	'start-failed',
	'key-differs',
	'packets-rejected',
	'cannot-send',
	'database-broken',
	'daemon-died',
];
/** These events cause a shutdown that is orderly, but not planned. */
const EMERGENCIES: readonly LogEventKind[] = ['power-out', 'overheated'];

/** Classifies a period as planned or not. A planned one is split where the node failed to return, and a start that succeeded is no absence. */
function absencesOf(
	period: AwayPeriod & {readonly node: string},
	log: ClusterLog,
): readonly Absence[] {
	const {node, fromMs, toMs, isBack, states} = period;
	const [{status, isOrderly} = {status: 'out' as const, isOrderly: false}] = states;
	const absence = {node, fromMs, toMs, isBack, status, isPlanned: false, isFailedReturn: false};
	if ((!isOrderly && status !== 'starting') || isEmergency(period, log)) {
		return [absence];
	}
	const failedMs = failedReturnMs(absence, log);
	if (failedMs === null) {
		return status === 'starting' ? [] : [{...absence, isPlanned: true}];
	}
	return [
		...(failedMs > fromMs
			? [{...absence, toMs: failedMs, isPlanned: true, endsWithStart: true as const}]
			: []),
		{...absence, fromMs: failedMs, status: 'starting', isFailedReturn: true},
	];
}

function isEmergency(
	{node, fromMs}: AwayPeriod & {readonly node: string},
	log: ClusterLog,
): boolean {
	const lastMsOf = (kind: LogEventKind): number =>
		linesBy(log, node)(kind, fromMs - 3_600_000, fromMs + 5000).at(-1)?.atMs ?? -Infinity;
	return EMERGENCIES.some(kind => lastMsOf(kind) > lastMsOf('power-back'));
}

/** Whether the logs show how a stop ended: with a start that failed, or with a return in the node’s own log, which would show such a start. */
export function isCovered(stop: Absence, log: ClusterLog): boolean {
	const {node, fromMs, toMs, isBack, endsWithStart = false} = stop;
	return (
		endsWithStart ||
		(isBack &&
			earliestMs(bootsOf(log, node)) <= fromMs + NOTICEABLE_MS &&
			lastLineMs(log, node) >= toMs - NOTICEABLE_MS)
	);
}

/** Returns when the node was started, if it then failed to rejoin the cluster. */
export function failedReturnMs(
	{node, fromMs, toMs, status}: Span & {readonly node: string; readonly status: NodeStatus},
	log: ClusterLog,
): number | null {
	const linesOf = (kinds: readonly LogEventKind[], sinceMs: number) =>
		kinds.flatMap(kind => itemsBetween(log.ofKind(kind), sinceMs, toMs)).sort(byTime);
	const ownLines = linesBy(log, node);
	const starts = linesOf(['boot', 'daemon-started', 'membership', 'quorum-lost'], fromMs).filter(
		line =>
			line.node === node &&
			(line.kind === 'boot' ||
				line.kind === 'daemon-started' ||
				(line.atMs === fromMs && (line.kind === 'membership' || status === 'starting'))),
	);
	// The fault that began the absence does not count as an obstacle, but a start can fail within the same second.
	const obstacle = linesOf(OBSTACLES, fromMs + Number(status !== 'starting')).find(
		line => line.node === node || line.kind === 'key-differs' || line.kind === 'packets-rejected',
	);
	if (obstacle !== undefined) {
		return starts.findLast(({atMs}) => atMs <= obstacle.atMs)?.atMs ?? obstacle.atMs;
	}
	const last = starts.at(-1);

	const logEndMs = lastLineMs(log, node);
	if (
		last === undefined ||
		hasKind(linesOfNode(log, node)(last.atMs, toMs), 'daemon-stopped', 'shutdown')
	) {
		return null;
	}
	const isRefused = ownLines('not-quorate', last.atMs, toMs).some(
		line => line.lastMs - last.atMs >= REFUSED_MS,
	);
	const isLate = Math.min(toMs, logEndMs) - last.atMs > JOINS_WITHIN_MS;
	const isCircling =
		ownLines('membership', last.atMs, toMs).filter(isSameRingAgain).length >= FUTILE_RINGS_MIN;
	return isLate || ((isRefused || isCircling) && toMs > logEndMs) ? last.atMs : null;
}
