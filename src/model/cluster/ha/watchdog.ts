/**
 * watchdog-mux: one device for several clients. It keeps the device quiet as long as every client speaks, and never closes
 * it, so that a machine on which no process runs any more is reset as well.
 */
import type {WatchdogClient} from './ha.types.ts';
import {WATCHDOG_CLIENT_MS, WATCHDOG_DEVICE_MS, WATCHDOG_POLL_MS, wholeSecondsMs} from './times.ts';

export type Watchdog = {
	/** When each client last fed the watchdog. One that has closed it is not listed. */
	readonly fedMs: Map<WatchdogClient, number>;
	/** When a client died without a word or was silent for too long: the device is fed no more after that. `null`: none has. */
	brokenMs: number | null;
	/** Since when the multiplexer itself stands still; `null`: it does not. */
	frozenMs: number | null;
};

export function createWatchdog(): Watchdog {
	return {fedMs: new Map(), brokenMs: null, frozenMs: null};
}

export function feedWatchdog(watchdog: Watchdog, client: WatchdogClient, nowMs: number): void {
	noteSilence(watchdog, nowMs);
	watchdog.fedMs.set(client, nowMs);
}

/** Closes a client's connection in order, and returns whether it had one. */
export function closeWatchdog(watchdog: Watchdog, client: WatchdogClient, nowMs: number): boolean {
	noteSilence(watchdog, nowMs);
	return watchdog.fedMs.delete(client);
}

/** Records that a client has been silent for too long. The multiplexer has then given up for good (`update_watchdog`), and exits at the next message. */
function noteSilence(watchdog: Watchdog, nowMs: number): void {
	const sinceMs = givenUpMs(watchdog);
	if (sinceMs < nowMs) {
		watchdog.brokenMs ??= Math.min(nowMs, sinceMs + WATCHDOG_POLL_MS);
	}
}

/** The multiplexer's first look at which a client has been silent for more whole seconds than it allows. */
function givenUpMs({fedMs}: Watchdog): number {
	if (fedMs.size === 0) {
		return Infinity;
	}
	const lastFedMs = Math.max(...fedMs.values());
	const overdueMs = wholeSecondsMs(Math.min(...fedMs.values())) + WATCHDOG_CLIENT_MS + 1000;
	const polls = Math.max(1, Math.ceil((overdueMs - lastFedMs) / WATCHDOG_POLL_MS));
	return lastFedMs + polls * WATCHDOG_POLL_MS;
}

/**
 * When the device resets the machine if nothing else happens; `Infinity`: never. Linux feeds a device once more when its owner
 * ends without disarming it (watchdog_dev.c, watchdog_release).
 */
export function resetDueMs(watchdog: Watchdog): number {
	const {brokenMs, frozenMs} = watchdog;
	const endMs = givenUpMs(watchdog) + WATCHDOG_POLL_MS;
	return Math.min(brokenMs ?? Infinity, frozenMs ?? Infinity, endMs) + WATCHDOG_DEVICE_MS;
}
