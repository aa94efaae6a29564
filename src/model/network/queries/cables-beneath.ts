import type {CableId, DeviceId} from '../../../core/ids.ts';
import type {Network} from '../network.types.ts';
import {portOf} from './lookup.ts';

/** The cables of a NIC, or of the NICs in a bond or bridge. */
export function cablesBeneath(
	network: Network,
	device: DeviceId,
	name: string,
): readonly CableId[] {
	const devicePorts = network.devices.find(({id}) => id === device)?.ports ?? [];
	if (devicePorts.every(port => port.name !== name)) {
		return [];
	}
	const {cable, over} = portOf(network, {device, port: name});
	if (cable !== null) {
		return [cable];
	}
	return over?.kind === 'bond' || over?.kind === 'bridge'
		? over.ports.flatMap(port => cablesBeneath(network, device, port))
		: [];
}
