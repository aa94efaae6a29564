/** Waits for blocked Ceph writes. Ceph logs nothing while it waits for a lost OSD, so a quiet cluster may not have settled yet. */
import {followBeliefs, isQuorate} from '../interface/beliefs.ts';
import type {Engine} from '../interface/engine.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {followWorkload} from '../interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {CEPH_POOL} from '../../model/network/queries/ceph-pool.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Agenda} from './agenda.ts';
import {silentFailoverMs} from './patience.ts';

/**
 * Returns a function that waits for blocked writes, up to Ceph's failover time after the last fault. It reports
 * whether they resumed.
 */
export function watchWrites(
	engine: Engine,
	agenda: Agenda,
	network: Network,
): (untilMs: number) => Promise<boolean> {
	const workload = followWorkload();
	const beliefs = followBeliefs(memberIds(network));
	const failoverMs = sharedStores(network).find(({name}) => name === 'ceph')?.reactionMs ?? 0;
	const holds = (history: readonly HistoryEvent[]): boolean => {
		const clients = [...(workload.read(history).stores.get(CEPH_POOL) ?? [])];
		const blocked = clients
			.filter(([, {state}]) => state !== 'available')
			.map(([node]) => beliefs.read(history).get(node));
		// A node that is frozen or cut off is not waited for, as long as other nodes can write.
		const isOut = blocked.every(belief => belief !== undefined && !isQuorate(belief));
		return blocked.length === 0 || (isOut && blocked.length < clients.length);
	};
	return async untilMs => {
		if (holds(engine.history())) {
			return false;
		}
		const fault = engine.history().findLast(event => event.kind === 'fault');
		const isSilent =
			fault?.effects.some(effect => effect.kind === 'cut' && effect.mode === 'silent') === true;
		const endMs = agenda.enactedAtMs() + failoverMs + (isSilent ? silentFailoverMs(network) : 0);
		const limitMs = Math.ceil(Math.min(endMs, untilMs) - engine.nowMs());
		return (
			limitMs > 0 && (await agenda.waitFor({title: 'Ceph takes writes', holds}, limitMs)) === 'met'
		);
	};
}
