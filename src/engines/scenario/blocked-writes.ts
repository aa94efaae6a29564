/**
 * Waits for blocked writes. Nothing is logged while Ceph waits for a lost OSD, DRBD for its fence handler, or a mount for TCP's next
 * retransmission. So a quiet cluster may not have settled yet.
 */
import {followBeliefs, isQuorate} from '../interface/beliefs.ts';
import type {Engine} from '../interface/engine.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {followWorkload} from '../interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {CEPH_POOL} from '../../model/network/queries/ceph-pool.ts';
import {HANDLER_TIMEOUT_MS} from '../../model/workload/storage/drbd.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Agenda} from './agenda.ts';
import {MOUNTS_MS, silentFailoverMs} from './patience.ts';

/** Returns a function that waits for blocked writes, for as long as they may resume by themselves. It reports whether any did. */
export function watchWrites(
	engine: Engine,
	agenda: Agenda,
	network: Network,
): (untilMs: number) => Promise<boolean> {
	const workload = followWorkload();
	const beliefs = followBeliefs(memberIds(network));
	const takesWrites = (store: string, history: readonly HistoryEvent[]): boolean => {
		const clients = [...(workload.read(history).stores.get(store) ?? [])];
		const blocked = clients
			.filter(([, {state}]) => (store === CEPH_POOL ? state !== 'available' : state === 'blocked'))
			.map(([node]) => beliefs.read(history).get(node));
		// A node that is frozen or cut off is not waited for, as long as other nodes can write.
		const isOut = blocked.every(belief => belief !== undefined && !isQuorate(belief));
		return blocked.length === 0 || (isOut && blocked.length < clients.length);
	};
	return async untilMs => {
		let hasResumed = false;
		for (const [store, waitMs] of listWaits(network, engine.history())) {
			const holds = (history: readonly HistoryEvent[]): boolean => takesWrites(store, history);
			const limitMs = Math.ceil(Math.min(agenda.enactedAtMs() + waitMs, untilMs) - engine.nowMs());
			if (limitMs > 0 && !holds(engine.history())) {
				const title = `${store === CEPH_POOL ? 'Ceph' : store} takes writes`;
				hasResumed = (await agenda.waitFor({title, holds}, limitMs)) === 'met' || hasResumed;
			}
		}
		return hasResumed;
	};
}

/** Lists the stores whose writes may resume late, each with the longest wait after the last fault or repair. */
function listWaits(
	network: Network,
	history: readonly HistoryEvent[],
): readonly (readonly [store: string, waitMs: number])[] {
	const {drbd, sharedDisks} = network.workload;
	const fault = history.findLast(event => event.kind === 'fault');
	const isSilent =
		fault?.effects.some(effect => effect.kind === 'cut' && effect.mode === 'silent') === true;
	const reactionMs = (store: string): number =>
		(sharedStores(network).find(({name}) => name === store)?.reactionMs ?? 0) +
		(isSilent ? silentFailoverMs(network) : 0);
	return [
		[CEPH_POOL, reactionMs('ceph')],
		...drbd
			.filter(({fencing}) => fencing === 'resource-and-stonith')
			.map(({store}) => [store, reactionMs(store) + HANDLER_TIMEOUT_MS] as const),
		...sharedDisks
			.filter(({protection}) => protection === 'files' && fault?.action === 'heal')
			.map(({store}) => [store, reactionMs(store) + MOUNTS_MS] as const),
	];
}
