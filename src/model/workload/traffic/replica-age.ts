/**
 * How old a ZFS replica can be while its jobs work. A job sends the snapshot that it took at its start, so until it ends, the replica is
 * that of the job before. A node runs its jobs one after the other (pve-manager, API2/Replication.pm, run_jobs), and the one that is due
 * may be the last. So the age is the interval plus one round of all the node's jobs. Each takes the network's time, and some of its own.
 */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {maxOf} from '../../../core/lists.ts';
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {NOTHING_REMOVED} from '../../network/queries/removal.ts';
import {fastestMs, slowestMs, timeMs} from '../../network/times.ts';
import type {Guest} from '../../network/workload.types.ts';
import {lanesOf} from './channels.ts';
import {guestsByNode} from './flows.ts';
import {idleRoundMs, type PickTime} from './idle-round.ts';
import {DAY_MS, replicasLag, replicationTransfers, sendingMs} from './jobs.ts';

/** The scheduler looks for jobs that are due once a minute (pve-manager, Service/pvescheduler.pm). */
export const SCHEDULER_TICK_MS = 60_000;

/** What stands in for the figures that a design leaves out. */
export type JobGuess = {
	/** The share of a disk that changes in a day. */
	readonly changedPerDayRatio: number;
	/** Picks the time that a job takes however little has changed from its range. */
	readonly pickTimeMs: PickTime;
	/** The least time for a node's jobs, apart from sending the disks whose size is known, if some size is not. */
	readonly unsizedMs: number;
};

/** All are guesses. A figure rests on `usual`. A limit is missed only if `least` misses it, and met only if `most` meets it. */
export const JOB_GUESSES = {
	least: {changedPerDayRatio: 0, pickTimeMs: fastestMs, unsizedMs: 0},
	usual: {changedPerDayRatio: 0.05, pickTimeMs: timeMs, unsizedMs: 60_000},
	most: {changedPerDayRatio: 1, pickTimeMs: slowestMs, unsizedMs: 60_000},
} as const satisfies Record<string, JobGuess>;

type Sender = {
	/** The node that runs the guest, if that is not its own. */
	readonly node?: DeviceId;
	readonly guess?: JobGuess;
	/** For how long changes have piled up, if jobs were missed. */
	readonly backlogMs?: number;
};

/** Returns 0 for a guest without a replica, and infinity if its jobs cannot keep up. */
export function replicaAgeMs(network: Network, guest: Guest, sender: Sender = {}): number {
	if (guest.replication === null) {
		return 0;
	}
	const {everyMs} = guest.replication;
	const jobsMs = jobRoundMs(network, guest, sender);
	return replicasLag(network) ? Infinity : everyMs + jobsMs + missedTickMs(jobsMs, everyMs);
}

/** A job runs once in a round. If it is due again before that ends, it waits for the scheduler's next look. */
const missedTickMs = (roundMs: number, everyMs: number): number =>
	roundMs > everyMs ? SCHEDULER_TICK_MS : 0;

/**
 * The time for one round of the jobs on a guest's node. Jobs of one interval keep their order. They start late by the time of the others,
 * and then have more to send, so the times are raised until they agree.
 */
export function jobRoundMs(network: Network, guest: Guest, sender: Sender): number {
	const {node = guest.server, guess = JOB_GUESSES.usual, backlogMs = 0} = sender;
	const ratio = network.traffic.changedPerDayRatio ?? guess.changedPerDayRatio;
	const senders = [...new Set([guest.server, node])];
	const loads = senders.flatMap(from => loadsOf(network)(from));
	const fixedMs = sum(senders.map(from => idleRoundMs(network, from, guess.pickTimeMs)));
	let timesMs = loads.map(() => 0);
	let [lastMs, roundMs] = [-1, fixedMs];
	while (roundMs - lastMs >= 1) {
		const beforeMs = roundMs;
		timesMs = loads.map(({everyMs, fullMs}, index) => {
			const ownMs = timesMs[index] ?? 0;
			const gapMs = Math.max(everyMs, ownMs) + beforeMs - ownMs + missedTickMs(beforeMs, everyMs);
			return fullMs * Math.min(1, (ratio * (gapMs + backlogMs)) / DAY_MS);
		});
		[lastMs, roundMs] = [beforeMs, fixedMs + sum(timesMs)];
	}
	const unsizedMs = hasUnsizedJobs(network, guest.server) ? guess.unsizedMs : 0;
	return roundMs + Math.max(0, unsizedMs - fixedMs);
}

/** Says on which guesses the age of these guests' replicas rests, and which keys replace them. It is `null` if there is none. */
export function describeJobGuesses(network: Network, guests: readonly Guest[]): string | null {
	const nodes = [
		...new Set(guests.flatMap(({server, replication}) => (replication ? server : []))),
	];
	const {changedPerDayRatio, unsizedMs} = JOB_GUESSES.usual;
	// The guess for guests without a size includes the jobs' own time, as far as it has room for that.
	const isCovered = (node: DeviceId): boolean =>
		hasUnsizedJobs(network, node) && idleRoundMs(network, node, slowestMs) <= unsizedMs;
	const guesses = [
		network.traffic.changedPerDayRatio === null &&
			nodes.some(node => loadsOf(network)(node).some(({fullMs}) => fullMs > 0)) &&
			`${changedPerDayRatio * 100} % of a disk changes in a day (\`traffic.changedPerDay\`)`,
		nodes.some(node => hasUnsizedJobs(network, node)) &&
			`replicating the guests without a \`disk\` size takes ${unsizedMs / 60_000} min`,
		nodes.some(node => !isCovered(node)) &&
			network.times?.['replication-job'] === undefined &&
			`a job takes ${timeMs(network, 'replication-job') / 1000} s besides sending (\`times.replicationJob\`)`,
	].filter(text => text !== false);
	return guesses.length === 0 ? null : `the guess that ${guesses.join(', and that ')}`;
}

/** The same as a sentence for a list of assumptions. */
export function listLostDataGuesses(network: Network, guests: readonly Guest[]): readonly string[] {
	const guess = describeJobGuesses(network, guests);
	return guess === null ? [] : [`Lost data rests on ${guess}.`];
}

const hasUnsizedJobs = (network: Network, node: DeviceId): boolean =>
	(guestsByNode(network).get(node) ?? []).some(
		({replication, diskBytes}) => replication !== null && diskBytes === 0,
	);

/** For how long the jobs of one interval hold up a node, if they send whole disks. */
type Load = {readonly everyMs: number; readonly fullMs: number};

/** A node waits for its own jobs, and for what other nodes send over the same cables and tunnels. Of a bond, the worst member counts. */
const loadsOf = memoize((network: Network) => {
	const transfers = replicationTransfers(network);
	const lanes = lanesOf(network, NOTHING_REMOVED).map(lane =>
		transfers.map(({flow}) => lane(flow)?.channels ?? []),
	);

	const loadsAt = (node: DeviceId): readonly Load[] => {
		const isOwn = (index: number): boolean => transfers[index]?.flow.from.device === node;
		const used = new Set(lanes.flatMap(routes => routes.filter((_, index) => isOwn(index)).flat()));
		const jobs = transfers.flatMap(({flow, guests}, index) => {
			const shared = lanes.flatMap(routes => routes[index] ?? []).filter(part => used.has(part));
			const ratesBps = [...shared.map(({rateBps}) => rateBps), isOwn(index) ? flow.limitBps : null];
			const byteMs = maxOf(ratesBps.map(rateBps => sendingMs(1, rateBps)));
			return byteMs === 0 ? [] : guests.map(guest => ({guest, fullMs: guest.diskBytes * byteMs}));
		});
		return [...groupBy(jobs, ({guest}) => guest.replication?.everyMs ?? 0)].map(
			([everyMs, group]) => ({everyMs, fullMs: sum(group.map(({fullMs}) => fullMs))}),
		);
	};
	return memoizeByKey(loadsAt);
});
