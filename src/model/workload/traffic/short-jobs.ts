/** Tells the traffic that can keep a link full until a watchdog fires from the jobs that end before that. */
import {WATCHDOG_CLIENT_MS} from '../../cluster/ha/times.ts';
import type {Network} from '../../network/network.types.ts';
import type {TrafficKind} from '../../network/traffic.types.ts';
import {jobsOf} from './jobs.ts';
import {judgedLoadsOf, type Load} from './loads.ts';

/** Returns the judged loads without the short jobs. A job is long if it is a full backup of unknown size, or if the design's sizes say so. */
export function lastingLoadsOf(network: Network): readonly Load[] {
	const {cluster, traffic} = network;
	const jobs = new Map(jobsOf(network).map(job => [job.kind, job]));
	const usualRunMs: Partial<Record<TrafficKind, number>> = {
		migration: jobs.get('migration')?.durationMs ?? 0,
		replication: jobs.get('replication')?.repeat?.durationMs ?? 0,
		backup:
			jobs.get('backup')?.repeat?.durationMs ??
			(traffic.backup?.isIncremental === true ? 0 : Infinity),
	};
	const watchdogMs =
		cluster?.haFencing === true ? WATCHDOG_CLIENT_MS : (cluster?.fencing?.watchdogMs ?? 0);
	return judgedLoadsOf(network).filter(({flows}) =>
		flows.some(({kind}) => (usualRunMs[kind] ?? Infinity) >= watchdogMs),
	);
}
