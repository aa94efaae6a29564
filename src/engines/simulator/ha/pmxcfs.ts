/**
 * How long a write to Proxmox VE's cluster file system takes, and whether it succeeds (pve-cluster 9.1.6: dfsm.c, dcdb.c).
 *
 * A write is a message to the whole ring, and returns when that comes back. It waits while the token is missing, while a new ring
 * forms, and while corosync synchronises its services. The message is only sent where packets get lost by chance: elsewhere the
 * state of the ring tells when it would come back.
 */
import {runInMainLoop} from '../hosts/corosync.ts';
import type {Corosync, Watcher} from '../hosts/corosync.types.ts';
import {sendPayload} from '../hosts/payload.ts';
import {isRingLossy, ringCarries} from '../hosts/ring-carries.ts';
import type {World} from '../world.ts';

/** dfsm_send_message_full: corosync takes no message while it synchronises, and is asked 100 times, 100 ms apart. */
const SEND_RETRIES_MS = 10_000;

/** A write that comes back without quorum makes pmxcfs leave its group (dcdb_deliver). It was measured to be back after this time. */
const REJOIN_MS = 6000;

/** About the size of a lock's renewal. */
const MESSAGE_BYTES = 100;

/** A write in progress. The caller polls it until it no longer returns `waits`. */
export type Write = () => 'waits' | 'written' | 'failed';

export type Pmxcfs = {
	readonly startWrite: () => Write;
	/** Set during an HA round whose first write has failed. The node then acts as if it had no quorum. */
	isRefusing: boolean;
};

export function createPmxcfs(world: World, corosync: () => Corosync | undefined): Pmxcfs {
	let rejoinedMs = -Infinity;
	let count = 0;
	/** The ring's state, cached for one event. Finding it out asks every member, and a round makes several writes within an event. */
	let seen = {eventCount: -1, isLossy: false, carries: false};
	const ringNow = (ring: Corosync): typeof seen => {
		if (seen.eventCount !== world.eventCount) {
			seen = {eventCount: world.eventCount, isLossy: isRingLossy(ring), carries: ringCarries(ring)};
		}
		return seen;
	};
	const startWrite = (): Write => {
		const ring = corosync();
		if (ring?.quorum.quorate !== true || world.nowMs < rejoinedMs) {
			return () => 'failed';
		}
		const givenUpMs = world.nowMs + SEND_RETRIES_MS;
		let hasReturned: (() => boolean) | null = null;
		return () => {
			if (ring.gone) {
				return 'failed';
			}
			if (hasReturned === null && ring.sync.stage !== 'done') {
				return world.nowMs < givenUpMs ? 'waits' : 'failed';
			}
			hasReturned ??= ringNow(ring).isLossy
				? send(ring, String((count += 1)).padEnd(MESSAGE_BYTES))
				: () => ring.sync.stage === 'done' && ringNow(ring).carries;
			if (!ring.quorum.quorate) {
				rejoinedMs = world.nowMs + REJOIN_MS;
				return 'failed';
			}
			return hasReturned() ? 'written' : 'waits';
		};
	};
	return {startWrite, isRefusing: false};
}

/** Sends a message to the ring. Returns a function that says whether it has come back. */
function send(ring: Corosync, text: string): () => boolean {
	const watcher: Watcher = {
		delivered: (from, delivered) => {
			if (from === ring.nodeid && delivered === text) {
				ring.watchers.delete(watcher);
			}
		},
	};
	ring.watchers.add(watcher);
	runInMainLoop(ring, ring.world.nowMs, () => {
		sendPayload(ring, {kind: 'application', text});
	});
	return () => !ring.watchers.has(watcher);
}
