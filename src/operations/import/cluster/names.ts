/** Names of machines and things, and the addresses that they stand for. */
import {canonical, isLoopback, withoutPrefixLength} from '../addresses.ts';
import type {MachineFacts} from '../facts.types.ts';
import {addressesOn} from '../formats/_interface.ts';

/** Returns a host name without its domain, in the characters that a design allows for a server. */
export function serverNameOfHost(name: string): string {
	// pcs takes addresses for names.
	const [first = ''] = /^\d+(\.\d+){3}$/.test(name) ? [`node-${name}`] : name.split('.');
	const clean = first
		.replaceAll(/[^A-Za-z0-9-]/g, '-')
		.replace(/^-+/, '')
		.slice(0, 63)
		.replace(/-+$/, '');
	return clean === '' || clean.toLowerCase() === 'localhost' ? 'node' : clean;
}

/** Returns a name in the characters that a design allows for anything but a server. It may be empty. */
export const plainName = (name: string): string =>
	name
		.replaceAll(/[^A-Za-z0-9_-]/g, '-')
		.replace(/^[-_]+/, '')
		.slice(0, 50);

export const ownAddresses = ({running, configured, loopbacks}: MachineFacts): readonly string[] =>
	[...addressesOn([...running, ...configured]), ...loopbacks.map(({value}) => value)].map(
		withoutPrefixLength,
	);

/** The address that a host name has in the machines' hosts files; otherwise the text as it is. */
export function resolved({hosts}: MachineFacts, host: string): string {
	const line = hosts.find(
		({names, address}) =>
			!isLoopback(address) && names.some(name => name.toLowerCase() === host.toLowerCase()),
	);
	return canonical(withoutPrefixLength(host)) ?? line?.address ?? host;
}

/** The name that a machine's own hosts file gives to one of its addresses. */
export function nameInHosts(facts: MachineFacts): string | null {
	const machineAddresses = ownAddresses(facts);
	const line = facts.hosts.find(
		({address}) => address === '127.0.1.1' || machineAddresses.includes(address),
	);
	return line === undefined
		? null
		: serverNameOfHost(line.names.find(name => !name.startsWith('localhost')) ?? '');
}
