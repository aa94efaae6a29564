/** Whether a design holds anything that a verdict could be about. */
import type {Network} from '../../model/network/network.types.ts';
import {participants} from '../../model/workload/participants.ts';

/** No two servers form a cluster, or share storage or an address. */
export function hasNothingToJudge(network: Network): boolean {
	return participants(network).length < 2;
}
