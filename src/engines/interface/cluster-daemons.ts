/** Lists which of the cluster's daemons belong on a device. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {hasActiveManager} from '../../model/network/queries/moved-guests.ts';
import type {DaemonName} from './effect.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';

/** Returns corosync's daemons on a device in start order. They stop in the reverse order. */
export function clusterDaemons(
	{cluster}: Pick<Network, 'cluster'>,
	device: DeviceId,
): readonly DaemonName[] {
	const isMember = memberIds({cluster}).includes(device);
	return [
		...(cluster?.qdevice?.device === device ? (['corosync-qnetd'] as const) : []),
		...(isMember ? (['corosync'] as const) : []),
		...(isMember && cluster?.qdevice !== null ? (['corosync-qdevice'] as const) : []),
	];
}

/** Whether the design has an HA manager on this device, even if the engine cannot run one. */
export function isHaManaged(
	network: Pick<Network, 'cluster' | 'workload'>,
	device: DeviceId,
): boolean {
	return memberIds(network).includes(device) && hasActiveManager(network);
}
