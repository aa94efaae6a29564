/** Finds traffic without a rate limit. It keeps a queue of any size full until frames are dropped, including corosync's. */
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../network/network.types.ts';
import {judgedLoadsOf, type Load} from './loads.ts';
import {healthyRoundTrips, worstRoundTrip, type LoadedRoundTrip} from './round-trips.ts';
import {workingLinks} from '../../network/queries/unjoined-pairs.ts';
import {memoize} from '../../../core/memoize.ts';

/**
 * Finds one kind of traffic that fills all of corosync's links at once. Returns `null` if there is none or corosync
 * has priority. Storage traffic also gives `null`, because ring-and-storage reports it.
 */
export const unlimitedOnEveryLink = memoize((network: Network): LoadedRoundTrip | null => {
	const links = [...healthyRoundTrips(network)].filter(([ring]) =>
		workingLinks(network).includes(ring),
	);
	if (links.some(([, trip]) => trip === null)) {
		return null;
	}
	const found = [...groupBy(judgedLoadsOf(network), ({kind}) => kind).values()].flatMap(loads => {
		const trips = links.map(([ring]) =>
			worstRoundTrip(network, {ring, loads, failure: null, withoutBursts: true}),
		);
		return trips.every(isExposed) ? (trips[0] ?? []) : [];
	});
	const of = (...kinds: readonly Load['kind'][]) =>
		found.find(({load}) => kinds.includes(load.kind));
	// Backups and replication are named first, because the design declares them.
	return of('disks', 'rebuild') === undefined
		? (of('backup', 'replication') ?? found[0] ?? null)
		: null;
});

/** The round trip on each corosync link while a storage rebuild fills it. The list is empty if any link stays free or has priority. */
export function rebuildOnEveryLink(network: Network): readonly LoadedRoundTrip[] {
	const loads = judgedLoadsOf(network).filter(({kind}) => kind === 'rebuild');
	const trips = workingLinks(network).map(ring =>
		worstRoundTrip(network, {ring, loads, failure: null, withoutBursts: true}),
	);
	return trips.every(isExposed) ? trips.filter(trip => trip !== null) : [];
}

const isExposed = (trip: LoadedRoundTrip | null): boolean =>
	trip?.queues.some(({isPrioritised}) => !isPrioritised) === true;
