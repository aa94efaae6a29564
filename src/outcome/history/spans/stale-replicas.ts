/**
 * How many of its writes a guest lacks when it starts from a replica in a run. The jobs are taken to fall as badly as their rules allow
 * (pve-guest-common, ReplicationState.pm, job_status):
 *
 * - A job without a path fails, and each failure makes the pause before its next try longer.
 * - A job that has failed is not tried while its target is out of the cluster.
 * - A node without quorum starts no job, because choosing one takes a cluster lock.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {maxOf} from '../../../core/lists.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {hasHaManager} from '../../../model/network/queries/moved-guests.ts';
import {DAY_MS, replicationJob} from '../../../model/workload/traffic/jobs.ts';
import type {GuestMove} from '../../../model/workload/traffic/networks.ts';
import {
	type JobGuess,
	jobRoundMs,
	replicaAgeMs,
	SCHEDULER_TICK_MS,
} from '../../../model/workload/traffic/replica-age.ts';
import {isQuorate} from '../../../engines/interface/beliefs.ts';
import {heldSpans} from '../../../engines/interface/guest-spans.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {
	clip,
	complement,
	lengthOf,
	mergeSpans,
	underWayAt,
} from '../../../engines/interface/spans.ts';
import {inTimeOrder, runTimeline, type Span} from '../../../engines/interface/timeline.ts';
import {followSituation} from '../../../engines/readings/situation.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {hasReplicationPath, throttledNetwork} from '../../../engines/readings/replication-paths.ts';

/** A job that has failed is tried again after these pauses, and then every 30 min. */
const RETRY_PAUSES_MS = [300_000, 600_000, 900_000];
const RETRY_PAUSE_MS_MAX = 1_800_000;

/** A loss of quorum that comes within this time of a fault is put down to that fault. */
const NOTICES_WITHIN_MS = 60_000;

type Failover = {readonly move: GuestMove; readonly failover: Span; readonly guess: JobGuess};

/**
 * Returns how old the replica may be at a failover. `behindMs` is the part of that in which no job succeeded, which is infinite if
 * the replica was never up to date.
 */
export function replicaAgeInRun(
	network: Network,
	run: ScenarioRun,
	{move, failover, guess}: Failover,
): {readonly ageMs: number; readonly behindMs: number} {
	const {guest} = move;
	const sender = {node: move.from, guess};
	const usualMs = replicaAgeMs(network, guest, sender);
	if (usualMs === Infinity || !hasReplicationPath(network, move)) {
		return {ageMs: Infinity, behindMs: Infinity};
	}
	const stays = listSenders(run, move, failover).map(stay => ({
		...listPathTroubles(network, run, {...stay, guess}),
		...listClusterTroubles(network, run, stay),
	}));
	const [pathless, withoutQuorum, targetAway] = (
		['pathless', 'withoutQuorum', 'targetAway'] as const
	).map(kind => mergeSpans(stays.flatMap(stay => stay[kind])));
	const slowAgesMs = stays
		.flatMap(({slow}) => slow)
		.map(({toMs, throttled}) => ({toMs, ageMs: replicaAgeMs(throttled, guest, sender)}));
	const ageAt = (atMs: number): number =>
		maxOf([usualMs, ...slowAgesMs.flatMap(({toMs, ageMs}) => (atMs < toMs + ageMs ? ageMs : []))]);
	const stale = findLastStaleSpan(
		// TCP sits out a brief outage.
		{
			pathless: joinFlaps(pathless ?? []).filter(isNoticed),
			withoutQuorum: (withoutQuorum ?? []).filter(isNoticed),
			targetAway: targetAway ?? [],
		},
		{usualMs, catchUpMs: backlogMs => jobRoundMs(network, guest, {...sender, backlogMs})},
	);
	const sinceMs = stale === null || stale.toMs < failover.fromMs ? failover.fromMs : stale.fromMs;
	const behindMs = failover.fromMs - sinceMs;
	return {ageMs: ageAt(sinceMs) + behindMs, behindMs};
}

const isNoticed = (span: Span): boolean => lengthOf(span) > HARM_MS.noticed;

/** A time in which one node had to send the guest's changes to the replica. */
type Stay = {readonly move: GuestMove; readonly within: Span};

/** A move to a third node does not renew the replica, so each node counts on which the guest has run since it left the replica's. */
function listSenders(run: ScenarioRun, move: GuestMove, failover: Span): readonly Stay[] {
	const stays = heldSpans(run, 'service', move.guest.name).filter(
		({nodes, fromMs}) => nodes.length > 0 && fromMs < failover.fromMs,
	);
	const sources = stays.slice(stays.findLastIndex(({nodes}) => nodes.includes(move.to)) + 1);
	return sources.flatMap(({nodes, fromMs}, index) =>
		nodes.map(from => ({
			move: {...move, from},
			within: {fromMs, toMs: sources[index + 1]?.fromMs ?? failover.fromMs},
		})),
	);
}

/** A path on which the jobs cannot keep up counts as none. On one that is only `slow`, they take longer. */
function listPathTroubles(
	network: Network,
	run: ScenarioRun,
	{move, within, guess}: Stay & {readonly guess: JobGuess},
) {
	const ratio = network.traffic.changedPerDayRatio ?? guess.changedPerDayRatio;
	const states = statesOf(network, run).flatMap(state =>
		clip([state], within).map(span => {
			const throttled = throttledNetwork(network, move, state.broken);
			const lags = throttled && (replicationJob(throttled)?.durationMs ?? 0) * ratio > DAY_MS;
			const works = lags !== true && hasReplicationPath(network, move, state.broken);
			return {...span, throttled, works};
		}),
	);
	return {
		pathless: states.filter(({works}) => !works),
		slow: states.flatMap(({works, throttled, toMs}) =>
			works && throttled ? {toMs, throttled} : [],
		),
	};
}

/** Only Proxmox VE's jobs depend on corosync. */
function listClusterTroubles(network: Network, run: ScenarioRun, {move, within}: Stay) {
	const isProxmox = network.cluster !== null && hasHaManager(network.cluster.preset);
	const nodes = isProxmox ? runTimeline(network, run).nodes : [];
	const timelineOf = (id: DeviceId) => nodes.find(({node}) => node === id);
	const beliefs = timelineOf(move.from)?.spans ?? [];
	const targetId = timelineOf(move.to)?.nodeid ?? 0;
	// The cluster lock is out of reach from the fault on, and not only once corosync has noticed it.
	const sinceFault = ({fromMs, toMs}: Span): Span => {
		const change = statesOf(network, run).findLast(state => state.fromMs <= fromMs);
		const isCause = change !== undefined && fromMs - change.fromMs <= NOTICES_WITHIN_MS;
		return {fromMs: isCause ? change.fromMs : fromMs, toMs};
	};
	const lost = mergeSpans(beliefs.filter(belief => !isQuorate(belief))).filter(isNoticed);
	return {
		withoutQuorum: clip(lost.map(sinceFault), within),
		targetAway: clip(
			beliefs.filter(({members}) => !members.includes(targetId)),
			within,
		),
	};
}

/** TCP doubles its pauses, so after an outage it may stay silent for as long again. If the next one begins by then, the two are one. */
const joinFlaps = (outages: readonly Span[]): readonly Span[] =>
	mergeSpans(
		outages.map((span, index) => {
			const nextMs = outages[index + 1]?.fromMs ?? Infinity;
			return nextMs - span.toMs <= Math.min(lengthOf(span), HARM_MS.noticed)
				? {...span, toMs: nextMs}
				: span;
		}),
	);

type Troubles = Readonly<Record<'pathless' | 'withoutQuorum' | 'targetAway', readonly Span[]>>;

type JobTimes = {
	/** The longest time until a job that works has run again. */
	readonly usualMs: number;
	readonly catchUpMs: (backlogMs: number) => number;
};

/** Returns the last span in which no job may have succeeded. It ends when the job that catches up does. */
function findLastStaleSpan(troubles: Troubles, {usualMs, catchUpMs}: JobTimes): Span | null {
	const {pathless, withoutQuorum, targetAway} = troubles;
	const untried = mergeSpans([...withoutQuorum, ...targetAway]);
	const failing = pathless.flatMap(span => complement(untried, span));
	let stale: Span | null = null;
	for (const outage of mergeSpans([...pathless, ...withoutQuorum])) {
		const fromMs: number = stale && outage.fromMs <= stale.toMs ? stale.fromMs : outage.fromMs;
		const sinceFirst = {fromMs, toMs: outage.toMs};
		const [firstCut] = clip(pathless, sinceFirst);
		let dueMs = outage.toMs;
		if (firstCut !== undefined) {
			// The first try follows the schedule, even if the target is out of the cluster.
			const retries = clip(failing, sinceFirst);
			const lastTryMs = Math.max(firstCut.fromMs + usualMs, retries.at(-1)?.toMs ?? 0);
			const pauseMs = longestRetryPauseMs(firstCut.fromMs, retries);
			dueMs = Math.max(dueMs, Math.min(lastTryMs, outage.toMs) + pauseMs);
			dueMs = untried.find(underWayAt(dueMs))?.toMs ?? dueMs;
		}
		const startMs = dueMs + SCHEDULER_TICK_MS;
		stale = {fromMs, toMs: startMs + catchUpMs(startMs - fromMs)};
	}
	return stale;
}

/** The pause of a job that first failed at this time, and then again as often as these spans allow. */
function longestRetryPauseMs(firstMs: number, failing: readonly Span[]): number {
	let triedMs = firstMs;
	for (const pauseMs of RETRY_PAUSES_MS) {
		const dueMs = triedMs + pauseMs;
		const next = failing.find(({toMs}) => dueMs <= toMs);
		if (next === undefined) {
			return pauseMs;
		}
		triedMs = Math.max(dueMs, next.fromMs);
	}
	return RETRY_PAUSE_MS_MAX;
}

/** What was broken, from each change to the next. */
const statesOf = memoizePair((network: Network, {events}: ScenarioRun) => {
	const situation = followSituation(network);
	const changes = inTimeOrder(events.filter(({kind}) => kind === 'fault' || kind === 'device'));
	return changes.map((event, index) => ({
		fromMs: event.atMs,
		toMs: changes[index + 1]?.atMs ?? Infinity,
		broken: situation.see(event).broken,
	}));
});
