/**
 * A ring whose messages do not arrive keeps its quorum while the token still goes round, as under blocked multicast. It
 * falls apart only after 2500 rotations (totemsrp.c, fail_to_recv_const), so its quorum says nothing until then.
 */
import type {HistoryEvent} from '../interface/history.types.ts';
import {ofKind} from '../../core/of-kind.ts';

/** A ring that is stuck retransmits with every rotation of the token. A lossy cable causes only a few in this time. */
const STUCK = {count: 20, withinMs: 10_000};

/** Returns the time of the last of these retransmissions if they came so often that the ring was stuck, or else `null`. */
export function stuckUntilMs(events: readonly HistoryEvent[]): number | null {
	const retransmits = ofKind(events, 'retransmit');
	const [first, last] = [retransmits.at(-STUCK.count), retransmits.at(-1)];
	return first !== undefined && last !== undefined && last.atMs - first.atMs <= STUCK.withinMs
		? last.atMs
		: null;
}

/** A stuck ring retransmits at least this often: a held token is released before the default token timeout of 3 s. */
const PAUSE_MS_MAX = 3000;

/** Whether the present membership is stuck at this moment. */
export function isRetransmitting(events: readonly HistoryEvent[], nowMs: number): boolean {
	const since = events.findLastIndex(({kind}) => kind === 'membership' || kind === 'fault');
	return nowMs - (stuckUntilMs(events.slice(since + 1)) ?? -Infinity) <= PAUSE_MS_MAX;
}
