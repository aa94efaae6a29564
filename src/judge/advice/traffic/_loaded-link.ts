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
import {corosyncLinks} from '../../checks/_network.ts';

/** Returns the round trip under load on the link in use, or else on the first loaded link that corosync may fall back to. */
export function loadedTrip(network: Network): LoadedRoundTrip | null {
	const trips = linksByPriority(corosyncLinks(network)).flatMap(
		ring => healthyRoundTrips(network).get(ring) ?? [],
	);
	return roundTripInUse(network) ?? trips[0] ?? null;
}

/** Whether one of these corosync links, by default of all, runs over these interfaces on each node among them. */
export function hasLinkOn(
	network: Network,
	ends: readonly PortRef[],
	links = corosyncLinks(network),
): boolean {
	return links.some(({addresses}) => {
		const onNodes = ends.flatMap(({device, port}) =>
			addresses.filter(end => end.device === device).map(end => end.port === port),
		);
		return onNodes.length > 0 && onNodes.every(Boolean);
	});
}

/** Whether corosync prefers a link on these interfaces. No repair moves bulk traffic there. */
export const isPreferredLink = (network: Network, ends: readonly PortRef[]): boolean =>
	hasLinkOn(network, ends, linksInUse(network));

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
