import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {reachableHosts} from '../../../model/network/queries/moved-guests.ts';

/** Returns the nodes on which some guest may run. Any other node is taken to be there only for its vote, so no repair gives it disks. */
export function workerNodes(network: Network): readonly DeviceId[] {
	const hosts = new Set(network.workload.services.flatMap(reachableHosts));
	return memberIds(network).filter(node => hosts.size === 0 || hosts.has(node));
}
