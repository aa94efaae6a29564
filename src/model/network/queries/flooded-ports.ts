/** Which ports of a switch a search has to follow. Most lead to a server that passes nothing on. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Device, Network} from '../network.types.ts';
import {deviceOf, lookupOf, portKey} from './lookup.ts';
import {bridgedPorts} from './masters.ts';

export const floodedPorts = memoize((device: Device) => bridgedPorts(device));

/** Returns the ports behind which the target or a loop may be, in the device's order. Without a target, only loops count. */
export function portsTowards(
	network: Network,
	device: Device,
	target: DeviceId | null,
): readonly string[] {
	const known = cacheOf(network).get(device.id);
	let ports = known?.get(target);
	if (ports === undefined) {
		const {plugs} = lookupOf(network);
		ports = floodedPorts(device).filter(port => {
			const far = plugs.get(portKey({device: device.id, port}))?.to.device;
			return far === undefined || far === target || passesFramesOn(deviceOf(network, far));
		});
		known?.set(target, ports);
	}
	return ports;
}

const cacheOf = memoize(
	({devices}: Network) =>
		new Map(devices.map(({id}) => [id, new Map<DeviceId | null, readonly string[]>()])),
);

/** Whether a device forwards frames. A server does if it has a bridge over several ports; a bridge over a single bond does not count. */
export const passesFramesOn = ({kind, ports}: Device): boolean =>
	kind !== 'server' || ports.some(({over}) => over?.kind === 'bridge' && over.ports.length > 1);
