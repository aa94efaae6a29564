/** Which devices a cable joins. */
import type {CableId, DeviceId} from '../../../core/ids.ts';
import type {Cable, Network} from '../network.types.ts';
import {cableOf} from './lookup.ts';

export const endDevices = ({a, b}: Cable): readonly DeviceId[] => [a.device, b.device];

export const devicesJoinedBy = (network: Network, id: CableId): readonly DeviceId[] =>
	endDevices(cableOf(network, id));

/** The cables with at least one end at one of these devices. */
export const cablesOfDevices = (
	{cables}: Network,
	devices: readonly DeviceId[],
): readonly CableId[] =>
	cables
		.filter(({a, b}) => devices.includes(a.device) || devices.includes(b.device))
		.map(({id}) => id);
