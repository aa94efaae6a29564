/** Addresses of single interfaces: parsed by ip-address, subnets computed by netmask (IPv4) or ip-address (IPv6). */
import {Address4, Address6} from 'ip-address';
import type {DocumentPath} from '../../../core/places.ts';
import type {InterfaceSpec} from '../../design/design.types.ts';
import type {InterfaceAddress} from '../network.types.ts';
import {isInSubnet, isLinkLocal, parseAddress, subnetEdges, subnetOf} from '../subnet.ts';
import {isAlreadyReported, reportMistake, type Compilation} from './compilation.ts';
import type {DraftPort} from './draft.types.ts';
import {newPort} from './drafts.ts';

/** Ethernet's own (IEEE 802.3). */
const DEFAULT_MTU_BYTES = 1500;

export function interfacePort(
	compilation: Compilation,
	spec: InterfaceSpec,
	path: DocumentPath,
): DraftPort {
	const written: [string, DocumentPath][] = [];
	if (spec.address !== undefined) {
		written.push([spec.address, [...path, 'address']]);
	}
	for (const [index, text] of (spec.moreAddresses ?? []).entries()) {
		written.push([text, [...path, 'moreAddresses', index]]);
	}
	const addresses = written.flatMap(([text, where]) => hostAddress(compilation, text, where) ?? []);
	return newPort({
		name: String(path.at(-1)),
		mtuBytes: spec.mtu ?? DEFAULT_MTU_BYTES,
		addresses,
		gateway:
			spec.gateway === undefined ? null : gateway(compilation, spec.gateway, {path, addresses}),
		path,
	});
}

/** An address that a host may have, or `null` after reporting why not. */
export function hostAddress(
	compilation: Compilation,
	text: string,
	path: DocumentPath,
): InterfaceAddress | null {
	const address = parseAddress(text);
	if (address === null) {
		reportMistake(compilation, path, {
			code: 'address-invalid',
			message: `\`${text}\` is not an IP address with a prefix length.`,
			remedy:
				'IPv4 has four numbers up to 255 and a prefix length up to 32, such as `10.1.0.1/24`.',
		});
		return null;
	}
	const fault = faultOf(address);
	if (fault !== null) {
		reportMistake(compilation, path, {
			code: fault.code,
			message: `\`${text}\` is ${fault.what}, which no interface can have.`,
			remedy: fault.remedy,
		});
		return null;
	}
	return address;
}

/** A subnet in canonical form, or `null` after reporting why it is none. */
export function writtenSubnet(
	compilation: Compilation,
	text: string,
	{path, part = 'value'}: {readonly path: DocumentPath; readonly part?: 'key' | 'value'},
): string | null {
	const parsed = parseAddress(text);
	if (parsed !== null && subnetOf(parsed) === `${parsed.address}/${parsed.prefixLength}`) {
		return subnetOf(parsed);
	}
	reportMistake(compilation, path, {
		code: 'subnet-invalid',
		message: `\`${text}\` is not a subnet.`,
		remedy: parsed === null ? 'Write one such as `10.1.0.0/24`.' : `Write \`${subnetOf(parsed)}\`.`,
		part,
	});
	return null;
}

function faultOf(address: InterfaceAddress): {code: string; what: string; remedy: string} | null {
	const unicast = {code: 'address-not-unicast', remedy: 'Choose a unicast address.'};
	if (address.family === 6) {
		const parsed = new Address6(address.address);
		if (parsed.isMulticast()) return {...unicast, what: 'a multicast address'};
		return parsed.isLoopback() ? {...unicast, what: 'the loopback address'} : null;
	}
	const parsed = new Address4(address.address);
	if (parsed.isMulticast()) return {...unicast, what: 'a multicast address'};
	const first = Number(address.address.split('.')[0]);
	if (first === 127) return {...unicast, what: 'a loopback address'};
	if (first === 0 || first >= 240) return {...unicast, what: 'a reserved address'};
	// A /31 or /32 has no network and broadcast address (RFC 3021).
	if (address.prefixLength >= 31) return null;
	const {network, broadcast, firstHost, lastHost} = subnetEdges(address);
	const remedy = `Hosts of ${subnetOf(address)} have ${firstHost} to ${lastHost}.`;
	if (address.address === network) {
		return {
			code: 'address-is-network',
			what: `the network address of ${subnetOf(address)}`,
			remedy,
		};
	}
	return address.address === broadcast
		? {code: 'address-is-broadcast', what: `the broadcast address of ${subnetOf(address)}`, remedy}
		: null;
}

const OUTSIDE_REMEDY =
	'Choose a gateway in that subnet, or widen the prefix. If your hoster’s gateway is outside it, write the address with /32.';

/** A single address has no subnet for its gateway, and IPv6 routers are mostly named by their link-local address. */
const mayUseOffSubnet = (held: InterfaceAddress, router: InterfaceAddress): boolean =>
	held.family === router.family &&
	(held.prefixLength === router.prefixLength || isLinkLocal(router.address));

/** The interface's address from which it reaches this router. */
const addressFor = (router: InterfaceAddress, addresses: readonly InterfaceAddress[]) =>
	addresses.find(held => isInSubnet(router.address, subnetOf(held))) ??
	addresses.find(held => mayUseOffSubnet(held, router));

function gateway(
	compilation: Compilation,
	text: string,
	owner: {path: DocumentPath; addresses: readonly InterfaceAddress[]},
): string | null {
	const path = [...owner.path, 'gateway'];
	const parsed = parseAddress(text, 'host');
	if (parsed === null) {
		reportMistake(compilation, path, {
			code: 'address-invalid',
			message: `\`${text}\` is not an IP address.`,
			remedy: 'Write it without a prefix length, such as `10.1.0.254`.',
		});
		return null;
	}
	const home = addressFor(parsed, owner.addresses);
	if (home === undefined && isAlreadyReported(compilation, owner.path)) {
		return null;
	}
	if (home === undefined) {
		const subnets = owner.addresses.map(subnetOf).join(', ');
		reportMistake(compilation, path, {
			code: 'gateway-outside-subnet',
			message: `The gateway ${text} is outside the interface’s subnet (${subnets === '' ? 'it has no address' : subnets}).`,
			remedy: OUTSIDE_REMEDY,
		});
		return null;
	}
	const fault = faultOf({...home, address: parsed.address});
	if (fault !== null || parsed.address === home.address) {
		reportMistake(compilation, path, {
			code: 'gateway-invalid',
			message: `The gateway ${text} is ${fault?.what ?? 'the interface’s own address'}.`,
			remedy: fault?.remedy ?? 'Give the router’s address.',
		});
		return null;
	}
	return parsed.address;
}
