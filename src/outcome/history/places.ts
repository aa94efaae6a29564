/** Where a run had its guests, and which servers could use its stores. A migration is no disruption, so an outcome alone does not say that. */
import type {DeviceId} from '../../core/ids.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {type Span, inTimeOrder} from '../../engines/interface/timeline.ts';
import {
	canUse,
	followSituation,
	mayChangeStores,
	storeUsers,
} from '../../engines/readings/situation.ts';
import {heldSpans} from '../../engines/interface/guest-spans.ts';
import {isEqual} from 'es-toolkit/predicate';
import {memoizePair} from '../../core/memoize.ts';
import {partition} from 'es-toolkit/array';
import {restartedGuests} from '../../model/network/queries/moved-guests.ts';
import {sharedStoresOf} from '../../engines/interface/workload-state.ts';
import {staysByHand} from './spans/planned-outages.ts';

export type GuestStay = Span & {readonly host: DeviceId};

/** Where each guest ran, and when. */
export const listGuestStays = memoizePair(findStays);

function findStays(network: Network, run: ScenarioRun): ReadonlyMap<Guest, readonly GuestStay[]> {
	const restarted = new Set(restartedGuests(network));
	const byHand = staysByHand(network, run);
	const kind = network.cluster === null ? 'lease' : 'service';
	const staysFor = (guest: Guest): readonly GuestStay[] => {
		const all = restarted.has(guest)
			? heldSpans(run, kind, guest.name).map(({fromMs, toMs, nodes}) => ({
					fromMs,
					toMs,
					host: nodes[0] ?? null,
				}))
			: (byHand.get(guest.name) ?? [{fromMs: -Infinity, toMs: Infinity, host: guest.server}]);
		return all.flatMap(({fromMs, toMs, host}) => (host === null ? [] : {fromMs, toMs, host}));
	};
	return new Map(network.workload.services.map(guest => [guest, staysFor(guest)]));
}

/** For a time: the running servers that could use a store, and those of its users that could not. */
export type StoreUse = Span & {
	readonly usable: readonly DeviceId[];
	readonly without: readonly DeviceId[];
};

/** The use of each store, as consecutive spans. The last one has no end. */
export const listStoreUses = memoizePair(
	(network: Network, {events}: ScenarioRun): ReadonlyMap<string, readonly StoreUse[]> => {
		const stores = new Map(
			sharedStoresOf(network).map(({store}) => [store, new Array<StoreUse>()]),
		);
		const situation = followSituation(network);
		const changes = inTimeOrder(events).filter(
			(event, index) => index === 0 || mayChangeStores(event),
		);
		for (const event of changes) {
			const now = situation.see(event);
			for (const [store, uses] of stores) {
				const [usable, without] = partition(storeUsers(network, store, now), node =>
					canUse(store, node, now),
				);
				const last = uses.at(-1);
				if (!isEqual([last?.usable, last?.without], [usable, without])) {
					// A state without length, as between two reports of one instant, is dropped.
					uses.splice(
						-1,
						1,
						...(last && last.fromMs < event.atMs ? [{...last, toMs: event.atMs}] : []),
					);
					uses.push({fromMs: event.atMs, toMs: Infinity, usable, without});
				}
			}
		}
		return stores;
	},
);

/** The guests that a fault has shut down on purpose. */
export const listStoppedOnPurpose = (network: Network, run: ScenarioRun): readonly string[] =>
	[...staysByHand(network, run)].flatMap(([name, stays]) =>
		stays.some(({host}) => host === null) ? name : [],
	);
