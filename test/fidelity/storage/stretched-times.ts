/** Reads from a raw history how long a fault kept the clients of a stretched Ceph from writing. */
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {CEPH_POOL} from '../../../src/model/network/queries/ceph-pool.ts';
import {momentsOf} from '../timed/fault.ts';
import type {Times} from '../timed/timed.types.ts';
import {waitsIn} from './times.ts';

/** The lab's client does not report a write that is answered within this time. */
const UNSEEN_MS = 2000;

/**
 * Only the waits of clients whose node kept running count, because those of the others depend on how fast a container starts.
 * Either room may win an election, so `stall` is the longest wait of the client that fares best, and `stall at the return` its longest that began
 * after the repair. `all write` is the time from the repair until no client waits, and `whole` until the pool counts on every OSD again.
 */
export function stretchedTimes(events: readonly HistoryEvent[]): Times {
	const {startMs, repairMs, endMs} = momentsOf(events);
	const writes = events
		.filter(event => event.kind === 'storage')
		.filter(({store}) => store === CEPH_POOL);
	const stopped = new Set<string>(
		events.flatMap(event =>
			event.kind === 'device' && event.state !== 'running' ? event.device : [],
		),
	);
	const waits = waitsIn(
		writes.filter(({node}) => !stopped.has(node)),
		endMs,
	).filter(({fromMs, toMs}) => toMs > startMs && toMs - fromMs > UNSEEN_MS);
	const longestMs = (client: string, sinceMs: number): number =>
		Math.max(
			0,
			...waits
				.filter(({node, fromMs}) => node === client && fromMs >= sinceMs)
				.map(({fromMs, toMs}) => toMs - Math.max(fromMs, startMs)),
		);
	const [best = ''] = [...new Set(writes.map(({node}) => node))]
		.filter(node => !stopped.has(node))
		.sort((one, other) => longestMs(one, 0) - longestMs(other, 0));
	const reports = writes.filter(({node, state}) => node === best && state === 'available');
	const osdCount = Math.max(...reports.map(({members}) => members.length));
	const lastShort = reports.findLastIndex(({members}) => members.length < osdCount);
	const wholeMs = Math.min(reports[lastShort + 1]?.atMs ?? endMs, endMs);
	return {
		stall: longestMs(best, 0) / 1000,
		'stall at the return': longestMs(best, repairMs) / 1000,
		'all write': Math.max(0, ...waits.map(({toMs}) => toMs - repairMs)) / 1000,
		whole: Math.max(0, wholeMs - repairMs) / 1000,
	};
}
