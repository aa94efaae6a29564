import type {Network} from '../../model/network/network.types.ts';
import {portOf} from '../../model/network/queries/lookup.ts';
import {isInSubnet, subnetOf} from '../../model/network/subnet.ts';
import type {StackEnd} from '../../model/network/workload.types.ts';

/** Returns the smallest subnet with all these addresses, which on a routed mesh is larger than each interface's. */
export function subnetFor(network: Network, ends: readonly StackEnd[]): string | null {
	const [firstAddress] = ends.slice(0, 1).flatMap(end => portOf(network, end).addresses);
	if (firstAddress === undefined) {
		return null;
	}
	const subnets = Array.from({length: firstAddress.prefixLength + 1}, (_, shorter) =>
		subnetOf({...firstAddress, prefixLength: firstAddress.prefixLength - shorter}),
	);
	return subnets.find(subnet => ends.every(({address}) => isInSubnet(address, subnet))) ?? null;
}
