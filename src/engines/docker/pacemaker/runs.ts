/** Where the lab runs Pacemaker: sbd needs a watchdog device, which containers lack, and Pacemaker refuses to count on one without. */
import type {DeviceId} from '../../../core/ids.ts';
import {clusterDaemons, isHaManaged} from '../../interface/cluster-daemons.ts';
import type {DaemonName} from '../../interface/effect.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {runsPacemaker} from '../../../model/network/queries/needed-daemons.ts';

/** Returns the cluster daemons that the lab runs on a device, in start order. They stop in reverse. */
export function labClusterDaemons(network: Network, device: DeviceId): readonly DaemonName[] {
	const daemons = clusterDaemons(network, device);
	return runsPacemaker(network) && isHaManaged(network, device)
		? [...daemons, 'pacemaker']
		: daemons;
}
