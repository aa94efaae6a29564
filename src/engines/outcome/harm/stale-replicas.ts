/** How many of its writes a guest lacks when it starts from a replica. No engine replicates, so this follows from the paths. */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {EndPair} from '../../../model/network/workload.types.ts';
import {DAY_MS, replicasLag, replicationJob} from '../../../model/workload/traffic/jobs.ts';
import {type GuestMove, replicationPairs} from '../../../model/workload/traffic/networks.ts';
import {effectiveCable} from '../../interface/effective.ts';
import {heldSpans} from '../../interface/guest-spans.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {clip, lengthOf, mergeSpans} from '../../interface/spans.ts';
import {inTimeOrder, type Span} from '../../interface/timeline.ts';
import {mtuGap} from '../expectations/mtu-answer.ts';
import {followSituation} from '../situation.ts';
import {type BrokenParts, sshPaths} from '../tcp-paths.ts';
import {HARM_MS} from '../thresholds.ts';

/** A job that has failed is tried again after these pauses, and then every 30 min (pve-guest-common, ReplicationState.pm, job_status). */
const RETRY_PAUSES_MS = [300_000, 600_000, 900_000];
const RETRY_PAUSE_MS_MAX = 1_800_000;

/** Returns for how long before a failover the replica may have missed its jobs. That is infinite if it was never up to date. */
export function replicaBehindMs(
	network: Network,
	run: ScenarioRun,
	{move, failover}: {readonly move: GuestMove; readonly failover: Span},
): number {
	if (replicasLag(network) || !hasPath(network, move, {effects: [], devices: []})) {
		return Infinity;
	}
	const stays = heldSpans(run, 'service', move.guest.name).filter(
		({nodes, fromMs}) => nodes.length > 0 && fromMs < failover.fromMs,
	);
	// A move to a third node does not renew the replica, so each node counts on which the guest has run since it left the replica's.
	const sources = stays.slice(stays.findLastIndex(({nodes}) => nodes.includes(move.to)) + 1);
	const pathless = sources.flatMap(({nodes, fromMs}, index) => {
		const states = statesOf(network)(run).filter(({broken}) =>
			nodes.some(from => !hasPath(network, {...move, from}, broken)),
		);
		return clip(states, {fromMs, toMs: sources[index + 1]?.fromMs ?? failover.fromMs});
	});
	// TCP sits out a brief outage.
	const outages = joinFlaps(mergeSpans(pathless)).filter(span => lengthOf(span) > HARM_MS.noticed);
	return staleForMs(outages, failover.fromMs);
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

/** For how long no job may have succeeded, at a time after these outages began. */
function staleForMs(outages: readonly Span[], atMs: number): number {
	const stale = outages.reduce<Span | null>((open, {fromMs, toMs}) => {
		const sinceMs = open !== null && fromMs <= open.toMs ? open.fromMs : fromMs;
		return {fromMs: sinceMs, toMs: toMs + retryPauseMs(toMs - sinceMs)};
	}, null);
	return stale === null || stale.toMs < atMs ? 0 : atMs - stale.fromMs;
}

/** The pause that a job is in, if it has been failing for this long. */
function retryPauseMs(failingMs: number): number {
	let triedMs = 0;
	return RETRY_PAUSES_MS.find(pauseMs => (triedMs += pauseMs) > failingMs) ?? RETRY_PAUSE_MS_MAX;
}

/** The loss is an upper bound, so a path that is in doubt counts as none. */
function hasPath(network: Network, move: GuestMove, broken: BrokenParts): boolean {
	return replicationPairs(network, move).every(
		pair =>
			pair !== null &&
			sshPaths(network, broken).reach(pair, new Set()) === 'yes' &&
			!isThrottled(network, broken, pair) &&
			mtuGap(network, broken.effects, address => pair.some(end => end.address === address)) ===
				null,
	);
}

/** Whether a fault limits the rate between the two so much that the jobs cannot keep up. */
function isThrottled(network: Network, broken: BrokenParts, pair: EndPair): boolean {
	const cables = sshPaths(network, broken).cablesBetween(pair);
	return (
		listThrottles(broken).some(({cable}) => cables.includes(cable)) &&
		lagsUnderFaults(network)(broken)
	);
}

const listThrottles = ({effects}: BrokenParts) =>
	effects.flatMap(effect =>
		effect.kind === 'impair' && effect.settings.rateBps !== undefined ? effect : [],
	);

const lagsUnderFaults = memoize((network: Network) =>
	memoize((broken: BrokenParts): boolean => {
		const cables = network.cables.map(cable => {
			const throttles = listThrottles(broken).filter(effect => effect.cable === cable.id);
			const {aToB, bToA} = effectiveCable(network, cable, throttles);
			return {...cable, impairment: {aToB, bToA}};
		});
		return replicasMayLag({...network, cables});
	}),
);

/** The share of a disk that may change in a day, where the design does not say. It is a guess. */
const CHANGED_PER_DAY_RATIO = 0.05;

/** Whether the replicas never catch up, by the design's share of changes or else by a usual one. */
export function replicasMayLag(network: Network): boolean {
	const changedPerDayRatio = network.traffic.changedPerDayRatio ?? CHANGED_PER_DAY_RATIO;
	return (replicationJob(network)?.durationMs ?? 0) * changedPerDayRatio > DAY_MS;
}

/** What was broken, from each change to the next. */
const statesOf = memoize((network: Network) =>
	memoize(({events}: ScenarioRun) => {
		const situation = followSituation(network);
		const changes = inTimeOrder(events).filter(({kind}) => kind === 'fault' || kind === 'device');
		return changes.map((event, index) => ({
			fromMs: event.atMs,
			toMs: changes[index + 1]?.atMs ?? Infinity,
			broken: situation.see(event).broken,
		}));
	}),
);
