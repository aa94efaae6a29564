/** Which icon stands for which part, in the report and in the studio. */
import type {Device, Network} from '../../model/network/network.types.ts';
import type {Icon} from './picture.types.ts';
import {isForwardingServer, isMember} from './sides.ts';
import {isStorage} from './storage.ts';

export function iconOf(network: Network, device: Device): Icon {
	if (device.kind === 'switch') {
		return 'switch';
	}
	if (device.kind === 'router') {
		return device.scope === 'internet' ? 'internet' : 'provider';
	}
	if (isMember(device)) {
		return 'node';
	}
	if (device.isFirewall) {
		return 'firewall';
	}
	if (network.cluster?.qdevice?.device === device.id) {
		return 'qdevice';
	}
	if (isStorage(network, device)) {
		return 'storage';
	}
	if (isForwardingServer(device)) {
		return 'router';
	}
	const hasUsers = network.workload.services.some(
		({users}) => users?.at.includes(device.id) === true,
	);
	return hasUsers ? 'users' : 'server';
}
