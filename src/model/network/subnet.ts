/** Arithmetic on addresses and subnets, for both families. Addresses are text in canonical form. */
import {Address4, Address6} from 'ip-address';
import {Netmask} from 'netmask';
import {isIpv6} from '../../core/address-family.ts';
import {memoize} from '../../core/memoize.ts';
import type {InterfaceAddress} from './network.types.ts';

/**
 * `10.1.0.1/24` → its parts in canonical form, or `null` when it is no address. `host`: no prefix is allowed, and the
 * prefix length is that of a single host.
 */
export function parseAddress(
	text: string,
	form: 'prefixed' | 'host' = 'prefixed',
): InterfaceAddress | null {
	if (text.includes('/') !== (form === 'prefixed')) {
		return null;
	}
	if (Address4.isValid(text)) {
		const parsed = new Address4(text);
		return {address: parsed.correctForm(), prefixLength: parsed.subnetMask, family: 4};
	}
	if (isIpv6(text) && Address6.isValid(text)) {
		const parsed = new Address6(text);
		return {address: parsed.correctForm(), prefixLength: parsed.subnetMask, family: 6};
	}
	return null;
}

/** `10.1.0.0/24` for `10.1.0.1/24`. */
export const subnetOf = memoize((address: InterfaceAddress): string => {
	if (address.family === 4) {
		const block = new Netmask(`${address.address}/${address.prefixLength}`);
		return `${block.base}/${address.prefixLength}`;
	}
	const parsed = new Address6(`${address.address}/${address.prefixLength}`);
	return `${parsed.startAddress().correctForm()}/${address.prefixLength}`;
});

export function isInSubnet(address: string, subnet: string): boolean {
	const inner = parseAddress(address, 'host');
	const outer = parseAddress(subnet);
	if (outer === null || inner?.family !== outer.family) {
		return false;
	}
	if (outer.family === 4) {
		return new Netmask(subnet).contains(address);
	}
	return new Address6(address).isInSubnet(new Address6(subnet));
}

/** Whether a gateway is outside the subnets of all these addresses, as hosters deliver it beside a /32, or as fe80::1. */
export const isOffSubnet = (gateway: string, addresses: readonly InterfaceAddress[]): boolean =>
	addresses.every(held => !isInSubnet(gateway, subnetOf(held)));

/** RFC 1918, the carriers' shared range of RFC 6598, and unique local addresses. */
const PRIVATE_RANGES = [
	'10.0.0.0/8',
	'172.16.0.0/12',
	'192.168.0.0/16',
	'100.64.0.0/10',
	'fc00::/7',
];

export const isPrivateAddress = (address: string): boolean =>
	PRIVATE_RANGES.some(range => isInSubnet(address, range));

export const isLinkLocal = (address: string): boolean => isInSubnet(address, 'fe80::/10');

/** Whether two subnets share an address: then one begins inside the other. */
export function overlaps(a: string, b: string): boolean {
	const startOf = (subnet: string): string => subnet.split('/')[0] ?? '';
	return isInSubnet(startOf(a), b) || isInSubnet(startOf(b), a);
}

/** Returns the boundary addresses of an IPv4 subnet with a prefix of at most 30. */
export function subnetEdges(address: InterfaceAddress): {
	readonly network: string;
	readonly broadcast: string;
	readonly firstHost: string;
	readonly lastHost: string;
} {
	const block = new Netmask(`${address.address}/${address.prefixLength}`);
	return {
		network: block.base,
		broadcast: block.broadcast ?? '',
		firstHost: block.first,
		lastHost: block.last,
	};
}

/** The first host address in its subnet that is not taken, from this one on and then from the start; `null`: there is none. */
export function freeHostFrom(
	{address, prefixLength, family}: InterfaceAddress,
	isTaken: (host: string) => boolean,
): string | null {
	const parsed = new (family === 4 ? Address4 : Address6)(`${address}/${prefixLength}`);
	const start = parsed.startAddress().bigInt();
	const size = parsed.endAddress().bigInt() - start + 1n;
	for (let step = 0n; step < size; step += 1n) {
		const offset = (parsed.bigInt() - start + step) % size;
		// A /31 has no network or broadcast address (RFC 3021).
		const isEdge = size > 2n && (offset === 0n || offset === size - 1n);
		const host = (family === 4 ? Address4 : Address6).fromBigInt(start + offset).correctForm();
		if (!isEdge && !isTaken(host)) {
			return host;
		}
	}
	return null;
}
