/** Derives the runner's timeouts from the timers of the network under test. */
import {DC_DEADTIME_MS} from '../../model/cluster/pacemaker/times.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import type {CableId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import {reformMsOf, tunnelRecoveryMs} from '../readings/recovery.ts';
import {knetTimers} from '../../model/cluster/knet/timers.ts';
import {carrierDelayMs, slowerLacpRate} from '../../model/network/bond-timing.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {
	isNeverConfirmed,
	longestFenceMs,
	pendingFenceMs,
} from '../../model/network/queries/fencing.ts';
import {timeMs} from '../../model/network/times.ts';
import {leasedDisk, type LeasedDisk} from '../../model/network/queries/leases.ts';
import {cableOf, deviceOf, lookupOf, portKey} from '../../model/network/queries/lookup.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {LACP_BACK_MS, LACP_TIMEOUT_MS} from './timers/bonds.ts';
import {SPANNING_TREE_MS} from './timers/spanning-tree.ts';
import {ofKind} from '../../core/of-kind.ts';

export type Quietness = {
	/** The time without events after which a cluster counts as settled, once the timers of `timers` have run out. */
	readonly quietMs: number;
	/** The quiet time once every mesh has noticed its lost peers, so that no mesh ping has to time out. */
	readonly quietMsOnceNoticed: number;
	/** The longest silence before a guest moves, if it is not `GUESTS_MS`. */
	readonly failoverMs?: number;
};

export type Patience = Quietness & {
	/** The time without a lost token after which a complete ring counts as stable. A break shows within one token timeout. */
	readonly healthyQuietMs: number;
	/** A cluster that has not settled after this time is taken to be looping. */
	readonly settleLimitMs: number;
	/** The longest wait from a cold start or a repair until all nodes are members. */
	readonly formLimitMs: number;
	/** The longest wait for a full membership when tunnels must first notice their lost sessions. */
	readonly recoveryLimitMs: number;
	/** The longest wait from a full membership until every member has the QDevice's vote. */
	readonly everyVoteLimitMs: number;
};

/**
 * A margin for timeouts. In the lab, corosync's log has a resolution of 4 ms, and a busy host stalls for some tenths
 * of a second.
 */
const MARGIN_MS = 1000;

/** The time allowed for starting daemons, the key exchange and knet's first pongs. It is three times the measured 2.7 s. */
const START_MS = 8000;

/**
 * The time that a QDevice takes to react. qnetd's dead-peer timer is 12 s and a member's missed echo is noticed within
 * two heartbeats of 8 s (corosync-qdevice, qdevices/qnet-config.h).
 */
const QDEVICE_MS = 16_000;

/**
 * The time allowed for mounts to recover. TCP doubles its retransmission timeout, so a mount may notice a repair only
 * after the outage's length again. It drops the connection after 180 s, and reconnects at least every 32 s
 * (src/model/cluster/iscsi/initiator.ts).
 */
export const MOUNTS_MS = 90_000;

/**
 * The longest silence of Proxmox VE's HA manager between a fault and its last answer: the lock of a dead master runs out
 * (120 s), its successor tries for it (6 s), waits the fence delay for itself (60 s), and needs five rounds of 10 s to ask
 * for the dead node's lock, to get it, and to have the guest started (pve-ha-manager 5.2.0, src/PVE/HA/NodeStatus.pm and CRM.pm).
 */
export const GUESTS_MS = 120_000 + 6000 + 60_000 + 5 * 10_000;

export const failoverMsOf = ({failoverMs = GUESTS_MS}: Quietness): number => failoverMs;

export function patienceFor(
	network: Network,
	{movesGuests}: {readonly movesGuests: boolean} = {movesGuests: false},
): Patience {
	const {cluster} = network;
	const reformMs = reformMsOf(cluster);
	const qdeviceMs = (cluster?.qdevice ?? null) === null ? 0 : QDEVICE_MS;
	const failoverMs = Math.max(GUESTS_MS, reformMs + fencesMs(network));
	const guestsMs = movesGuests ? failoverMs : 0;
	const workloadMs = workloadReactionMs(network);
	const quietAfterMs = (noticedMs: number): number =>
		Math.max(
			noticedMs + reformMs + qdeviceMs,
			longestSilenceMs(network, movesGuests),
			corosyncSilenceMs(cluster),
		) + MARGIN_MS;
	const quietMs = quietAfterMs(meshRoutesMs(network));
	const formMs =
		Math.max(2 * reformMs + qdeviceMs, 2 * workloadMs) +
		2 * guestsMs +
		linksBackMs(network) +
		START_MS;
	const tunnelsMs = tunnelRecoveryMs(network);
	const keyMs = Math.max(0, ...network.overlays.map(({lateStartMsMax}) => lateStartMsMax));
	const mountsMs = waitsForTcp(network) ? MOUNTS_MS : 0;
	// Without guests, no event shows that Pacemaker has elected its controller. The real one needs 23 s on an idle host.
	const electionMs = movesGuests && movedGuests(network).length === 0 ? 2 * DC_DEADTIME_MS : 0;
	return {
		quietMs,
		quietMsOnceNoticed: quietAfterMs(0),
		failoverMs,
		healthyQuietMs:
			Math.max(cluster?.totem.effectiveTokenMs ?? 0, pathsBackMs(network), electionMs) + MARGIN_MS,
		settleLimitMs: 3 * (quietMs + guestsMs) + START_MS,
		formLimitMs: formMs + keyMs,
		recoveryLimitMs: formMs + Math.max(tunnelsMs, keyMs, mountsMs, lateFenceMs(network)),
		everyVoteLimitMs: quietMs,
	};
}

/** The time allowed for Pacemaker's fence, which may have to be ordered twice. One that always times out is not waited for. */
function fencesMs(network: Network): number {
	const fencing = network.cluster?.fencing ?? null;
	return fencing === null || isNeverConfirmed(network, fencing)
		? 0
		: 2 * longestFenceMs(network, fencing);
}

/** A delayed fence may hit a node that is back, which then has to boot. */
const lateFenceMs = (network: Network): number =>
	pendingFenceMs(network) === 0 ? 0 : pendingFenceMs(network) + timeMs(network, 'reset-time');

type Repaired = {readonly network: Network; readonly timersLeftMs: () => number};

/** The longest wait for a full membership after a repair. A tunnel may be in a long pause between two attempts to connect. */
export const fullRecoveryMs = ({timersLeftMs}: Repaired, patience: Patience): number =>
	Math.max(patience.recoveryLimitMs, timersLeftMs() + patience.formLimitMs);

/**
 * The shorter wait of a live lab without `recovery: full`. If a wait outlasts the tunnels' keepalives, its timeout counts as a failure to
 * recover. So it then has to outlast their pauses between attempts too.
 */
export function briefRecoveryMs(
	{network, timersLeftMs}: Repaired,
	{formLimitMs}: Patience,
): number {
	const tunnelsMs = tunnelRecoveryMs(network);
	return formLimitMs + (tunnelsMs > 0 && tunnelsMs <= formLimitMs ? timersLeftMs() : 0);
}

/** Whether storage keeps its TCP connections through an outage, and so notices a repair only at their next retransmission. */
const waitsForTcp = ({workload: {ceph, gluster, sharedDisks}}: Network): boolean =>
	ceph !== null || gluster.length > 0 || sharedDisks.some(({protection}) => protection === 'files');

/** The time that storage, addresses and leases need to react to a fault. */
function workloadReactionMs(network: Network): number {
	return Math.max(
		holderReactionMs(network),
		...sharedStores(network).map(store => store.reactionMs),
	);
}

function holderReactionMs({workload}: Network): number {
	// Leases that no engine runs produce no events to wait for.
	const leased = leasedDisk(workload);
	return Math.max(
		0,
		// VRRP fails over after three advertisement intervals plus the skew time (RFC 3768, 6.1).
		...workload.addresses.map(({intervalMs}) => 4 * intervalMs + 1000),
		...(leased === null ? [] : [leaseReactionMs(leased)]),
	);
}

/** A host ends its guests after eight missed operations, and a minute later their leases can move (sanlock, src/timeouts.h). */
function leaseReactionMs({ioTimeoutMs, guests}: LeasedDisk): number {
	const canMove = guests.some(({hosts}) => hosts.length > 1);
	return 10 * ioTimeoutMs + (canMove ? 75_000 : 15_000);
}

/** Returns the time until multipath uses a repaired path again. That takes a login of up to 11 s and one path check. */
function pathsBackMs({workload}: Network): number {
	const intervals = workload.sharedDisks.map(({multipath}) => multipath?.pollingIntervalMs ?? 0);
	const intervalMs = Math.max(0, ...intervals);
	return intervalMs === 0 ? 0 : 11_000 + intervalMs;
}

/**
 * Returns the longest gap between two reports of storage and addresses. A guest that others mount may return while a
 * fault lasts.
 */
function longestSilenceMs(network: Network, movesGuests: boolean): number {
	const mayReturn = movesGuests || sharedStores(network).length > 0;
	return Math.max(
		holderReactionMs(network),
		mayReturn && guestMachines(network).length > 0 ? MOUNTS_MS : 0,
		...sharedStores(network).map(({silenceMs}) => silenceMs),
	);
}

/**
 * Returns how long a relaying mesh keeps the routes of a dead member. Only after that do the others lose each other or
 * route around it (tinc.conf(5), PingInterval and PingTimeout).
 */
function meshRoutesMs({overlays}: Network): number {
	const meshes = overlays.filter(({relays}) => relays.length > 1);
	return Math.max(0, ...meshes.map(({recovery}) => recovery.peerLossNoticedMsMax));
}

/**
 * The longest of corosync's timers that a design can set beyond its token: knet's for giving up a link and for taking it
 * back, and the window after which `last_man_standing` lowers the expected votes.
 */
function corosyncSilenceMs(cluster: Cluster | null): number {
	if (cluster === null) {
		return 0;
	}
	const {transport, rings, totem, quorum} = cluster;
	const linksMs = (transport === 'knet' ? rings : []).map(({heartbeat}) => {
		const {pingIntervalMs, pingTimeoutMs, pongCount} = knetTimers(
			heartbeat,
			totem.effectiveTokenMs,
		);
		return Math.max(pingTimeoutMs + pingIntervalMs, (pongCount + 1) * pingIntervalMs);
	});
	return Math.max(...linksMs, quorum.lastManStanding ? quorum.lastManStandingWindowMs : 0);
}

/** The time from a repair until the layers below corosync forward traffic again. */
function linksBackMs(network: Network): number {
	return lowerLayersMs(network, {slow: LACP_BACK_MS, fast: LACP_BACK_MS});
}

/** The time from a failure that keeps the link up until traffic takes another path: LACP waits for three missed packets. */
export function silentFailoverMs(network: Network): number {
	return lowerLayersMs(network, LACP_TIMEOUT_MS);
}

/**
 * The failover time after a silent failure of one cable. LACP plays no part if the cable is in no bond and carries no
 * tunnel.
 */
export function silentCableFailoverMs(network: Network, id: CableId): number {
	const {a, b} = cableOf(network, id);
	const ends = [a, b];
	const mayBeBonded =
		network.overlays.length > 0 ||
		ends.every(({device}) => deviceOf(network, device).kind !== 'server') ||
		ends.some(end => lookupOf(network).masters.get(portKey(end))?.over?.kind === 'bond');
	return mayBeBonded ? silentFailoverMs(network) : lowerLayersMs(network, {slow: 0, fast: 0});
}

function lowerLayersMs(
	{devices, routing}: Network,
	lacpMs: Readonly<Record<'slow' | 'fast', number>>,
): number {
	const layers = devices.flatMap(device => [
		device,
		...device.ports.flatMap(({over}) => over ?? []),
	]);
	const bondsMs = ofKind(layers, 'bond').map(bond => {
		const [rate, delayMs] = [slowerLacpRate(bond), carrierDelayMs(bond)];
		return (rate === null ? 0 : lacpMs[rate]) + (delayMs === Infinity ? 0 : delayMs);
	});
	const hasTree = layers.some(layer => 'spanningTree' in layer && layer.spanningTree !== 'none');
	const routesMs = routing && routing.protocol !== 'static' ? routing.deadMs : 0;
	return maxOf(bondsMs, 0) + (hasTree ? SPANNING_TREE_MS : 0) + routesMs;
}
