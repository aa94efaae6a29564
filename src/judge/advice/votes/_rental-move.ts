/** Decides whether a latency problem is solved by renting the distant nodes at the site of the others. */
import {crossesInternet} from '../../../model/network/delays/crossings.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {findBlamedDistance} from '../../checks/latency/_distance-advice.ts';
import {type RentedApart, findRentedApart} from '../../checks/latency/_rented-apart.ts';
import {ringBudgets} from '../../checks/latency/_round-trips.ts';

/** Returns the nodes to move, or `null` if distance is not the cause or corosync crosses the internet, which is too slow even within one site. */
export function findNodesToRentNearby(network: Network): RentedApart | null {
	const staysSlow = ringBudgets(network).some(({path}) => crossesInternet(network, path));
	return staysSlow || findBlamedDistance(network) === null ? null : findRentedApart(network);
}
