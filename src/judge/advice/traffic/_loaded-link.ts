/** What the repairs for a loaded corosync link start from. */
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import type {TrafficKind} from '../../../model/network/traffic.types.ts';
import {
	healthyRoundTrips,
	linksByPriority,
	linksInUse,
	roundTripInUse,
	type LoadedRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {portsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';

/** Returns the round trip under load on the link in use, or else on the first loaded link that corosync may fall back to. */
export function loadedTrip(network: Network): LoadedRoundTrip | null {
	const trips = linksByPriority(network.cluster?.rings ?? []).flatMap(
		ring => healthyRoundTrips(network).get(ring) ?? [],
	);
	return roundTripInUse(network) ?? trips[0] ?? null;
}

/** Whether corosync prefers a link on this interface. No repair moves bulk traffic there. */
export const isPreferredLink = (network: Network, port: string): boolean =>
	linksInUse(network).some(({over}) => over === port);

/** Whether storage traffic passes the NICs beneath these interfaces. No repair makes corosync prefer such a link. */
export function carriesStorage(network: Network, ends: readonly PortRef[]): boolean {
	const cablesUnder = (end: PortRef) =>
		portsBeneath(network, end).flatMap(({cable}) => cable ?? []);
	const busy = new Set(
		sharedStores(network)
			.flatMap(({networks}) => networks.flat())
			.flatMap(cablesUnder),
	);
	return ends.flatMap(cablesUnder).some(cable => busy.has(cable));
}

/** Returns the kinds of traffic that delay this round trip. */
export function kindsIn(trip: LoadedRoundTrip | null): readonly TrafficKind[] {
	return [...new Set(trip?.load.flows.map(({kind}) => kind))];
}
