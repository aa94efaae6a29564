/** Explains why packets do not get from one provider's network into another's, and how to fix it. */
import {joined, oneOrMany} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {deviceOf, portOf, segmentAt} from '../../model/network/queries/lookup.ts';
import {isOnInternet} from '../../model/network/queries/peering.ts';
import {isPrivateAddress} from '../../model/network/subnet.ts';

/** Returns `undefined` unless the two interfaces are at different providers, which pass none of their packets. */
export function findProviderCause(network: Network, ends: readonly [PortRef, PortRef]) {
	const [here = [], there = []] = ends.map(end => providersAt(network, end));
	const [[first], [second]] = [here, there];
	if (first === undefined || second === undefined || here.some(one => there.includes(one))) {
		return undefined;
	}
	const where = `${ends[0].device} is at ${first.id} and ${ends[1].device} at ${second.id}`;
	const closed = [first, second].filter(provider => !isOnInternet(provider)).map(({id}) => id);
	if (closed.length > 0) {
		return {
			why: `${where}, and ${joined(closed)} ${oneOrMany(closed, 'reaches', 'reach')} no other provider`,
			remedy:
				'Give both an uplink to a provider with `preset: routed` or `internet`, and run a tunnel between those public addresses.',
		};
	}
	const address = ends
		.flatMap(end => portOf(network, end).addresses)
		.find(held => isPrivateAddress(held.address))?.address;
	return address === undefined
		? undefined
		: {
				why: `${where}, and the internet does not route the private address ${address}`,
				remedy: 'Give both their public addresses. Those in 198.18.0.0/15 serve as placeholders.',
			};
}

/** The providers into which an interface's broadcast domain has an uplink. */
function providersAt(network: Network, end: PortRef) {
	const {ports = [], switches = []} = segmentAt(network, end) ?? {};
	return [...ports.map(({device}) => device), ...switches]
		.filter(id => network.cables.some(({kind, b}) => kind === 'uplink' && b.device === id))
		.map(id => deviceOf(network, id));
}
