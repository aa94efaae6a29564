/** Round trips while bulk traffic runs: those that a run measured, and whether a forecast misses a limit. */
import {busySigns} from '../../../engines/interface/busyness.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {judgedLoadsOf, listTrafficLoads, loadTitle} from '../../../model/workload/traffic/loads.ts';
import {
	fullestTitle,
	isBurst,
	linksInUse,
	type LoadedRoundTrip,
	slowest,
	worstRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {isMet} from '../_requirements.ts';
import {roundedMs} from '../_words.ts';
import {hasRttGate} from '../../../model/network/rtt-gate.ts';
import {difference, maxBy} from 'es-toolkit/array';

export type LoadedAnswer = {
	readonly run: ScenarioRun;
	readonly p50Ms: number;
	readonly p99Ms: number;
};

/** Whether a round trip under load misses the limit. If it misses even when idle, ring-latency reports that, and only the queueing counts here. */
export function missesUnderLoad(trip: LoadedRoundTrip | null, limit: Requirement): boolean {
	return (
		trip !== null &&
		!isMet(limit, roundedMs(isMet(limit, trip.idleMs) ? trip.rttMs : trip.rttMs - trip.idleMs))
	);
}

/** Returns the slowest pair under load on these links, or `null` if no run probed them. */
export function slowestUnderLoad(
	runs: readonly ScenarioRun[],
	rings: readonly Ring[],
): LoadedAnswer | null {
	const paths = rings.map(({linkNumber}) => `ring:${linkNumber}`);
	const answers = runs.flatMap(run =>
		pairsUnderLoad(run, paths).flatMap(({p50Ms, p99Ms}) =>
			p50Ms === null || p99Ms === null ? [] : {run, p50Ms, p99Ms},
		),
	);
	return maxBy(answers, ({p99Ms}) => p99Ms) ?? null;
}

/** Returns the answer, or `null` if the lab's host was too busy for reliable figures. */
export function unlessHostWasBusy(
	network: Network,
	answer: LoadedAnswer | null,
): LoadedAnswer | null {
	return answer !== null && busySigns(network, answer.run).length > 0 ? null : answer;
}

function pairsUnderLoad({events}: ScenarioRun, paths: readonly string[]): readonly RttPair[] {
	const active = new Map<string, string>();
	return events.flatMap(event => {
		if (event.kind === 'fault' && event.action === 'start') {
			active.set(event.id, event.fault);
		} else if (event.kind === 'fault') {
			active.delete(event.id);
		} else if (event.kind === 'probe' && event.result.kind === 'rtt' && active.size > 0) {
			const isOnlyLoad = [...active.values()].every(fault => fault === 'load');
			const {path, pairs} = event.result;
			const isComplete = pairs.every(({missesTunnelQueue}) => missesTunnelQueue !== true);
			return isOnlyLoad && isComplete && paths.includes(path) ? pairs : [];
		}
		return [];
	});
}

/** Whether a node that loses quorum is reset. Proxmox VE arms its watchdogs only while there are HA guests. */
export function resetsNodes(network: Network): boolean {
	const {haFencing = false, fencing = null} = network.cluster ?? {};
	const hasWatchdog = fencing?.agent === 'fence_watchdog' || fencing?.agent === 'fence_sbd';
	return hasWatchdog || (haFencing && movedGuests(network).length > 0);
}

/** Whether load on corosync's link is more than a note. Without HA, a moment without quorum stops no guest. */
export const loadMatters = (network: Network): boolean => hasHa(network) || hasRttGate(network);

/** A design that lists no guests has HA if its purpose says so. */
export function hasHa(network: Network): boolean {
	const {workload, requirements} = network;
	return workload.services.length === 0
		? requirements.survival.survive.component === 'restart'
		: movedGuests(network).length > 0;
}

/** Says which traffic fills which queue, as a clause. */
export function describeLoadCause(trip: LoadedRoundTrip): string {
	const {load, failure} = trip;
	return (
		`${loadTitle(load)} fills ${fullestTitle(trip)}` +
		`${isBurst(trip) ? ' in bursts' : ''}${failure === null ? '' : ` after ${failure.title} has failed`}`
	);
}

type Loads = ReturnType<typeof judgedLoadsOf>;

export const listUndeclaredLoads = (network: Network): Loads =>
	difference(listTrafficLoads(network), judgedLoadsOf(network));

/** The slowest round trip that these loads cause on the links in use, while nothing has failed. */
export const slowestWithoutFailure = (network: Network, loads: Loads): LoadedRoundTrip | null =>
	slowest(linksInUse(network).map(ring => worstRoundTrip(network, {ring, loads, failure: null})));
