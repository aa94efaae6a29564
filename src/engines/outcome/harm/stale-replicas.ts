/** How many of its writes a guest lacks when it starts from a replica. No engine replicates, so this follows from the paths. */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {replicasLag} from '../../../model/workload/traffic/jobs.ts';
import {type GuestMove, replicationPairs} from '../../../model/workload/traffic/networks.ts';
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
	const {guest, from} = move;
	const stays = heldSpans(run, 'service', guest.name).filter(({nodes}) => nodes.length > 0);
	if (replicasLag(network) || !hasPath(network, move, {effects: [], devices: []})) {
		return Infinity;
	}
	const arrivedMs =
		stays.findLast(({nodes, toMs}) => toMs <= failover.fromMs && !nodes.includes(from))?.toMs ?? 0;
	const pathless = statesOf(network)(run).filter(({broken}) => !hasPath(network, move, broken));
	// TCP sits out a brief outage.
	const outages = clip(mergeSpans(pathless), {fromMs: arrivedMs, toMs: failover.fromMs}).filter(
		span => lengthOf(span) > HARM_MS.noticed,
	);
	return staleForMs(outages, failover.fromMs);
}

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
			mtuGap(network, broken.effects, address => pair.some(end => end.address === address)) ===
				null,
	);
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
