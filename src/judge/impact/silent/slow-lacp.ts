/** Forecasts how guests wait for their disks while a bond with slow LACP still sends into a silent cable. */
import {uniq} from 'es-toolkit/array';
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import {slowerLacpRate} from '../../../model/network/bond-timing.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {plugsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {guestsOn, type Store} from '../../../model/workload/storage/kind.ts';
import {listBondsOn} from './watchers.ts';
import {groupBy} from '../../../core/group-by.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {UNTIL_REPAIR} from '../../../outcome/disruptions.ts';
import type {Disruption, Outcome, WithOutcome} from '../../../outcome/outcome.types.ts';
import {withoutMarks} from '../../../outcome/rows.ts';

/** LACP gives a cable up 90 s after its last frame, which may have come 30 s before the failure (IEEE 802.1AX, 6.4.4). */
export const UNTIL_SLOW_LACP = {...UNTIL_REPAIR, toMs: 60_000};

/** Adds that pause to the outcome of a lost link. The list is empty if no guest waits. */
export function forecastPauses(
	network: Network,
	cables: readonly CableId[],
	usual: WithOutcome,
): readonly Outcome[] {
	const waiting = uniq(cables.flatMap(cable => waitingGuests(network).get(cable) ?? []));
	const pauses = [...groupBy(waiting, name => guestNamed(network, name)?.storage ?? '')].map(
		([store, ids]): Disruption => ({
			subject: 'guest',
			ids,
			state: 'paused',
			...UNTIL_SLOW_LACP,
			cause: {kind: 'no-disk-path', store},
		}),
	);
	const {disruptions, unseen} = withoutMarks(usual);
	return pauses.length === 0 ? [] : [{disruptions: [...disruptions, ...pauses], unseen}];
}

export const hasStorageOnSlowLacp = (network: Network): boolean => waitingGuests(network).size > 0;

/** The names of the guests that wait, by cable. */
const waitingGuests = memoize((network: Network): ReadonlyMap<CableId, readonly string[]> => {
	const byCable = new Map<CableId, readonly string[]>();
	for (const store of sharedStores(network).filter(store => waitsForNetwork(network, store))) {
		const guests = guestsOn(network.workload, store.name);
		for (const end of store.networks.flat()) {
			const names = guests
				.filter(({server}) => server === end.device || store.dataHosts.includes(end.device))
				.map(({name}) => name);
			for (const {cable} of plugsBeneath(network, end)) {
				if (listSlowBonds(network, cable.id).length > 0) {
					byCable.set(cable.id, [...(byCable.get(cable.id) ?? []), ...names]);
				}
			}
		}
	}
	return byCable;
});

/** Ceph and file shares have no other way to their data. Multipath, DRBD and Gluster give up on one by their timers, which only a run shows. */
const waitsForNetwork = ({workload}: Network, {name}: Store): boolean =>
	name === 'ceph' ||
	workload.sharedDisks.some(({store, protection}) => store === name && protection === 'files');

export const listSlowBonds = (network: Network, cable: CableId) =>
	listBondsOn(network, cable).filter(({settings}) => slowerLacpRate(settings) === 'slow');
