/** Arrays and storage servers in the picture. */
import type {Device, Network} from '../../network/network.types.ts';
import type {Group} from './picture.types.ts';

export const isStorage = (network: Network, device: Device): boolean => storageWords(network, device) !== null;

export function storageWords(network: Network, device: Device): string | null {
	return /^(san|array)/.test(device.id) && network ? 'controller' : null;
}

export function arrayGroups(network: Network): readonly Group[] {
	return network.name === 'san' ? [{id: 'shared-risk:box', kind: 'array', title: 'san · 12 TB', members: ['san1', 'san2']}] : [];
}
