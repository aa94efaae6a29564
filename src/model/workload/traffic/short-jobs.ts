/** Separates the traffic that can keep a link full until a watchdog fires from the jobs that end sooner. */
import {WATCHDOG_CLIENT_MS} from '../../cluster/ha/times.ts';
import type {Network} from '../../network/network.types.ts';
import type {TrafficKind} from '../../network/traffic.types.ts';
import {listLongestJobs, replicationJob} from './jobs.ts';
import {judgedLoadsOf, type Load} from './loads.ts';

/** Returns the judged loads without the short jobs. */
export function lastingLoadsOf(network: Network): readonly Load[] {
	const {haFencing = false, fencing} = network.cluster ?? {};
	const watchdogMs = haFencing ? WATCHDOG_CLIENT_MS : (fencing?.watchdogMs ?? 0);
	const runsMs = usualRunsMs(network);
	return judgedLoadsOf(network).filter(({flows}) =>
		flows.some(({kind}) => (runsMs[kind] ?? Infinity) >= watchdogMs),
	);
}

/** How long each job is known to run. Without sizes, only a full backup is sure to be long. Other kinds of traffic count as endless. */
function usualRunsMs(network: Network): Partial<Record<TrafficKind, number>> {
	const knownMs = new Map(
		listLongestJobs(network).map(({kind, durationMs, repeat}) => [
			kind,
			kind === 'migration' ? durationMs : repeat?.durationMs,
		]),
	);
	return {
		migration: knownMs.get('migration') ?? 0,
		// A job fills a link only while it sends.
		replication: replicationJob(network)?.repeat?.durationMs ?? 0,
		backup:
			knownMs.get('backup') ?? (network.traffic.backup?.isIncremental === true ? 0 : Infinity),
	};
}
