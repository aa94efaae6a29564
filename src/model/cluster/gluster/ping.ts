/**
 * When a client drops a silent brick (rpc/rpc-lib/src/rpc-clnt-ping.c). It pings one `network.ping-timeout` after the last ping's answer,
 * and waits as long again for this one's. So a write waits for one to two timeouts, whichever part of the first is left.
 */

export const stallMsMax = (pingTimeoutMs: number): number => 2 * pingTimeoutMs;

/** The longest timeout that keeps a stall below the limit, in the whole seconds that Gluster takes. */
export const pingTimeoutBelowMs = (stallMs: number): number =>
	1000 * Math.max(1, Math.ceil(stallMs / stallMsMax(1000)) - 1);

type Silence = {
	readonly sinceMs: number;
	/** Any earlier time at which the brick answered a ping. */
	readonly pingedMs: number;
};

export function dropsAtMs(pingTimeoutMs: number, {sinceMs, pingedMs}: Silence): number {
	return sinceMs + stallMsMax(pingTimeoutMs) - ((sinceMs - pingedMs) % pingTimeoutMs);
}
