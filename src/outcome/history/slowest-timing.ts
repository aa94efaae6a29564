/**
 * A run has one HA master, and fails at one moment of its daemons' rounds. An outcome has to hold for any, so an outage can last until the latest
 * moment that the timers of Proxmox VE's HA manager, of Ceph and of the QDevice allow.
 */
import {groupBy} from '../../core/group-by.ts';
import {memoize} from '../../core/memoize.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {migratingGuest, migrationKey} from '../../engines/interface/migrations.ts';
import {clip, lengthOf} from '../../engines/interface/spans.ts';
import {type Span, inTimeOrder, runTimeline} from '../../engines/interface/timeline.ts';
import {downtimeOf} from './spans/away.ts';
import {
	HA_ROUND_MS,
	RESTARTS_MAX,
	SLOWEST_FAILOVER_MS,
	SLOWEST_TURNS_RATIO,
	WATCHDOG_CLIENT_MS,
	WATCHDOG_DEVICE_MS,
} from '../../model/cluster/ha/times.ts';
import {
	OSD_HEARTBEAT_GRACE_MS,
	SLOWEST_REPORT_MS,
	slowestSiteLossMs,
} from '../../model/cluster/ceph-osd/timing.ts';
import {WORKER_PASS_MS} from '../../model/cluster/ha/workers.ts';
import {intersects, maxOf} from '../../core/lists.ts';
import {ofKind} from '../../core/of-kind.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf, movedGuests} from '../../model/network/queries/moved-guests.ts';
import {timeMs} from '../../model/network/times.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {slowestStartWaitMs} from '../../model/workload/start-turns.ts';
import type {Reading} from './reading.ts';
import {listGuestStays} from './places.ts';
import {isReset} from '../../engines/interface/resets.ts';
import {DEAD_PEER_HEARTBEATS} from '../../model/cluster/qdevice/qnetd.ts';
import type {DeviceId} from '../../core/ids.ts';
import {droppedAddresses} from '../../engines/interface/effective.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {noticedRemoval} from '../../engines/readings/remaining-network.ts';
import {copyLayout} from '../../model/network/queries/ceph-copies.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {qdeviceConfigOf} from '../../model/cluster/qdevice/config.ts';
import {situationAfter} from '../../engines/readings/situation.ts';

/** The guest whose outage it is, and the store that it waits for. */
type Waiting = {readonly guest?: string; readonly store?: string};

/**
 * Returns when an outage ends with the slowest timing. It may wait for the failover of its own guest, or for that of a guest which serves
 * others, such as a NAS or a router.
 */
export function latestEndMs(
	{network, run, within}: Reading,
	{fromMs, toMs}: Span,
	{guest, store}: Waiting,
): number {
	const failovers = cachedFailovers(network)(run)(within);
	const own = failovers.get(guest ?? '');
	const isAwaited = ({startMs}: Failover): boolean => fromMs < startMs && startMs <= toMs;
	const delaysMs = (toMs === own?.startMs ? [] : guestMachines(network))
		.flatMap(({name}) => (name === guest ? [] : (failovers.get(name) ?? [])))
		.filter(isAwaited)
		.map(({startMs, latestMs}) => latestMs - startMs);
	// Ceph notices a silent host sooner or later, by the moments of its pings and by which monitor each OSD has chosen.
	const awaitsReport = store === 'ceph' && toMs - fromMs >= OSD_HEARTBEAT_GRACE_MS;
	return Math.max(
		toMs + maxOf(delaysMs, 0),
		...(own !== undefined && isAwaited(own)
			? [own.latestMs, fromMs + AFTER_RESET_MS + own.waitMs]
			: []),
		...(awaitsReport ? [fromMs + slowestCephStallMs(network, run, toMs)] : []),
	);
}

/** How long a stall of Ceph that ended at this time can last. In stretch mode that depends on whether a site's monitors were out of the quorum. */
function slowestCephStallMs(network: Network, {events}: ScenarioRun, endMs: number): number {
	const layout = copyLayout(network);
	if (layout?.isStretched !== true) {
		return SLOWEST_REPORT_MS;
	}
	const before = inTimeOrder(events).filter(({atMs}) => atMs <= endMs);
	const {members = []} =
		ofKind(before, 'storage').findLast(
			({store, state}) => store === 'ceph' && state === 'available',
		) ?? {};
	const lost = layout.places.find(({monitors}) => !intersects(monitors, members));
	if (lost === undefined) {
		return SLOWEST_REPORT_MS;
	}
	const {idle} = situationAfter(network, before);
	return slowestSiteLossMs(
		lost.monitors.every(monitor => idle.has(monitor)) ? 'alone' : 'contested',
	);
}

/**
 * Whether an outage is just the slowest failover, with or without the guest's boot, and whole turns of starts and checks.
 * No other timing makes that longer.
 */
export const isSlowestFailover = (network: Network, lastsMs: number): boolean =>
	[0, timeMs(network, 'guest-boot')].some(bootMs => {
		const waitMs = Math.round(lastsMs - bootMs) - SLOWEST_FAILOVER_MS;
		const stepMs = greatestCommonDivisor(timeMs(network, 'guest-start'), WORKER_PASS_MS);
		return waitMs >= 0 && waitMs % (SLOWEST_TURNS_RATIO * stepMs) === 0;
	});

const greatestCommonDivisor = (one: number, other: number): number =>
	other === 0 ? one : greatestCommonDivisor(other, one % other);

/** When a guest started on another node in the run, when it does at the latest, and how much of that is the wait for its turn. */
type Failover = {readonly startMs: number; readonly latestMs: number; readonly waitMs: number};

/** The longest outage that begins with a reset. The watchdog may fire as soon as its time is up. */
const AFTER_RESET_MS = SLOWEST_FAILOVER_MS - WATCHDOG_CLIENT_MS;

/** A node that is reset within this time has renewed no lock since the fault. */
const PROMPT_RESET_MS = WATCHDOG_CLIENT_MS + WATCHDOG_DEVICE_MS + HA_ROUND_MS;

const cachedFailovers = memoize((network: Network) =>
	memoize((run: ScenarioRun) => memoize((within: Span) => findFailovers(network, run, within))),
);

function findFailovers(
	network: Network,
	run: ScenarioRun,
	within: Span,
): ReadonlyMap<string, Failover> {
	const guests = haManagerOf(network) === 'pve-ha-manager' ? downtimeOf(network, run).guests : [];
	const resetsMs = new Set(run.events.filter(isReset).map(({atMs}) => atMs));
	/** When the node of a guest that stopped at this time may last have renewed a lock. */
	const lostAtMs = (stopMs: number): number => {
		if (!resetsMs.has(stopMs)) {
			return stopMs;
		}
		return stopMs - within.fromMs <= PROMPT_RESET_MS ? within.fromMs : stopMs - WATCHDOG_CLIENT_MS;
	};
	const moves = run.events.flatMap(event =>
		event.kind === 'holder' && migratingGuest(event.of) !== null ? event : [],
	);
	/** The time that a guest loses on a node where it cannot start: a round for each try, and its move to the next node. */
	const detourMs = ({name, maxRestart}: Guest, {fromMs, toMs}: Span): number => {
		const move = moves.find(
			({of, atMs}) => of === migrationKey(name) && fromMs < atMs && atMs < toMs,
		);
		return move === undefined
			? 0
			: ((maxRestart ?? RESTARTS_MAX) + 1) * HA_ROUND_MS + toMs - move.atMs;
	};
	const firsts = guests.flatMap(({guest, failovers}) =>
		clip(failovers, within)
			.slice(0, 1)
			.map(span => ({guest, span})),
	);
	const hostAfter = (guest: Guest, atMs: number) =>
		listGuestStays(network, run)
			.get(guest)
			?.find(({toMs}) => toMs > atMs)?.host;
	const byTarget = groupBy(firsts, ({guest, span}) => hostAfter(guest, span.toMs));
	return new Map(
		[...byTarget].flatMap(([target, arrivals]) => {
			const lastMs = maxOf(arrivals.map(({span}) => span.toMs));
			const hosted = movedGuests(network).filter(
				guest => hostAfter(guest, lastMs) === target,
			).length;
			return arrivals.map(({guest, span}) => {
				const queue = arrivals.filter(
					other => other.span.fromMs < span.toMs && span.fromMs < other.span.toMs,
				);
				const waitMs = slowestStartWaitMs(network, {
					starting: queue.length,
					running: Math.max(0, hosted - queue.length),
				});
				const slowestMs =
					lostAtMs(span.fromMs) + SLOWEST_FAILOVER_MS + waitMs + detourMs(guest, span);
				return [
					guest.name,
					{startMs: span.toMs, latestMs: Math.max(span.toMs, slowestMs), waitMs},
				] as const;
			});
		}),
	);
}

/**
 * Returns when a stall of the cluster ends at the latest. The QDevice gives no vote until it has dropped a node that fell silent, and it counts
 * from that node's last heartbeat, which may have come just before the fault.
 */
export function latestVoteMs({network, run}: Reading, stall: Span): number {
	const {cluster} = network;
	const resolved = cluster && qdeviceConfigOf(cluster);
	const fault = runTimeline(network, run).faults.findLast(({fromMs}) => fromMs < stall.toMs);
	// A node that says goodbye holds nobody up for a token's timeout.
	if (
		!cluster?.qdevice ||
		resolved?.ok !== true ||
		fault === undefined ||
		lengthOf(stall) < cluster.totem.effectiveTokenMs
	) {
		return stall.toMs;
	}
	const {device, address} = cluster.qdevice;
	const now = situationAfter(
		network,
		inTimeOrder(run.events).filter(({atMs}) => atMs < stall.toMs),
	);
	const isSilent = (from: DeviceId): boolean =>
		now.idle.has(from) ||
		droppedAddresses(network, from, now.broken.effects).includes(address) ||
		pathTo(network, {from, address}, noticedRemoval(network, now)) === null;
	const waitsForDrop = !now.idle.has(device) && memberIds(network).some(isSilent);
	const droppedMs = fault.fromMs + DEAD_PEER_HEARTBEATS * resolved.config.heartbeatMs;
	return waitsForDrop ? Math.max(stall.toMs, droppedMs) : stall.toMs;
}
