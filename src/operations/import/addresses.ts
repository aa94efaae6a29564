/** Address arithmetic for both families, for the addresses that an import has to choose itself. */
import {uniq} from 'es-toolkit/array';
import {Address4, Address6} from 'ip-address';
import {addressBits, isIpv6, usualPrefix} from '../../core/address-family.ts';
import {
	freeHostFrom,
	isInSubnet,
	isPrivateAddress,
	parseAddress,
	subnetOf,
} from '../../model/network/subnet.ts';

/** Strips the prefix length from an address. */
export const withoutPrefixLength = (address: string): string => address.split('/')[0] ?? address;

export const prefixOf = (address: string): number =>
	Number(address.split('/')[1] ?? addressBits(address));

/** Normalizes an address, and keeps its prefix length if it has one. Returns `null` for other text. */
export function canonical(text: string): string | null {
	const isPrefixed = text.includes('/');
	const parsed = parseAddress(text, isPrefixed ? 'prefixed' : 'host');
	if (parsed === null) return null;
	return isPrefixed ? `${parsed.address}/${parsed.prefixLength}` : parsed.address;
}

/** Returns the subnet of an address, such as `10.0.0.0/24` for `10.0.0.1/24`, or an empty string for other text. */
export function networkOf(address: string): string {
	const parsed = parseAddress(address);
	return parsed === null ? '' : subnetOf(parsed);
}

export const isOnLink = (address: string, localAddress: string): boolean =>
	isInSubnet(withoutPrefixLength(address), networkOf(localAddress));

export const addressAsBigInt = (address: string): bigint =>
	(isIpv6(address) ? new Address6(address) : new Address4(address)).bigInt();

/** Adds an offset to an address. */
export function shifted(address: string, by: bigint): string {
	const value = BigInt.asUintN(
		addressBits(address),
		addressAsBigInt(withoutPrefixLength(address)) + by,
	);
	return (isIpv6(address) ? Address6.fromBigInt(value) : Address4.fromBigInt(value)).correctForm();
}

/** Returns the first free host address in the subnet of `localAddress`, or `null` if there is none. */
export function freeAddress(localAddress: string, taken: ReadonlySet<string>): string | null {
	const start = parseAddress(networkOf(localAddress));
	return (
		start &&
		freeHostFrom(start, host => taken.has(host) || host === withoutPrefixLength(localAddress))
	);
}

/** Removes the port from `10.0.0.1:3260`, `[fd00::1]:3260` or `nas:3260`. */
export const hostWithoutPort = (text: string): string =>
	/^\[([^\]]+)\]/.exec(text)?.[1] ?? text.replace(/^([^:]+):\d+$/, '$1');

/** The addresses and names in a list as Ceph writes it: `10.0.0.1, fd00::2` or `[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]`. */
export const hostsIn = (text: string): readonly string[] =>
	uniq(
		text
			.split(/[\s,;]+/)
			.filter(Boolean)
			.map(word =>
				hostWithoutPort(
					word
						.replace(/^\[?v[12]:/, '')
						.replace(/\/\d+\]?$/, '')
						.replace(/(\.\d+(?::\d+)?)\]$/, '$1'),
				),
			)
			.map(host => canonical(host) ?? host),
	);

export const isPrivate = (address: string): boolean =>
	isPrivateAddress(withoutPrefixLength(address));

export const subnetsOf = (addresses: readonly string[]): readonly string[] =>
	addresses.map(networkOf).filter(Boolean);

export const isAddress = (text: string): boolean => canonical(text) !== null;

/** Gives an address another prefix length, by default that of a single host. */
export const withPrefixLength = (address: string, length = addressBits(address)): string =>
	`${withoutPrefixLength(address)}/${length}`;

export const isSingle = (address: string): boolean => prefixOf(address) === addressBits(address);

/** Whether the subnet has room for two hosts at most. */
export const isPointToPoint = (address: string): boolean =>
	addressBits(address) - prefixOf(address) <= 2;

export const isSameFamily = (a: string, b: string): boolean => isIpv6(a) === isIpv6(b);

export const isInAny = (address: string, subnets: readonly string[]): boolean =>
	subnets.some(subnet => isOnLink(address, subnet));

export const isLoopback = (address: string): boolean => /^(127\.|::1(\/|$))/.test(address);

export const withUsualPrefix = (address: string): string =>
	withPrefixLength(address, usualPrefix(address));
