/** Whether renting the far nodes beside the others is all that it takes to end a distance. */
import {crossesInternet} from '../../../model/network/delays/crossings.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {blamedDistance} from '../../checks/latency/_distance-advice.ts';
import {ringBudgets} from '../../checks/latency/_ranges.ts';
import {type RentedApart, rentedApart} from '../../checks/latency/_rented-apart.ts';

/** Returns the nodes to move, or `null`. A way through the internet is too slow within one site too. */
export function rentalMove(network: Network): RentedApart | null {
	const staysSlow = ringBudgets(network).some(({path}) => crossesInternet(network, path));
	return staysSlow || blamedDistance(network) === null ? null : rentedApart(network);
}
