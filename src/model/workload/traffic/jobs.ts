/**
 * Calculates how long the network needs at least for each large transfer: with nothing else running, disks that keep
 * up, and flows that spread evenly over a bond's members. One connection uses one member only.
 */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {maxOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {distinctServers} from '../../network/queries/distinct-failures.ts';
import {NOTHING_REMOVED} from '../../network/queries/removal.ts';
import type {Flow} from '../../network/traffic.types.ts';
import type {Guest} from '../../network/workload.types.ts';
import {findStore} from '../storage/index.ts';
import {lanesOf, type RouteChannel} from './channels.ts';
import {flowsOf, flowTo, guestsByNode, migrationTargets} from './flows.ts';
import {cephRebuild} from './rebuild.ts';

export const JOB_KINDS = ['migration', 'rebuild', 'backup', 'replication'] as const;

export type TrafficJob = Bound & {
	readonly kind: (typeof JOB_KINDS)[number];
	/** A title such as `Evacuating node1`. */
	readonly title: string;
	readonly bytes: number;
	/**
	 * The duration and interval of a repeat. It is `null` if the job does not repeat, or the design does not say how
	 * much changes.
	 */
	readonly repeat: (Bound & {readonly everyMs: number}) | null;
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
export function listLongestJobs(network: Network): readonly TrafficJob[] {
	const nodes = [...guestsByNode(network)];
	const hosts = (network.workload.ceph?.osdHosts ?? []).map(({device}) => device);
	return [
		nodes.map(([node, guests]) => migrationJob(network, node, guests)),
		distinctServers(network, hosts).map(host => rebuildJob(network, host)),
		[backupJob(network)],
		[replicationJob(network)],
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
	const ratio = isIncremental ? Math.min(1, ((changedPerDayRatio ?? 0) * everyMs) / DAY_MS) : 1;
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

/** Estimates the replication. A node runs its jobs one after the other (pve-manager, API2/Replication.pm, run_jobs). */
export function replicationJob(network: Network): TrafficJob | null {
	const transfers = replicationTransfers(network);
	const inTurn = [...groupBy(transfers, ({flow}) => flow.from.device).values()].map(
		nodeTransfers => {
			const bounds = nodeTransfers.map(transfer => streamBound(network, transfer));
			const durationMs = sum(bounds.map(bound => bound.durationMs));
			return {durationMs, bottleneck: longest(bounds)?.bottleneck ?? null, sent: nodeTransfers};
		},
	);
	const bytes = sum(transfers.map(transfer => transfer.bytes));
	const shared = cableBound(network, transfers);
	const job = jobOf({kind: 'replication', title: 'A full replication', bytes}, [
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
	const ratio = Math.min(1, (changedPerDayRatio * everyMs) / DAY_MS);
	return {
		...job,
		repeat: {everyMs, durationMs: job.durationMs * ratio, bottleneck: job.bottleneck},
	};
}

const shortestIntervalMs = (guests: readonly Guest[]): number =>
	Math.min(...guests.flatMap(({replication}) => replication?.everyMs ?? []));

/** Whether a repeat of the replication takes longer than its interval, so that replicas never catch up. */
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
