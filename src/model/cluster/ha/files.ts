/** What HA needs of the cluster file system: files that are the same on all nodes of a partition, and locks that expire. */
import type {HaFiles, HaNode, ServiceEntry} from './ha.types.ts';
import {LOCK_LIFETIME_MS, wholeSecondsMs} from './times.ts';

export const MANAGER_LOCK = 'ha_manager_lock';

export function agentLock(node: string): string {
	return `ha_agent_${node}_lock`;
}

export function emptyFiles(): HaFiles {
	return {
		version: 0,
		locks: new Map(),
		nodes: new Map(),
		services: new Map(),
		guestCounts: new Map(),
		results: new Map(),
		restarting: new Set(),
		leaving: new Set(),
		armedState: 'armed',
		released: new Set(),
		lastUid: 0,
	};
}

export function setService(files: HaFiles, name: string, entry: ServiceEntry): void {
	count(files, files.services.get(name), -1);
	count(files, entry, 1);
	files.services.set(name, entry);
}

function count({guestCounts}: HaFiles, entry: ServiceEntry | undefined, by: number): void {
	for (const node of [entry?.node, entry?.target]) {
		if (typeof node === 'string') {
			guestCounts.set(node, (guestCounts.get(node) ?? 0) + by);
		}
	}
}

/** Changes the files; only with quorum. */
export function writeFiles(node: HaNode, change: (files: HaFiles) => void): boolean {
	if (!node.quorate()) {
		return false;
	}
	const files = node.files();
	files.version += 1;
	change(files);
	return true;
}

/** When this daemon got or renewed which lock for the last time; it is forgotten when the daemon ends. */
export type HeldLocks = Map<string, number>;

/**
 * PVE2.pm, get_pve_lock: within its lifetime a lock that this daemon had is renewed; otherwise it is made anew, or, while
 * another one's is there, asked to be taken away, which the cluster file system does once its time is over. A later
 * attempt then finds it gone.
 */
export function tryLock(node: HaNode, held: HeldLocks, lock: string): boolean {
	if (!node.quorate()) {
		return false;
	}
	const nowMs = wholeSecondsMs(node.nowMs());
	const {locks} = node.files();
	const found = locks.get(lock);
	if (nowMs - (held.get(lock) ?? -Infinity) < LOCK_LIFETIME_MS) {
		if (found?.owner !== node.name) {
			return false;
		}
		writeFiles(node, () => {
			found.renewedMs = nowMs;
		});
	} else if (found === undefined || (found.goneMs ?? Infinity) <= node.nowMs()) {
		writeFiles(node, () => locks.set(lock, {owner: node.name, renewedMs: nowMs}));
	} else {
		const sinceMs = Math.max(found.renewedMs, wholeSecondsMs(node.locksWatchedSinceMs()));
		if (nowMs - sinceMs > LOCK_LIFETIME_MS) {
			writeFiles(node, () => {
				found.goneMs ??= node.nowMs() + node.unlockMs();
			});
		}
		return false;
	}
	held.set(lock, nowMs);
	return true;
}

export function releaseLock(node: HaNode, held: HeldLocks, lock: string): void {
	if (held.delete(lock)) {
		writeFiles(node, ({locks}) => {
			if (locks.get(lock)?.owner === node.name) {
				locks.delete(lock);
			}
		});
	}
}
