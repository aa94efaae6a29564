/** Names the interface that has a port's addresses in its container, on any kind of device. */
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {deviceOf, portOf} from '../../../model/network/queries/lookup.ts';
import {addressedInterface} from './server-steps.ts';
import {SWITCH_BRIDGE} from './switch-steps.ts';

export function labInterfaceOf(network: Network, ref: PortRef): string {
	const device = deviceOf(network, ref.device);
	switch (device.kind) {
		case 'switch':
			return SWITCH_BRIDGE;
		case 'server':
			return addressedInterface(network, device, portOf(network, ref));
		case 'router':
			return ref.port;
	}
}
