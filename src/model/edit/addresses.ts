/** Addresses for new interfaces. */
import {usualPrefix} from '../../core/address-family.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {FRESH_SUBNETS, routedPlaceholder} from '../network/placeholders.ts';
import {freeHostFrom, overlaps, parseAddress, subnetOf} from '../network/subnet.ts';
import {refuseEdit} from './spec.ts';
import {writtenMachines} from '../design/arrays.ts';

/** Every address and subnet that the design names, as it is written: with a prefix length or without. */
function addressesIn(spec: DesignSpec): readonly string[] {
	const servers = Object.values(spec.servers);
	return [
		...Object.values(writtenMachines(spec))
			.flatMap(({interfaces}) => Object.values(interfaces))
			.flatMap(({address, moreAddresses = [], gateway}) => [address, ...moreAddresses, gateway]),
		...servers.flatMap(({routes = {}}) => Object.entries(routes).flat()),
		...Object.values(spec.overlays ?? {}).flatMap(({subnet, addresses = {}}) => [
			subnet,
			...Object.values(addresses),
		]),
		...Object.values(spec.hosts ?? {}).flatMap(({address, except = {}}) => [
			address,
			...Object.values(except),
		]),
		...Object.values(spec.addresses ?? {}).map(({address}) => address),
		...Object.values(spec.stack.routing?.addresses ?? {}),
		spec.stack.corosync?.quorum?.device?.net.address,
	].filter(address => address !== undefined);
}

/** An address without a prefix length is taken to be in a /24, or a /64. */
const withPrefix = (address: string): string =>
	address.includes('/') ? address : `${address}/${usualPrefix(address)}`;

/** The first free address after this one in its subnet, in the same form: with a prefix length or without. */
export function nextAddress(spec: DesignSpec, like: string): string {
	const start = parseAddress(withPrefix(like)) ?? refuseEdit(`\`${like}\` is no address.`);
	const taken = new Set(
		addressesIn(spec).map(address => parseAddress(withPrefix(address))?.address),
	);
	const host =
		freeHostFrom(start, candidate => candidate === start.address || taken.has(candidate)) ??
		refuseEdit(`The subnet ${subnetOf(start)} has no free address.`);
	return like.includes('/') ? `${host}/${start.prefixLength}` : host;
}

/** The first three bytes of a /24 that overlaps nothing in the design. */
export function freshSubnet(spec: DesignSpec): string {
	// A default route overlaps everything.
	const taken = addressesIn(spec)
		.map(withPrefix)
		.filter(subnet => !subnet.endsWith('/0'));
	return (
		FRESH_SUBNETS.find(fresh => !taken.some(subnet => overlaps(subnet, `${fresh}.0/24`))) ??
		refuseEdit('No subnet in 10.99.0.0 to 10.254.0.0 or in 172.30.0.0/16 is free.')
	);
}

/** Returns an address and its gateway in a new subnet, because hosters route every server by itself. */
export function routedAddress(spec: DesignSpec): {address: string; gateway: string} {
	const subnet = freshSubnet(spec);
	return {address: `${routedPlaceholder(subnet)}/24`, gateway: `${subnet}.1`};
}
