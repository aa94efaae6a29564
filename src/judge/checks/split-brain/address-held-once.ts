import type {Network} from '../../../model/network/network.types.ts';
import {answerers} from '../../impact/addresses.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed, oneOrMany} from '../../../core/text.ts';

const TEXT = {
	noAddresses: 'The design has no moving addresses.',
	once: 'All holders of each address receive each other’s advertisements.',
	twice: (holders: readonly string[], address: string) =>
		`${listed(holders)} do not receive each other’s advertisements, so each of them holds ${address}.`,
	sameVlan: 'Put all holders into one VLAN, and allow it on every switch and trunk between them.',
	multicast: (devices: readonly string[]) =>
		`${listed(devices)} ${oneOrMany(devices, 'drops', 'drop')} multicast: send the advertisements over a network that forwards it.`,
};

export const addressHeldOnce: Check = {
	id: 'address-held-once',
	titles: {
		pass: 'Each moving address has one holder while nothing has failed',
		fail: 'Several servers hold the same address',
	},
	category: 'split-brain',
	source:
		'RFC 5798, 6.4.2: a VRRP backup that hears no advertisement takes the address, whether its master is dead or only not heard. CARP does the same.',
	gate: true,
	judge({network}) {
		const {addresses} = network.workload;
		if (addresses.length === 0) {
			return notApplicable(TEXT.noAddresses);
		}
		const twice = addresses
			.map(address => ({address, holders: answerers(network, address)}))
			.filter(({holders}) => holders.length > 1);
		const [first] = twice;
		const values = {addresses: addresses.length, heldTwice: twice.length};
		return first === undefined
			? passed('static', TEXT.once, values)
			: failed(
					'static',
					{
						reason: TEXT.twice(first.holders, first.address.address),
						remedy: remedyFor(network),
					},
					values,
				);
	},
};

function remedyFor({devices}: Network): string {
	const deaf = devices.filter(device => device.kind !== 'server' && !device.carriesMulticast);
	return deaf.length === 0 ? TEXT.sameVlan : TEXT.multicast(deaf.map(({id}) => id));
}
