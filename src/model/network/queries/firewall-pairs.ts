/** Addresses that guests have as their gateway, and that move between machines with a line to the outside. */
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../network.types.ts';
import type {FloatingAddress} from '../workload.types.ts';
import {deviceOf, hasPort} from './lookup.ts';
import {accessOf, differentlyAttached} from './users.ts';

export type FirewallPair = {
	readonly inside: FloatingAddress;
	/** Each holder's interface with its default gateway. */
	readonly outside: readonly PortRef[];
	readonly sharesOneLine: boolean;
	/** What moves between the outside interfaces. */
	readonly outsideAddress: FloatingAddress | undefined;
};

export const firewallPairs = memoize((network: Network): readonly FirewallPair[] => {
	const {addresses, services} = network.workload;
	const gateways = (addresses.length === 0 ? [] : differentlyAttached(services))
		.flatMap(guest => accessOf(network, guest, guest.server).attachments)
		.flatMap(({gateway}) => (gateway?.kind === 'address' ? gateway.address : []));
	return addresses
		.filter(({name}) => gateways.includes(name))
		.map(inside => pairOf(network, inside))
		.filter(({inside, outside}) => outside.length === inside.holders.length);
});

function pairOf(network: Network, inside: FloatingAddress): FirewallPair {
	const outside = inside.holders.flatMap(({device, port}) =>
		deviceOf(network, device)
			.ports.filter(({name, gateway}) => name !== port && gateway !== null)
			.slice(0, 1)
			.map(({name}) => ({device, port: name})),
	);

	return {
		inside,
		outside,
		sharesOneLine: network.segments.some(({ports}) => outside.every(port => hasPort(ports, port))),
		outsideAddress: network.workload.addresses.find(({holders}) =>
			holders.every(holder => hasPort(outside, holder)),
		),
	};
}
