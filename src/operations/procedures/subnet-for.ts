import type {Network, InterfaceAddress} from '../../model/network/network.types.ts';
import {portOf} from '../../model/network/queries/lookup.ts';
import {isInSubnet, subnetOf} from '../../model/network/subnet.ts';
import type {StackEnd} from '../../model/network/workload.types.ts';
import {addressesOf} from './servers.ts';

/** Returns the smallest subnet with all these addresses, which on a routed mesh is larger than each interface's. */
export function subnetFor(network: Network, ends: readonly StackEnd[]): string | null {
	const [firstAddress] = ends.slice(0, 1).flatMap(end => portOf(network, end).addresses);
	return firstAddress === undefined
		? null
		: (subnetAround(firstAddress, addressesOf(ends)) ?? null);
}

/** Widens the subnet of `base` until it holds all these addresses. */
export const subnetAround = (
	base: InterfaceAddress,
	addresses: readonly string[],
): string | undefined =>
	Array.from({length: base.prefixLength + 1}, (_, shorter) =>
		subnetOf({...base, prefixLength: base.prefixLength - shorter}),
	).find(subnet => addresses.every(address => isInSubnet(address, subnet)));
