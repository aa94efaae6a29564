/**
 * When a storage daemon's TCP connection tries again while its path is down. After a repair, nothing moves until then.
 *
 *   lost ─ 0.2 s ─ 0.4 s ─ 0.8 s ─ … ─ up to 2 min, unless ARP for the peer fails first
 *
 * Once ARP fails, the kernel reports each segment as undeliverable. That undoes the last doubling (RFC 6069; net/ipv4/tcp_ipv4.c,
 * tcp_ld_RTO_revert), and ends an attempt to connect. ARP does not fail while one direction of the path works, or behind a router.
 */
import {blockOn} from '../hosts/firewall.ts';
import type {Prng} from '../../../core/prng.ts';
import {backedOffMs, RETRANSMIT_MS, SYN_RETRANSMIT_MS} from '../../../model/cluster/tcp.ts';
import {overlayOf} from '../../../model/network/queries/lookup.ts';
import {routeOf} from '../../../model/network/queries/routes.ts';
import type {Host} from '../hosts/host.ts';
import {drawReachableMs, STALE_TO_FAILED_MS} from '../hosts/stale-arp.ts';
import {endAt, isDropped, isLinked, isParted} from '../net/fabric.ts';
import {isWayOpen} from '../net/way.ts';
import type {World} from '../world.ts';

export type TcpEnd = {readonly host: Host; readonly address: string};

/** One direction of a connection. */
export type TcpPath = {
	readonly world: World;
	readonly from: TcpEnd;
	readonly to: TcpEnd;
	readonly prng: Prng;
};

/** The sender's ARP entry for a silent peer. Only a packet that uses it once it is stale makes the kernel test it. */
type ArpEntry = {readonly staleMs: number; failedMs: number | null};

export type Backoff = {
	readonly path: TcpPath;
	readonly entry: ArpEntry;
	waitMs: number;
	dueMs: number;
};

/** The kernel's timer wheel lets a timer fire late by up to this share of its delay (kernel/time/timer.c). */
const TIMER_SLACK_RATIO = 1 / 8;

/** The size of a small message with its headers. */
const SEGMENT_BYTES = 400;

/** Starts the retransmissions of a segment that was lost. */
export function startBackoff(path: TcpPath, lostMs: number): Backoff {
	const entry = {staleMs: lostMs + drawReachableMs(path.prng), failedMs: null};
	return {path, entry, waitMs: RETRANSMIT_MS, dueMs: lostMs + RETRANSMIT_MS};
}

/** Starts the retransmissions of a new connection's first packet. `before` are those of the connection that it replaces. */
export function startOpening(path: TcpPath, before: Backoff | null): Backoff {
	const {nowMs} = path.world;
	// Without an earlier connection the sender is taken to have no ARP entry for the peer, which is the same as one that has failed.
	const entry = before?.entry ?? {staleMs: nowMs, failedMs: nowMs};
	return {path, entry, waitMs: SYN_RETRANSMIT_MS, dueMs: nowMs + SYN_RETRANSMIT_MS};
}

/** Whether TCP has sent the segment again since the last call. */
export function hasRetransmitted(backoff: Backoff): boolean {
	const {path, entry} = backoff;
	const {world, from, to, prng} = path;
	const isDue = world.nowMs >= backoff.dueMs;
	// A frozen host's sockets keep what arrives, even for its tunnel. It answers that when it thaws, and the waits begin anew.
	if (isDue && (from.host.frozen || to.host.frozen)) {
		backoff.waitMs = RETRANSMIT_MS;
		backoff.dueMs = world.nowMs + RETRANSMIT_MS;
	}
	while (world.nowMs >= backoff.dueMs) {
		if (backoff.dueMs >= entry.staleMs) {
			entry.failedMs ??= backoff.dueMs + STALE_TO_FAILED_MS;
		}
		backoff.waitMs = hasArpFailed(backoff) ? backoff.waitMs : backedOffMs(backoff.waitMs);
		backoff.dueMs += backoff.waitMs * (1 + TIMER_SLACK_RATIO * prng.next());
	}
	return isDue;
}

export function hasArpFailed({path: {world, from, to}, entry}: Backoff): boolean {
	const {network, fabric} = world;
	const route = routeOf(network, from.host.server.id, to.address);
	// Without a route, or through a gateway, the sender does not ask for the peer's MAC address.
	if (route?.gateway !== null) {
		return false;
	}
	const {name, overlay} = route.port;
	// A tunnel that carries multicast is on layer 2 and uses ARP. One on layer 3, such as WireGuard, does neither.
	const usesArp = overlay === null || overlayOf(network, overlay).carriesMulticast;
	// A port that loses its link forgets its neighbours at once.
	const hasEntry =
		world.nowMs < (entry.failedMs ?? Infinity) && isLinked(fabric, endAt(from.host.device, name));
	// A firewall rule (`isDropped`) and a lost route (`isParted`) stop IP packets only, so ARP counts as passing under them.
	const passesArp = (end: TcpEnd, other: TcpEnd): boolean =>
		reaches(world, end, other) ||
		isDropped(fabric, end.host.device, other.address) ||
		isParted(fabric, end.host.device, other.host.device);
	return usesArp && !hasEntry && !passesArp(from, to) && !passesArp(to, from);
}

/** Whether a segment gets there, and its acknowledgement back. */
export const carriesTcp = (world: World, end: TcpEnd, other: TcpEnd): boolean =>
	reaches(world, end, other) && reaches(world, other, end);

/** Whether a path carries a connection to a daemon. A rule that rejects it answers at once, as a closed port does. */
export const reachesDaemon = ({world, from, to}: TcpPath, daemon: string): boolean =>
	carriesTcp(world, from, to) &&
	blockOn(world, {from: from.host.server.id, to: to.host.server.id, daemon, protocol: 'tcp'}) !==
		'drop';

export const reaches = (world: World, from: TcpEnd, to: TcpEnd): boolean =>
	from.host === to.host ||
	isWayOpen(world.router.unicast(from.host.device, to.address), SEGMENT_BYTES);
