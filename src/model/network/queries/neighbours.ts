/**
 * Who answers for an address. Linux answers ARP for any address that it has on whichever NIC the question comes in
 * (arp_ignore 0, rp_filter 0 or 2: Documentation/networking/ip-sysctl.rst). So two networks go on working when a server's NICs
 * have been swapped, over other cables than one would think.
 */
import {isIpv6} from '../../../core/address-family.ts';
import type {Network, PortRef} from '../network.types.ts';
import {portOf} from './lookup.ts';
import {serversWithStrictArp} from './shared-segments.ts';
import {memoize} from '../../../core/memoize.ts';

/** Returns the port that answers ARP from `asking`. That is `owner`, unless only another NIC of the same server hears the request. */
export function answeringPort(
	network: Network,
	asking: PortRef,
	{owner, address}: {readonly owner: PortRef; readonly address: string},
): PortRef {
	const hearing = segmentsOf(network).get(asking.device)?.get(asking.port) ?? [];
	const isOwners = ({device}: PortRef): boolean => device === owner.device;
	// IPv6 answers only on the NIC that has the address.
	if (
		isIpv6(address) ||
		serversWithStrictArp(network).has(owner.device) ||
		segmentsOf(network).get(owner.device)?.get(owner.port) === hearing ||
		hearing.some(port => isOwners(port) && port.port === owner.port)
	) {
		return owner;
	}
	const takesIp = (port: PortRef): boolean =>
		portOf(network, port).addresses.some(held => !isIpv6(held.address));
	return hearing.find(port => isOwners(port) && takesIp(port)) ?? owner;
}

/** Returns all ports of each port's segment, by device and port. */
const segmentsOf = memoize(({devices, segments}: Network) => {
	const byDevice = new Map(devices.map(({id}) => [id, new Map<string, readonly PortRef[]>()]));
	for (const {ports} of segments) {
		for (const {device, port} of ports) {
			byDevice.get(device)?.set(port, ports);
		}
	}
	return byDevice;
});
