/**
 * What a host's ARP cache does when a peer's tap comes back with a new MAC address. Unicast goes to the old one until the kernel gives that
 * entry up, or until the peer sends an ARP request of its own. A corosync on `udp` only multicasts until it gets a token, so it sends none.
 *
 *   reachable ──15 to 45 s──▶ stale ──a packet is sent, 5 s──▶ three probes, 1 s apart ──▶ failed: the next packet asks everybody
 *
 * Sources: net/core/neighbour.c, neigh_timer_handler; the defaults of arp(7). UDP never confirms an entry.
 */
import type {Prng} from '../../../core/prng.ts';
import type {Host, TunnelPort} from './host.ts';

/** `base_reachable_time`, `delay_first_probe_time`, and `ucast_solicit` times `retrans_time`. */
const REACHABLE_MS = 30_000;
const FIRST_PROBE_DELAY_MS = 5000;
const PROBING_MS = 3000;

/** `mcast_solicit` times `retrans_time`: without an entry, the kernel asks for so long, and then ends an attempt to connect. */
export const ARP_FAILS_MS = 3000;

/** How long an entry stays reachable after it was last confirmed. */
export const drawReachableMs = (prng: Prng): number => REACHABLE_MS * (0.5 + prng.next());

/** The time from the first packet that uses a stale entry until that has failed. */
export const STALE_TO_FAILED_MS = FIRST_PROBE_DELAY_MS + PROBING_MS;

export type ArpCache = {readonly entries: Map<Host, ArpEntry>; readonly prng: Prng};

type ArpEntry = {
	/** The interface whose address it holds. */
	readonly port: TunnelPort;
	readonly resolvedMs: number;
	usedMs: number;
	/** These are set once the interface is gone. */
	reachableUntilMs?: number;
	failsAtMs?: number;
};

type Packet = {
	readonly peer: Host;
	/** The peer's interface now. It is `null` while it is gone, and `undefined` if it is one that always exists. */
	readonly port: TunnelPort | null | undefined;
	readonly atMs: number;
};

/** Notes a unicast packet, and returns whether it leaves with the peer's present MAC address. */
export function resolves({entries, prng}: ArpCache, {peer, port, atMs}: Packet): boolean {
	const entry = entries.get(peer);
	if (entry !== undefined && entry.port === port) {
		entry.usedMs = atMs;
		return true;
	}
	// As in the lab, the minutes of a boot let the neighbours forget the old address.
	const isStale = entry?.port.powerCycles === peer.powerCycles && port?.hasSentArp !== true;
	if (isStale && isStillUsed(entry, atMs, prng)) return false;
	if (port?.hasMac === true) entries.set(peer, {port, resolvedMs: atMs, usedMs: atMs});
	return true;
}

/** Whether a packet for a peer whose interface has been replaced, or is gone, still goes to the old address. */
function isStillUsed(entry: ArpEntry, atMs: number, prng: Prng): boolean {
	entry.reachableUntilMs ??= reachableUntilMs(entry, drawReachableMs(prng));
	if (atMs >= entry.reachableUntilMs - FIRST_PROBE_DELAY_MS) {
		entry.failsAtMs ??= Math.max(atMs, entry.reachableUntilMs) + STALE_TO_FAILED_MS;
	}
	return atMs < (entry.failsAtMs ?? Infinity);
}

/** While the peer answered, each first probe renewed the entry. */
function reachableUntilMs({resolvedMs, usedMs}: ArpEntry, reachableMs: number): number {
	const sinceRenewalMs = (usedMs - resolvedMs) % (reachableMs + FIRST_PROBE_DELAY_MS);
	return usedMs - sinceRenewalMs + reachableMs;
}
