/** The failures that bring bulk traffic onto corosync's link, where that link is fast enough until then. */
import type {Network} from '../../../model/network/network.types.ts';
import {interchangeableDomains} from '../../../model/network/queries/distinct-failures.ts';
import {judgedLoadsOf} from '../../../model/workload/traffic/loads.ts';
import {
	healthyRoundTrips,
	linksInUse,
	type LoadedRoundTrip,
	worstRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import type {Caveat, CheckOutcome} from '../check.types.ts';
import {RESET_CELLS} from '../_caveats.ts';
import {requirementsFor} from '../_requirements.ts';
import {switchesOf} from '../_switches.ts';
import {misses} from './_loaded.ts';

const FILLS = 'at risk: load can fill the link';

export function loadCaveats(
	network: Network,
	outcome: Pick<CheckOutcome, 'status' | 'values'>,
): readonly Caveat[] {
	const {afterFailure, isNote, resetsNodes} = switchesOf(outcome);
	if (outcome.status !== 'fail' || afterFailure !== true || isNote === true) {
		return [];
	}
	const rings = linksInUse(network);
	const limits = requirementsFor(network, 'rtt').filter(limit =>
		rings.every(ring => !misses(healthyRoundTrips(network).get(ring) ?? null, limit)),
	);
	const isTooSlow = (trip: LoadedRoundTrip | null) => limits.some(limit => misses(trip, limit));
	const loads = judgedLoadsOf(network);
	const failures = (limits.length === 0 ? [] : interchangeableDomains(network))
		.filter(([failure = null]) =>
			rings.some(ring => isTooSlow(worstRoundTrip(network, {ring, loads, failure}))),
		)
		.flatMap(group => group.map(({id}) => id));
	return [{failures, cells: {management: FILLS, ...(resetsNodes === true && RESET_CELLS)}}];
}
