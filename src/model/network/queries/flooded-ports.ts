/** Which ports of a switch a search has to follow. Most lead to a server that passes nothing on. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import type {Device, Network} from '../network.types.ts';
import {deviceOf, plugAt} from './lookup.ts';
import {bridgedPorts} from './masters.ts';

export const floodedPorts = memoize((device: Device) => bridgedPorts(device));

/** Returns the ports behind which the target or a loop may be, in the device's order. Without a target, only loops count. */
export const portsTowards = (
	network: Network,
	device: Device,
	target: DeviceId | null,
): readonly string[] => knownPorts(network)(device)(target);

const knownPorts = memoize((network: Network) =>
	memoize((device: Device) =>
		memoizeByKey((target: DeviceId | null) =>
			floodedPorts(device).filter(port => {
				const far = plugAt(network, {device: device.id, port})?.to.device;
				return far === undefined || far === target || passesFramesOn(deviceOf(network, far));
			}),
		),
	),
);

/** Whether a device forwards frames. A server does if it has a bridge over several ports; a bridge over a single bond does not count. */
export const passesFramesOn = ({kind, ports}: Device): boolean =>
	kind !== 'server' || ports.some(({over}) => over?.kind === 'bridge' && over.ports.length > 1);
