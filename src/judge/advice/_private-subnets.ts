/** The internet routes no private address. A design may still draw private subnets at its sites, as their routers' NAT is seldom described. */
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {cableOf, deviceOf} from '../../model/network/queries/lookup.ts';
import {isOnInternet} from '../../model/network/queries/peering.ts';
import {isPrivateAddress} from '../../model/network/subnet.ts';
import {firstAddressAt, pathToPort} from '../checks/_network.ts';

/** Whether one of these interfaces has a private address, and the way to it leads through the internet outside any tunnel. */
export function isPrivateAcrossInternet(network: Network, ends: readonly PortRef[]): boolean {
	const crossesInternet = (from: PortRef, to: PortRef): boolean =>
		(pathToPort(network, from.device, to)?.steps ?? []).some(
			step =>
				step.kind === 'cable' &&
				isOnInternet(deviceOf(network, cableOf(network, step.cable).b.device)),
		);
	const [first, ...others] = ends;
	return (
		first !== undefined &&
		others.some(
			other =>
				[first, other].some(end => isPrivateAddress(firstAddressAt(network, end))) &&
				crossesInternet(first, other),
		)
	);
}
