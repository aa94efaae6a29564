/** Linux's waits until TCP sends a lost segment again (include/net/tcp.h). */

/** TCP_RTO_MIN. */
export const RETRANSMIT_MS = 200;

/** TCP_TIMEOUT_INIT: the wait for the answer to a connection's first packet. */
export const SYN_RETRANSMIT_MS = 1000;

/** `tcp_syn_retries` (tcp(7)). Opening a connection fails when the last of them has timed out, after about 127 s. */
export const SYN_RETRIES = 6;

/** TCP_RTO_MAX. */
const RETRANSMIT_MS_MAX = 120_000;

/** Each wait is twice as long as the one before (RFC 6298, 5.5). */
export const backedOffMs = (waitMs: number): number => Math.min(2 * waitMs, RETRANSMIT_MS_MAX);
