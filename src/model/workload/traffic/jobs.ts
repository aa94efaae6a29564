/**
 * Calculates how long the network needs at least for each large transfer: with nothing else running, disks that keep
 * up, and flows that spread evenly over a bond's members. One connection uses one member only. A repeat of
 * the replication also takes the time that its jobs need besides sending.
 */
import {maxBy} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {maxOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {distinctServers} from '../../network/queries/distinct-failures.ts';
import {NOTHING_REMOVED} from '../../network/queries/removal.ts';
import {timeMs} from '../../network/times.ts';
import type {Flow} from '../../network/traffic.types.ts';
import type {Guest} from '../../network/workload.types.ts';
import {findStore} from '../storage/index.ts';
import {lanesOf, type RouteChannel} from './channels.ts';
import {flowsOf, flowTo, guestsByNode, migrationTargets} from './flows.ts';
import {idleRoundMs, type PickTime} from './idle-round.ts';
import {cephRebuild} from './rebuild.ts';

export const JOB_KINDS = ['migration', 'rebuild', 'backup', 'replication'] as const;

export type TrafficJob = Bound & {
	readonly kind: (typeof JOB_KINDS)[number];
	/** A title such as `Evacuating node1`. */
	readonly title: string;
	readonly bytes: number;
	/**
	 * The duration and interval of a repeat. It is `null` if the job does not repeat, or if the design does not say how
	 * much changes and the job may fit.
	 */
	readonly repeat: Repeat | null;
};

type Repeat = Bound & {
	readonly everyMs: number;
	/** The node whose replication jobs take so long, and the part of the duration that no network shortens. */
	readonly idle?: {readonly node: DeviceId; readonly durationMs: number};
};

type Bound = {
	readonly durationMs: number;
	/** The slowest cable or tunnel, or `null` if the job's own bandwidth limit is the bottleneck. */
	readonly bottleneck: RouteChannel | null;
};

type Transfer = {readonly flow: Flow; readonly bytes: number};

export const DAY_MS = 86_400_000;

/** systemd forces a shutdown after this time (`JobTimeoutSec` of reboot.target and poweroff.target). */
export const SHUTDOWN_LIMIT_MS = 1_800_000;

/** Returns the longest job of each kind that the design has and gives sizes for. */
export function listLongestJobs(
	network: Network,
	pickTimeMs: PickTime = timeMs,
): readonly TrafficJob[] {
	const nodes = [...guestsByNode(network)];
	const hosts = (network.workload.ceph?.osdHosts ?? []).map(({device}) => device);
	return [
		nodes.map(([node, guests]) => migrationJob(network, node, guests)),
		distinctServers(network, hosts).map(host => rebuildJob(network, host)),
		[backupJob(network)],
		[replicationWithOwnTime(network, pickTimeMs)],
	].flatMap(jobs => longest(jobs.filter(job => job !== null)) ?? []);
}

export function migrationJob(
	network: Network,
	node: DeviceId,
	guests: readonly Guest[],
): TrafficJob | null {
	const {limitBps} = network.traffic.migration;
	const all = migrationTargets(network, node, guests).flatMap(
		to => flowTo(network, {kind: 'migration', node, to, limitBps}) ?? [],
	);
	// Only the fastest targets are used. The time for one byte ranks them.
	const timesMs = all.map(flow => streamBound(network, {flow, bytes: 1}).durationMs);
	const flows = all.filter((_, index) => timesMs[index] === Math.min(...timesMs));
	const sizes = guests.map(migratedBytes);
	const bytes = sum(sizes);
	const [first] = flows;
	if (first === undefined) {
		return null;
	}
	return jobOf({kind: 'migration', title: `Evacuating ${node}`, bytes}, [
		cableBound(network, evenly(flows, bytes)),
		streamBound(network, {
			flow: first,
			bytes: Math.max(maxOf(sizes), bytes / network.traffic.migrationsAtOnce),
		}),
	]);
}

/** Returns the bytes that a migration moves: a VM's memory, and any local disk without a replica. */
export function migratedBytes({kind, memoryBytes, diskBytes, storage, replication}: Guest): number {
	const isDiskMoved = storage === 'local' && replication === null;
	return (kind === 'vm' ? memoryBytes : 0) + (isDiskMoved ? diskBytes : 0);
}

function rebuildJob(network: Network, lost: DeviceId): TrafficJob | null {
	const rebuild = cephRebuild(network, lost);
	if (rebuild === null) {
		return null;
	}
	const {bytes, flows, needsReplacement} = rebuild;
	const title = needsReplacement
		? `Refilling Ceph on a replaced ${lost}`
		: `Rebuilding Ceph without ${lost}`;
	return jobOf({kind: 'rebuild', title, bytes}, [cableBound(network, evenly(flows, bytes))]);
}

/** Estimates the backup. Each node backs up its guests one after the other, and first reads those on shared storage from there. */
function backupJob(network: Network): TrafficJob | null {
	const {backup, changedPerDayRatio} = network.traffic;
	const flows = flowsOf(network).filter(({kind}) => kind === 'backup');
	const bounds = (sentRatio: number, readRatioOf: (guest: Guest) => number): readonly Bound[] => {
		const sent = flows.map(flow => ({flow, bytes: sentRatio * bytesOn(network, flow)}));
		const read = flows.flatMap(({from}) => reads(network, from.device, readRatioOf));
		return [
			cableBound(network, [...sent, ...read]),
			...sent.map(transfer => streamBound(network, transfer)),
		];
	};
	const bytes = sum(flows.map(flow => bytesOn(network, flow)));
	const job = jobOf(
		{kind: 'backup', title: 'A full backup', bytes},
		bounds(1, () => 1),
	);
	if (job === null || backup === null) {
		return job;
	}
	const {everyMs, isIncremental, readsContainersWhole} = backup;
	const ratio = isIncremental ? changedRatio(network, everyMs) : 1;
	// A virtual machine has a bitmap of its changed blocks; a container has none (pve-docs, vzdump, Change Detection Mode).
	const readRatioOf = ({kind}: Guest) => (kind !== 'vm' && readsContainersWhole ? 1 : ratio);
	const repeat = ratio === 1 ? job : (longest(bounds(ratio, readRatioOf)) ?? NO_BOUND);
	// Without `changedPerDay`, an incremental run is known only if reading the containers alone exceeds the interval.
	const isKnown = !isIncremental || changedPerDayRatio !== null || repeat.durationMs > everyMs;
	return isKnown
		? {...job, repeat: {everyMs, durationMs: repeat.durationMs, bottleneck: repeat.bottleneck}}
		: job;
}

const bytesOn = (network: Network, {from}: Flow): number =>
	diskBytesOf(guestsByNode(network).get(from.device) ?? []);

/**
 * Returns the transfers that read a node's guests from storage. A node with a whole copy reads locally, and Ceph reads
 * from all its hosts.
 */
function reads(
	network: Network,
	node: DeviceId,
	ratioOf: (guest: Guest) => number,
): readonly Transfer[] {
	const byStore = groupBy(guestsByNode(network).get(node) ?? [], ({storage}) => storage);
	return [...byStore].flatMap(([name, guests]) => {
		const {dataHosts = [], networks = []} = findStore(network, name) ?? {};
		const isLocal = dataHosts.includes(node);
		const nodeEnds = (name === 'ceph' ? networks.slice(0, 1) : networks)
			.flat()
			.filter(({device}) => device === node);
		const flows = flowsOf(network).filter(
			({kind, from, address}) =>
				kind === 'disks' &&
				nodeEnds.some(end => end.address === address) &&
				dataHosts.includes(from.device),
		);
		const localRatio = name === 'ceph' ? 1 / dataHosts.length : 1;
		const bytes = sum(guests.map(guest => guest.diskBytes * ratioOf(guest)));
		return evenly(flows, bytes * (isLocal ? 1 - localRatio : 1));
	});
}

/** What each node sends to each holder of its guests' replicas. */
export const replicationTransfers = (network: Network) =>
	flowsOf(network)
		.filter(({kind}) => kind === 'replication')
		.map(flow => {
			const guests = (guestsByNode(network).get(flow.from.device) ?? []).filter(
				({replication}) => replication?.devices.includes(flow.to.device) === true,
			);
			return {flow, guests, bytes: diskBytesOf(guests)};
		});

/** How long each node needs to send its guests' whole disks, one after the other. */
const fullRoundsOf = memoize((network: Network) =>
	[...groupBy(replicationTransfers(network), ({flow}) => flow.from.device)].map(([node, sent]) => {
		const bounds = sent.map(transfer => streamBound(network, transfer));
		const durationMs = sum(bounds.map(bound => bound.durationMs));
		return {node, durationMs, bottleneck: longest(bounds)?.bottleneck ?? null, sent};
	}),
);

const REPLICATION = {kind: 'replication', title: 'A full replication'} as const;

/** Estimates the replication's time on the network alone. */
export function replicationJob(network: Network): TrafficJob | null {
	const inTurn = fullRoundsOf(network);
	const transfers = inTurn.flatMap(({sent}) => sent);
	const bytes = sum(transfers.map(transfer => transfer.bytes));
	const shared = cableBound(network, transfers);
	const job = jobOf({...REPLICATION, bytes}, [
		shared,
		...inTurn.map(({durationMs, bottleneck}) => ({durationMs, bottleneck})),
	]);
	const {changedPerDayRatio} = network.traffic;
	if (job === null || changedPerDayRatio === null) {
		return job;
	}
	// A repeat has the shortest interval of the guests that make the job so long.
	const {sent} = longest([...inTurn, {...shared, sent: transfers}]) ?? {sent: transfers};
	const ownMs = shortestIntervalMs(sent.flatMap(({guests}) => guests));
	// If their whole disks change within it, other guests may lag although these do not.
	const everyMs =
		changedPerDayRatio * ownMs < DAY_MS ? ownMs : shortestIntervalMs(network.workload.services);
	const durationMs = job.durationMs * changedRatio(network, everyMs);
	return {...job, repeat: {everyMs, durationMs, bottleneck: job.bottleneck}};
}

/** The replication with the repeat that fills most of its interval: a round of one node's jobs, or what all nodes send over one cable. */
function replicationWithOwnTime(network: Network, pickTimeMs: PickTime): TrafficJob | null {
	const job = replicationJob(network);
	const rounds = fullRoundsOf(network).map(({node, durationMs, bottleneck, sent}): Repeat => {
		const everyMs = shortestIntervalMs(sent.flatMap(({guests}) => guests));
		const idle = {node, durationMs: idleRoundMs(network, node, pickTimeMs)};
		const sentMs = durationMs * changedRatio(network, everyMs);
		return {everyMs, durationMs: idle.durationMs + sentMs, bottleneck, idle};
	});
	const sending = job?.repeat ?? null;
	const repeat = maxBy(
		sending === null ? rounds : [sending, ...rounds],
		({durationMs, everyMs}) => durationMs / everyMs,
	);
	// Without sizes or `changedPerDay`, a repeat is known only if it is late with nothing to send.
	if (repeat === undefined || (sending === null && repeat.durationMs <= repeat.everyMs)) {
		return job;
	}
	const {durationMs, bottleneck} = repeat;
	return {...(job ?? {...REPLICATION, bytes: 0, durationMs, bottleneck}), repeat};
}

/** The share of a disk that is known to change in this time. */
const changedRatio = ({traffic}: Network, ms: number): number =>
	Math.min(1, ((traffic.changedPerDayRatio ?? 0) * ms) / DAY_MS);

const shortestIntervalMs = (guests: readonly Guest[]): number =>
	Math.min(...guests.flatMap(({replication}) => replication?.everyMs ?? []));

/** Whether guests change more than the network carries, so that replicas never catch up. Jobs that are late by their own time only run less often. */
export const replicasLag = memoize((network: Network): boolean => {
	const repeat =
		network.traffic.changedPerDayRatio === null ? null : replicationJob(network)?.repeat;
	return repeat !== null && repeat !== undefined && repeat.durationMs > repeat.everyMs;
});

function jobOf(
	job: Pick<TrafficJob, 'kind' | 'title' | 'bytes'>,
	bounds: readonly Bound[],
): TrafficJob | null {
	const bound = longest(bounds);
	return bound === undefined || bound.durationMs === 0 ? null : {...job, ...bound, repeat: null};
}

/** Finds the cable or tunnel that takes longest to carry its share of the transfers. */
function cableBound(network: Network, transfers: readonly Transfer[]): Bound {
	const lanes = lanesOf(network, NOTHING_REMOVED);
	const crossing = new Map<RouteChannel, number>();
	for (const lane of lanes) {
		for (const {flow, bytes} of transfers) {
			for (const channel of lane(flow)?.channels ?? []) {
				crossing.set(channel, (crossing.get(channel) ?? 0) + bytes / lanes.length);
			}
		}
	}
	return longest([...crossing].map(([channel, bytes]) => boundOf(channel, bytes))) ?? NO_BOUND;
}

/** Returns the time for one connection over the fastest bond members. */
function streamBound(network: Network, {flow, bytes}: Transfer): Bound {
	const [best = NO_BOUND] = lanesOf(network, NOTHING_REMOVED)
		.flatMap(
			lane => longest((lane(flow)?.channels ?? []).map(channel => boundOf(channel, bytes))) ?? [],
		)
		.sort((a, b) => a.durationMs - b.durationMs);
	const limitedMs = sendingMs(bytes, flow.limitBps);
	return limitedMs > best.durationMs ? {durationMs: limitedMs, bottleneck: null} : best;
}

const NO_BOUND: Bound = {durationMs: 0, bottleneck: null};

function boundOf(bottleneck: RouteChannel, bytes: number): Bound {
	return {durationMs: sendingMs(bytes, bottleneck.rateBps), bottleneck};
}

export function sendingMs(bytes: number, rateBps: number | null): number {
	return rateBps === null ? 0 : (bytes * 8000) / rateBps;
}

/** Returns the longest item, or the first of several equal ones. */
function longest<Timed extends Bound>(all: readonly Timed[]): Timed | undefined {
	const longestMs = maxOf(all.map(({durationMs}) => durationMs));
	return all.find(({durationMs}) => durationMs >= longestMs * (1 - 1e-9));
}

function evenly(flows: readonly Flow[], bytes: number): readonly Transfer[] {
	return flows.map(flow => ({flow, bytes: bytes / flows.length}));
}

const diskBytesOf = (guests: readonly Guest[]): number =>
	sum(guests.map(({diskBytes}) => diskBytes));
