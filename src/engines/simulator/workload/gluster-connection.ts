/** A client's TCP connection to one brick: when it sends again, when it is dropped, and when it is opened anew. */
import type {Prng} from '../../../core/prng.ts';
import {SYN_RETRIES} from '../../../model/cluster/tcp.ts';
import {stallMsMax} from '../../../model/workload/storage/gluster.ts';
import {
	type Backoff,
	hasArpFailed,
	hasRetransmitted,
	startBackoff,
	startOpening,
	type TcpPath,
} from './backoff.ts';

export type BrickConnection = {
	readonly path: TcpPath;
	connected: boolean;
	/** When the oldest unanswered request was sent. */
	waitingSinceMs: number | null;
	/** The retransmissions of the last request that was lost. */
	lost: Backoff | null;
	/** The attempt to connect that is under way. */
	opening: {readonly backoff: Backoff; retries: number} | null;
};

export const createConnection = (path: TcpPath): BrickConnection => ({
	path,
	connected: false,
	waitingSinceMs: null,
	lost: null,
	opening: null,
});

export function markConnected(connection: BrickConnection): void {
	connection.connected = true;
	connection.lost = null;
	connection.opening = null;
}

/**
 * How long a request to a silent brick waits. That depends on when the client last pinged, which a real mount's age leaves to chance.
 * With an odd seed it has just done so, which is the longest wait.
 */
export function drawDropMs(pingTimeoutMs: number, seed: number, prng: Prng): number {
	return stallMsMax(pingTimeoutMs) - (seed % 2 === 0 ? prng.below(pingTimeoutMs) : 0);
}

/** Begins an attempt to connect, unless one is under way (rpc/rpc-transport/socket/src/socket.c, socket_connect). */
export function beginsToOpen(connection: BrickConnection): boolean {
	const {path, connected, opening, lost} = connection;
	if (connected || opening !== null) {
		return false;
	}
	connection.opening = {backoff: startOpening(path, lost), retries: 0};
	return true;
}

/** Returns what the connection's timers have done since the last call. */
export function advanceConnection(
	connection: BrickConnection,
	dropsAfterMs: number,
): 'drops' | 'repeats-request' | 'repeats-opening' | null {
	const {path, opening, waitingSinceMs: sinceMs} = connection;
	const {nowMs} = path.world;
	if (opening !== null) {
		if (!hasRetransmitted(opening.backoff)) {
			return null;
		}
		opening.retries += 1;
		if (opening.retries > SYN_RETRIES || hasArpFailed(opening.backoff)) {
			connection.opening = null;
		}
		return connection.opening === null ? null : 'repeats-opening';
	}
	if (sinceMs === null) {
		return null;
	}
	if (nowMs - sinceMs >= dropsAfterMs) {
		return 'drops';
	}
	connection.lost ??= startBackoff(path, sinceMs);
	return hasRetransmitted(connection.lost) ? 'repeats-request' : null;
}
