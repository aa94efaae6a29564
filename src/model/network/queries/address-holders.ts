/** Which machine holds a virtual IP, and so forwards the packets of those that have it as their gateway. */
import {isIpv6} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../network.types.ts';
import type {AddressHolder, FloatingAddress} from '../workload.types.ts';
import {deviceOf, portOf} from './lookup.ts';
import {plugsBeneath} from './ports-beneath.ts';
import {probedPorts} from './probed-port.ts';
import type {Removal} from './removal.ts';

/** Returns the holder that answers a port's ARP requests for the address, if any does. */
export type HolderOf = (address: FloatingAddress, asking: PortRef) => AddressHolder | undefined;

/**
 * The preferred one first. keepalived: the highest priority, and between equals the highest address (RFC 3768, 6.4.3).
 * ucarp: the lowest skew, and then the lowest address (src/carp.c: packethandler).
 */
export const rankedHolders = ({kind, holders}: FloatingAddress): readonly AddressHolder[] =>
	holders.toSorted((a, b) =>
		kind === 'keepalived'
			? b.priority - a.priority || tieBreakOf(b) - tieBreakOf(a)
			: a.advskew - b.advskew || tieBreakOf(a) - tieBreakOf(b),
	);

/** A holder's own IPv4 address as one number. Of an IPv6 address it is the last group. */
export function tieBreakOf({address}: AddressHolder): number {
	const parts = isIpv6(address)
		? [Number.parseInt(address.split(':').at(-1) ?? '0', 16) || 0]
		: address.split('.').map(Number);
	return parts.reduce((sum, part) => sum * 256 + part, 0);
}

export const preferredHolder: HolderOf = address => rankedHolders(address)[0];

export function forwards(network: Network, id: DeviceId): boolean {
	const device = deviceOf(network, id);
	return device.kind === 'server' && device.forwards;
}

/** The virtual IPs whose holders all forward packets, by their addresses. */
export const virtualGateways = memoize((network: Network): ReadonlyMap<string, FloatingAddress> => {
	const gateways = network.workload.addresses.filter(({holders}) =>
		holders.every(({device}) => forwards(network, device)),
	);
	return new Map(gateways.map(gateway => [gateway.address, gateway]));
});

type Surroundings = {
	readonly removal: Removal;
	readonly isHeard: (from: PortRef, to: PortRef, multicast: boolean) => boolean;
};

/** Returns the best holder of each group of healthy ones that hear each other. */
export function activeHolders(
	network: Network,
	address: FloatingAddress,
	{removal, isHeard}: Surroundings,
): readonly AddressHolder[] {
	const isProbeAnswered = (holder: AddressHolder): boolean => {
		const ends = probedPorts(network, holder);
		return ends === null || (isHeard(ends[0], ends[1], false) && isHeard(ends[1], ends[0], false));
	};
	const healthy = rankedHolders(address).filter(
		holder =>
			!removal.devices.has(holder.device) &&
			holder.tracked.every(port => isTrackedUp(network, {device: holder.device, port}, removal)) &&
			isProbeAnswered(holder),
	);
	return healthy.filter((holder, rank) =>
		healthy.slice(0, rank).every(better => !isHeard(better, holder, !address.unicast)),
	);
}

/** Whether a tracked interface has a link. A tunnel stays up without its cables, and so does a bridge as long as a guest is in it. */
function isTrackedUp(
	network: Network,
	port: PortRef,
	{cables, devices, silentCables}: Removal,
): boolean {
	const {over, overlay} = portOf(network, port);
	return (
		over?.kind === 'bridge' ||
		overlay !== null ||
		plugsBeneath(network, port).some(
			({cable, to}) =>
				silentCables.has(cable.id) || (!cables.has(cable.id) && !devices.has(to.device)),
		)
	);
}

/** VRRP version 2 allows only whole seconds (keepalived.conf(5), advert_int). */
export const vrrpVersionFor = (intervalMs: number): 2 | 3 => (intervalMs % 1000 === 0 ? 2 : 3);
